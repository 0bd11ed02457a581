// The line of a group that has no outcome yet, or is stuck.

import { alarmTexts, appAlarms, isAlarm, machineOf } from '../../lab/diagnosis/alarms'
import type { Diagnosis, Entry } from '../../lab/diagnosis/diagnosis'
import { longText } from '../../lab/diagnosis/text'
import { endOfLine, fitLine } from '../../lab/explanations/result'
import type { Micros } from '../../sim/time'
import { namesOrCount } from '../captions/narrator'
import type { Facts } from '../diagnosis/facts'
import { effectText } from '../effects/effect-text'
import type { ActionGroup } from './action-group'
import { displacementTexts, routeTexts } from './effect-statements'
import type { Incident } from './incident'
import { inputsText } from './inputs-text'
import type { ReportLine } from './outcome'
import { progressOf } from './progress'
import { warningsOf } from './remarks'
import { faultSurprises } from './surprises'

/** The parts of the line that need the cluster's objects, as of the latest assessment. */
export interface ProblemNotes {
  readonly surprises: readonly string[]
  readonly routes: readonly string[]
}

export const problemNotes = (
  group: ActionGroup,
  diagnosis: Diagnosis,
  facts: Facts,
): ProblemNotes => ({
  surprises: faultSurprises(diagnosis, facts),
  routes: group.incident || group.state === 'working' ? [] : routeTexts(group, facts.objects).major,
})

/** Undefined if the group has none, or only an earlier action's harm that lasts. */
export const ownIncident = ({ incident, touched }: ActionGroup): Incident | undefined =>
  incident?.harm.every(({ id }) => touched.has(id)) ? incident : undefined

export function problemLine(
  group: ActionGroup,
  { diagnosis, now, notes }: { diagnosis: Diagnosis; now: Micros; notes: ProblemNotes | undefined },
): ReportLine {
  const problems = group.problemsIn(diagnosis)
  const obstacles = group.obstaclesAmong(problems)
  const incident = ownIncident(group)
  // A machine that is off since an earlier action leads only beside another fault.
  const hasFault = incident || problems.some(({ type }) => type === 'machine')
  const own = new Set(problems.filter((one) => !group.isPreempted(one)))
  const isInLine = (one: Entry) => own.has(one) || (hasFault && one.type === 'machine')
  const entries = diagnosis.entries.filter(isInLine).map((one) => asBooting(group, one))
  const [alarm, ...alarms] = alarmTexts(entries, now, entries.some(isAlarm) ? notes?.surprises : [])
  const others = diagnosis.entries.filter((one) => !isInLine(one) && !one.via)
  const isStuck = obstacles.some(({ state }) => state === 'stuck')
  const hasAppAlarm = obstacles.some((one) => one.type !== 'machine' && isAlarm(one))
  const outage = group.hasUncountedFailure ? undefined : endedOutage(incident, entries, now)
  const statements = [
    ...displacementTexts(group),
    alarm,
    outage?.visits.shareText(outage.from),
    ...alarms,
    ...(hasAppAlarm ? (notes?.routes ?? []) : progressOf(group, diagnosis, now)),
  ].filter(Boolean)
  if (statements.length === 0)
    statements.push(
      incident && obstacles.length === 0 ? 'The cluster works again.' : inputsText(group),
    )
  const overloads = warningsOf(group, diagnosis).filter(({ cause }) => cause?.type === 'overloaded')
  statements.push(...overloads.map((entry) => longText(entry, now)))
  const { laterVisits } = group
  if (laterVisits.hasRecentFailure(now) && obstacles.every(({ counts }) => counts?.ready))
    statements.push(laterVisits.recentText(!isStuck || !incident))
  const stops = group.effects.of('ended', 'jobStopped').map((effect) => effectText(effect))
  if (isStuck) statements.push(...stops, healedText(group, diagnosis))
  const isFault = entries.some((one) => isAlarm(one) && (one.state === 'stuck' || incident))
  return {
    ...fitLine([...statements, endOfLine, ...alarmTexts(others, now)]),
    tone: isStuck ? 'bad' : isFault ? 'warn' : 'busy',
    isOpen: !isStuck || problems.some(({ wait }) => wait),
    entries: entries.filter(({ state }) => state !== 'ok').map(({ id }) => id),
    failedVisits: outage?.visits.failedCount,
  }
}

/** An outage that has ended beside a lasting mistake gets no other result. */
function endedOutage(incident: Incident | undefined, entries: readonly Entry[], now: Micros) {
  const hasMistake = appAlarms(entries)[0]?.source?.type === 'object'
  return hasMistake && incident?.visits.last && !incident.visits.hasRecentFailure(now)
    ? incident
    : undefined
}

/** Names the workloads that have healed, beside one that can't. Undefined if there are none. */
function healedText({ incident }: ActionGroup, { entries }: Diagnosis): string | undefined {
  const names = entries
    .filter(({ id, counts, state }) => counts?.wanted && state === 'ok' && incident?.hit.has(id))
    .map(({ object }) => object?.name ?? '')
  const verb = names.length > 1 ? 'have all their' : 'has all its'
  return names[0] && `${namesOrCount(names, 'workload')} ${verb} pods again.`
}

/** A machine starts one process after the other, which would change the line several times a second. */
function asBooting({ booted }: ActionGroup, entry: Entry): Entry {
  const machine = machineOf(entry)
  const isBooting = entry.type === 'machine' && entry.wait?.type === 'boot' && booted.has(machine)
  return isBooting ? { ...entry, cause: { type: 'booting', machine } } : entry
}
