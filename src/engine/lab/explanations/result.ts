// The progress and the result of the user's latest action. `explain/results` computes them.
import type { ActionId } from '../../sim/actions'
import type { StepId } from '../../sim/causes'
import { type Micros, seconds } from '../../sim/time'
import type { Source, Wait } from '../diagnosis/diagnosis'
import type { Effect, Happening } from './effect'

/** What a place of the narrator shows: a headline, and the sentences that follow it. */
export interface NarratorLine {
  readonly text: string
  readonly detail: string
  /** The statements for which the line has no room. */
  readonly more: readonly string[]
}

/** What the narrator's result line shows: a headline, and at most one more sentence. */
export type ResultLine = Omit<NarratorLine, 'more'>

/** What the headline of a result says. */
export type OutcomeType =
  | 'running'
  | 'completed'
  | 'updated'
  | 'scaled'
  | 'drained'
  | 'deleted'
  | 'healed'
  /** Workloads were created in a system namespace. */
  | 'installed'
  /** Machines have returned or joined. */
  | 'back'
  /** The headline is an effect, or only introduces one. */
  | 'effect'
  /** The headline names what holds something up, or what is down without harm. */
  | 'cause'
  /** The line says that no pod was affected, or why none was. */
  | 'noEffect'

/** A wait that has held up an action. */
export interface NamedWait {
  /** The component that waited, such as `the kubelet`. Undefined if none did, and the time just passed. */
  readonly owner?: string | undefined
  /** Continues “waited 5 s”: `for heartbeats`. */
  readonly purpose: string
  /** The field or flag that made it, with the value that its timer had. Undefined if none did. */
  readonly setting?: string | undefined
}

/** A result names each wait of this length or more. */
export const namedWaitMin: Micros = seconds(5)

export interface SpentWait extends NamedWait {
  readonly micros: Micros
  /** How often the setting's timer ran out. */
  readonly expiryCount: number
}

/** The narrator's problem line: what is wrong now. `more` has the other causes. */
export interface ProblemLine extends NarratorLine {
  /** `bad` if it is stuck because of the latest action. */
  readonly tone: 'warn' | 'bad'
  /** The field at which the cause begins. Undefined if it has none. */
  readonly source?: Extract<Source, { type: 'object' }> | undefined
  /** The pod whose guessed port the cause rests on, as `namespace/name`. */
  readonly guessedPod?: string | undefined
}

/** How a report accounts for an effect: by its headline's counts, in words, or in a count. */
export type Mention = 'implied' | 'named' | 'counted'

/**
 * Actions that overlap share one report, which is worded from one diagnosis. Its own text is the
 * whole account of the action, and of what Kubernetes has done about it.
 */
export interface ActionReport extends Omit<NarratorLine, 'more'> {
  readonly lead: ResultLine
  /** Identifies what each part states, apart from its counts and times. Empty if the part is. */
  readonly topics: Readonly<Record<'headline' | 'detail' | 'problem', string>>
  /** The sentences of the account that the lead leaves out. */
  readonly rest: string
  /** Undefined while all is well, and during an ordinary start. */
  readonly problem?: ProblemLine | undefined
  /** The duration in the headline. Undefined if it has none. */
  readonly micros?: Micros | undefined
  /** The waits that the account names. */
  readonly spent: readonly SpentWait[]
  /** When a failing Job starts its next pod. Undefined if none is going to. */
  readonly retryAt?: Micros | undefined
  /** The latest action that has changed something. 0 if none has. */
  readonly action: ActionId
  /** Undefined while the line is about progress or problems. */
  readonly outcome?: OutcomeType | undefined
  /** The ids of the entries of the diagnosis that the line is about. */
  readonly entries: readonly string[]
  /** All effects so far. Those on a Service's endpoints have no `mention`. */
  readonly effects: readonly (Happening &
    Pick<Effect, 'count'> & { readonly mention?: Mention | undefined })[]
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
  /** Undefined unless the headline is about a request that stopped at the cluster's edge. */
  readonly stoppedAddress?: string | undefined
}

type Places = Pick<ActionReport, 'text' | 'detail' | 'problem'>

/** Returns the sentences of both places. */
export const placesText = ({ text, detail, problem }: Places): string =>
  [text, detail, problem?.text, problem?.detail].filter(Boolean).join(' ')

/** Changes when either place has news, and not when only a count or a time does. */
export const newsKeyOf = ({ topics }: ActionReport): string => Object.values(topics).join()

const sentencesMax = 3
const wordsMax = 35

/** A period inside a quotation doesn't end a sentence. */
export const sentencesOf = (text: string): readonly string[] =>
  text.split(/(?<=\.) (?![^“]*”)/).filter(Boolean)

/** Among statements, it marks that the rest is only listed. */
export const endOfLine = '\n'

/** Fills a line with whole sentences, in their order. A statement that doesn't fit whole is listed. */
export function fitLine(statements: readonly (string | false | undefined)[]): NarratorLine {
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

/** A command of kubectl whose write was refused, with its whole error. */
export interface RefusedWrite {
  readonly line: string
  readonly refusal: string
  readonly action: ActionId
  readonly at: Micros
}

/** The output of `lab result`: a line for each place, and for each further cause. */
export function formatReport(report: ActionReport | undefined): string {
  if (!report) return 'There is no result yet. Apply a manifest, or power off a machine.\n'
  const { text, detail, problem, isOpen, tone } = report
  const result = `${isOpen && tone !== 'bad' ? 'In progress: ' : ''}${placesText({ text, detail })}`
  const lines = [result, ...(problem ? [placesText(problem), ...problem.more] : [])]
  // A user's text can have control characters.
  return lines.map((one) => `${one.replace(/\p{Cc}+/gu, ' ').trim()}\n`).join('')
}
