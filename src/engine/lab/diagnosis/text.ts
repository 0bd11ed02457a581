// Puts the entries of a diagnosis into sentences.

import { type Micros, seconds } from '../../sim/time'
import { countdownText } from '../explanations/caption'
import { distinctName, indexNames, type NameIndex } from '../explanations/distinct-names'
import { formatCount } from '../explanations/words'
import { traitsOf, wordsOf } from './causes'
import {
  type Diagnosis,
  type Entry,
  machineId,
  type OddValue,
  objectId,
  type Source,
  type Verdict,
} from './diagnosis'

const guessNotice = "That is a guess, because Kubarium doesn't run the image's code."

const oddValueText = ({ place, expected, count }: OddValue): string =>
  `${count} fields agree on ${expected}, so ${place} is probably the mistake.`

/** A few words for a card. Empty if there is no cause. */
export const shortText = ({ cause }: Verdict): string => (cause ? wordsOf(cause)[0] : '')

/** The cause in complete sentences, with the countdown as of `now`. Empty if there is no cause. */
export function longText(verdict: Verdict, now: Micros, it = 'It'): string {
  const { cause, wait, isGuess, via, oddValue } = verdict
  if (!cause) return ''
  const left = (wait?.until ?? Number.NEGATIVE_INFINITY) - now
  // The words stay the same while the component acts on its deadline.
  const when = left > -seconds(1) ? ` in ${countdownText(Math.max(0, left))}` : ''
  const [, text] = wordsOf(cause, when, it)
  // The words of the control plane, of DNS and of a machine name their subject themselves.
  const need = via?.includes('/') && !via.startsWith(machineId('')) && `${it} needs ${via}.`
  return [need, text, oddValue && oddValueText(oddValue), isGuess && guessNotice]
    .filter(Boolean)
    .join(' ')
}

export const nameIndexOf = (entries: readonly Entry[]): NameIndex =>
  indexNames(entries.flatMap(({ object }) => object ?? []))

/** Like `longText`, for a place that doesn't show the entry, and so needs its name for “it”. */
export function namedText(entry: Entry, now: Micros, { entries }: Diagnosis): string {
  const { object } = entry
  return longText(
    entry,
    now,
    object && `${object.kind} ${distinctName(object, nameIndexOf(entries))}`,
  )
}

/** Names what doesn't work, in a sentence. Empty if `longText` does that already. */
export function leadText(entry: Entry, index: NameIndex): string {
  const { type, object, state, counts, cause, isPartial } = entry
  if (state === 'ok') return ''
  if (type === 'dns') return cause?.type === 'noDns' ? '' : "DNS doesn't fully work."
  if (!object) return ''
  const [kind, name] = [object.kind, distinctName(object, index)]
  const isHeld = cause?.type === 'held' && cause.name === object.name
  if (state === 'stuck' && !entry.via && (isHeld || cause?.type === 'awaitsDependent'))
    return `${kind} ${name} is stuck in Terminating.`
  if (kind === 'Job' && cause?.type === 'jobFailed') return `Job ${name} won't succeed.`
  if (kind === 'Job' && state === 'stuck')
    return `Job ${name} ${counts?.wanted ? "isn't succeeding" : 'has failed'}.`
  if (type === 'service' && cause?.type === 'noMatch') return `Service ${name} has no pods.`
  if (!counts || state === 'unknown') {
    const verb = { waiting: 'is waiting', stuck: 'is stuck', unknown: "can't be checked" }[state]
    const isFailing = state === 'stuck' && (type === 'service' || type === 'route')
    return isFailing
      ? `${isPartial || traitsOf(cause).sparesOtherCallers ? 'Some requests' : 'Requests'} to ${kind} ${name} fail.`
      : `${kind} ${name} ${verb}.`
  }
  const { wanted, ready, old } = counts
  if (old && state === 'stuck' && cause?.type !== 'podsLost') {
    return `${name} is stuck in its update, and ${formatCount(old, 'old pod')} ${old === 1 ? 'is' : 'are'} still ready.`
  }
  if (ready >= wanted || /Job$/.test(kind)) return `${name} is ${state}.`
  return wanted === 1 ? `${name} isn't ready.` : `${name} has ${ready} of ${wanted} pods ready.`
}

/** Returns `machine/worker-2`, or an object with its field: `service/web spec.ports[0].targetPort`. */
export function sourceText(source: Source): string {
  if (source.type === 'machine') return `machine/${source.machine}`
  if (source.type === 'link') return `link/${source.from}/${source.to}`
  const field = source.field.map((key) => (typeof key === 'number' ? `[${key}]` : `.${key}`))
  return `${objectId(source.object)} ${field.join('').slice(1)}`.trimEnd()
}

/** Returns an entry's cause without a countdown, and the field to check. */
export function adviceOf(entry: Entry): string {
  const { source } = entry
  const check = source?.type === 'object' && source.field[1] ? ` Check ${sourceText(source)}.` : ''
  return `${longText(entry, Number.POSITIVE_INFINITY)}${check}`
}

/** Returns the entries that aren't `ok`, without those that inherit their cause from another of them. */
export function problemsOf({ entries }: Diagnosis): readonly Entry[] {
  const problems = entries.filter(({ state }) => state !== 'ok')
  const ids = new Set(problems.map(({ id }) => id))
  return problems.filter(({ via }) => via === undefined || !ids.has(via))
}

/** Returns an entry's own remark and its further warnings, each as an entry that is `ok`. */
export function remarksIn(entry: Entry | undefined): readonly Entry[] {
  if (!entry) return []
  const { id, type, object, state, cause, warnings = [] } = entry
  const others = warnings.map((one) => ({ id, type, object, ...one }))
  return state === 'ok' && cause ? [entry, ...others] : others
}

/** Returns those of an entry's remarks whose field the editor marks. */
export const markedRemarksOf = (entry: Entry | undefined): readonly Entry[] =>
  remarksIn(entry).filter(({ cause }) => traitsOf(cause).marksField)

/** The output of `lab diagnose`: a line for each entry. */
export function formatDiagnosis({ entries }: Diagnosis, now: Micros): string {
  const width = Math.max(...entries.map(({ id }) => id.length))
  return entries
    .map((entry) => {
      const texts = [entry, ...(entry.warnings ?? [])].map(
        (one) => `${longText(one, now)}${one.source ? ` [${sourceText(one.source)}]` : ''}`,
      )
      const line = `${entry.id.padEnd(width)}  ${entry.state.padEnd(7)}  ${texts.join(' ')}`
      // A message can have line breaks, and a user's text can have control characters.
      return `${line.replace(/\p{Cc}+/gu, ' ').trimEnd()}\n`
    })
    .join('')
}
