// Checks what the narrator says about routes, requests and waits.
import type { Node, Pod, Service } from '#engine/api/generated/core-v1'
import type { EndpointSlice } from '#engine/api/generated/discovery-v1'
import type { Ingress } from '#engine/api/generated/networking-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { serviceRulesOf } from '#engine/cluster/traffic/request-observer'
import type { PodShares, requestKinds } from '#engine/explain/statements/request-kinds'
import { slowVisitSeconds } from '#engine/lab/commands/commands'
import type { SpentWait } from '#engine/lab/explanations/result'
import { recentSeconds } from '#engine/lab/state'
import type { Hop } from '#engine/lab/traffic/hops'
import { seconds } from '#engine/sim/time'
import { jsonEqual } from '#engine/std/json-equal'
import { type ChecksOf, type Evidence, isAlive } from './evidence'
import type { Named, SeenRequest } from './witness'

/** The longest that a load may hang, which is how long its failure stays recent. */
const hangMax = seconds(130)

function endpointsOf(e: Evidence, service: Named): readonly Pod[] {
  const isOwn = ({ metadata }: EndpointSlice) =>
    metadata.namespace === service.namespace &&
    metadata.labels?.['kubernetes.io/service-name'] === service.name
  const endpoints = e
    .list<EndpointSlice>('EndpointSlice')
    .filter(isOwn)
    .flatMap((one) => one.endpoints ?? [])
  const names = endpoints
    .filter(({ conditions }) => conditions?.ready !== false)
    .map(({ targetRef }) => targetRef?.name ?? '')
  return [...new Set(names)].flatMap((name) => e.get<Pod>({ ...service, kind: 'Pod', name }) ?? [])
}

type Route = { service: Named; ready: PodShares; left: PodShares; selector: string | undefined }

function leadsTo({ service, ready, left, selector }: Route, e: Evidence): boolean {
  const pods = endpointsOf(e, service)
  const outside = (workload: Named) => e.podsOf(workload).filter((pod) => !pods.includes(pod))
  const terms = Object.entries(e.get<Service>(service)?.spec.selector ?? {}).map((one) =>
    one.join('='),
  )
  return (
    ready.reduce((sum, { count }) => sum + count, 0) === pods.length &&
    ready.every(
      ({ workload, count }) => pods.filter((pod) => e.belongs(pod, workload)).length === count,
    ) &&
    left.every(({ workload, count }) => outside(workload).length >= count) &&
    (selector === undefined || jsonEqual(selector.split(',').sort(), terms.sort()))
  )
}

const failedSince = (e: Evidence, from = e.from) =>
  e.requests(from).filter(({ hasFailed }) => hasFailed)
/** A count begins with the result, or with the action that goes on with its healing. */
const startsOf = (e: Evidence) => [e.from, ...e.inputs.map(({ time }) => time)]
const recentFailures = (e: Evidence) => failedSince(e, e.at - seconds(recentSeconds))
const timeOf = ({ startedAt, endedAt }: SeenRequest) => endedAt - startedAt
const hasStatus = (e: Evidence, status: number) =>
  e.requests().some(({ responses }) => responses.some((one) => one.status === status))

/** Whether a hop says that nothing has an address, which one of the node's Services had all along. */
function deniesAddress(hop: Hop, e: Evidence): boolean {
  if (hop.type !== 'route' || hop.fault !== 'no route') return false
  const hasAddress = ({ spec }: Service) => spec.clusterIP === hop.address
  return (
    [e.before, e].every((moment) => moment.list<Service>('Service').some(hasAddress)) &&
    serviceRulesOf(e.machine(hop.machine))?.has(hop.address) === true
  )
}

/** What must have happened for a wait, by its purpose. DG20 checks the settings. */
function wasPossible({ purpose }: SpentWait, e: Evidence): boolean {
  const wasNotReady = () =>
    e.before.list<Node>('Node').some((node) => !isReady(node)) ||
    e.writesOf<Node>('Node').some(({ after }) => !isReady(after))
  if (purpose === "for the node's return") return wasNotReady()
  if (purpose === 'for containers to exit')
    return e.writesOf<Pod>('Pod').some(({ before, after }) => before && !isAlive(after))
  if (purpose !== 'for heartbeats') return true
  const stopsHeartbeats =
    /^(power|restart|isolate|cut|split|slow|crashProcess|deleteInstance|shutDown)/
  return (
    e.ever.inputs.some(({ verb }) => stopsHeartbeats.test(verb)) ||
    e.ever.happenings.some(
      ({ verb, actor }) => verb === 'processExit' && !/^(containerd|crio)$/.test(actor),
    )
  )
}

const waited = ({ waits }: { readonly waits: readonly SpentWait[] }, e: Evidence) =>
  e.spans(waits.reduce((sum, { micros }) => sum + micros, 0)) &&
  waits.every((one) => wasPossible(one, e))

export const requestChecks: ChecksOf<typeof requestKinds> = {
  routes: leadsTo,
  routesAsAsked: leadsTo,
  unrouted: ({ service, pods }, e) =>
    pods
      .map((one) => e.get<Pod>(one))
      .every((pod) => pod && !isReady(pod) && !endpointsOf(e, service).includes(pod)),
  externalAddress: ({ service, address }, e) =>
    e
      .get<Service>(service)
      ?.status?.loadBalancer?.ingress?.some(({ ip, hostname }) => (ip ?? hostname) === address) ===
    true,
  ingressPaths: ({ ingress, paths }, e) =>
    paths.every(({ url, service }) =>
      e
        .get<Ingress>(ingress)
        ?.spec?.rules?.some(({ host = '', http }) =>
          http?.paths.some(
            ({ path = '', backend }) => host + path === url && backend.service?.name === service,
          ),
        ),
    ),

  failedShare({ failed, total, micros }, e) {
    const starts = failedSince(e).map(({ startedAt }) => startedAt)
    const [first, last] = [Math.min(...starts), Math.max(...starts)]
    const during = e.ever
      .requests()
      .filter(({ startedAt }) => first <= startedAt && startedAt <= last)
    // A request that hangs has begun, but isn't known yet.
    return (
      starts.length === failed &&
      during.length <= total &&
      total >= failed &&
      micros <= Math.max(seconds(1), e.at - Math.min(first, e.from))
    )
  },
  failedCount: ({ failed }, e) =>
    startsOf(e).some((from) => failedSince(e, from).length === failed),
  lostVisits({ failed }, e) {
    const { length } = failedSince(e)
    return length > 0 && (failed ?? length) === length
  },
  failing: (_, e) => recentFailures(e).length > 0,
  loadHung: ({ micros }, e) =>
    failedSince(e, e.at - hangMax).some((one) => one.isLoad && timeOf(one) === micros),
  failedHop: ({ hop }, e) =>
    !deniesAddress(hop, e) &&
    failedSince(e).some(({ responses }) =>
      responses.some(({ hops }) => hops?.some((one) => jsonEqual(one, hop))),
    ),
  answered: ({ status }, e) => hasStatus(e, status),
  rejected: ({ status }, e) => hasStatus(e, status),
  slowest: ({ micros }, e) => e.requests().some((one) => timeOf(one) === micros),
  noneFailed: ({ wereSlow }, e) =>
    e.requests().length > 0 &&
    startsOf(e).some((from) => failedSince(e, from).length === 0) &&
    (!wereSlow || e.requests().some((one) => timeOf(one) > seconds(slowVisitSeconds))),
  cardLags: (_, e) => recentFailures(e).length > 0,

  waited,
  waitedBriefly: waited,
  timers: waited,
}
