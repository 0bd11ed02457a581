// Words what is wrong in one diagnosis, the most serious first.

import type { Micros } from '../../sim/time'
import { groupBy } from '../../std/group-by'
import { endOfLine, sentencesOf } from '../explanations/result'
import { formatCount, formatList } from '../explanations/words'
import { areStaggered, type Entry } from './diagnosis'
import { leadText, longText, problemsOf, sourceText } from './text'

/** The control plane's causes whose words already name the machines. */
const machineOutages = ['mastersOff', 'mastersReset', 'noQuorum', 'balancerDown']
/** The causes that several machines can share in a sentence, with what follows their names. */
const predicates: { readonly [type: string]: string } = {
  off: 'are off',
  booting: 'are starting',
  shuttingDown: 'are shutting down',
  cutOff: 'are cut off from the control plane',
  joining: 'will be Ready soon',
  notReady: 'are NotReady',
  reset: 'are waiting for kubeadm join',
}
/** A longer list of names, in characters, becomes a count. */
const listLengthMax = 40

/** Lists up to three machines for a sentence, and counts more. */
export function machineNames(ids: readonly string[]): string {
  const isLong = ids.length > 3 || (ids.length > 1 && ids.join().length > listLengthMax)
  return isLong ? formatCount(ids.length, 'machine') : formatList(ids)
}

/** Whether an entry is stuck, or waits for more than a normal step, such as a pod's start. */
export function isAlarm({ state, type, source }: Entry): boolean {
  if (state !== 'waiting') return state === 'stuck'
  return type === 'control-plane' || type === 'machine' || source !== undefined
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

/**
 * Returns a statement of one or more sentences for each cause. `notes` follow the statement about the
 * machines. Empty if there are neither alarms nor notes.
 */
export function alarmTexts(
  entries: readonly Entry[],
  now: Micros,
  notes: readonly string[] = [],
): readonly string[] {
  const plane = entries.find((one) => one.type === 'control-plane' && isAlarm(one))
  const planeText = plane ? longText(plane, now) : ''
  const [machine = '', ...machines] = machineTexts(entries, now)
  const app = appAlarms(entries)
  const stuck = app.filter(({ state }) => state === 'stuck')
  if (plane && (plane.state === 'stuck' || machineOutages.includes(plane.cause?.type ?? ''))) {
    // Without a control plane, the API shows no second failure, so the line must name it.
    const second =
      app.find(({ object, cause }) => object && cause?.type === 'onlyNodeDown') ??
      app.find(({ object, cause }) => object && cause?.type === 'deadEndpoint') ??
      app.find(({ object, cause }) => object && cause?.type === 'podsLost' && !cause.isRunning)
    const lead = second
      ? [planeText.replace(/\. .*/, '.'), ...appTexts([second], now)]
      : [planeText]
    const mistakes = stuck.filter((one) => one.source?.type === 'object')
    return [...lead, ...notes, ...appTexts(mistakes, now), endOfLine, machine, ...machines].filter(
      Boolean,
    )
  }
  // The cause of failing requests doesn't say what happened to the machine.
  const own = stuck.filter((one) => one.counts || !isFromFault(one))
  const namedOrigins = new Set(own.map(originOf))
  const rest = app.filter(
    (one) =>
      !own.includes(one) &&
      (one.counts || (!namedOrigins.has(originOf(one)) && (one.object || one === app[0]))),
  )
  const [first = '', ...ownTexts] = appTexts(own, now)
  const restTexts = appTexts(rest, now)
  // A pod that stays lost leaves room for those that are going to be replaced.
  const [lead, , fate] = own[0]?.cause?.type === 'podsLost' && rest[0] ? sentencesOf(first) : []
  const front = fate ? [`${lead} ${fate}`, restTexts[0] ?? ''] : [first]
  const all = [...front, ...ownTexts, machine, planeText, ...notes, ...restTexts, ...machines]
  return all.filter(Boolean)
}

/** Machines with the same cause share a sentence. Those that are on their way come first. */
function machineTexts(entries: readonly Entry[], now: Micros): readonly string[] {
  const rank = ({ state, cause }: Entry) =>
    state === 'waiting' ? 0 : cause?.type === 'linkCut' ? 2 : 1
  const machines = problemsOf({ entries })
    .filter((one) => one.type === 'machine' && isAlarm(one))
    .sort((a, b) => rank(a) - rank(b))
  return [...groupBy(machines, ({ cause }) => cause?.type ?? '')].flatMap(([type, group]) => {
    if (group.length === 1 || !predicates[type])
      return group.slice(0, type === 'linkCut' ? 1 : 2).map((entry) => longText(entry, now))
    return `${machineNames(group.map(machineOf))} ${predicates[type]}.`
  })
}

/** Entries with one source share a statement, and so do lost pods with one fate. */
function appTexts(entries: readonly Entry[], now: Micros): readonly string[] {
  const groups = groupBy(entries, (one) =>
    one.counts && one.cause?.type === 'podsLost' ? one.cause.fate : originOf(one),
  )
  return [...groups.values()].map((group) => {
    const entry = group[0]!
    if (entry.counts && entry.cause?.type === 'podsLost') return lostPodsText(group, now)
    const text = longText(entry, now)
    if (!entry.object || !isFromFault(entry)) return `${leadText(entry)} ${text}`.trim()
    if (entry.type === 'service') return text
    const isStuck = entry.counts && entry.state === 'stuck'
    return `${isStuck ? `${entry.object.name} can't heal yet.` : leadText(entry)} ${text}`
  })
}

function lostPodsText(group: readonly Entry[], now: Micros): string {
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
    lacksKubelet: causes.every((one) => one.lacksKubelet),
    isStaggered,
    hasOtherTrouble,
  }
  const first = group.reduce((a, b) => ((b.wait?.until ?? 0) < (a.wait?.until ?? 0) ? b : a))
  const text = longText({ ...first, cause }, now)
  const names = group.map(({ object }) => object?.name ?? '')
  const subject = names.length > 2 ? formatCount(names.length, 'workload') : formatList(names)
  if (cause.fate === 'noController') return text.replace(/^The pod/, () => `Pod ${subject}`)
  // Lost pods are evicted one by one, and their falling count must not read as a recovery.
  const isDown = hasOtherTrouble && group.every(({ counts }) => counts?.ready === 0)
  return first.state === 'stuck'
    ? `${subject} can't heal yet${isDown ? ', and no pod is ready' : ''}. ${text}`
    : `In ${subject}, ${text.replace(/^The/, 'the')}`
}
