import type { CustomResourceDefinition } from '../../api/generated/apiextensions-v1'
import type { Secret } from '../../api/generated/core-v1'
import { API_GROUPS } from '../../api/machinery/discovery'
import { type KubeObject, type ResourceRef, resourcePath } from '../../api/object'
import { decodeBody } from '../../api/schema/decode'
import { isListedSecret } from '../../lab/host/attachment'
import { isPlainObject } from '../../std/plain-object'
import { groupKindOf, groupOf } from '../manifests/group-kind'
import type { Notes } from './notes'
import { withDummyValues } from './secrets'
import { copiedResources, customResourcesOf } from './sources'

export const definitionKind = 'CustomResourceDefinition.apiextensions.k8s.io'

/** Removed versions whose objects are valid in the current version. */
const currentVersions: ReadonlyMap<string, string> = new Map([
  ['autoscaling/v2beta2', 'autoscaling/v2'],
  ['batch/v1beta1', 'batch/v1'],
  ['node.k8s.io/v1beta1', 'node.k8s.io/v1'],
  ['policy/v1beta1', 'policy/v1'],
  ['rbac.authorization.k8s.io/v1beta1', 'rbac.authorization.k8s.io/v1'],
  ['scheduling.k8s.io/v1beta1', 'scheduling.k8s.io/v1'],
  ['storage.k8s.io/v1beta1', 'storage.k8s.io/v1'],
])

const containers = 'spec.template.spec.containers'
/** The required fields that the planner reads before the API server has validated an object. */
const requiredFields: ReadonlyMap<string, readonly string[]> = new Map([
  ['Pod', ['spec.containers']],
  ['ReplicationController', [containers]],
  ['ReplicaSet.apps', [containers, 'spec.selector']],
  ['Deployment.apps', [containers, 'spec.selector']],
  ['StatefulSet.apps', [containers, 'spec.selector']],
  ['DaemonSet.apps', [containers, 'spec.selector']],
  ['Job.batch', [containers]],
  ['CronJob.batch', [`spec.jobTemplate.${containers}`]],
  ['Service', ['spec']],
  ['PersistentVolume', ['spec']],
  ['PersistentVolumeClaim', ['spec']],
  ['HorizontalPodAutoscaler.autoscaling', ['spec']],
  ['RoleBinding.rbac.authorization.k8s.io', ['roleRef']],
  ['ClusterRoleBinding.rbac.authorization.k8s.io', ['roleRef']],
  [definitionKind, ['spec.group', 'spec.names', 'spec.versions']],
])

/** Kinds that only record what a cluster did, and that the report doesn't mention. */
const recordKinds = /^(Event|Lease|ControllerRevision|ComponentStatus|CSINode|VolumeAttachment)$/
/** The simulator serves Gateway API's standard kinds itself. */
export const gatewayGroup = 'gateway.networking.k8s.io'

const kindOfRef = ({ group, kind }: ResourceRef): string => (group ? `${kind}.${group}` : kind)
const idOf = (kind: string, name: string, namespace = ''): string => `${kind} ${namespace}/${name}`

/**
 * The objects of a real cluster, decoded as the simulator's API server would, and without Secret
 * values. Objects that can't be copied are reported instead.
 */
export class CopiedSnapshot {
  readonly #notes: Notes
  readonly #resources = new Map(copiedResources.map((ref) => [kindOfRef(ref), ref]))
  readonly #objects = new Map<string, KubeObject>()
  readonly secretsWithUnknownKeys = new Set<KubeObject>()

  constructor(objects: readonly KubeObject[], notes: Notes) {
    this.#notes = notes
    const named = objects.filter(isNamed)
    if (named.length < objects.length) notes.leaveOut('Some items have no kind or no name.')
    for (const object of named) if (groupKindOf(object) === definitionKind) this.#read(object)
    const definitions = this.list<CustomResourceDefinition>(definitionKind)
    for (const ref of [...customResourcesOf(definitions), ...gatewayResources()]) {
      if (!this.#resources.has(kindOfRef(ref))) this.#resources.set(kindOfRef(ref), ref)
    }
    for (const object of named) if (groupKindOf(object) !== definitionKind) this.#read(object)
  }

  get all(): readonly KubeObject[] {
    return [...this.#objects.values()]
  }

  /** Returns the objects of a kind, which is in the format of `groupKindOf`. */
  list<T extends KubeObject>(kind: string): readonly T[] {
    return this.all.filter((object) => groupKindOf(object) === kind) as T[]
  }

  /** Undefined if the source doesn't have the object. */
  find<T extends KubeObject>(kind: string, name: string, namespace?: string): T | undefined {
    return this.#objects.get(idOf(kind, name, namespace)) as T | undefined
  }

  /** Adds an object that stands in for one that the source lacks. */
  add<T extends KubeObject>(object: T): T {
    const { name, namespace } = object.metadata
    this.#objects.set(idOf(groupKindOf(object), name, namespace), object)
    return object
  }

  /** The path of the collection that an object of one of the snapshot's kinds belongs to. */
  collectionOf(object: KubeObject): string {
    const ref = this.#resources.get(groupKindOf(object)) as ResourceRef
    const { namespace = '' } = object.metadata
    return resourcePath({ ...ref, version: versionOf(object) }, { namespace })
  }

  #read(raw: KubeObject): void {
    const kind = groupKindOf(raw)
    const ref = this.#resources.get(kind)
    if (!ref) {
      if (!recordKinds.test(raw.kind ?? '')) this.#notes.leaveOut(whyNotCopied(raw), raw)
      return
    }
    const { managedFields: _, namespace, ...rest } = raw.metadata
    const metadata = ref.namespaced ? { ...rest, namespace: namespace || 'default' } : rest
    const apiVersion = currentVersions.get(raw.apiVersion ?? '') ?? raw.apiVersion ?? ''
    const object = { ...raw, apiVersion, metadata }
    const safe = kind === 'Secret' ? withDummyValues(object as Secret) : object
    const decoded = copiedResources.includes(ref) ? this.#decode(safe) : checkMetadata(safe)
    if (typeof decoded === 'string') this.#notes.leaveOut(`Not valid here: ${decoded}`, object)
    else {
      this.add(decoded)
      if (kind === 'Secret' && isListedSecret(raw)) this.secretsWithUnknownKeys.add(decoded)
    }
  }

  /** Returns the object without unknown fields, or an error message. */
  #decode(object: KubeObject): KubeObject | string {
    const type = { group: groupOf(object), version: versionOf(object), kind: object.kind ?? '' }
    const result = decodeBody({ body: object, ...type })
    if (!result.ok) return result.status.message ?? ''
    for (const warning of result.warnings) {
      if (warning.includes('"status.')) continue
      const text = `The simulator's Kubernetes version has no such field: ${warning}.`
      this.#notes.leaveOut(text.replace(/\[\d+\]/g, '[]'), object)
    }
    const required = requiredFields.get(groupKindOf(object)) ?? []
    const missing = required.find((path) => valueAt(result.object, path) === undefined)
    return missing ? `${missing}: Required value` : result.object
  }
}

/** Returns a custom resource with decoded metadata, or an error message. */
function checkMetadata(object: KubeObject): KubeObject | string {
  const body = { metadata: object.metadata }
  const result = decodeBody({ body, group: '', version: 'v1', kind: 'ConfigMap' })
  return result.ok ? { ...object, metadata: result.object.metadata } : 'its metadata is malformed'
}

function whyNotCopied(object: KubeObject): string {
  const group = groupOf(object)
  if (group === 'admissionregistration.k8s.io' || group === 'apiregistration.k8s.io') {
    return "Webhooks, admission policies and APIServices aren't copied."
  }
  return API_GROUPS.some(({ name }) => name === group)
    ? "Objects of these kinds aren't copied."
    : 'The source has no CustomResourceDefinition for these objects.'
}

function gatewayResources(): readonly ResourceRef[] {
  const [preferred] = API_GROUPS.find(({ name }) => name === gatewayGroup)?.versions ?? []
  return (preferred?.resources ?? []).map(({ name: resource, kind, namespaced }) => {
    return { group: gatewayGroup, version: preferred?.version ?? '', resource, kind, namespaced }
  })
}

function isNamed(object: unknown): boolean {
  if (!isPlainObject(object) || !isPlainObject(object.metadata)) return false
  const { name, namespace } = object.metadata
  const texts = [object.apiVersion, object.kind, name, namespace || 'default']
  return texts.every((text) => typeof text === 'string' && text !== '')
}

const versionOf = ({ apiVersion = '' }: KubeObject): string =>
  apiVersion.slice(apiVersion.indexOf('/') + 1)

const valueAt = (object: object, path: string): unknown =>
  path.split('.').reduce<unknown>((at, key) => (isPlainObject(at) ? at[key] : undefined), object)
