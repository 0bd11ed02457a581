import type { Pod } from '../../../api/generated/core-v1'
import { SECRETS } from '../../../api/resources'
import { isNotFound } from '../../../client/result'
import type { Task } from '../../../sim/task'
import type { PodContext } from '../pod-context'

/** Records a warning if pull secrets of a pod are missing. The kubelet's `getPullSecretsForPod`. */
export function* checkPullSecrets({ client, recorder }: PodContext, pod: Pod): Task<void> {
  const missing: string[] = []
  for (const { name } of pod.spec.imagePullSecrets ?? []) {
    if (!name) continue
    const found = yield* client.get(SECRETS, { namespace: pod.metadata.namespace, name }, '0')
    if (!found.ok && isNotFound(found.error)) missing.push(name)
  }
  if (missing.length === 0) return
  const message = `Unable to retrieve some image pull secrets (${missing.join(', ')}); attempting to pull the image may not succeed.`
  recorder.event(pod, 'Warning', 'FailedToRetrieveImagePullSecret', message)
}
