// Makes one fault, and runs the clock until its outcome is known.
import { isReady } from '../../api/machinery/conditions'
import { isPodTerminal } from '../../api/machinery/pod-phase'
import { seconds } from '../../sim/time'
import { experimentSecondsMax, type Outcome } from '../report'
import type { Trial } from '../trial'
import { AppObjects } from './app-objects'
import { explainOutcome } from './cause-text'
import { FailureLog } from './failures'
import type { TrialHost } from './host'
import { findLostData } from './lost-data'
import { isUnschedulable, PodHistory, type PodRecord } from './pod-history'
import { VisitLog } from './visits'

/** Without a quorum nothing is written, so the cluster settles at once. Caches expire within this time. */
const outageWatchMin = seconds(90)
/** A drain or a rollout counts as blocked if nothing that it waits for has moved for this long. */
const blockedAfter = seconds(90)
/** kubectl asks for an eviction again every five seconds. */
const refusalLifetime = seconds(6)

export async function measure(
  host: TrialHost,
  { experiment, workloads }: Trial<'measure'>,
): Promise<Outcome> {
  const { cluster } = host
  const objects = new AppObjects(cluster.objects())
  const pods = new PodHistory(cluster, objects.pods.all())
  const failures = new FailureLog(objects, pods, workloads)
  const visits = new VisitLog(cluster, ({ failure }) => failure && failures.add(failure))
  const detector = cluster.createSettleDetector()
  const [line] = experiment.commands.map((command) => host.play(command))

  const used = new Set(workloads.filter(({ use }) => use !== 'unused').map(({ id }) => id))
  const isRefused = ({ refusal, deletion }: PodRecord) =>
    !deletion && refusal !== undefined && pods.elapsed - refusal.at < refusalLifetime
  const isStuck = (record: PodRecord) =>
    isRefused(record) || (!record.deletion && isUnschedulable(record.pod))
  /** Whether a pod is stopping or starting, which may still change the outcome. */
  const isMoving = (record: PodRecord) => {
    if (record.isGone || pods.isDead(record) || isPodTerminal(record.pod)) return false
    if (record.deletion) return true
    const isNew = record.createdAt !== undefined && used.has(record.workload)
    return isNew && !isReady(record.pod) && !isUnschedulable(record.pod)
  }
  let movedAt = 0
  await host.runFor(seconds(experimentSecondsMax), () => {
    const isSettled = detector.settled()
    if (pods.all.some(isMoving)) movedAt = pods.elapsed
    if (!isSettled || !visits.isCalm || pods.elapsed - movedAt < seconds(10)) return false
    if (!line) return pods.elapsed >= outageWatchMin
    return line.done || (pods.elapsed - movedAt >= blockedAfter && pods.all.some(isStuck))
  })

  const summary = visits.summarize()
  const finished = !line || line.value?.exitCode === 0
  const refused = finished ? [] : pods.all.filter(isRefused)
  const losses = findLostData(pods)
  const facts = { experiment, workloads, pods, failures, losses, refused, finished }
  return {
    ...summary,
    finished,
    lostData: losses.map(({ workload }) => workload),
    ...explainOutcome({ ...facts, error: line?.value?.stderr, isCopy: !!cluster.spec.nodes }),
    culprits: failures.groups.flatMap(({ workload, symptom }) =>
      workload && symptom ? { workload, symptom } : [],
    ),
    protectedWorkloads: [...new Set(refused.map(({ workload }) => workload))],
    end: { time: cluster.sim.now, traceHash: (await host.lab.run()).traceHash },
  }
}
