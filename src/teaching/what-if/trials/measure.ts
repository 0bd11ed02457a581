// Makes one fault, and runs the clock until its outcome is known.
import { isReady } from '#engine/api/machinery/conditions'
import { containerStatusesOf } from '#engine/api/workloads/pod-containers'
import { isPodTerminal } from '#engine/api/workloads/pod-phase'
import { visitTimeoutSeconds } from '#engine/lab/commands/commands'
import { seconds } from '#engine/sim/time'
import { experimentSecondsMax, type VisitOutcome } from '../report'
import type { MeasureOptions } from '../trial'
import { AppObjects, behaviorOf } from './app-objects'
import { readRecords } from './data/records'
import { findSharedDirectories } from './data/shared-directory'
import { FailureLog } from './failures'
import { explainOutcome, lossFinding } from './findings'
import type { TrialHost } from './host'
import { OutageLog } from './outages'
import { isUnschedulable, PodHistory, type PodRecord } from './pod-history'
import { startVisitors, VisitLog } from './visits'

/** After a power failure, a Node becomes NotReady and caches expire within this time. */
const outageWatchMin = seconds(90)
/** A drain or a rollout counts as blocked if nothing that it waits for has moved for this long. */
const blockedAfter = seconds(90)
/** kubectl asks for an eviction again every five seconds. */
const refusalLifetime = seconds(6)
/** A visit that began before a change has ended after this time. */
const quietMin = seconds(visitTimeoutSeconds + 1)
/** The rate of visits while nothing changes. */
const steadyVisitsPerSecond = 0.2

export async function measure(host: TrialHost, options: MeasureOptions): Promise<VisitOutcome> {
  const { experiment, workloads, stores, visit } = options
  const { cluster } = host
  const objects = new AppObjects(cluster.objects())
  const pods = new PodHistory(cluster, objects.pods.all())
  const outages = new OutageLog({ cluster, objects, pods }, workloads)
  const failures = new FailureLog(objects, pods, outages)
  const visits = new VisitLog(cluster, ({ failure }, at) => failure && failures.add(failure, at))
  const [line] = experiment.commands.map((command) => host.play(command))
  const { isRefused, isStuck, isMoving, awaitsEviction } = podStates(pods, options)
  const shared = new Set<string>()
  // With a stated behavior, visits may be a load, and fewer of them would change the outcome.
  const mayThin = objects.appPods().every((pod) => Object.keys(behaviorOf(pod)).length === 0)
  let isThin = false
  let movedAt = 0

  const isKnown = () => {
    const quiet = pods.elapsed - movedAt
    if (quiet < quietMin) return false
    if (experiment.kind === 'bad-image') return line?.done && (visits.isCalm || visits.isSteady)
    if (experiment.losesQuorum) return pods.elapsed >= outageWatchMin
    if (!visits.isCalm || outages.down.length > 0) return false
    if (line) return line.done || (quiet >= blockedAfter && pods.all.some(isStuck))
    return pods.elapsed >= outageWatchMin && !pods.all.some(awaitsEviction)
  }
  const partCount = experiment.kind === 'upgrade' ? experiment.machines.length : 1
  while (pods.elapsed < seconds(experimentSecondsMax) * partCount && !isKnown()) {
    await host.runFor(seconds(1))
    outages.check()
    for (const id of findSharedDirectories(stores, pods)) shared.add(id)
    if (pods.all.some(isMoving)) movedAt = pods.elapsed
    const isSteady = mayThin && visits.isSteady && pods.elapsed - outages.changedAt >= quietMin
    if (isSteady === isThin) continue
    isThin = isSteady
    host.play(startVisitors(visit, isThin ? steadyVisitsPerSecond : undefined))
  }

  const finished = !line || line.value?.exitCode === 0
  const summary = visits.summarize()
  const { isCalm } = visits
  const { findings, cause, ...explanation } = explainOutcome({
    experiment,
    workloads,
    stores,
    pods,
    diagnosis: cluster.diagnose(),
    outages,
    shared,
    finished,
    isCalm,
    failures: failures.summarize(),
    refused: pods.all.filter(isRefused),
    error: line?.value?.stderr,
  })
  host.play({ type: 'stopTraffic' })
  const { losses, unread } = await readRecords(host, stores, pods)
  const lost = losses.map((loss) => lossFinding(loss, stores))
  return {
    ...summary,
    ...explanation,
    servicesDown: outages.servicesDown,
    deadEndpoints: outages.deadEndpoints,
    recovered: isCalm && outages.down.every(({ isMinor }) => isMinor),
    finished,
    lostData: losses.map(({ workload }) => workload),
    unreadData: unread,
    findings: [...lost, ...findings],
    cause: [cause, ...lost.map((one) => one.cause)].join(' ').trim(),
  }
}

function podStates(pods: PodHistory, { workloads, stores }: MeasureOptions) {
  const isTested = ({ workload }: PodRecord) => workloads.some(({ id }) => id === workload)
  const isRefused = ({ refusal, deletion }: PodRecord) =>
    !deletion && refusal !== undefined && pods.elapsed - refusal.at < refusalLifetime
  const cantStart = ({ pod, awaitedDisk }: PodRecord) =>
    isUnschedulable(pod) ||
    (awaitedDisk && pod.status?.phase === 'Pending') ||
    containerStatusesOf(pod).some(({ state }) => /Image/.test(state?.waiting?.reason ?? ''))
  return {
    isRefused,
    isStuck: (record: PodRecord) => isRefused(record) || (!record.deletion && cantStart(record)),
    /** Whether a pod is stopping or starting, which may still change the outcome. */
    isMoving(record: PodRecord) {
      if (record.isGone || pods.isDead(record) || isPodTerminal(record.pod)) return false
      if (record.deletion) return true
      if (record.createdAt === undefined || !isTested(record)) return false
      const isReadyNow = pods.elapsed - (record.readyAt ?? 0) <= seconds(1)
      return isReady(record.pod) ? isReadyNow : !cantStart(record)
    },
    /** Whether the replacement of a dead pod could still lose data, or get requests too early. */
    awaitsEviction(record: PodRecord) {
      const { workload, pod, deletion } = record
      const { kind, use } = workloads.find(({ id }) => id === workload) ?? {}
      if (!kind || !pods.isDead(record)) return false
      if (isReady(pod)) return true
      if (deletion || kind === 'DaemonSet' || kind === 'StatefulSet') return false
      const hasProbe = pod.spec.containers.some(({ readinessProbe }) => readinessProbe)
      const hasRecord = stores.some((one) => one.workload === workload && one.record)
      return hasRecord || (use === 'required' && !hasProbe)
    },
  }
}
