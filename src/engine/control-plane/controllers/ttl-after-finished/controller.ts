import type { Job } from '../../../api/generated/batch-v1'
import { parseTime } from '../../../api/machinery/time'
import { keyOf, splitKey } from '../../../api/object'
import { JOBS } from '../../../api/resources'
import { stepObject } from '../../../client/causes'
import { changeCause, explain, recordTimeout, withRule } from '../../../client/decisions'
import { ignoreNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { EventCause } from '../../../sim/causes'
import type { ProcessEnv } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import type { Controller } from '../context'

const workers = 5

/**
 * Deletes a finished Job and its pods once `ttlSecondsAfterFinished` has passed. Upstream's
 * `processJob` in pkg/controller/ttlafterfinished.
 */
export const ttlAfterFinishedController: Controller = {
  name: 'ttl-after-finished-controller',
  setup: (context) => {
    const client = context.client('ttl-after-finished-controller')
    const queue = new WorkQueue(context.env)
    const jobs = context.informer(JOBS).store
    const add = (job: Job) => {
      if (expiryOf(job) !== undefined) queue.add(keyOf(job))
    }
    jobs.addHandler({ onAdd: add, onUpdate: add })
    function* sync(key: string): Task<SyncResult> {
      const cached = jobs.get(key)
      const expiry = cached && expiryOf(cached)
      if (expiry === undefined) return synced
      const left = expiry - context.wall()
      if (left > 0) return { ok: true, requeueAfter: left }
      const where = splitKey(key)
      const fresh = yield* client.get(JOBS, where)
      if (!fresh.ok) return ignoreNotFound(fresh)
      const freshExpiry = expiryOf(fresh.value)
      if (freshExpiry === undefined) return synced
      if (freshExpiry > context.wall())
        return { ok: true, requeueAfter: freshExpiry - context.wall() }
      const { uid, resourceVersion } = fresh.value.metadata
      context.env.causes.current = recordExpiry(context.env, fresh.value)
      const deleted = yield* client.delete(JOBS, where, {
        propagationPolicy: 'Foreground',
        preconditions: { uid, resourceVersion },
      })
      return ignoreNotFound(deleted)
    }
    return () => startWorkers(context.env, queue, workers, sync)
  },
}

/** Records the end of a Job's TTL. Its cause is the write that finished the Job or set the TTL. */
function recordExpiry(env: ProcessEnv, job: Job): EventCause {
  const text = `waited ${job.spec.ttlSecondsAfterFinished} s, the Job's ttlSecondsAfterFinished`
  const timeout = { actor: 'ttl-after-finished-controller', object: stepObject('Job', job), text }
  const started = changeCause<Job>(env.causes, job, (old) => expiryOf(old) !== expiryOf(job))
  const seconds = job.spec.ttlSecondsAfterFinished ?? 0
  const rule = { kind: 'jobExpired', workload: timeout.object, seconds } as const
  return withRule(
    explain('saw that the Job had expired', recordTimeout(env, timeout, started)),
    rule,
  )
}

/**
 * Returns when the Job's TTL expires, in microseconds since 1970. Undefined if it has no TTL, has
 * not finished or is already being deleted.
 */
function expiryOf(job: Job): Micros | undefined {
  const { ttlSecondsAfterFinished: ttl } = job.spec
  if (ttl === undefined || job.metadata.deletionTimestamp) return undefined
  const finished = job.status?.conditions?.find(
    ({ type, status }) => (type === 'Complete' || type === 'Failed') && status === 'True',
  )
  const at = finished && parseTime(finished.lastTransitionTime ?? '')
  return at === undefined ? undefined : at + seconds(ttl)
}
