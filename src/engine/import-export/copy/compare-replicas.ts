import type { DaemonSet, Deployment } from '../../api/generated/apps-v1'
import type { Pod } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import type { KubeObject } from '../../api/object'
import type { ReplicaComparison, WorkloadReplicas } from './plan'

/** The desired and ready replicas of a controller or a pod, as `kubectl get` shows them. */
export function replicasOf(object: KubeObject): WorkloadReplicas {
  const { kind = '', metadata } = object
  const identity = { kind, namespace: metadata.namespace ?? '', name: metadata.name }
  const { spec, status = {} } = object as Partial<Deployment>
  const ifKnown = (ready: number) => (Object.keys(status).length > 0 ? ready : undefined)
  if (kind === 'Pod') {
    return { ...identity, desired: 1, ready: ifKnown(Number(isReady(object as Pod))) }
  }
  if (kind === 'DaemonSet') {
    const { desiredNumberScheduled = 0, numberReady = 0 } = (object as DaemonSet).status ?? {}
    return { ...identity, desired: desiredNumberScheduled, ready: ifKnown(numberReady) }
  }
  const { readyReplicas = 0 } = status as NonNullable<Deployment['status']>
  return { ...identity, desired: spec?.replicas ?? 1, ready: ifKnown(readyReplicas) }
}

const keyOf = ({ kind, namespace, name }: WorkloadReplicas) => `${kind} ${namespace}/${name}`

/** Compares the real workloads with the objects of the copy. Those that differ come first. */
export function compareReplicas(
  workloads: readonly WorkloadReplicas[],
  objects: readonly KubeObject[],
): readonly ReplicaComparison[] {
  const builtIn = objects.filter(({ apiVersion }) => !apiVersion?.includes('.'))
  const copies = new Map(builtIn.map(replicasOf).map((copy) => [keyOf(copy), copy]))
  return workloads
    .map((real) => {
      const copy = copies.get(keyOf(real))
      const readyInCopy = copy?.ready ?? 0
      const isSame = copy !== undefined && readyInCopy === (real.ready ?? copy.desired)
      // Without a status, the number of a DaemonSet's pods is known only in the copy.
      const { desired } = real.ready === undefined && copy ? copy : real
      return { ...real, desired, readyInCopy, isSame, ...(!copy && { isMissing: true }) }
    })
    .sort((a, b) => Number(a.isSame) - Number(b.isSame))
}
