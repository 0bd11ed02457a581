import type { Pod } from '../../api/generated/core-v1'
import type { KubeObject } from '../../api/object'
import { PODS } from '../../api/resources'
import { type Task, wait } from '../../sim/task'
import { seconds } from '../../sim/time'
import { CliFailure } from '../cobra/failure'
import type { Call } from './call'
import { isPastDeleteTimeout } from './drain-filters'
import { ServerFailure, throwJoined } from './failure'
import { ObjectPrinter } from './printers/print-objects'
import type { ObjectWriter } from './writing/writing'

const retryDelay = seconds(5)
const pollInterval = seconds(1)

/**
 * The progress of one pod's eviction. `state` is `asked` until the API server accepts the eviction,
 * and `next` is the time of the next retry or poll.
 */
interface PodEviction {
  pod: Pod
  state: 'asked' | 'evicted'
  next: number
}

/**
 * Evicts all pods concurrently for `kubectl drain`, and prints a line as each pod is removed. The
 * `evictPods` of kubectl's `drain.Helper`.
 */
export function* evictPods(call: Call, writer: ObjectWriter, pods: readonly Pod[]): Task<void> {
  const { env, flags } = call
  const timeout = flags.duration('timeout')
  const deadline = timeout > 0 ? env.now() + timeout : Number.POSITIVE_INFINITY
  const usesDelete = flags.is('disable-eviction')
  const failures: CliFailure[] = []
  const pending = new Set<PodEviction>(pods.map((pod) => ({ pod, state: 'asked', next: 0 })))
  while (pending.size > 0) {
    for (const eviction of [...pending]) {
      if (eviction.next > env.now()) continue
      try {
        const isDone =
          eviction.state === 'asked'
            ? yield* requestEviction(call, writer, eviction, { deadline, usesDelete })
            : yield* pollDeletion(call, eviction, { deadline, usesDelete })
        if (isDone) pending.delete(eviction)
      } catch (error) {
        if (!(error instanceof CliFailure)) throw error
        failures.push(error)
        pending.delete(eviction)
      }
    }
    if (pending.size === 0) break
    const next = Math.min(...[...pending].map((eviction) => eviction.next))
    if (next > env.now()) yield* wait(env.sleep(next - env.now()))
  }
  throwJoined(failures)
}

interface EvictionOptions {
  readonly deadline: number
  readonly usesDelete: boolean
}

/**
 * Requests a pod's eviction, or its deletion with `--disable-eviction`. Schedules a retry after a
 * 429 response. Returns true if there is nothing left to wait for.
 */
function* requestEviction(
  call: Call,
  writer: ObjectWriter,
  eviction: PodEviction,
  { deadline, usesDelete }: EvictionOptions,
): Task<boolean> {
  const { env } = call
  const { name, namespace = '' } = eviction.pod.metadata
  const isServerDryRun = writer.dryRun === 'server'
  if (!usesDelete) {
    yield* call.print(
      `evicting pod ${namespace}/${name}${isServerDryRun ? ' (server dry run)' : ''}\n`,
    )
  }
  if (env.now() >= deadline) {
    throw new CliFailure(
      `error when evicting pods/"${name}" -n "${namespace}": global timeout reached: ${call.flags.text('timeout')}`,
    )
  }
  const grace = call.flags.number('grace-period')
  const options = grace >= 0 ? { gracePeriodSeconds: grace } : {}
  try {
    if (usesDelete) yield* writer.delete(PODS, { namespace, name }, options)
    else {
      const location = { namespace, name, subresource: 'eviction' }
      yield* writer.create(PODS, location, {
        kind: 'Eviction',
        apiVersion: 'policy/v1',
        metadata: { name, namespace },
        deleteOptions: options,
      } as KubeObject)
    }
  } catch (error) {
    if (!(error instanceof ServerFailure)) throw error
    if (error.isNotFound) return true
    if (error.status.code !== 429) {
      throw new CliFailure(
        `error when evicting pods/"${name}" -n "${namespace}": ${error.status.message}`,
      )
    }
    yield* call.printError(
      `error when evicting pods/"${name}" -n "${namespace}" (will retry after 5s): ${error.status.message}`,
    )
    eviction.next = env.now() + retryDelay
    return false
  }
  eviction.state = 'evicted'
  return isServerDryRun
}

/**
 * Polls an evicted pod once. Returns true if the pod has been removed or replaced, or if waiting
 * for it is skipped.
 */
function* pollDeletion(
  call: Call,
  eviction: PodEviction,
  { deadline, usesDelete }: EvictionOptions,
): Task<boolean> {
  const { env } = call
  const { name, namespace = '', uid } = eviction.pod.metadata
  const printer = new ObjectPrinter(call, { operation: usesDelete ? 'deleted' : 'evicted' })
  try {
    const pod = yield* call.client.get(PODS, { namespace, name })
    if (pod.metadata.uid === uid) {
      if (isPastDeleteTimeout(call, pod)) {
        const limit = call.flags.number('skip-wait-for-delete-timeout')
        yield* call.print(
          `pod "${name}" has DeletionTimestamp older than ${limit} seconds, skipping\n`,
        )
        return true
      }
      if (env.now() >= deadline) {
        throw new CliFailure(
          `error when waiting for pod "${name}" in namespace "${namespace}" to terminate: context deadline exceeded`,
        )
      }
      eviction.next = env.now() + pollInterval
      return false
    }
  } catch (error) {
    if (!(error instanceof ServerFailure && error.isNotFound)) throw error
  }
  yield* printer.print({ ...eviction.pod, kind: 'Pod', apiVersion: 'v1' })
  return true
}
