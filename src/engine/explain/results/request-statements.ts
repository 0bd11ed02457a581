// Reports how the visits and the browser's page loads have fared since an action.
import type { Micros } from '../../sim/time'
import type { MaybeStatement } from '../statements/statement'
import type { ActionGroup } from './action-group'
import type { Outcome } from './outcome'
import type { VisitTally } from './visit-tally'

export interface RequestStatements {
  /** Reports how many requests failed, or what share of them. */
  readonly failures?: MaybeStatement
  /** Replaces `failures` after a rollout, where failed requests are a warning about the rollout itself. */
  readonly lostVisits?: MaybeStatement
  /** A statement of low priority, such as that no request failed. */
  readonly aside?: MaybeStatement
  readonly failedCount?: number | undefined
  /** The tally in which requests are still failing. Undefined if none are. */
  readonly failing?: VisitTally | undefined
  /** Undefined unless visits get a client error. */
  readonly rejection?: MaybeStatement
}

/** `outcome` is undefined while the action is unfinished or stuck. `visits` counts all visits, not only its own. */
export function summarizeRequests(
  group: ActionGroup,
  outcome: Outcome | undefined,
  { now, visits }: { readonly now: Micros; readonly visits: VisitTally },
): RequestStatements {
  const rejection = outcome && (group.laterVisits.rejection(now) ?? group.visits.rejection(now))
  const failing = [group.laterVisits, group.failingVisits].find((one) => one?.hasRecentFailure(now))
  if (failing && !group.isOpen) return { failing, rejection }
  if (!outcome) return describeOngoing(group, now)
  const lostVisits = rolloutLoss(group, outcome)
  if (lostVisits)
    return {
      lostVisits,
      failedCount: isCounted(group) ? group.visits.failedCount : undefined,
      rejection,
    }
  // If visits were failing before the action, give no count: it wouldn't match the failures on the timeline.
  if (group.hadEarlierFailures && !group.incident?.isOver) {
    const lags = outcome.tone === 'good' && visits.hasRecentFailure(now)
    return { aside: lags && { kind: 'cardLags' }, rejection }
  }
  return { ...describeFinished(group, outcome), rejection }
}

const isCounted = ({ hadEarlierFailures, hasUncountedFailure }: ActionGroup): boolean =>
  !hadEarlierFailures && !hasUncountedFailure

/** Reports the visits that failed during a finished rollout. Undefined if none did, or if it fixed earlier failures. */
function rolloutLoss(group: ActionGroup, { tone, statements }: Outcome): MaybeStatement {
  const isRollout = group.changesBy('updated', 'restarted', 'rolled-back').length > 0
  if (!isRollout || tone !== 'good' || group.isOpen || group.incident) return undefined
  const isRepair = statements.some((one) => one && one.kind === 'worksNow')
  if (isRepair && group.hadEarlierFailures) return undefined
  return group.visits.lostSince(group.from, isCounted(group))
}

function describeOngoing(
  { incident, hasUncountedFailure }: ActionGroup,
  now: Micros,
): RequestStatements {
  if (!incident || incident.isOver || incident.visits.failedCount === 0) return {}
  const { visits, from } = incident
  if (visits.hasRecentFailure(now)) return { failures: visits.recentStatements()[0] }
  return hasUncountedFailure
    ? {}
    : { failures: visits.share(from), failedCount: visits.failedCount }
}

function describeFinished(group: ActionGroup, outcome: Outcome): RequestStatements {
  const { laterVisits, hasUncountedFailure } = group
  const incident = group.incident?.isOver ? group.incident : undefined
  const tally = incident?.visits ?? group.visits
  const { failedCount } = tally
  if (group.isOpen || laterVisits.last || hasUncountedFailure) return {}
  const isShare = incident && (incident.isHelped || group.changesBy('deleted').length === 0)
  const statement = isShare ? tally.share(incident.from) : tally.count()
  if (!statement) return {}
  if (failedCount > 0) return { failures: statement, failedCount }
  if (incident || outcome.tone === 'good') return { aside: statement, failedCount }
  return { aside: outcome.type === 'cause' && laterVisits.slowness() }
}
