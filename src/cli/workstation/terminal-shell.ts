import type { Task } from '../../sim/task'
import type { UserFiles } from '../../userland/files/file-system'
import { shellInGroup } from '../../userland/shell/language/typing/interactive'
import { TerminalLine } from '../../userland/shell/terminal-line'
import { type Aside, type Completed, complete } from './complete'
import { Desk } from './desk'
import type { Workstation } from './workstation'

export interface TerminalScreen {
  show(bytes: string): void
  /** Each key is wanted as it is typed, or whole lines again. */
  onMode(isRaw: boolean): void
  onEnd(code: number): void
  /** A program wants a text edited, or waits no longer. */
  onEdit: ConstructorParameters<typeof Desk>[0]
}

/** What somebody at the screen can do. */
export interface TerminalShell {
  type(bytes: string): void
  /** Gives an edited text back; undefined: it was given up. */
  edited(id: number, text: string | undefined): void
  resize(columns: number, rows: number): void
  hangUp(): void
  /** What may stand at the end of the line; nothing of it is part of the run. */
  complete(line: string, aside: Aside): Task<Completed>
  /** A program waits for what is typed next. */
  readonly isWaiting: boolean
}

interface Place {
  readonly computer: Workstation
  readonly files: UserFiles
  readonly variables: ReadonlyMap<string, string>
}

/** A login shell on a terminal whose lines are edited, and shown, where they are typed. */
export function openTerminalShell(place: Place, screen: TerminalScreen): TerminalShell {
  const { computer, files, variables } = place
  const { processes } = computer
  const terminal: TerminalLine = new TerminalLine(
    (bytes) => screen.show(bytes),
    (group, signal) => processes.signalGroup(group, signal),
    {
      hasEcho: false,
      onMode: (isRaw) => screen.onMode(isRaw),
      // In raw mode ssh or kubectl relays a remote terminal, which is throttled already.
      throttle: (bytes) => (terminal.isRaw ? undefined : processes.current?.busyWriting(bytes)),
    },
  )
  const desk = new Desk((frame) => screen.onEdit(frame))
  computer.desks.set(terminal, desk)
  const program = computer.program('bash')
  const process =
    program &&
    processes.start({
      program,
      files,
      variables,
      args: ['-bash'],
      parent: 1,
      input: terminal,
      output: terminal,
      errors: terminal,
      terminal,
    })
  if (process) terminal.foreground = process.group
  process?.exited.onDone((code) => screen.onEnd(code))
  return {
    type: (bytes) => terminal.type(bytes),
    edited: (id, text) => desk.take(id, text),
    resize: (columns, rows) => terminal.resize(columns, rows),
    *complete(line, aside) {
      const typedInto = shellInGroup(computer, terminal.foreground)
      return typedInto ? yield* complete(typedInto, line, aside) : { from: line.length, words: [] }
    },
    hangUp: () => {
      terminal.close()
      processes.signalGroup(terminal.foreground, 'HUP')
      process?.signal('HUP')
    },
    get isWaiting() {
      return terminal.isWaiting || process?.exited.done === true
    },
  }
}
