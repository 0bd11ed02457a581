// A parsed lesson. `docs/reference/lesson-format.md` describes the file. Lines are numbered from 1.
import type { StageDirection, StageTarget } from '#engine/lab/lessons/stage-direction'
import type { Micros } from '#engine/sim/time'
import type { ExampleFacts } from './example-entries'

export type Inline =
  /** Only prose has the lesson's `language`. */
  | { readonly type: 'text' | 'code'; readonly text: string; readonly language?: string }
  | { readonly type: 'strong' | 'emphasis'; readonly children: readonly Inline[] }
  /** `url` begins with `https://`, `http://` or `#lesson=`. Any other link is parsed as text. */
  | { readonly type: 'link'; readonly url: string; readonly children: readonly Inline[] }

/** An `sh` block: commands for the user's computer. */
export interface Script {
  readonly type: 'script'
  readonly text: string
  /** The line of the first command. */
  readonly line: number
  /** Whether the block begins with `# On the stage`: the learner does this with the stage's buttons. */
  readonly isGesture?: boolean
}

/** A block marked like `yaml web.yaml`: a file in the home directory, and a tab in the editor. */
export interface LessonFile {
  readonly type: 'file'
  /** The path within the home directory. No segment begins with a dot. */
  readonly name: string
  readonly text: string
  readonly line: number
  /** Undefined unless the block is marked `diff`. `text` is then the whole file after the change. */
  readonly change?: FileChange | undefined
}

export interface FileChange {
  readonly before: string
  /** The numbers of the removed lines in `before`, and of the added ones in the new text. */
  readonly removed: readonly number[]
  readonly added: readonly number[]
}

/** What a section does when it is played, in order: it writes files and runs scripts. */
export type Move = Script | LessonFile

/** Text to show. HTML and images in the file become plain text. */
export type TextBlock =
  | { readonly type: 'paragraph'; readonly children: readonly Inline[] }
  | { readonly type: 'list'; readonly isOrdered: boolean; readonly items: readonly Text[] }
  /** Its first row is the header. */
  | { readonly type: 'table'; readonly rows: readonly (readonly (readonly Inline[])[])[] }
  | { readonly type: 'details'; readonly summary: string; readonly content: Text }
  /** Any other code block, which is only displayed. */
  | { readonly type: 'listing'; readonly text: string }
  | Move

export type Text = readonly TextBlock[]

/** A choice, a goal or a mistake's message: a sentence, and the CEL check that it describes. */
export interface CheckedItem {
  readonly sentence: readonly Inline[]
  readonly check: string
  readonly line: number
}

export interface Start {
  /** An id of `lab/presets.ts`. */
  readonly preset: string
  /** Whether stand-ins make their calls: `### Start: default with calls`. */
  readonly hasCalls?: boolean
  readonly moves: readonly Move[]
  readonly line: number
}

export interface Prediction {
  readonly question: Text
  readonly choices: readonly CheckedItem[]
  readonly line: number
}

export interface Mistake {
  readonly message: CheckedItem
  readonly moves: readonly Move[]
}

/** A name in `focus` or `open`, as the author wrote it. */
export interface ShownName {
  readonly text: string
  readonly line: number
  readonly target: StageTarget
}

export interface Show extends StageDirection {
  /** The player's speed until the step's goals hold. Undefined means 1. */
  readonly speed?: number
  /** `brief` leaves out the causes, which a later step asks for. Undefined means `full`. */
  readonly narrator?: 'brief' | 'full'
  /** The names in this list, which the bot checks. */
  readonly names: readonly ShownName[]
}

export interface Step {
  readonly title: string
  readonly line: number
  /** The text between the step's heading and its first section. */
  readonly intro: Text
  /** The step's own new cluster. Undefined if it continues in the same one, and in step 0. */
  readonly start?: Start
  /** Undefined if the step leaves the stage to the user. */
  readonly show?: Show
  readonly prediction?: Prediction
  /** The text after `Do:`, which says what the step's button does. Undefined if there is none. */
  readonly button?: string | undefined
  /** The `Do` section without its goals. */
  readonly instructions: Text
  /** Empty in a step that only shows something, which is done at once. */
  readonly goals: readonly CheckedItem[]
  readonly hints: readonly Text[]
  readonly mistakes: readonly Mistake[]
  /** The `Solution` sections, of which the first is shown. Empty if `Do` has the solution. */
  readonly solutions: readonly Text[]
  /** Undefined outside an exam. */
  readonly points?: number
  /** Groups an exam's tasks in the review. Undefined if the task has none. */
  readonly topic?: string
  readonly why: Text
  /** `show` with the changes of Why's leading list. Undefined if there is no such list. */
  readonly whyShow?: Show
}

export interface Exam {
  /** The time limit, on the wall clock. */
  readonly duration: Micros
}

/** A line of `Vary`. */
export interface VaryList {
  readonly name: string
  readonly values: readonly string[]
}

export interface Variant {
  /** Selects the values: see `selectValue`. */
  readonly number: number
  readonly lists: readonly VaryList[]
  /** Parses another variant of the same file. */
  parse(number: number): ParsedLesson
}

export interface Lesson {
  readonly title: string
  /** A code such as `pt-BR`, for screen readers. Undefined means English. */
  readonly language?: string | undefined
  /** Whether the title begins with "Fix it". */
  readonly isChallenge: boolean
  /** Undefined unless the title begins with "Exam" and `Time` follows. */
  readonly exam?: Exam
  /** What the gallery shows of an example. Undefined for other lessons. To play either, use `hasTrait`. */
  readonly example?: ExampleFacts | undefined
  /** Undefined without `Vary`. */
  readonly variant?: Variant
  /** The text between the title and the next heading. */
  readonly intro: Text
  readonly start: Start
  readonly steps: readonly Step[]
  /**
   * Likely faults, such as a check outside a list. The bot and each result report them. They don't
   * keep the lesson from opening, because its link may already be with a class.
   */
  readonly warnings: readonly Problem[]
}

/** A fault in a lesson's file, found by the parser or the bot. */
export interface Problem {
  readonly line: number
  readonly message: string
}

export type ParsedLesson =
  | { readonly ok: true; readonly lesson: Lesson }
  | { readonly ok: false; readonly problems: readonly Problem[] }
