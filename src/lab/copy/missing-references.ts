// Stand-ins for the objects that running pods refer to and that the source lacks, because the file
// doesn't have their kind or the user may not read it.
import type { PodSpec } from '../../api/generated/core-v1'
import type { KubeObject } from '../../api/object'
import { groupKindOf } from '../manifests/group-kind'
import { guessedClaimSpec } from './missing-controllers'
import { labelOf, type Notes } from './notes'
import { allContainersOf } from './pod-spec'
import { dummyData } from './secrets'
import type { Snapshot } from './snapshot'

/** A pod or a pod template in a namespace. */
export interface PodUse {
  readonly namespace: string
  readonly spec: PodSpec
  /** Whether such a pod has started, so that the objects that it needs must exist. */
  readonly hasStarted: boolean
}

interface ConfigReference {
  readonly kind: 'ConfigMap' | 'Secret'
  readonly name: string
  readonly keys: readonly string[]
}

interface ConfigSource {
  readonly name?: string | undefined
  readonly optional?: boolean | undefined
  readonly key?: string
  readonly items?: readonly { readonly key: string }[] | undefined
}

/** The ConfigMaps and Secrets without which a pod doesn't start, with the keys that it names. */
function configReferences(spec: PodSpec): readonly ConfigReference[] {
  const references: ConfigReference[] = []
  const add = (configMap: ConfigSource | undefined, secret: ConfigSource | undefined) => {
    const { name, optional, key, items = [] } = configMap ?? secret ?? {}
    const keys = key ? [key] : items.map((item) => item.key)
    if (name && !optional) references.push({ kind: configMap ? 'ConfigMap' : 'Secret', name, keys })
  }
  for (const { configMap, secret, projected } of spec.volumes ?? []) {
    add(configMap, secret && { ...secret, name: secret.secretName })
    for (const source of projected?.sources ?? []) add(source.configMap, source.secret)
  }
  for (const { envFrom = [], env = [] } of allContainersOf(spec)) {
    for (const { configMapRef, secretRef } of envFrom) add(configMapRef, secretRef)
    for (const { valueFrom } of env) add(valueFrom?.configMapKeyRef, valueFrom?.secretKeyRef)
  }
  return references.filter(({ name }) => name !== 'kube-root-ca.crt')
}

/** The objects without which admission refuses a pod, as far as its spec describes them. */
function admissionReferences({ namespace, spec }: PodUse): readonly KubeObject[] {
  const { serviceAccountName = 'default', priorityClassName, runtimeClassName } = spec
  const account = { apiVersion: 'v1', kind: 'ServiceAccount' }
  const priority = { apiVersion: 'scheduling.k8s.io/v1', kind: 'PriorityClass' }
  const runtime = { apiVersion: 'node.k8s.io/v1', kind: 'RuntimeClass', handler: 'runc' }
  const { priority: value = 0, preemptionPolicy = 'PreemptLowerPriority', overhead } = spec
  return [
    serviceAccountName !== 'default' &&
      serviceAccountName !== '' && {
        ...account,
        metadata: { name: serviceAccountName, namespace },
      },
    priorityClassName?.startsWith('system-') === false &&
      priorityClassName !== '' && {
        ...priority,
        metadata: { name: priorityClassName },
        value,
        preemptionPolicy,
      },
    runtimeClassName && {
      ...runtime,
      metadata: { name: runtimeClassName },
      ...(overhead && { overhead: { podFixed: overhead } }),
    },
  ].filter((object) => typeof object === 'object') as KubeObject[]
}

function claimsOf({ namespace, spec }: PodUse): readonly KubeObject[] {
  return (spec.volumes ?? []).flatMap(({ persistentVolumeClaim: claim }) => {
    if (!claim) return []
    const metadata = { name: claim.claimName, namespace }
    const status = { phase: 'Bound' }
    return {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata,
      spec: guessedClaimSpec,
      status,
    }
  })
}

/**
 * Returns a stand-in for each missing object. List pods before templates, because only a pod has
 * the value of its PriorityClass.
 */
export function missingReferences(
  uses: readonly PodUse[],
  snapshot: Snapshot,
  notes: Notes,
): readonly KubeObject[] {
  const standIns = new Map<string, KubeObject>()
  const isMissing = (object: KubeObject) =>
    !snapshot.find(groupKindOf(object), object.metadata.name, object.metadata.namespace)
  for (const use of uses) {
    for (const object of [...admissionReferences(use), ...(use.hasStarted ? claimsOf(use) : [])]) {
      if (isMissing(object) && !standIns.has(labelOf(object))) standIns.set(labelOf(object), object)
    }
    for (const { kind, name, keys } of use.hasStarted ? configReferences(use.spec) : []) {
      const object = { apiVersion: 'v1', kind, metadata: { name, namespace: use.namespace } }
      if (!isMissing(object)) continue
      const earlier = standIns.get(labelOf(object)) as { readonly data?: object } | undefined
      const added = kind === 'Secret' ? dummyData(keys) : keys.map((key) => [key, 'dummy'])
      const data = {
        ...earlier?.data,
        ...(Array.isArray(added) ? Object.fromEntries(added) : added),
      }
      standIns.set(labelOf(object), { ...object, data } as KubeObject)
    }
  }
  const text = 'Pods need these objects, which the source lacks. They are made up from the pods.'
  for (const object of standIns.values()) notes.guess(text, object)
  return [...standIns.values()]
}
