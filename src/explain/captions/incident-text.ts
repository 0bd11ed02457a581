// The sentences of an incident's result.
import type { Diagnosis, Entry } from '../../lab/diagnosis/diagnosis'
import { leadText, longText } from '../../lab/diagnosis/text'
import { durationText, formatCount } from '../../lab/explanations/words'
import { type Micros, seconds } from '../../sim/time'
import type { Visit } from './cluster-facts'

/** The failed visits of an incident, with the two that began first and last. */
export interface Failures {
  readonly count: number
  readonly first: Visit
  readonly last: Visit
}

const fractions = [
  ['A quarter', 1 / 4],
  ['A third', 1 / 3],
  ['Half', 1 / 2],
  ['Two thirds', 2 / 3],
  ['Three quarters', 3 / 4],
] as const
/** A share gets the name of a fraction that is at most this far from it. */
const fractionTolerance = 0.04
/** Fewer failures than this are counted, because their share would mean little. */
const shareCountMin = 10

/** Describes the failed visits of an incident that began at `from`. */
export function failuresText({ count, first, last }: Failures, from: Micros): string {
  if (count < shareCountMin) return `${formatCount(count, 'visit')} failed.`
  const share = count / (last.number - first.number + 1)
  const [fraction] = fractions.find(([, one]) => Math.abs(one - share) <= fractionTolerance) ?? []
  const percent = `${Math.max(1, Math.floor(share * 100))}%`
  const which = share === 1 ? 'All' : `${fraction ?? percent} of the`
  const isFromStart = first.startedAt - from < seconds(3)
  const length = Math.max(seconds(1), last.startedAt - (isFromStart ? from : first.startedAt))
  return `${which} visits failed ${isFromStart ? 'during the first' : 'for'} ${durationText(length)}.`
}

/** `micros` is the time until the cluster was whole again. */
export function verdictOf(micros: Micros, isHelped: boolean): string {
  const after = `after ${micros < seconds(1) / 2 ? 'less than 1 s' : durationText(micros)}`
  return isHelped ? `Recovered ${after}, with your help.` : `Healed ${after}.`
}

type Obstacle = { readonly text: string; readonly detail: string }

/** A result stays on the page, so it has no countdown. */
const causeText = (entry: Entry | undefined) =>
  entry ? longText(entry, Number.POSITIVE_INFINITY) : ''

/** Describes the first of an incident's problems that keeps it from healing. Undefined if none does. */
export function obstacleText(
  problems: readonly Entry[],
  { entries }: Diagnosis,
): Obstacle | undefined {
  const entry = problems.find(({ state, wait }) => state === 'stuck' || wait?.type === 'detach')
  if (!entry) return undefined
  if (entry.type === 'service') return { text: leadText(entry), detail: causeText(entry) }
  if (entry.object)
    return { text: `${entry.object.name} can't heal yet.`, detail: causeText(entry) }
  // Without a control plane, the API shows no second failure, so the result names it.
  const second =
    entries.find(({ cause }) => cause?.type === 'deadEndpoint') ??
    entries.find(({ cause }) => cause?.type === 'podsLost' && !cause.isRunning)
  const until = entry.cause?.type === 'noQuorum' ? 'without a quorum' : 'yet'
  const detail = `${causeText(entry)} ${causeText(second)}`.trim()
  return { text: `The cluster can't heal ${until}.`, detail }
}

export function lostPodText(name: string): Obstacle {
  const text = `Pod ${name} is lost.`
  return { text, detail: 'It has no controller, so nothing replaces it.' }
}
