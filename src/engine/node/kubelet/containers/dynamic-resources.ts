import type { Pod } from '../../../api/generated/core-v1'
import { isReservedFor, podClaimName } from '../../../api/kinds/devices/pod-claims'
import { keyOf } from '../../../api/object'
import { RESOURCECLAIMS } from '../../../api/resources'
import type { ApiClient } from '../../../client/api-client'
import type { Task } from '../../../sim/task'
import type { PodContext } from '../pod-context'
import { recordPodAction } from '../pod-steps'

/**
 * The kubelet's `PrepareDynamicResources`. Returns whether the pod can use its claims. No
 * DRA driver is simulated, so every allocated device fails as it does on a node without its driver.
 */
export function* prepareDynamicResources(context: PodContext, pod: Pod): Task<boolean> {
  const error = pod.spec.resourceClaims && (yield* findClaimError(context.client, pod))
  if (error === undefined) return true
  const reason = 'FailedPrepareDynamicResources'
  const message = `Failed to prepare dynamic resources: prepare dynamic resources: ${error}`
  context.recorder.event(pod, 'Warning', reason, message)
  const text = "couldn't prepare the devices for {pod}"
  recordPodAction(context.env, pod, { verb: 'startFailed', text, reason, error })
  return false
}

function* findClaimError(client: ApiClient, pod: Pod): Task<string | undefined> {
  const { namespace, name: podName, uid } = pod.metadata
  for (const entry of pod.spec.resourceClaims ?? []) {
    const name = podClaimName(pod, entry)
    if (!name) return `pod "${keyOf(pod)}": ResourceClaim not created yet`
    const claim = yield* client.get(RESOURCECLAIMS, { namespace, name })
    if (!claim.ok) return `fetch ResourceClaim ${name}: ${claim.error.message}`
    if (!isReservedFor(claim.value, pod)) {
      return `pod ${podName} (${uid}) is not allowed to use ResourceClaim ${name} (${claim.value.metadata.uid})`
    }
    const [device] = claim.value.status.allocation?.devices?.results ?? []
    if (device) return `DRA driver ${device.driver} is not registered`
  }
  return undefined
}
