// Words an action's line from one diagnosis: its problems, its progress, or its outcome.

import { alarmTexts, appAlarms, isAlarm, machineOf } from '../../lab/diagnosis/alarms'
import type { Diagnosis, Entry } from '../../lab/diagnosis/diagnosis'
import { type ActionReport, endOfLine, fitLine } from '../../lab/explanations/result'
import { pluralize } from '../../lab/explanations/words'
import { recentSeconds } from '../../lab/state'
import type { Micros } from '../../sim/time'
import { namesOrCount } from '../captions/narrator'
import type { Facts } from '../diagnosis/facts'
import { type Action, isObstacle, type Outcome } from './action'
import { changesText, wholeAgainText } from './change-outcomes'
import { outcomeOf } from './outcomes'
import { progressOf, workloadsOf } from './progress'

type Statements = Parameters<typeof fitLine>[0]

export function reportOf(
  action: Action,
  diagnosis: Diagnosis,
  sources: { now(): Micros; facts(): Facts },
): ActionReport {
  const now = sources.now()
  const problems = action.problemsIn(diagnosis)
  const obstacles = problems.filter(isObstacle)
  const waits = problems.flatMap(({ wait }) => wait ?? [])
  const report = (tone: ActionReport['tone'], statements: Statements, isOpen: boolean) => {
    const line = fitLine(statements)
    const [first] = appAlarms(obstacles[0] ? problems : diagnosis.entries)
    const source = first?.state === 'stuck' && first.source?.type === 'object' && first.source
    const { id: step, time: actedAt } = action.step
    return { ...line, step, actedAt, isOpen, tone, waits, ...(source && { source }) }
  }
  // The diagnosis can be a moment ahead of the latest assessment.
  const outcome = !obstacles[0] && (action.outcome ?? outcomeOf(action, diagnosis, sources.facts()))
  const isOpen = action.isOpen || !action.outcome
  // An earlier action's harm that lasts has nothing to do with this one's progress.
  const isForeign = action.incident?.harm.some(({ id }) => !action.touched.has(id))
  const incident = isForeign ? undefined : action.incident
  // A container that has only just started may still crash.
  const isEarly =
    isOpen && !action.outcome?.isPending && (incident || workloadsOf(action, diagnosis)[0])
  if (outcome && !isEarly) {
    const [tone, statements] = describeOutcome(action, outcome, { diagnosis, now })
    const { hasRemark } = outcome
    return { ...report(isOpen && tone !== 'warn' ? 'busy' : tone, statements, isOpen), hasRemark }
  }
  // A machine that is off since an earlier action leads only beside another fault.
  const hasFault = incident || problems.some(({ type }) => type === 'machine')
  const own = new Set(problems)
  const isInLine = (one: Entry) => own.has(one) || (hasFault && one.type === 'machine')
  const entries = diagnosis.entries.filter(isInLine).map((one) => asBooting(action, one))
  const alarms = alarmTexts(entries, now, entries.some(isAlarm) ? action.notes : [])
  const others = alarmTexts(
    diagnosis.entries.filter((one) => !isInLine(one) && !one.via),
    now,
  )
  const isStuck = obstacles.some(({ state }) => state === 'stuck')
  const progress = obstacles.some((one) => one.type !== 'machine' && isAlarm(one))
    ? []
    : progressOf(action, diagnosis, now)
  // An outage that has ended beside a lasting mistake gets no other result.
  const hasMistake = appAlarms(entries)[0]?.source?.type === 'object'
  const isOver = hasMistake && incident?.visits.last && !incident.visits.hasRecentFailure(now)
  const summary = isOver ? [incident.visits.shareText(incident.from)] : []
  const statements = [...alarms.slice(0, 1), ...summary, ...alarms.slice(1), ...progress]
  const isFault = entries.some((one) => isAlarm(one) && (one.state === 'stuck' || incident))
  const tone = isStuck ? 'bad' : isFault ? 'warn' : 'busy'
  const done = incident && outcome ? 'The cluster works again.' : changesText(action)
  const isUnexplained =
    action.laterVisits.hasRecentFailure(now) && obstacles.every(({ counts }) => counts?.ready)
  const rest = [
    isUnexplained && action.laterVisits.recentText(),
    isStuck && healedText(action, diagnosis),
    endOfLine,
    ...others,
  ]
  return report(
    tone,
    [...(statements[0] ? statements : [done]), ...rest],
    !isStuck || waits.length > 0,
  )
}

/** Names the workloads that have healed, beside one that can't. Undefined if there are none. */
function healedText({ incident }: Action, { entries }: Diagnosis): string | undefined {
  const names = entries
    .filter(({ id, counts, state }) => counts?.wanted && state === 'ok' && incident?.hit.has(id))
    .map(({ object }) => object?.name ?? '')
  return names[0] && wholeAgainText(names)
}

/** A machine starts one process after the other, which would change the line several times a second. */
function asBooting({ booted }: Action, entry: Entry): Entry {
  const machine = machineOf(entry)
  const isBooting = entry.type === 'machine' && entry.wait?.type === 'boot' && booted.has(machine)
  return isBooting ? { ...entry, cause: { type: 'booting', machine } } : entry
}

/** An outcome never stands alone above something that is broken. */
function describeOutcome(
  action: Action,
  { headline, details, tone, gapRemedy, notes = [] }: Outcome,
  { diagnosis, now }: { readonly diagnosis: Diagnosis; readonly now: Micros },
): readonly [ActionReport['tone'], Statements] {
  const { incident, laterVisits } = action
  const isOver = incident && !incident.harm[0]
  const tally = isOver ? incident.visits : action.visits
  const isMachineFault = isOver && !action.changesBy('deleted')[0]
  const isShare = isMachineFault || incident?.isHelped
  const visits = isShare ? tally.shareText(incident.from) : tally.causeText(gapRemedy)
  const alarms = appAlarms(diagnosis.entries)
  const broken = alarmTexts(alarms, now)
  const machines = alarmTexts(
    diagnosis.entries.filter(({ type }) => type === 'machine'),
    now,
  )
  if (laterVisits.hasRecentFailure(now) && !broken[0]) {
    return ['warn', [!isOver && headline, laterVisits.recentText(), ...notes, ...machines]]
  }
  // Failures before or after the action would make its count look wrong beside the timeline.
  const wasDown = action.earlierFailures && tally === action.visits
  const isRed = wasDown && [action.earlierFailures, tally].some((one) => one?.hasRecentFailure(now))
  const lag =
    isRed &&
    tone === 'good' &&
    `The Visitors card still counts the failures of the last ${recentSeconds} s.`
  const counted = !action.isOpen && !laterVisits.last && !wasDown && visits
  const [first, last] = tally.last || isOver ? [counted] : [undefined, tone === 'good' && counted]
  const [second, ...rest] = [first, ...notes, ...details, last, lag].filter(Boolean)
  if (!broken[0]) return [tone, [headline, second, ...rest, ...machines]]
  const names = namesOrCount(
    alarms.map(({ object }) => (object ? `${object.kind} ${object.name}` : 'DNS')),
    'object',
  )
  const still = `${names} ${pluralize(alarms.length, 'is')} still stuck.`
  const isShort = second && fitLine([headline, second, still]).more.length === 0
  return [
    'warn',
    [headline, isShort && second, still, endOfLine, second, ...broken, ...rest, ...machines],
  ]
}
