// Finds out whether the app in a namespace works, from its objects and from real requests.
// The diagnosis has no part in it.
import type { DaemonSet, Deployment } from '#engine/api/generated/apps-v1'
import type { CronJob, Job } from '#engine/api/generated/batch-v1'
import type { Pod, Service } from '#engine/api/generated/core-v1'
import type { EndpointSlice } from '#engine/api/generated/discovery-v1'
import type { Ingress } from '#engine/api/generated/networking-v1'
import { hasCondition, isReady } from '#engine/api/machinery/conditions'
import { serviceNameLabel } from '#engine/api/networking/endpoint-slice'
import { controllerOf, type KubeObject, keyOf } from '#engine/api/object'
import { HORIZONTALPODAUTOSCALERS } from '#engine/api/resources'
import type { TrafficResponse } from '#engine/lab/commands/commands'
import { minutes } from '#engine/sim/time'
import { type Evidence, isAlive } from '../../checkers/statements/evidence'
import { nameOf } from '../../checkers/statements/witness'
import type { Scenario } from '../../scenario/scenario'

/** Returns what is wrong with an object. False or undefined if it works. */
type Check<T> = (object: T, e: Evidence, c: Scenario) => string | false | undefined

const checkReplicas: Check<Deployment> = ({ kind, spec, status }) => {
  const { replicas = 0, readyReplicas = 0, updatedReplicas = 0 } = status
  const counts = [replicas, readyReplicas, ...(kind === 'ReplicaSet' ? [] : [updatedReplicas])]
  return counts.some((count) => count !== spec.replicas) && 'lacks ready or updated pods'
}

const checkDaemonSet: Check<DaemonSet> = ({ status }) => {
  const counts = [status.numberReady, status.updatedNumberScheduled]
  const isWhole = counts.every((count) => count && count === status.desiredNumberScheduled)
  return !isWhole && 'lacks ready or updated pods'
}

const checkCronJob: Check<CronJob> = (cronJob, e) => {
  const hasSucceeded = e
    .since(e.at - minutes(2))
    .writesTo<CronJob>(nameOf(cronJob))
    .some(
      ({ before, after }) =>
        before?.status?.lastSuccessfulTime !== after?.status?.lastSuccessfulTime,
    )
  return !hasSucceeded && "hasn't succeeded for two minutes"
}

/** The witness misses an autoscaler's routine writes, so this asks the API server. */
const checkAutoscaler: Check<KubeObject> = (known, _, c) => {
  const autoscaler = c.get(HORIZONTALPODAUTOSCALERS, keyOf(known))
  const canScale = ['AbleToScale', 'ScalingActive'].every((type) => hasCondition(autoscaler, type))
  return !canScale && "can't scale"
}

/** A server that asks for a login, or that doesn't speak HTTP, has still been reached. */
function failureOf({ status, error = '' }: TrafficResponse): string | false {
  const hasFailed =
    status === 0 ? /refused|timed out|resolve|route/i.test(error) : status >= 400 && status !== 401
  return hasFailed && `gets ${error || status}`
}

/** Sends a request to each port from an endpoint's own node, which no NetworkPolicy blocks. */
const checkService: Check<Service> = ({ metadata, spec }, e, c) => {
  if (spec.type === 'ExternalName') return false
  const slice = e
    .list<EndpointSlice>('EndpointSlice')
    .filter((one) => one.metadata.namespace === metadata.namespace)
    .filter((one) => one.metadata.labels?.[serviceNameLabel] === metadata.name)
    .find(({ endpoints }) => endpoints?.some(({ conditions }) => conditions?.ready))
  const endpoint = slice?.endpoints?.find(({ conditions }) => conditions?.ready)
  if (!endpoint?.nodeName) return 'has no ready endpoint'
  const { nodeName, addresses } = endpoint
  const [host, ports] =
    spec.clusterIP === 'None' ? [addresses[0], slice?.ports] : [spec.clusterIP, spec.ports]
  return ports
    ?.map(({ port }) => failureOf(c.request(nodeName, `http://${host}:${port}/`)))
    .find(Boolean)
}

const checkIngress: Check<Ingress> = ({ spec }, _, c) =>
  spec?.rules
    ?.flatMap(({ host, http }) => http?.paths.map(({ path }) => `http://${host}${path}`) ?? [])
    .map((url) => failureOf(c.request('outside', url)))
    .find(Boolean)

const checks: Readonly<Record<string, Check<never>>> = {
  Deployment: checkReplicas,
  StatefulSet: checkReplicas,
  ReplicaSet: checkReplicas,
  DaemonSet: checkDaemonSet,
  CronJob: checkCronJob,
  Job: (job: Job) => !hasCondition(job, 'Complete') && "isn't complete",
  Pod: (pod: Pod) => !isReady(pod) && pod.status.phase !== 'Succeeded' && "isn't ready",
  HorizontalPodAutoscaler: checkAutoscaler,
  Service: checkService,
  Ingress: checkIngress,
}

const restartsOf = (pod: Pod | undefined): number =>
  Math.max(0, ...(pod?.status.containerStatuses ?? []).map(({ restartCount }) => restartCount))

/** Such a pod can be Ready between two crashes. */
function keepsRestarting(pod: Pod, e: Evidence): boolean {
  const earlier = e.asOf(e.at - minutes(4)).get<Pod>(nameOf(pod))
  return isAlive(pod) && restartsOf(pod) > Math.max(1, restartsOf(earlier))
}

/** Returns the first thing that is wrong in a namespace. Undefined if everything works. */
export function findFailure(c: Scenario, e: Evidence, namespace: string): string | undefined {
  for (const [kind, check] of Object.entries(checks)) {
    for (const object of e.list(kind)) {
      if (object.metadata.namespace !== namespace || controllerOf(object)) continue
      const failure = check(object as never, e, c)
      if (failure) return `${kind}/${object.metadata.name} ${failure}`
    }
  }
  const restarting = e
    .list<Pod>('Pod')
    .find((pod) => pod.metadata.namespace === namespace && keepsRestarting(pod, e))
  return restarting && `Pod/${restarting.metadata.name} keeps restarting`
}

/** Whether an object in a namespace waits for a finalizer. Then a working app may be `stuck`. */
export const hasHeldObject = (e: Evidence, namespace: string): boolean =>
  [...e.witness.versions.keys()]
    .flatMap((kind) => e.list(kind))
    .some(
      ({ metadata }) =>
        metadata.namespace === namespace &&
        metadata.deletionTimestamp &&
        metadata.finalizers?.length,
    )
