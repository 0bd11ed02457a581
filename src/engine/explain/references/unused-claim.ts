import { controllerOf, type KubeObject } from '../../api/object'
import { templateOf } from './pod-template'

/**
 * Returns the name of the claim that a wrong `claimName` probably means: the only one that no pod or
 * pod template uses. `objects` are the claims and workloads of one namespace. Undefined if there are
 * none or several.
 */
export function unusedClaim(objects: readonly KubeObject[]): string | undefined {
  const used = objects
    // A Deployment keeps the ReplicaSets of its earlier templates.
    .filter((one) => one.kind === 'Pod' || !controllerOf(one))
    .flatMap((one) => templateOf(one)?.spec?.volumes ?? [])
    .map(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName)
  const [only, other] = objects
    .filter(({ kind, metadata }) => kind === 'PersistentVolumeClaim' && !metadata.deletionTimestamp)
    .map(({ metadata }) => metadata.name)
    // A StatefulSet's claims end with a pod's number, and outlive that pod.
    .filter((name) => !used.includes(name) && !/-\d+$/.test(name))
  return other ? undefined : only
}
