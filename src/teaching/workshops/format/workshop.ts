// A teacher's own course, as Kubarium reads it. Paths are relative to the folder that was opened.

/** What the page stores of a workshop. Everything else is derived from it. */
export interface WorkshopFiles {
  /** The folder's name, which is also its directory on the user's computer. */
  readonly name: string
  readonly files: ReadonlyMap<string, Uint8Array>
  /** One sentence for each kind of file that was left out. */
  readonly warnings: readonly string[]
}

export interface Workshop extends WorkshopFiles {
  readonly title: string
  readonly preset: string
  /** Undefined keeps the preset's number. */
  readonly workers?: number | undefined
  readonly pages: readonly WorkshopPage[]
  /** The script of `kubarium.yaml`, which runs once in a new cluster. */
  readonly setup?: string | undefined
  /** The text's BCP 47 tag, for screen readers. Undefined means English. */
  readonly language?: string | undefined
  /** The directory of a Killercoda scenario's `index.json`. Undefined for a course in Markdown. */
  readonly scenario?: string | undefined
  readonly assets: readonly Asset[]
}

export interface WorkshopPage {
  readonly path: string
  readonly title: string
  /** Counts a scenario's steps from 1. Undefined for its introduction and its end. */
  readonly step?: number | undefined
  readonly background?: string | undefined
  readonly foreground?: string | undefined
  readonly verify?: string | undefined
}

/** A file that a scenario copies to a machine before it begins. */
export interface Asset {
  readonly path: string
  /** Its absolute path on the machine. */
  readonly target: string
  readonly chmod?: string | undefined
  readonly isOnWorker: boolean
}

export interface WorkshopCommand {
  /** Has no prompt. */
  readonly text: string
  readonly line: number
  /** The parts that the student must replace first. */
  readonly placeholders: readonly string[]
  /** Whether Ctrl+C comes first, as with `{{exec interrupt}}`. */
  readonly interrupts?: boolean
  /** The terminal of `{{execute T2}}`, counted from 1. */
  readonly terminal?: number | undefined
}

/** A code block, or inline code that is a command. */
export interface Block {
  readonly text: string
  readonly line: number
  /** Its commands, and the comments and sample output between them. Empty if it has no command. */
  readonly parts: readonly (WorkshopCommand | string)[]
  /** Whether it has Killercoda's `{{exec}}`, with which one click runs all of it. */
  readonly isAnnotated: boolean
  readonly isInDetails: boolean
  /** The number of headings above it, so the blocks below one heading share it. */
  readonly section: number
  /** Undefined unless it can be saved as a file. */
  readonly file?: SuggestedFile | undefined
}

export interface SuggestedFile {
  /** Relative to the terminal's directory. */
  readonly name: string
  /**
   * `made-up`: the text has no name for it. `shown`: the text only quotes a file that exists.
   * `template`: the student has to complete it.
   */
  readonly origin: 'text' | 'made-up' | 'shown' | 'template'
}

/** Something on a page that is neither played nor saved, although its author may expect that. */
export interface Unread {
  readonly line: number
  /** One short sentence. */
  readonly text: string
}

export const commandsOf = (blocks: readonly Pick<Block, 'parts'>[]): readonly WorkshopCommand[] =>
  blocks.flatMap(({ parts }) => parts.filter((part) => typeof part !== 'string'))

/** The URL of a link that asks for a port, as Killercoda's `{{TRAFFIC_SELECTOR}}` does. */
export const portSelectorUrl = 'kubarium:ports'

/** The `<meta>` that lists the archives of a site's workshops, separated by spaces. */
export const servedMetaName = 'kubarium-workshops'
