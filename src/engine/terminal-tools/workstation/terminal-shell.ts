import type { Task } from '../../sim/task'
import { interactiveShellOf, shellInGroup } from '../../userland/shell/language/typing/interactive'
import { TerminalLine } from '../../userland/shell/terminal-line'
import { EditorBridge, editorBridges } from '../login/editor-bridge'
import { type CompletionDeps, complete, type ShellCompletions } from './complete'
import type { HeadlessShellOptions } from './headless-shell'
import type { TerminalLog } from './terminal-log'
import { type ObserverFrame, TerminalObserver, terminalObservers } from './terminal-observer'

export interface TerminalScreen {
  readonly log: TerminalLog
  show(bytes: string): void
  /**
   * Called when the terminal switches between raw mode (each key is sent as it is typed) and line
   * mode.
   */
  onMode(isRaw: boolean): void
  onEnd(code: number): void
  /** Called when a program opens a file in the page's editor, or stops waiting for it. */
  onEdit: ConstructorParameters<typeof EditorBridge>[0]
  onObserved(frame: ObserverFrame): void
}

export interface ShellEnvironment {
  readonly directory: string
  readonly exported: ReadonlyMap<string, string>
}

/** The operations that the page can perform on a terminal's shell. */
export interface TerminalShell {
  type(bytes: string): void
  /** Delivers the result of an edit: the saved contents, or undefined if the user discarded it. */
  finishEdit(id: number, text: string | undefined): void
  resize(columns: number, rows: number): void
  hangUp(): void
  /** Returns the completions for the last word of a line. Completion doesn't affect the run. */
  complete(line: string, deps: CompletionDeps): Task<ShellCompletions>
  /** The login shell's environment, also after it has exited. Undefined until it has started. */
  environment(): ShellEnvironment | undefined
  /** Whether a program is blocked reading from the terminal, or the shell has exited. */
  readonly isWaiting: boolean
}

/**
 * Starts a login shell on a terminal. The page does the line editing and the echo, so the terminal
 * doesn't echo.
 */
export function openTerminalShell(
  options: HeadlessShellOptions,
  screen: TerminalScreen,
): TerminalShell {
  const { computer, files, variables, guesses } = options
  const { processes } = computer
  const terminal: TerminalLine = new TerminalLine(
    (bytes) => screen.show(bytes),
    (group, signal) => {
      if (signal === 'INT') screen.log.onInterrupt()
      processes.signalGroup(group, signal)
    },
    {
      hasEcho: false,
      onRead: screen.log.onRead,
      onMode: (isRaw) => screen.onMode(isRaw),
      // Don't throttle output in raw mode: ssh or kubectl is then relaying a remote terminal, whose
      // output is already throttled.
      throttle: (bytes) => (terminal.isRaw ? undefined : processes.current?.busyWriting(bytes)),
    },
  )
  terminal.onCommand = screen.log.onCommand
  const bridge = new EditorBridge((frame) => screen.onEdit(frame))
  editorBridges.set(terminal, bridge)
  terminalObservers.set(terminal, new TerminalObserver((frame) => screen.onObserved(frame)))
  const program = computer.program('bash')
  const process =
    program &&
    processes.start({
      program,
      files,
      variables,
      args: ['-bash'],
      parent: 1,
      isTyped: !guesses,
      input: terminal,
      output: terminal,
      errors: terminal,
      terminal,
    })
  if (process) terminal.foreground = process.group
  process?.exited.onDone((code) => screen.onEnd(code))
  return {
    type: (bytes) => terminal.type(bytes),
    finishEdit: (id, text) => {
      screen.log.onEdit(text)
      bridge.finish(id, text)
    },
    resize: (columns, rows) => terminal.resize(columns, rows),
    *complete(line, deps) {
      const foregroundShell = shellInGroup(computer, terminal.foreground)
      return foregroundShell
        ? yield* complete(foregroundShell, line, deps)
        : { from: line.length, words: [] }
    },
    environment: () => {
      const shell = process && interactiveShellOf(process)
      return shell && { directory: shell.files.cwd, exported: shell.variables.exported() }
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
