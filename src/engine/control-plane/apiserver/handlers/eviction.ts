import type { Pod, PodCondition } from '../../../api/generated/core-v1'
import type { Status } from '../../../api/generated/meta-v1'
import type { Eviction, PodDisruptionBudget } from '../../../api/generated/policy-v1'
import { isReady } from '../../../api/machinery/conditions'
import { selectorMatches } from '../../../api/machinery/selectors'
import { failure, notFoundStatus, tooManyRequestsStatus } from '../../../api/machinery/status'
import { formatTime } from '../../../api/machinery/time'
import type { KubeObject } from '../../../api/object'
import type { ApiResponse } from '../../../client/request'
import type { Task } from '../../../sim/task'
import type { WriteDecision } from '../storage/object-store'
import { admitAction, rejectionResponse } from './admit'
import {
  type Backend,
  errorResponse,
  type ResourceRequest,
  stalenessStatus,
  successResponse,
} from './backend'
import { checkName, decodeRequestBody, isDryRun } from './body'
import { removeObject } from './delete'
import { recordRefusedEviction } from './refused-evictions'
import { withWarnings } from './warnings'
import { writeForRequest } from './write'

const evictionKind = { group: 'policy', version: 'v1', kind: 'Eviction' }
const budgetsPrefix = '/registry/poddisruptionbudgets/'
const violationMessage = "Cannot evict pod as it would violate the pod's disruption budget."
const multipleBudgetsMessage =
  'This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.'

/**
 * Serves POST on `pods/eviction`, like upstream's `EvictionREST`: deletes the pod if its
 * PodDisruptionBudget allows a disruption.
 */
export function* evictPod(backend: Backend, request: ResourceRequest): Task<ApiResponse> {
  const { info, resource } = request
  const body = decodeRequestBody(request, evictionKind)
  if (!body.ok) return errorResponse(body.status)
  const nameCheck = checkName(request, body.value.object)
  if (!nameCheck.ok) return errorResponse(nameCheck.status)
  const action = { operation: 'CREATE', kind: evictionKind, object: nameCheck.value } as const
  const admitted = yield* admitAction(backend, request, action)
  if (!admitted.ok) return rejectionResponse(admitted)
  request.trace?.enter('etcd')
  const fresh = yield* backend.cache.waitUntilFresh()
  if (!fresh.ok) return errorResponse(stalenessStatus(fresh))
  const { objects } = backend.cache.resource(resource.prefix)
  const pod = objects.get(info.namespace, info.name) as Pod | undefined
  if (!pod) return errorResponse(notFoundStatus(resource.groupResource, info.name))
  if (!canIgnoreBudget(pod)) {
    const rejection = yield* checkAndDecrement(backend, request, pod)
    if (rejection) return errorResponse(rejection)
  }
  const { deleteOptions = {} } = admitted.object as Eviction
  const dryRun = isDryRun(request)
  if (!dryRun) yield* addDisruptionCondition(backend, request)
  const options = dryRun ? { ...deleteOptions, dryRun: ['All'] } : deleteOptions
  const result = yield* removeObject(backend, request, { options })
  if (!result.ok) return errorResponse(result.status)
  return withWarnings(successResponse(201), [...body.value.warnings, ...admitted.warnings])
}

/**
 * Whether a pod can be evicted regardless of its PodDisruptionBudget, because it is pending,
 * terminated or already being deleted.
 */
function canIgnoreBudget(pod: Pod): boolean {
  const phase = pod.status?.phase
  const isNotRunning = phase === 'Succeeded' || phase === 'Failed' || phase === 'Pending'
  return isNotRunning || pod.metadata.deletionTimestamp !== undefined
}

/**
 * Decrements `disruptionsAllowed` in the pod's PodDisruptionBudget, if it has one. Returns the
 * Status that rejects the eviction, or undefined if the eviction may proceed.
 */
function* checkAndDecrement(
  backend: Backend,
  request: ResourceRequest,
  pod: Pod,
): Task<Status | undefined> {
  const { namespace = '' } = pod.metadata
  const all = backend.cache.resource(budgetsPrefix).objects.list(namespace)
  const budgets = (all as readonly PodDisruptionBudget[]).filter((budget) =>
    selectorMatches(budget.spec?.selector, pod.metadata.labels),
  )
  const [budget] = budgets
  if (!budget) return undefined
  request.trace?.enter('The disruption budget check')
  if (budgets.length > 1) return failure(500, '', multipleBudgetsMessage)
  if (!isReady(pod) && allowsUnreadyEviction(budget)) return undefined
  const now = formatTime(backend.env.clock.wall())
  const address = { prefix: budgetsPrefix, namespace, name: budget.metadata.name }
  const result = yield* backend.store.write(address, (current): WriteDecision => {
    const latest = (current ?? budget) as PodDisruptionBudget
    const status = checkBudget(latest)
    if (status) return { type: 'refuse', status }
    const object = withDisruption(latest, pod.metadata.name, now)
    return isDryRun(request) ? { type: 'answer', object } : { type: 'put', object }
  })
  if (result.ok) return undefined
  if (result.status.message === violationMessage && !isDryRun(request))
    recordRefusedEviction(backend.env, pod.metadata.uid ?? '', budget.metadata.name)
  return result.status
}

/**
 * Whether a budget's `unhealthyPodEvictionPolicy` lets an unready pod be evicted without using a
 * disruption.
 */
function allowsUnreadyEviction({ spec, status }: PodDisruptionBudget): boolean {
  if (spec?.unhealthyPodEvictionPolicy === 'AlwaysAllow') return true
  const { currentHealthy = 0, desiredHealthy = 0 } = status ?? {}
  return currentHealthy >= desiredHealthy && desiredHealthy > 0
}

function checkBudget({ metadata, status }: PodDisruptionBudget): Status | undefined {
  const { name, generation = 0 } = metadata
  const { currentHealthy = 0, desiredHealthy = 0, disruptionsAllowed = 0 } = status ?? {}
  const reject = (message: string, retryAfterSeconds: number) =>
    tooManyRequestsStatus(violationMessage, retryAfterSeconds, [
      { reason: 'DisruptionBudget', message },
    ])
  if ((status?.observedGeneration ?? 0) < generation) {
    return reject(`The disruption budget ${name} is still being processed by the server.`, 10)
  }
  if (disruptionsAllowed > 0) return undefined
  const message = `The disruption budget ${name} needs ${desiredHealthy} healthy pods and has ${currentHealthy} currently`
  return reject(message, 0)
}

function withDisruption(budget: PodDisruptionBudget, pod: string, now: string): KubeObject {
  const { status } = budget
  const disruptedPods = { ...status?.disruptedPods, [pod]: now }
  const disruptionsAllowed = (status?.disruptionsAllowed ?? 0) - 1
  return { ...budget, status: { ...status, disruptedPods, disruptionsAllowed } } as KubeObject
}

/** Adds the `DisruptionTarget` condition to the pod, to record why it is being deleted. */
function* addDisruptionCondition(backend: Backend, request: ResourceRequest): Task<void> {
  const { name } = request.info
  yield* writeForRequest(backend, request, name, (current) => {
    if (!current)
      return { type: 'refuse', status: notFoundStatus(request.resource.groupResource, name) }
    const pod = current as Pod
    const target = {
      type: 'DisruptionTarget',
      status: 'True',
      lastProbeTime: null,
      lastTransitionTime: formatTime(backend.env.clock.wall()),
      reason: 'EvictionByEvictionAPI',
      message: 'Eviction API: evicting',
    } as unknown as PodCondition
    const others = pod.status?.conditions?.filter(({ type }) => type !== target.type) ?? []
    const status = { ...pod.status, conditions: [...others, target] }
    return { type: 'put', object: { ...pod, status } }
  })
}
