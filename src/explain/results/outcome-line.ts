// The line of a group that has an outcome. It never stands alone above something that is broken.

import { alarmTexts, appAlarms } from '../../lab/diagnosis/alarms'
import type { Diagnosis, Entry } from '../../lab/diagnosis/diagnosis'
import { longText } from '../../lab/diagnosis/text'
import { endOfLine, fitLine, type Line } from '../../lab/explanations/result'
import { pluralize } from '../../lab/explanations/words'
import { recentSeconds } from '../../lab/state'
import type { Micros } from '../../sim/time'
import { namesOrCount } from '../captions/narrator'
import { type ActionGroup, isRelieved } from './action-group'
import type { Outcome, ReportLine, Statements } from './outcome'
import { warningsOf } from './remarks'

/** What a line says about the visits, before the outcome's details or after them. */
interface VisitWords {
  readonly early?: string
  readonly late?: string
  readonly failedCount?: number
  readonly isFailing?: true
}

export function outcomeLine(
  group: ActionGroup,
  outcome: Outcome,
  { diagnosis, now }: { readonly diagnosis: Diagnosis; readonly now: Micros },
): ReportLine {
  const { headline, effects = [], notes = [], details, hasRemark } = outcome
  const isOpen = group.isOpen || !group.outcome
  const { noEffect, asides = [] }: Partial<Outcome> = isOpen ? {} : outcome
  const alarms = appAlarms(diagnosis.entries)
  const visits = visitWords(group, outcome, { now, hasAlarm: alarms.length > 0 })
  const machines = diagnosis.entries.filter((one) => one.type === 'machine' && !isRelieved(one))
  const warnings = warningsOf(group, diagnosis)
  const warned = warnings.map((entry) => longText(entry, now)).filter((text) => text !== headline)
  const body = [
    ...effects,
    ...warned,
    visits.early,
    ...notes,
    ...details,
    noEffect,
    visits.late,
  ].filter(Boolean)
  const machineTexts = alarmTexts(machines, now)
  const isUnhealed = visits.isFailing && group.incident?.isOver
  let line: Line
  if (alarms.length > 0) {
    const still = stillText(group, alarms)
    const isShort = fitLine([headline, body[0], still]).more.length === 0
    const listed = [body[0], ...alarmTexts(alarms, now), ...body, ...machineTexts]
    line = fitLine([headline, isShort && body[0], still, endOfLine, ...listed])
  } else if (isUnhealed) line = fitLine([visits.early ?? visits.late, ...notes, ...machineTexts])
  else line = withAsides([headline, ...body, ...machineTexts], asides)
  const tone = alarms.length > 0 || visits.isFailing || warnings[0] ? 'warn' : outcome.tone
  return {
    ...line,
    tone: isOpen && tone !== 'warn' ? 'busy' : tone,
    isOpen,
    outcome: isUnhealed ? 'cause' : outcome.type,
    entries: [...group.restoredIn(diagnosis), ...group.problemsIn(diagnosis)].map(({ id }) => id),
    failedVisits: visits.failedCount,
    hasRemark,
  }
}

function withAsides(statements: Statements, asides: Statements): Line {
  const all = [...statements]
  for (const aside of asides) if (fitLine([...all, aside]).more.length === 0) all.push(aside)
  return fitLine(all)
}

function stillText(group: ActionGroup, alarms: readonly Entry[]): string {
  const isPreemption = alarms.every((one) => group.isPreempted(one) && one.counts)
  const titles = alarms.map(({ object }) => (object ? `${object.kind} ${object.name}` : 'DNS'))
  const names = namesOrCount(titles, 'object')
  return isPreemption
    ? `${names} now ${pluralize(alarms.length, 'has')} no room for a replacement.`
    : `${names} ${pluralize(alarms.length, 'is')} still stuck.`
}

function visitWords(
  group: ActionGroup,
  { tone, type, gapRemedy }: Outcome,
  { now, hasAlarm }: { readonly now: Micros; readonly hasAlarm: boolean },
): VisitWords {
  const { laterVisits, earlierFailures } = group
  if (laterVisits.hasRecentFailure(now) && !hasAlarm) {
    const text = laterVisits.recentText(type !== 'cause')
    // Visits that failed before, as at an address that is gone, don't displace this result.
    return { [earlierFailures ? 'late' : 'early']: text, isFailing: true }
  }
  const incident = group.incident?.isOver ? group.incident : undefined
  const tally = incident?.visits ?? group.visits
  // Failures before or after the action would make its count look wrong beside the timeline.
  if (earlierFailures && tally === group.visits) {
    const isRed =
      tone === 'good' && [earlierFailures, tally].some((one) => one.hasRecentFailure(now))
    return isRed
      ? { late: `The Visitors card still counts the failures of the last ${recentSeconds} s.` }
      : {}
  }
  if (group.isOpen || laterVisits.last || group.hasUncountedFailure) return {}
  const isShare = incident && (incident.isHelped || group.changesBy('deleted').length === 0)
  const text = isShare ? tally.shareText(incident.from) : tally.causeText(gapRemedy)
  const { failedCount } = tally
  if (text === '') return {}
  if (failedCount > 0 || incident) return { early: text, failedCount }
  const slowness = type === 'cause' ? laterVisits.slownessText() : undefined
  return tone === 'good' ? { late: text, failedCount } : { early: slowness }
}
