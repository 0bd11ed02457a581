// Stand-ins for the objects that running pods refer to and that the source lacks, because the file
// doesn't have their kind or the user may not read it.
import type { PersistentVolumeClaim, PodSpec } from '../../api/generated/core-v1'
import { type KubeObject, splitKey } from '../../api/object'
import { groupKindOf } from '../manifests/group-kind'
import { type ConfigReference, configReferences } from './config-references'
import { guessedClaimSpec } from './missing-controllers'
import type { Notes } from './notes'
import { dummyData } from './secrets'
import type { CopiedSnapshot } from './snapshot'

/** A pod or a pod template in a namespace. */
export interface PodReferrer {
  readonly namespace: string
  readonly spec: PodSpec
  /** Whether such a pod has started, so that the objects that it needs must exist. */
  readonly hasStarted: boolean
  /** Whether this is the template of several pods. */
  readonly isReplicated?: boolean
  /** The claim templates of the pod's StatefulSet. Undefined for other workloads. */
  readonly claimTemplates?: readonly PersistentVolumeClaim[] | undefined
}

/** The objects without which admission refuses a pod, as far as its spec describes them. */
function* admissionReferences({ namespace, spec }: PodReferrer): Generator<KubeObject> {
  const { serviceAccountName: account, priorityClassName, runtimeClassName } = spec
  if (account && account !== 'default') {
    yield { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: account, namespace } }
  }
  if (priorityClassName && !priorityClassName.startsWith('system-')) {
    const { priority: value = 0, preemptionPolicy = 'PreemptLowerPriority' } = spec
    const fields = { metadata: { name: priorityClassName }, value, preemptionPolicy }
    yield { apiVersion: 'scheduling.k8s.io/v1', kind: 'PriorityClass', ...fields }
  }
  if (runtimeClassName) {
    const overhead = spec.overhead && { overhead: { podFixed: spec.overhead } }
    const fields = { metadata: { name: runtimeClassName }, handler: 'runc', ...overhead }
    yield { apiVersion: 'node.k8s.io/v1', kind: 'RuntimeClass', ...fields }
  }
}

/** A ConfigMap or Secret with a dummy value for each key that a pod names. */
function configObjects(uses: readonly PodReferrer[]): readonly KubeObject[] {
  const merged = new Map<string, ConfigReference & { readonly namespace: string }>()
  for (const { namespace, spec } of uses) {
    for (const { kind, name, keys } of configReferences(spec)) {
      const id = `${kind} ${namespace}/${name}`
      const all = [...new Set([...(merged.get(id)?.keys ?? []), ...keys])]
      merged.set(id, { kind, name, namespace, keys: all })
    }
  }
  return [...merged.values()].map(({ kind, name, namespace, keys }) => {
    const data =
      kind === 'Secret' ? dummyData(keys) : Object.fromEntries(keys.map((key) => [key, 'dummy']))
    return { apiVersion: 'v1', kind, metadata: { name, namespace }, data }
  })
}

/** A bound claim for each that a pod names. One that is used on several Nodes is shared. */
function claims(uses: readonly PodReferrer[]): readonly KubeObject[] {
  const users = new Map<string, PodReferrer[]>()
  for (const use of uses) {
    for (const { persistentVolumeClaim: claim } of use.spec.volumes ?? []) {
      const key = `${use.namespace}/${claim?.claimName}`
      if (claim) users.set(key, [...(users.get(key) ?? []), use])
    }
  }
  return [...users].map(([key, own]) => {
    const metadata = splitKey(key)
    const nodes = new Set(own.map(({ spec }) => spec.nodeName))
    const isShared = nodes.size > 1 || own.some(({ isReplicated }) => isReplicated)
    const template = own[0]?.claimTemplates?.find((candidate) =>
      metadata.name.startsWith(`${candidate.metadata?.name}-`),
    )
    const guessed = { ...guessedClaimSpec, ...(isShared && { accessModes: ['ReadWriteMany'] }) }
    const fields = { metadata, spec: template?.spec ?? guessed, status: { phase: 'Bound' } }
    return { apiVersion: 'v1', kind: 'PersistentVolumeClaim', ...fields }
  })
}

/** A StorageClass for each that new claims will name. */
function storageClasses(uses: readonly PodReferrer[]): readonly KubeObject[] {
  const templates = uses.flatMap(({ spec, claimTemplates = [] }) => [
    ...claimTemplates,
    ...(spec.volumes ?? []).flatMap(({ ephemeral }) => ephemeral?.volumeClaimTemplate ?? []),
  ])
  const names = new Set(templates.flatMap(({ spec }) => spec?.storageClassName || []))
  return [...names].map((name) => ({
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name },
    volumeBindingMode: 'WaitForFirstConsumer',
  }))
}

/**
 * Returns a stand-in for each missing object. List pods before templates, because only a pod has
 * the value of its PriorityClass.
 */
export function missingReferences(
  uses: readonly PodReferrer[],
  snapshot: CopiedSnapshot,
  notes: Notes,
): readonly KubeObject[] {
  const started = uses.filter(({ hasStarted }) => hasStarted)
  const needed = [
    ...uses.flatMap((use) => [...admissionReferences(use)]),
    ...configObjects(started),
    ...claims(started),
    ...storageClasses(started),
  ]
  const standIns: KubeObject[] = []
  for (const object of needed) {
    const { name, namespace } = object.metadata
    if (snapshot.find(groupKindOf(object), name, namespace)) continue
    standIns.push(snapshot.add(object))
    notes.guess('Pods need these objects, which the source lacks. They are made up.', object)
  }
  return standIns
}
