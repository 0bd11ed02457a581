// Sends visitors to an app until it works, and notes which workloads they need.
import type { Service } from '#engine/api/generated/core-v1'
import type { Gateway, HTTPRoute } from '#engine/api/generated/gateway-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { serviceSelects } from '#engine/api/networking/service-selector'
import { splitKey } from '#engine/api/object'
import { containerStatusesOf } from '#engine/api/workloads/pod-containers'
import type { Cluster } from '#engine/cluster/cluster'
import { IndexedApp, kubectl, listNames } from '#engine/import-export/remedies/obstacle'
import { callsAnnotation } from '#engine/lab/calls/annotation'
import { anyWorker, type TrafficResponse } from '#engine/lab/commands/commands'
import { balancerAddresses } from '#engine/lab/entrances/addresses'
import { findEntrances, isOpen, originOf, otherUrlsOf } from '#engine/lab/entrances/entrances'
import { entryPointsOf } from '#engine/lab/entrances/entry-points'
import { formatList } from '#engine/lab/explanations/words'
import { onlyNodeOf } from '#engine/lab/machine-roles'
import { hopText } from '#engine/lab/traffic/hop-text'
import { brokenHopOf, hopsOfCall } from '#engine/lab/traffic/hops'
import { millis, minutes, seconds } from '#engine/sim/time'
import { groupBy } from '#engine/std/group-by'
import { nameOf, type VisitTarget, visitsPerSecond } from '../report'
import { userPodIds } from '../shortcut'
import type { NoReport, Survey, SurveyOptions } from '../trial'
import { AppObjects, behaviorOf, workloadIdOf } from './app-objects'
import { diagnosisText } from './cause-text'
import { writeRecords } from './data/records'
import { planExperiments } from './experiments'
import { historyOf, runLine, type TrialHost } from './host'
import { findOmissions, findUntested, machinesOffText } from './omissions'
import { startVisitors, VisitLog } from './visits'
import { findWorkloads } from './workloads'

const settleTimeout = minutes(6)
/** How long an app may fail at first. Without a probe, a database is Ready before it has started. */
const startTimeout = minutes(2)
/** Puts each fault between two visits, so that none is in flight. */
const halfInterval = millis(500 / visitsPerSecond)

export async function surveyApp(
  host: TrialHost,
  { visit: wanted, lines = [] }: SurveyOptions,
): Promise<Survey | NoReport> {
  const { cluster, lab } = host
  const replayedPods = userPodIds(cluster.objects())
  host.play({ type: 'stopTraffic' })
  for (const line of lines) {
    const { exitCode, stderr } = await runLine(host, line)
    if (exitCode !== 0) return { refusal: stderr }
  }
  const stranded = strandedText(cluster)
  if (stranded) return { refusal: stranded }
  const detector = cluster.createSettleDetector()
  await host.runFor(settleTimeout, () => detector.settled() && !isStarting(cluster))
  const settled = new AppObjects(cluster.objects())
  const nodeHost = onlyNodeOf((await lab.state()).machines)?.ip ?? anyWorker
  const visit = chooseVisit(settled, wanted, nodeHost)
  if ('refusal' in visit) return visit
  const isUnknownAddress = !isAppAddress(settled, visit.url)
  const stores = await writeRecords(host, settled)

  const [started] = await lab.command([startVisitors(visit)])
  if (started?.ok === false) return { refusal: `Visitors can't start: ${started.error}.` }
  let successes: TrafficResponse[] = []
  let failure: TrafficResponse | undefined
  const log = new VisitLog(cluster, (ended) => {
    failure = ended.failure ?? failure
    successes = ended.failure ? [] : [...successes, ...ended.responses]
  })
  await host.runFor(seconds(1) + halfInterval)
  const early = { start: await historyOf(host), health: healthOf(cluster) }
  const works = await host.runFor(startTimeout, () => log.isCalm)
  if (!works) return { refusal: await explainFailure(host, visit, failure), isUnknownAddress }
  // Each trial replays the start, so it ends early if the rest has only confirmed that the app works.
  const isSame = !failure && healthOf(cluster) === early.health

  const state = await lab.state()
  const objects = new AppObjects(cluster.objects())
  const isCopy = cluster.spec.nodes !== undefined
  const traffic = { successes, counts: state.requests ?? [], isCopy }
  const workloads = findWorkloads(cluster, objects, traffic)
  const erring = objects
    .appPods()
    .flatMap((pod) => (behaviorOf(pod).errors ? workloadIdOf(pod) : []))
  const flaky = workloads.find(({ id, use }) => use === 'required' && erring.includes(id))
  if (flaky) {
    return {
      refusal: `Some visits fail before any fault, because the behavior of ${flaky.name} has "errors". Remove that entry first.`,
    }
  }
  if (workloads.every(({ use }) => use === 'unused')) {
    const status = `They get the status ${successes[0]?.status} before that.`
    return {
      refusal: `Visits to ${visit.url} reach no pod of the app. ${status} Choose another address in the Visitors menu or with --url. A redirect may need https://.`,
      isUnknownAddress,
    }
  }
  return {
    start: isSame ? early.start : await historyOf(host),
    visit,
    workloads,
    stores,
    untested: findUntested(cluster, objects, workloads),
    omissions: findOmissions(cluster, objects, workloads),
    experiments: planExperiments({ workloads, stores }, state, cluster.spec),
    replayedPods,
  }
}

/** Changes whenever a pod does, or the result of a Service's check. */
function healthOf(cluster: Cluster): string {
  const { pods, services } = new AppObjects(cluster.objects())
  const versions = pods.all().map(({ metadata }) => metadata.resourceVersion)
  return [versions, services.all().map((service) => cluster.isServiceUp(service))].join()
}

/** Undefined unless all pods of a workload are on machines that are off. */
function strandedText(cluster: Cluster): string | undefined {
  const byWorkload = groupBy(new AppObjects(cluster.objects()).appPods(), workloadIdOf)
  const [id] =
    [...byWorkload].find(([, pods]) =>
      pods.every(({ spec }) => cluster.machine(spec.nodeName ?? '')?.power === 'off'),
    ) ?? []
  return (
    id &&
    `${machinesOffText(cluster)} So ${nameOf(id)} is down before any fault. Restore the power, or wait for a new pod.`
  )
}

/** Whether a pod only needs more time. Nothing is written meanwhile, so the cluster seems settled. */
function isStarting(cluster: Cluster): boolean {
  const objects = new AppObjects(cluster.objects())
  return objects.appPods().some((pod) => {
    const services = objects.services.all().filter((one) => serviceSelects(one, pod.metadata))
    if (behaviorOf(pod).start && !services.every((one) => cluster.isServiceUp(one))) return true
    const isFirstRun = containerStatusesOf(pod).every(({ restartCount }) => restartCount === 0)
    return !isReady(pod) && pod.status?.phase === 'Running' && isFirstRun
  })
}

const entryPointsIn = (objects: AppObjects) =>
  entryPointsOf({
    ingresses: objects.ingresses.all(),
    gateways: objects.table<Gateway>('Gateway').all(),
    routes: objects.table<HTTPRoute>('HTTPRoute').all(),
  })

/** Whether a URL has the name, an address or a node port of a Service, or a host of an Ingress or Gateway. */
function isAppAddress(objects: AppObjects, url: string): boolean {
  const [, host = '', port] = /\/\/\[?(.*?)\]?(?::(\d+))?$/.exec(originOf(url)) ?? []
  const isAtService = (service: Service) =>
    [service.spec?.clusterIP, ...balancerAddresses(service)].includes(host) ||
    service.spec?.ports?.some(({ nodePort }) => nodePort === Number(port))
  return (
    objects.serviceAt(host, 'default') !== undefined ||
    objects.services.all().some(isAtService) ||
    entryPointsIn(objects).some(({ urls }) => urls.some((one) => one.split(/[:/]/)[0] === host))
  )
}

function chooseVisit(
  objects: AppObjects,
  wanted: VisitTarget | string | undefined,
  nodeHost: string,
): VisitTarget | NoReport {
  if (typeof wanted === 'object') return wanted
  const entryPoints = entryPointsIn(objects)
  const all = findEntrances({ ...objects, entryPoints }, { nodeHost, isRanked: true })
  const open = all.filter((one, index) => isOpen(one, index, objects) && one.urls.length > 0)
  if (wanted !== undefined) {
    const url = /^\w+:\/\//.test(wanted) ? wanted : `http://${wanted}`
    const service = objects.serviceAt(originOf(url).replace(/^\w+:\/\/|:\d+$/g, ''), 'default')
    const known = all.find(({ urls }) => urls.some((one) => originOf(one) === originOf(url)))
    return { from: known?.from ?? (service ? 'outside' : 'internet'), url }
  }
  const [door] = open
  if (door)
    return { from: door.from, url: door.urls[0] ?? '', otherUrls: otherUrlsOf(door, open, objects) }
  const names = all.map(({ key }) => splitKey(key).name).join(', ')
  return {
    refusal: names
      ? `None of the app's Services (${names}) seems to serve HTTP, so visitors have nowhere to go. Add the app's front end.`
      : 'The app has no Service, so visitors have nowhere to go. Add a Service for its front end.',
  }
}

async function explainFailure(
  host: TrialHost,
  { from, url, otherUrls = [] }: VisitTarget,
  failure: TrafficResponse | undefined,
): Promise<string> {
  const { cluster, lab } = host
  const { traffic: [stream] = [] } = await lab.state()
  const { hops = [], mend, error } = stream?.lastFailure?.response ?? failure ?? {}
  const hop = brokenHopOf(hops)
  const app = new IndexedApp({
    spec: cluster.spec,
    objects: cluster.objects(),
    crashLog: () => undefined,
  })
  const waiting = new Map(app.waitingPods().map((pod) => [workloadIdOf(pod), pod]))
  const names = new Set(new AppObjects(cluster.objects()).appPods().map(workloadIdOf).map(nameOf))
  const call = hop && hopsOfCall(hops, hops.indexOf(hop)).find((one) => one.type === 'call')
  const advice =
    hop?.type === 'policy' && !call && from !== 'internet'
      ? 'The policy may be right, because these visitors pass no ingress controller. To test the rest, leave it out.'
      : mend
  const diagnosis = cluster.diagnose()
  const pods: string[] = []
  for (const [id, pod] of [...waiting].slice(0, 3)) {
    const { namespace = '', name } = pod.metadata
    const { stdout } = await runLine(host, kubectl('logs', name, '-n', namespace))
    const [error] = /^.*(error|fatal|emerg).*$/im.exec(stdout) ?? []
    const logs = error ? `, and logs "${error.trim()}"` : ''
    pods.push(`${name} isn't ready${logs}. ${diagnosisText(diagnosis, id)}`.trim())
  }
  const failed = `Simulated visits to ${listNames([url, ...otherUrls])} fail before any fault`
  if (names.size === 0) return `${failed}. The app has no pods, so nothing was tested.`
  return [
    `${failed}, so none of these was tested: ${formatList([...names])}.`,
    call && `The call from ${splitKey(call.pod).name} to ${call.host} fails.`,
    machinesOffText(cluster),
    hop ? hopText(hop) : error,
    ...(pods.length > 0 ? pods : [advice]),
    call &&
      `If the real app works without that call, say so with the annotation ${callsAnnotation}.`,
  ]
    .filter(Boolean)
    .join(' ')
}
