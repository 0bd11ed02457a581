// Words what is wrong in one diagnosis, the most serious first.

import type { Micros } from '../../sim/time'
import { groupBy } from '../../std/group-by'
import { distinctName, type NameIndex } from '../explanations/distinct-names'
import { endOfLine } from '../explanations/result'
import { formatCount, formatList } from '../explanations/words'
import { briefOf, pluralOf, traitsOf } from './causes'
import { areStaggered, type Entry } from './diagnosis'
import { leadText, longText, nameIndexOf, problemsOf, sourceText } from './text'
import { machineNames } from './wording'
import { commonLack } from './workload-causes'

/** Whether an entry is stuck, or waits for more than a normal step, such as a pod's start. */
export function isAlarm({ state, type, source }: Entry): boolean {
  if (state !== 'waiting') return state === 'stuck'
  return type === 'control-plane' || type === 'machine' || source !== undefined
}

/** Whether a Service or a long-running workload has no pod that serves, although it should. */
export function isDown(entry: Entry | undefined): boolean {
  if (!entry || !isAlarm(entry)) return false
  if (entry.type === 'service') return !entry.isPartial && !traitsOf(entry.cause).sparesOtherCallers
  return entry.counts?.ready === 0 && !entry.object?.kind.endsWith('Job')
}

/** Whether an entry's cause begins at a machine or a link. */
export const isFromFault = ({ source }: Entry): boolean => !!source && source.type !== 'object'

export const machineOf = ({ id }: Pick<Entry, 'id'>): string => id.slice(id.indexOf('/') + 1)

export const originOf = ({ source, id }: Entry): string => (source ? sourceText(source) : id)

/** Returns the alarms of DNS, the user's objects and a port-forward. Stuck ones come first, and DNS last. */
export function appAlarms(entries: readonly Entry[]): readonly Entry[] {
  const rank = ({ state, type }: Entry) => (state === 'stuck' ? 0 : 2) + Number(type === 'dns')
  return problemsOf({ entries })
    .filter(
      (one) => isAlarm(one) && (one.object || one.type === 'dns' || one.type === 'port-forward'),
    )
    .sort((a, b) => rank(a) - rank(b))
}

/** A statement of one or more sentences, with the first of the entries that it is about. */
export interface Alarm {
  readonly text: string
  readonly entry: Entry
}

/** Whether the control plane is down, so that its cause matters more than any machine's. */
export const isOutage = ({ type, state, cause }: Entry): boolean =>
  type === 'control-plane' && (state === 'stuck' || traitsOf(cause).isOutage === true)

/** Returns the statements for a single line, which only lists the machines of an outage. */
export function alarmTexts(entries: readonly Entry[], now: Micros): readonly string[] {
  const isListed = entries.some(isOutage)
  return alarmsOf(entries, now).flatMap(({ text, entry }) =>
    isListed && entry.type === 'machine' ? [endOfLine, text] : text,
  )
}

/** Returns an alarm for each cause. */
export function alarmsOf(entries: readonly Entry[], now: Micros): readonly Alarm[] {
  const planes = entries
    .filter((one) => one.type === 'control-plane' && isAlarm(one))
    .map((entry) => ({ entry, text: longText(entry, now) }))
  const [plane] = planes
  const machines = machineAlarms(entries, now)
  const app = appAlarms(entries)
  const index = nameIndexOf(app[0] ? entries : [])
  const stuck = app.filter(({ state }) => state === 'stuck')
  if (plane && isOutage(plane.entry)) {
    // Without a control plane, the API shows no second failure, so the line must name it.
    const second =
      app.find(({ object, cause }) => object && cause?.type === 'onlyNodeDown') ??
      app.find(({ object, cause }) => object && cause?.type === 'deadEndpoint') ??
      app.find(({ object, cause }) => object && cause?.type === 'podsLost' && !cause.isRunning)
    const text = second
      ? `${briefOf(plane.entry.cause)} ${appText([second], now, index)}`
      : plane.text
    const mistakes = stuck.filter((one) => one.source?.type === 'object')
    return [{ ...plane, text }, ...grouped(mistakes, now, index), ...machines]
  }
  // The cause of failing requests doesn't say what happened to the machine.
  const own = stuck.filter((one) => one.counts || !isFromFault(one))
  const namedOrigins = new Set(own.map(originOf))
  const rest = app.filter(
    (one) =>
      !own.includes(one) &&
      (one.counts || (!namedOrigins.has(originOf(one)) && (one.object || one === app[0]))),
  )
  return [
    ...grouped(own, now, index),
    ...machines.slice(0, 1),
    ...planes,
    ...grouped(rest, now, index),
    ...machines.slice(1),
  ]
}

/** Machines with the same cause share a sentence. Those that are on their way come first. */
function machineAlarms(entries: readonly Entry[], now: Micros): readonly Alarm[] {
  const rank = ({ state, cause }: Entry) =>
    state === 'waiting' ? 0 : cause?.type === 'linkCut' ? 2 : 1
  const machines = problemsOf({ entries })
    .filter((one) => one.type === 'machine' && isAlarm(one))
    .sort((a, b) => rank(a) - rank(b))
  const groups = groupBy(machines, ({ cause }) => pluralOf(cause) ?? cause?.type ?? '')
  return [...groups].flatMap(([type, group]) => {
    const plural = pluralOf(group[0]?.cause)
    if (group.length === 1 || !plural)
      return group
        .slice(0, type === 'linkCut' ? 1 : 2)
        .map((entry) => ({ entry, text: longText(entry, now) }))
    return { entry: group[0]!, text: `${machineNames(group.map(machineOf))} ${plural}.` }
  })
}

/** Entries with one source share a statement, and so do lost pods with one fate. */
function grouped(entries: readonly Entry[], now: Micros, index: NameIndex): readonly Alarm[] {
  const groups = groupBy(entries, (one) =>
    one.counts && one.cause?.type === 'podsLost' ? one.cause.fate : originOf(one),
  )
  return [...groups.values()].map((group) => ({
    entry: group[0]!,
    text: appText(group, now, index),
  }))
}

function appText(group: readonly Entry[], now: Micros, index: NameIndex): string {
  const entry = group[0]!
  if (entry.counts && entry.cause?.type === 'podsLost') return lostPodsText(group, now, index)
  const text = longText(entry, now)
  if (!entry.object || !isFromFault(entry)) return `${leadText(entry, index)} ${text}`.trim()
  if (entry.type === 'service') return text
  const isStuck = entry.counts && entry.state === 'stuck'
  return `${isStuck ? `${distinctName(entry.object, index)} can't heal yet.` : leadText(entry, index)} ${text}`
}

function lostPodsText(group: readonly Entry[], now: Micros, index: NameIndex): string {
  const causes = group.flatMap(({ cause }) => (cause?.type === 'podsLost' ? cause : []))
  const sum = (key: 'count' | 'wanted') => causes.reduce((total, one) => total + one[key], 0)
  const machines = [...new Set(causes.flatMap((one) => one.machines))].sort()
  const isStaggered = areStaggered(group) || causes.some((one) => one.isStaggered)
  const hasOtherTrouble =
    group.reduce((all, { counts }) => all + (counts?.ready ?? 0), sum('count')) !== sum('wanted')
  const cause = {
    ...causes[0]!,
    count: sum('count'),
    wanted: sum('wanted'),
    machines,
    lacks: commonLack(causes),
    isStaggered,
    hasOtherTrouble,
  }
  const first = group.reduce((a, b) => ((b.wait?.until ?? 0) < (a.wait?.until ?? 0) ? b : a))
  const names = group.map(({ object }) => (object ? distinctName(object, index) : ''))
  const subject = names.length > 2 ? formatCount(names.length, 'workload') : formatList(names)
  if (cause.fate === 'noController' || first.state !== 'stuck')
    return longText({ ...first, cause: { ...cause, subject } }, now)
  // Lost pods are evicted one by one, and their falling count must not read as a recovery.
  const isDown = hasOtherTrouble && group.every(({ counts }) => counts?.ready === 0)
  const text = longText({ ...first, cause }, now)
  return `${subject} can't heal yet${isDown ? ', and no pod is ready' : ''}. ${text}`
}
