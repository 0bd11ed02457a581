// Everything that the checks of the diagnosis let pass, although a rule's words forbid it.
import type { Pod } from '#engine/api/generated/core-v1'
import type { Entry } from '#engine/lab/diagnosis/diagnosis'
import { type Micros, minutes, seconds } from '#engine/sim/time'

/**
 * DG4: a request may fail this long after the last input, or after its entry became `ok`.
 * - kube-proxy writes its rules at most once a second.
 * - The load balancer sends some writes to a lost master until its health checks have failed.
 */
export const propagationTime = ({ type }: Entry): Micros =>
  seconds(type === 'control-plane' ? 10 : 2)

/**
 * DG4: a request may fail while endpoints change. A pod stops before every node has its new rules,
 * and that doesn't make its Service any less `ok`.
 */
export const racesWithEndpoints = (sentAt: Micros, changes: readonly Micros[]): boolean =>
  changes.some((time) => Math.abs(time - sentAt) < seconds(1.5))

/**
 * DG6: a wait may end this long after its deadline. The API's timestamps are whole seconds, and the
 * node lifecycle controller checks only every 5 s.
 */
export const deadlineTolerance: Micros = seconds(6)

/** DG11: a drain's pods have stopped this long after the last wait, and the last visits have ended. */
export const resultDelayMax: Micros = seconds(40)

/** DG11: a Job waits for each next pod, and a Node keeps a pressure condition for five minutes. */
export const mayOutlastResult = ({ id, type, wait }: Entry): boolean =>
  id.startsWith('job/') || (type === 'machine' && wait?.type === 'pressureEnd')

/** DG14: Auto reads the page's cached diagnosis, which may be a tick behind. */
export const idleSkipTicksMax = 1

/** DG15: what happens without an open action is assessed up to a second later. */
export const effectDelayMax: Micros = seconds(2)

/** DG15: a Job's pods come and go, and a pod's program can end, without a result of their own. */
export const isRoutineWork = ({ metadata, status }: Pod, evidence = 'none'): boolean =>
  evidence === 'none' &&
  (metadata.ownerReferences?.[0]?.kind === 'Job' || /^(Succeeded|Failed)$/.test(status.phase ?? ''))

/** DG6: a try can fail between two samples, so a back-off with a later deadline is another wait. */
export const isNextBackOff = ({ wait }: Entry, later: Entry): boolean =>
  wait?.type === 'backOff' && (later.wait?.until ?? 0) > (wait.until ?? 0) + deadlineTolerance

/**
 * DG4, DG5: chance decides whether a request gets through a slow machine in time. An entry that names
 * such a machine may be `ok` although a request fails, and `stuck` although the checker's succeed.
 */
export const blamesSlowMachine = ({ source, cause }: Entry, slow: readonly string[]): boolean =>
  source?.type === 'machine' && slow.includes(source.machine) && !!cause?.type.startsWith('slow')

/**
 * DG5, DG8: a pod may count as ready or as lost while its kubelet's way to the API has a fault, because
 * the checker can't see whether its status gets through. Its workload then isn't healthy either.
 */
export function mayCountAsLost(
  { spec: { nodeName } }: Pod,
  hasFault: (machine: string) => boolean,
  slow: readonly string[],
): boolean {
  if (!nodeName) return false
  return (
    [nodeName, 'lb-1'].some(hasFault) ||
    slow.some((id) => id === nodeName || !id.startsWith('worker'))
  )
}

/**
 * DG5: to save time, all bursts of a seed but one are followed only this long. That grows while
 * something `stuck` is healthy.
 */
export const shortHorizon: Micros = minutes(2)

/** DG4: a period in which everything is `ok` is followed only this long. */
export const quietMin: Micros = seconds(45)

/** NR1: a result that has settled is assessed up to a second after a write. */
export const statementDelayMax: Micros = seconds(1.2)

/** NR4: a loss is assessed as late as an effect, and the sample that follows shows it. */
export const lossDelayMax: Micros = seconds(3)

/** NR4: a process that systemd or a kubelet starts again at once is no outage. */
export const outageDelayMax: Micros = seconds(5)
