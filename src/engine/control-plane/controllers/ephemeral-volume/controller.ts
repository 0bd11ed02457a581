import type { Pod, Volume } from '../../../api/generated/core-v1'
import { keyOf } from '../../../api/object'
import { PERSISTENTVOLUMECLAIMS, PODS } from '../../../api/resources'
import { claimNameOf, ephemeralOwnerError } from '../../../api/storage/claims'
import { localError } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import type { ControllerContext } from '../context'
import { controllerRef } from '../owners'
import { PodsByClaim } from '../pods-by-claim'

/**
 * Creates the claim of each generic ephemeral volume. The pod owns it, so the garbage collector
 * deletes it with the pod. Upstream's pkg/controller/volume/ephemeral.
 */
export function setUpEphemeralVolumes(context: ControllerContext): () => void {
  const { env } = context
  const client = context.client('ephemeral-volume-controller')
  const recorder = context.recorder(client, 'ephemeral_volume')
  const queue = new WorkQueue(env)
  const pods = context.informer(PODS).store
  const claims = context.informer(PERSISTENTVOLUMECLAIMS).store
  const podsByClaim = new PodsByClaim(pods)
  const add = (pod: Pod) => {
    if (pod.spec.volumes?.some(({ ephemeral }) => ephemeral)) queue.add(keyOf(pod))
  }
  pods.addHandler({ onAdd: add })
  claims.addHandler({ onDelete: (claim) => podsByClaim.get(keyOf(claim)).forEach(add) })

  /** Returns an error, or undefined if the pod has its claim. */
  function* ensureClaim(pod: Pod, volume: Volume): Task<string | undefined> {
    const { namespace } = pod.metadata
    const name = claimNameOf(pod, volume)
    const existing = claims.get(`${namespace}/${name}`)
    if (existing) return ephemeralOwnerError(pod, existing)
    const { metadata: template, spec } = volume.ephemeral?.volumeClaimTemplate ?? {}
    const { labels, annotations } = template ?? {}
    const ownerReferences = [controllerRef(PODS, pod)]
    const metadata = { namespace, name, labels, annotations, ownerReferences }
    env.causes.decide({ saw: 'saw a pod with an ephemeral volume that had no claim' })
    const created = yield* client.create(PERSISTENTVOLUMECLAIMS, { metadata, spec })
    return created.ok ? undefined : `create PVC ${name}: ${created.error.message}`
  }

  function* sync(key: string): Task<SyncResult> {
    const pod = pods.get(key)
    if (!pod || pod.metadata.deletionTimestamp) return synced
    for (const volume of pod.spec.volumes ?? []) {
      const error = volume.ephemeral && (yield* ensureClaim(pod, volume))
      if (error === undefined) continue
      recorder.event(pod, 'Warning', 'FailedBinding', `ephemeral volume ${volume.name}: ${error}`)
      return { ok: false, error: localError(error) }
    }
    return synced
  }
  return () => startWorkers(env, queue, 5, sync)
}
