// Everything that the checks of the diagnosis let pass, although a rule's words forbid it. Where
// either answer is true, `Health` and `PodCounts` say so.
import type { Entry } from '../../lab/diagnosis/diagnosis'
import { type Micros, seconds } from '../../sim/time'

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

/** DG6: a try can fail between two samples, so a back-off with a later deadline is another wait. */
export const isNextBackOff = ({ wait }: Entry, later: Entry): boolean =>
  wait?.type === 'backOff' && (later.wait?.until ?? 0) > (wait.until ?? 0) + deadlineTolerance
