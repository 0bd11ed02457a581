// Turns the user's objects into the manifests that a person would have written for them.
import { lastApplied } from '../../api/apply/last-applied'
import type { Deployment } from '../../api/generated/apps-v1'
import type { HorizontalPodAutoscaler } from '../../api/generated/autoscaling-v2'
import type { Pod, Secret, Service } from '../../api/generated/core-v1'
import { controllerOf, type KubeObject } from '../../api/object'
import { applyMergePatch } from '../../api/patch/merge-patch'
import type { UserObject } from '../../lab/runs/user-objects'
import { encodeBase64 } from '../../std/base64'
import { bytesOf } from '../../std/bytes'
import { parseJson } from '../../std/json'
import { type Fields, fieldOf, isPlainObject, omitUndefined } from '../../std/plain-object'
import { parseYaml } from '../../std/yaml-text'
import { isReservation } from '../copy/reservations'
import { inApplyOrder } from '../manifests/apply-order'
import { without } from '../manifests/fields'
import { groupKindOf } from '../manifests/group-kind'
import { manifestOf } from '../manifests/manifest-of'
import { portableManifest } from '../manifests/portable-manifest'
import { type BuiltInKind, builtInKindOf } from './built-in-kind'
import { withChosenAddresses } from './service-addresses'
import { currentValues, withoutAdditions } from './user-fields'
import { withoutDefaults } from './without-defaults'

/** The namespaces that every cluster has. */
const initialNamespaces = ['default', 'kube-node-lease', 'kube-public', 'kube-system']

/** Returns the manifests of the user's objects and of their namespaces, in the order to apply them. */
export function exportManifests(objects: readonly UserObject[]): readonly KubeObject[] {
  const exported = objects.filter(({ live }) => isExported(live))
  const autoscaled = new Set(exported.flatMap(({ live }) => scaleTargetOf(live) ?? []))
  const manifests = exported.map((object) => {
    const { kind, metadata } = object.live
    const manifest = cleanManifest(object)
    const isAutoscaled = autoscaled.has(`${kind} ${metadata.namespace}/${metadata.name}`)
    return isAutoscaled ? withoutReplicas(manifest) : manifest
  })
  return inApplyOrder([...missingNamespaces(manifests), ...manifests]).map(inCustomaryOrder)
}

/** Whether another cluster needs an object that the user created. */
function isExported(object: KubeObject): boolean {
  switch (groupKindOf(object)) {
    case 'Node':
    case 'Event':
      return false
    case 'Secret':
      return (object as Secret).type !== 'helm.sh/release.v1'
    // A controller that has adopted a pod or ReplicaSet creates its own in another cluster.
    case 'Pod':
    case 'ReplicaSet.apps':
      return controllerOf(object) === undefined
    // A copy of a real cluster has a DaemonSet in place of the pods that weren't copied.
    case 'DaemonSet.apps':
      return !isReservation(object)
    default:
      return true
  }
}

function cleanManifest(source: UserObject): KubeObject {
  const { live, created, patch } = source
  const kind = builtInKindOf(live)
  const written = currentValues(manifestOf(live), applyMergePatch(created, patch)) as KubeObject
  const requested = requestedObject(source, kind)
  const own = requested ? withoutAdditions({ current: written, created, requested }) : written
  const manifest = withKindRules(portableManifest(own as KubeObject), written, source)
  return kind ? withoutDefaults(manifest, kind, appliedFile(live)) : manifest
}

/**
 * The object that the user asked to create, with its defaults. Undefined if the request had another
 * version than the stored object, so that their fields can't be compared.
 */
function requestedObject(
  { requestBody, created }: UserObject,
  kind: BuiltInKind | undefined,
): KubeObject | undefined {
  const body = typeof requestBody === 'string' ? parseBody(requestBody) : requestBody
  if (!isPlainObject(body)) return undefined
  const decoded = kind ? kind.decode(body) : (body as unknown as KubeObject)
  if (!decoded || decoded.apiVersion !== created.apiVersion) return undefined
  const { name, namespace } = created.metadata
  const named = { ...decoded, metadata: { ...decoded.metadata, name, namespace } }
  return kind ? kind.withDefaults(named) : named
}

function parseBody(text: string): unknown {
  const json = parseJson(text)
  const parsed = json.ok ? json : parseYaml(text)
  return parsed.ok ? parsed.value : undefined
}

/** The file that the user last applied. Undefined if there is none, or `kubectl get` printed it. */
function appliedFile(live: KubeObject): unknown {
  const applied = lastApplied(live)
  return fieldOf(fieldOf(applied, 'metadata'), 'uid') === undefined ? applied : undefined
}

function withKindRules(manifest: KubeObject, written: KubeObject, source: UserObject): KubeObject {
  const withSpec = (spec: Fields) => ({ ...manifest, spec: omitUndefined(spec) })
  switch (groupKindOf(manifest)) {
    case 'Service':
      return withSpec(withChosenAddresses((manifest as Service).spec, source))
    case 'Secret':
      return withStringData(manifest as Secret, appliedFile(source.live))
    case 'Pod': {
      const { spec } = manifest as Pod
      const account = spec.serviceAccountName === 'default' ? undefined : spec.serviceAccountName
      // The scheduler's choice of a node isn't among the written fields.
      const { nodeName } = (written as Pod).spec
      return withSpec({ ...spec, serviceAccountName: account, nodeName })
    }
    case 'Deployment.apps':
    case 'DaemonSet.apps':
    case 'StatefulSet.apps': {
      const { spec } = manifest as Deployment
      const { metadata } = spec.template
      const annotations = without(metadata?.annotations, (name) => name === restartedAtAnnotation)
      const template = { ...spec.template, metadata: omitUndefined({ ...metadata, annotations }) }
      return withSpec({ ...spec, template })
    }
    default:
      return manifest
  }
}

/** Moves the values that the user wrote as `stringData` back there, unless they have changed. */
function withStringData(secret: Secret, applied: unknown): KubeObject {
  const written = (applied as Secret | undefined)?.stringData ?? {}
  const isWritten = (key: string) =>
    Object.hasOwn(written, key) &&
    encodeBase64(bytesOf(String(written[key]))) === secret.data?.[key]
  return omitUndefined({
    ...secret,
    data: without(secret.data, isWritten),
    stringData: without(written, (key) => !isWritten(key)),
  }) as unknown as KubeObject
}

const restartedAtAnnotation = 'kubectl.kubernetes.io/restartedAt'

/** A HorizontalPodAutoscaler's target, as `Kind namespace/name`. Undefined for other kinds. */
function scaleTargetOf(object: KubeObject): string | undefined {
  if (groupKindOf(object) !== 'HorizontalPodAutoscaler.autoscaling') return undefined
  const target = (object as HorizontalPodAutoscaler).spec?.scaleTargetRef
  return `${target?.kind} ${object.metadata.namespace}/${target?.name}`
}

/** A manifest with `replicas` would undo the autoscaler's work each time that it is applied. */
function withoutReplicas(manifest: KubeObject): KubeObject {
  const { spec } = manifest as Deployment
  return { ...manifest, spec: without(spec, (name) => name === 'replicas') ?? {} } as KubeObject
}

/** Manifests for the namespaces that the objects are in, and that an add-on or admission created. */
function missingNamespaces(manifests: readonly KubeObject[]): readonly KubeObject[] {
  const names = new Set(manifests.flatMap(({ metadata }) => metadata.namespace ?? []))
  for (const name of initialNamespaces) names.delete(name)
  for (const manifest of manifests) {
    if (groupKindOf(manifest) === 'Namespace') names.delete(manifest.metadata.name)
  }
  return [...names].map((name) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } }))
}

/** The fields that people write first, in that order. */
const leadingFields = ['apiVersion', 'kind', 'name', 'namespace', 'labels', 'metadata', 'image']

function inCustomaryOrder<T>(value: T): T {
  if (Array.isArray(value)) return value.map(inCustomaryOrder) as T
  if (!isPlainObject(value)) return value
  const leading = leadingFields.filter((name) => Object.hasOwn(value, name))
  const names = [...new Set([...leading, ...Object.keys(value)])]
  return Object.fromEntries(names.map((name) => [name, inCustomaryOrder(value[name])])) as T
}
