// Sends visitors to an app until it works, and notes which workloads they need.
import type { Gateway, HTTPRoute } from '../../api/generated/gateway-v1'
import { splitKey } from '../../api/object'
import { anyWorker, type TrafficResponse } from '../../lab/commands/commands'
import { findEntrances, isOpen, originOf, otherUrlsOf } from '../../lab/entrances/entrances'
import { entryPointsOf } from '../../lab/entrances/entry-points'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import { hopText } from '../../lab/traffic/hop-text'
import { failedHopsOf } from '../../lab/traffic/hops'
import { millis, minutes } from '../../sim/time'
import { App } from '../../transfer/remedies/obstacle'
import { type Visit, visitsPerSecond } from '../report'
import { userPodIds } from '../shortcut'
import type { Refusal, Survey, Trial } from '../trial'
import { AppObjects, workloadIdOf } from './app-objects'
import { planExperiments } from './experiments'
import { historyOf, runLine, type TrialHost } from './host'
import { waitingReason } from './pod-history'
import { VisitLog } from './visits'
import { findWorkloads } from './workloads'

const settleTimeout = minutes(6)
/** How long an app may fail at first. Without a probe, a database is Ready before it has started. */
const startTimeout = minutes(2)
/** Puts each fault between two visits, so that none is in flight. */
const halfInterval = millis(500 / visitsPerSecond)

export async function surveyApp(
  host: TrialHost,
  { visit: wanted, lines = [] }: Trial<'survey'>,
): Promise<Survey | Refusal> {
  const { cluster, lab } = host
  const replayedPods = userPodIds(cluster.objects())
  host.play({ type: 'stopTraffic' })
  for (const line of lines) {
    const { exitCode, stderr } = await runLine(host, line)
    if (exitCode !== 0) return { refusal: stderr }
  }
  const detector = cluster.createSettleDetector()
  await host.runFor(settleTimeout, () => detector.settled())
  const visit = chooseVisit(new AppObjects(cluster.objects()), wanted)
  if ('refusal' in visit) return visit

  const [started] = await lab.command([
    { type: 'startTraffic', ...visit, perSecond: visitsPerSecond },
  ])
  if (started?.ok === false) return { refusal: `Visitors can't start: ${started.error}.` }
  let successes: TrafficResponse[] = []
  let failure: TrafficResponse | undefined
  const log = new VisitLog(cluster, (ended) => {
    failure = ended.failure ?? failure
    successes = ended.failure ? [] : [...successes, ...ended.responses]
  })
  const works = await host.runFor(startTimeout, () => log.isCalm)
  if (!works) return { refusal: await explainFailure(host, visit, failure) }
  await host.runFor(halfInterval)

  const state = await lab.state()
  const objects = new AppObjects(cluster.objects())
  const isCopy = cluster.spec.nodes !== undefined
  const workloads = findWorkloads(objects, { successes, counts: state.requests ?? [], isCopy })
  if (workloads.every(({ use, namespace }) => use === 'unused' || isSystemNamespace(namespace))) {
    const status = `They get the status ${successes[0]?.status} before that.`
    return {
      refusal: `Visits to ${visit.url} reach no pod of the app. ${status} Choose another address.`,
    }
  }
  const experiments = planExperiments(workloads, state, cluster.spec)
  return { start: await historyOf(host), visit, workloads, experiments, replayedPods }
}

function chooseVisit(objects: AppObjects, wanted: Visit | string | undefined): Visit | Refusal {
  if (typeof wanted === 'object') return wanted
  const entryPoints = entryPointsOf({
    ingresses: objects.ingresses.all(),
    gateways: objects.table<Gateway>('Gateway').all(),
    routes: objects.table<HTTPRoute>('HTTPRoute').all(),
  })
  const all = findEntrances({ ...objects, entryPoints }, { nodeHost: anyWorker, isRanked: true })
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
  { cluster, lab }: TrialHost,
  { url }: Visit,
  failure: TrafficResponse | undefined,
): Promise<string> {
  const { traffic: [stream] = [] } = await lab.state()
  const { hops = [], mend, error } = stream?.lastFailure?.response ?? failure ?? {}
  const [hop] = failedHopsOf(hops)
  const app = new App({ spec: cluster.spec, objects: cluster.objects(), crashLog: () => undefined })
  const waiting = new Map(app.waitingPods().map((pod) => [workloadIdOf(pod), pod]))
  const pods = [...waiting.values()]
    .slice(0, 3)
    .map((pod) => `${pod.metadata.name} ${waitingReason(pod)}.`)
  return [
    `Visits to ${url} fail before any fault, so there is nothing to compare.`,
    hop ? hopText(hop) : error,
    ...(pods.length > 0 ? pods : [mend]),
    'Make the app work first.',
  ]
    .filter(Boolean)
    .join(' ')
}
