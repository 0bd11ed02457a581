// Everything that the checks of the diagnosis let pass, although a rule's words forbid it.
import type { Entry } from '../../lab/diagnosis/diagnosis'
import { type Micros, seconds } from '../../sim/time'

/**
 * DG4: a request may fail this long after its entry became `ok`. The diagnosis reads the endpoints,
 * and kube-proxy writes its rules at most once a second.
 */
export const propagationTime: Micros = seconds(2)

/**
 * DG6: a wait may end this long after its deadline. The API's timestamps are whole seconds, and the
 * node lifecycle controller checks only every 5 s.
 */
export const deadlineTolerance: Micros = seconds(6)

/** DG6: a try can fail between two samples, so a back-off with a later deadline is another wait. */
export const isNextBackOff = ({ wait }: Entry, later: Entry): boolean =>
  wait?.type === 'backOff' && (later.wait?.until ?? 0) > (wait.until ?? 0) + deadlineTolerance
