// Waits for objects until `--timeout`, like Helm's `statusWaiter`.

import type { StatefulSet } from '../../../api/generated/apps-v1'
import type { KubeObject } from '../../../api/object'
import { PODS } from '../../../api/resources'
import { selectorText } from '../../../api/tables/column'
import { type Task, wait } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import { ServerFailure } from '../../kubectl/failure'
import { watchObject } from '../../kubectl/watch-object'
import type { HelmCall } from '../call'
import { HelmError } from '../chart/error'
import { completionProblem, readinessProblem, type UnreadyReason } from './readiness'
import type { ReleaseObject } from './targets'

type Goal = 'ready' | 'complete' | 'deleted'

/** The timeout that `--timeout 0` stands for. */
const fallbackTimeout = seconds(30)
const retryDelay = seconds(1)
/**
 * kube-proxy's `minSyncPeriod`. A real pod takes longer than this to start, and a simulated one
 * doesn't, so a test or hook right after the wait would find a Service without endpoints.
 */
const serviceDelay = seconds(1)

/** Throws unless all targets reach the goal. The error has a line for each that didn't. */
export function* waitUntil(
  call: HelmCall,
  targets: readonly ReleaseObject[],
  goal: Goal,
): Task<void> {
  const start = call.env.now()
  const deadline = start + (call.flags.duration('timeout') || fallbackTimeout)
  const errors: string[] = []
  for (const target of targets) {
    const problem = yield* watchTarget(call, target, { goal, start, deadline })
    if (!problem) continue
    const subject = `resource ${target.kind}/${target.namespace}/${target.name}`
    const state = goal === 'deleted' ? 'still exists' : 'not ready'
    errors.push(`${subject} ${state}. status: ${problem.status}, message: ${problem.message}`)
  }
  if (errors.length === 0) {
    const hasService = targets.some(({ kind }) => kind === 'Service')
    if (goal === 'ready' && hasService) yield* wait(call.env.sleep(serviceDelay))
    return
  }
  if (call.env.now() >= deadline) errors.push('context deadline exceeded')
  throw new HelmError(errors.join('\n'))
}

/** Returns a target's last problem. Undefined if it reached the goal. */
function* watchTarget(
  call: HelmCall,
  target: ReleaseObject,
  { goal, start, deadline }: { goal: Goal; start: Micros; deadline: Micros },
): Task<UnreadyReason | undefined> {
  const { apiVersion, kind } = target.object
  let problem: UnreadyReason | undefined = { status: 'Unknown', message: '' }
  do {
    try {
      const timeout = Math.max(0, deadline - call.env.now())
      yield* watchObject(call, target, timeout, function* ({ type, object }) {
        const live = object && type !== 'DELETED' ? { ...object, apiVersion, kind } : undefined
        problem = problemOf(call, live, goal)
        // Helm reads the pods only at the start of the whole wait, and when their owner changes.
        const readsPods = type === 'MODIFIED' || call.env.now() < start + seconds(1)
        if (live && readsPods && problem?.status === 'InProgress')
          problem = (yield* podFailure(call, live)) ?? problem
        if (!problem || problem.status === 'Failed') return true
        if (call.flags.is('debug')) {
          yield* call.log('DEBUG', 'waiting for resource', {
            name: target.name,
            kind: target.kind,
            actualStatus: problem.status,
          })
        }
        return undefined
      })
      break
    } catch (error) {
      if (!(error instanceof ServerFailure) || error.status.reason === 'Forbidden') throw error
      // The list fails with 404 when the object's CRD has been deleted too.
      if (error.isNotFound) return problemOf(call, undefined, goal)
      yield* wait(call.env.sleep(retryDelay))
    }
  } while (call.env.now() < deadline)
  return problem
}

function problemOf(
  call: HelmCall,
  live: KubeObject | undefined,
  goal: Goal,
): UnreadyReason | undefined {
  // An object without a deletion timestamp has been created again.
  if (goal === 'deleted')
    return live?.metadata.deletionTimestamp ? readinessProblem(live, call.env.now()) : undefined
  if (!live) return { status: 'NotFound', message: 'Resource not found' }
  const mustComplete =
    goal === 'complete' || (live.kind === 'Job' && call.flags.is('wait-for-jobs'))
  return mustComplete ? completionProblem(live) : readinessProblem(live, call.env.now())
}

/** kstatus's `podControllerStatusReader`, which doesn't apply to Deployments and DaemonSets. */
function* podFailure(call: HelmCall, owner: KubeObject): Task<UnreadyReason | undefined> {
  if (owner.kind !== 'StatefulSet' && owner.kind !== 'ReplicaSet') return undefined
  const labelSelector = selectorText((owner as StatefulSet).spec?.selector, '')
  const pods = yield* call.client.list(PODS, owner.metadata.namespace, { labelSelector })
  const count = pods.filter(
    (pod) => readinessProblem(pod, call.env.now())?.status === 'Failed',
  ).length
  return count > 0 ? { status: 'Failed', message: `${count} pods have failed` } : undefined
}
