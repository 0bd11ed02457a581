// Chooses a result's color. A result is green only if there is evidence that the action worked, and nothing is wrong.
import { appAlarms, isAlarm } from '../../lab/diagnosis/alarms'
import { type Diagnosis, type Entry, objectId } from '../../lab/diagnosis/diagnosis'
import type { ActionReport } from '../../lab/explanations/result'
import { type MaybeStatement, rankOf, type Statement } from '../statements/statement'
import type { ActionGroup } from './action-group'
import type { Outcome } from './outcome'

/**
 * Whether a result may claim that an `ok` diagnosis entry works. A workload needs a pod that runs or has run, and that
 * no probe kills. A Service or a route needs pods behind it, and requests that get through.
 */
export function works(entry: Entry, group: ActionGroup, diagnosis: Diagnosis): boolean {
  const { id, state, counts, cause, object, type } = entry
  if (state !== 'ok' || (cause?.type === 'livenessFails' && !cause.cannotRun)) return false
  const restarted = group.effects
    .of('restarted', 'probe')
    .flatMap(({ workloads }) => workloads.map(objectId))
  if (restarted.includes(id)) return false
  if (counts) return counts.ready > 0 || /^(Job|CronJob|Pod)$/.test(object?.kind ?? '')
  if (type !== 'service' && type !== 'route') return true
  const dropsRequests = diagnosis.entries.some((one) => one.cause?.type === 'policyDropped')
  // If requests failed before the action, only a new request can show that they succeed now.
  const isUntried = group.hadEarlierFailures && group.visits.isEmpty && group.laterVisits.isEmpty
  return !cause && !group.failingVisits && !isUntried && !dropsRequests
}

/** Whether a "works now" statement from the latest assessment is no longer true in the current diagnosis. */
export const isOutdated = (
  statement: MaybeStatement,
  group: ActionGroup,
  diagnosis: Diagnosis,
): boolean =>
  !!statement &&
  statement.kind === 'worksNow' &&
  diagnosis.entries.some(
    (entry) =>
      statement.subjects.map(objectId).includes(entry.id) && !works(entry, group, diagnosis),
  )

export interface ToneInput {
  readonly diagnosis: Diagnosis
  /** The diagnosis entries that aren't `ok` and that concern this action. */
  readonly problems: readonly Entry[]
  /** Undefined while the action is unfinished or stuck. */
  readonly outcome: Outcome | undefined
  readonly isOpen: boolean
  readonly statements: readonly Statement[]
  /** Whether requests fail, or get a client error. */
  readonly isFailing: boolean
  /** Whether the Visitors card still counts a failure, which may be from before the action. */
  readonly isCardRed: boolean
}

export function toneOf(group: ActionGroup, evidence: ToneInput): ActionReport['tone'] {
  const { diagnosis, problems, outcome, isOpen, statements, isFailing, isCardRed } = evidence
  if (group.obstaclesAmong(problems).some(({ state }) => state === 'stuck')) return 'bad'
  if (!outcome) {
    const isAlarming = (one: Entry) =>
      isAlarm(one) && !group.isPreempted(one) && (one.state === 'stuck' || group.incident)
    return problems.some(isAlarming) ? 'warn' : 'busy'
  }
  // A port-forward is outside the cluster, so its end says nothing about the result.
  const hasAlarm =
    appAlarms(diagnosis.entries).some(({ type }) => type !== 'port-forward') ||
    diagnosis.entries.some((one) => one.type === 'control-plane' && isAlarm(one))
  // A guessed success is not a warning: the user has nothing to fix.
  const isGuess = statements.some(({ kind }) => kind === 'guessedSuccess')
  const ranks = statements.filter(({ kind }) => kind !== 'guessedSuccess').map(rankOf)
  if (isFailing || hasAlarm || ranks.includes('warning') || outcome.tone === 'warn') return 'warn'
  if (isOpen) return 'busy'
  if (statements.some(({ kind }) => kind === 'reversed')) return 'warn'
  if (outcome.tone !== 'good') return outcome.tone
  if (ranks.includes('loss')) return 'warn'
  const lacksPods = diagnosis.entries.some(
    ({ id, counts }) =>
      counts && counts.wanted > 0 && counts.ready === 0 && group.isAbout(id) && !/job\//.test(id),
  )
  const isUnfinished = statements.some(({ kind }) => kind === 'awaitsHook')
  return isGuess || isUnfinished || isCardRed || lacksPods ? 'plain' : 'good'
}
