import type { Job } from '../generated/batch-v1'
import type { Pod } from '../generated/core-v1'
import { controllerOf } from '../object'

/**
 * Whether a pod's controller creates another pod while this one is still terminating. On a lost node,
 * a pod stays in that state. A StatefulSet waits until the old pod has stopped, and a DaemonSet's pod
 * is tied to its node. `findJob` takes `namespace/name`.
 */
export function isReplacedWhileTerminating(
  pod: Pod,
  findJob: (key: string) => Job | undefined,
): boolean {
  const { kind, name } = controllerOf(pod) ?? {}
  if (kind !== 'Job') return kind === 'ReplicaSet' || kind === 'ReplicationController'
  const spec = findJob(`${pod.metadata.namespace}/${name}`)?.spec
  // A terminating pod counts as a failure, which may be the Job's last.
  return spec?.podReplacementPolicy !== 'Failed' && spec?.backoffLimit !== 0
}
