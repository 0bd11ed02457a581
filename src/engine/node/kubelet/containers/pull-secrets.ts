import type { Container, Pod, Secret } from '../../../api/generated/core-v1'
import { isPrivateImage, type Login } from '../../../api/images/private-image'
import { loginIn } from '../../../api/images/pull-login'
import { SECRETS } from '../../../api/resources'
import type { Task } from '../../../sim/task'
import type { PodContext } from '../pod-context'

/** Records a warning if pull secrets of a pod are missing. The kubelet's `getPullSecretsForPod`. */
export function* checkPullSecrets({ configs, recorder }: PodContext, pod: Pod): Task<void> {
  const { namespace = 'default' } = pod.metadata
  const missing: string[] = []
  for (const { name } of pod.spec.imagePullSecrets ?? []) {
    if (!name) continue
    if (!(yield* configs.read({ ref: SECRETS, namespace, name }))) missing.push(name)
  }
  if (missing.length === 0) return
  const message = `Unable to retrieve some image pull secrets (${missing.join(', ')}); attempting to pull the image may not succeed.`
  recorder.event(pod, 'Warning', 'FailedToRetrieveImagePullSecret', message)
}

/** Returns what the pod's pull secrets offer for a container's image. Undefined if it is public. */
export function* loginFor(
  { configs }: PodContext,
  pod: Pod,
  { image = '' }: Container,
): Task<Login | undefined> {
  if (!isPrivateImage(image)) return undefined
  const { namespace = 'default' } = pod.metadata
  const secrets: Secret[] = []
  for (const { name } of pod.spec.imagePullSecrets ?? []) {
    const secret = name && (yield* configs.read({ ref: SECRETS, namespace, name }))
    if (secret) secrets.push(secret as Secret)
  }
  return loginIn(secrets)
}
