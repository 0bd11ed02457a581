// Words the status line from one diagnosis.
import { type Diagnosis, type Entry, entryOf } from '../../../lab/diagnosis/diagnosis'
import { leadText, longText, problemsOf, shortText, sourceText } from '../../../lab/diagnosis/text'
import type { LabState } from '../../../lab/state'
import { groupBy } from '../../../std/group-by'
import { formatCount, pluralize } from '../../base/words'
import { machinesByName } from '../machine/lookup'
import { machineNames } from '../machine/names'
import { splitText } from '../machine/split'
import { isAlarm } from './diagnosis'

/** The alarms of a diagnosis, in sentences. */
export interface Alarms {
  /** Those of the network, the control plane, the machines and DNS, most serious first. */
  readonly cluster: readonly string[]
  /** The most serious one of the user's objects. Empty if there is none. */
  readonly app: string
  /** Whether one of the user's objects, or DNS, is stuck. */
  readonly isAppStuck: boolean
}

/** The control plane's causes whose words already name the machines. */
const MACHINE_OUTAGES = ['mastersOff', 'mastersReset', 'noQuorum', 'balancerDown']
/** The causes whose short form can follow `worker-1 and worker-2 are`. */
const ADJECTIVES = ['off', 'booting', 'shuttingDown', 'cutOff', 'joining', 'notReady', 'reset']

const machineOf = ({ id }: Entry) => id.slice(id.indexOf('/') + 1)
const stuckFirst = (a: Entry, b: Entry) => Number(b.state === 'stuck') - Number(a.state === 'stuck')

type StatusFacts = Pick<LabState, 'time' | 'machines' | 'split'>

const originOf = ({ source, id }: Entry) => (source ? sourceText(source) : id)

export function alarmsOf(
  diagnosis: Diagnosis,
  { time: now, machines, split }: StatusFacts,
): Alarms {
  const plane = entryOf(diagnosis, 'control-plane')
  const isOutage = MACHINE_OUTAGES.includes(plane?.cause?.type ?? '')
  const isWorker = (entry: Entry) =>
    machinesByName(machines).get(machineOf(entry))?.role === 'worker'
  const problems = problemsOf(diagnosis).filter(isAlarm).sort(stuckFirst)
  const troubled = problems
    .filter((one) => one.type === 'machine' && (!isOutage || isWorker(one)))
    .filter((one) => !(split && one.cause?.type === 'linkCut'))
  const objects = problems.filter(
    (one) => one.object && (!plane || originOf(one) !== originOf(plane)),
  )
  // DNS that only waits for its pods follows from a machine's alarm.
  const dns = problems.find(({ type, state }) => type === 'dns' && state === 'stuck')
  const planeText = plane && plane.state !== 'unknown' ? longText(plane, now) : ''
  const isPlaneFirst = plane?.state === 'stuck' || isOutage
  const cluster = [
    split ? `The network is split, so ${splitText(split)}.` : '',
    isPlaneFirst ? planeText : '',
    ...machineTexts(troubled, now),
    isPlaneFirst ? '' : planeText,
    dns && !isOutage ? entryText(dns, now) : '',
  ]
  return {
    cluster: cluster.filter(Boolean),
    app: objectsText(objects, now),
    isAppStuck: dns !== undefined || objects[0]?.state === 'stuck',
  }
}

/** Machines with the same cause share a sentence. */
function machineTexts(machines: readonly Entry[], now: number): string[] {
  return [...groupBy(machines, ({ cause }) => cause?.type ?? '')].flatMap(([type, group]) =>
    group.length > 1 && ADJECTIVES.includes(type)
      ? `${machineNames(group.map(machineOf))} are ${shortText(group[0]!)}.`
      : group.slice(0, type === 'linkCut' ? 1 : 2).map((entry) => longText(entry, now)),
  )
}

/** Words the first entry, and counts the stuck ones that have other sources. */
function objectsText([first, ...rest]: readonly Entry[], now: number): string {
  if (!first) return ''
  const more = rest.filter((one) => one.state === 'stuck' && originOf(one) !== originOf(first))
  const others = `${formatCount(more.length, 'more object')} ${pluralize(more.length, 'is')} stuck.`
  return more[0] ? `${entryText(first, now)} ${others}` : entryText(first, now)
}

function entryText(entry: Entry, now: number): string {
  const text = longText(entry, now)
  // These words have the counts that the lead would repeat.
  if (entry.cause?.type === 'podsLost' && entry.object) {
    return `In ${entry.object.name}, ${text.replace(/^The/, 'the')}`
  }
  return `${leadText(entry)} ${text}`.trim()
}

const PARTS_MAX = 3

/** Joins what is wrong with the cluster and with the app. Beside the app, the cluster gets less room. */
export function statusSentence(cluster: readonly string[], app: string): string {
  if (app === '') return cluster.slice(0, PARTS_MAX).join(' ')
  const headlines = cluster.slice(0, PARTS_MAX - 1).map((text) => text.replace(/\. .*/, '.'))
  return [...headlines, app].join(' ')
}
