// The progress and the result of the user's latest action. `explain/results` computes them.
import type { ActionId } from '../../sim/actions'
import type { StepId } from '../../sim/causes'
import type { Micros } from '../../sim/time'
import type { Source, Wait } from '../diagnosis/diagnosis'
import type { Effect, Happening } from './effect'

/** What the narrator shows: a headline, and at most two more sentences. */
export interface Line {
  readonly text: string
  readonly detail: string
  /** The statements for which the line has no room. */
  readonly more: readonly string[]
}

/** What the headline of a result says. */
export type OutcomeType =
  | 'running'
  | 'completed'
  | 'updated'
  | 'scaled'
  | 'drained'
  | 'deleted'
  | 'healed'
  /** Machines have returned or joined. */
  | 'back'
  /** The headline is an effect, or only introduces one. */
  | 'effect'
  /** The headline names what holds something up, or what is down without harm. */
  | 'cause'
  /** The line says that no pod was affected, or why none was. */
  | 'noEffect'

/** Actions that overlap share one report. It is worded from one diagnosis. */
export interface ActionReport extends Line {
  /** The latest action that has changed something. 0 if none has. */
  readonly action: ActionId
  /** Undefined while the line is about progress or problems. */
  readonly outcome?: OutcomeType | undefined
  /** The ids of the entries of the diagnosis that the line is about. */
  readonly entries: readonly string[]
  /** All effects so far, of which the line names the most important. */
  readonly effects: readonly (Happening & Pick<Effect, 'count'>)[]
  /** The number of failed visits that the line counts or gives as a share. Undefined if it has none. */
  readonly failedVisits?: number | undefined
  /** The step of the user's latest input that belongs to it. */
  readonly step: StepId
  /** The time of that step. */
  readonly actedAt: Micros
  /** True while the line is the action's progress, and false once it is its result. */
  readonly isOpen: boolean
  readonly tone: 'busy' | 'good' | 'plain' | 'warn' | 'bad'
  /** What holds up the action. The line's countdown, if it has one, is for one of these. */
  readonly waits: readonly Wait[]
  /** Whether the line names something that a working app lacks, such as an external address. */
  readonly hasRemark?: boolean | undefined
  /** The field at which the line's cause begins. Undefined if it has none. */
  readonly source?: Extract<Source, { type: 'object' }> | undefined
}

/** Returns a line's words without its counts and times. While they stay, the line is the same news. */
export const wordingOf = ({ text, detail }: Pick<Line, 'text' | 'detail'>): string =>
  `${text} ${detail}`
    .replace(/(?<![\w:.-])\d[\d:%]*( (s|min|h)\b)?|\b(is|are|has|have)\b|s\b/g, '')
    .replace(/\s+/g, ' ')

const sentencesMax = 3
const wordsMax = 35

/** A period inside a quotation doesn't end a sentence. */
export const sentencesOf = (text: string): readonly string[] =>
  text.split(/(?<=\.) (?![^“]*”)/).filter(Boolean)

/** Among statements, it marks that the rest is only listed. */
export const endOfLine = '\n'

/** Fills a line with whole sentences, in their order. A statement that doesn't fit whole is listed. */
export function fitLine(statements: readonly (string | false | undefined)[]): Line {
  const shown: string[] = []
  const more: string[] = []
  const add = (sentence: string) => {
    const words = sentence.split(' ')
    const room = wordsMax - shown.flatMap((one) => one.split(' ')).length
    if (shown.length === 0 || (shown.length < sentencesMax && words.length <= room))
      return shown.push(sentence)
    // A cause that quotes a long message of Kubernetes keeps the message's beginning.
    const start = words.slice(0, room).join(' ')
    if (shown.length === 1 && start.includes('“'))
      shown.push(start.includes('”') ? start.replace(/”.*/, '”.') : `${start}…”`)
    return false
  }
  let isFull = false
  for (const statement of new Set(statements)) {
    if (!statement) continue
    isFull ||= statement === endOfLine || !sentencesOf(statement).every(add)
    if (isFull && statement !== endOfLine) more.push(statement)
  }
  return { text: shown[0] ?? '', detail: shown.slice(1).join(' '), more }
}

/** The output of `lab result`: the line, and then each further statement. */
export function formatReport(report: ActionReport | undefined): string {
  if (!report) return 'There is no result yet. Apply a manifest, or power off a machine.\n'
  const line = `${report.isOpen && report.tone !== 'bad' ? 'In progress: ' : ''}${report.text} ${report.detail}`
  // A user's text can have control characters.
  return [line, ...report.more].map((one) => `${one.replace(/\p{Cc}+/gu, ' ').trim()}\n`).join('')
}
