import type { Connection, ConnectionFrame } from '../../client/connection'
import type { ApiRequest } from '../../client/request'
import type { TypedLine, TypedLineResult } from '../../lab/commands/commands'
import type { CompletionInspection, TerminalCommand } from '../../lab/inspections/inspection'
import { OutputBatcher } from '../../node/kubelet/server/output-batcher'
import type { ActionId } from '../../sim/actions'
import type { ProcessEnv } from '../../sim/process'
import type { Future } from '../../sim/task'
import {
  HeadlessShell,
  type HeadlessShellOptions,
} from '../../terminal-tools/workstation/headless-shell'
import { startProgram } from '../../terminal-tools/workstation/single-program'
import { terminalLog } from '../../terminal-tools/workstation/terminal-log'
import {
  openTerminalShell,
  type TerminalShell,
} from '../../terminal-tools/workstation/terminal-shell'
import type { User } from '../../userland/files/user'
import { defaultPath } from '../../userland/shell/execute'
import type { Computer } from '../../userland/shell/process'
import { completeLab } from '../lab-program/help'
import { kubectlDial } from './kubectl-dial'

export type OnFrame = (frame: ConnectionFrame) => void

/** An account on a computer. */
export interface ShellLogin {
  /** The environment of the process that owns the computer's programs. */
  readonly env: ProcessEnv
  readonly computer: Computer
  readonly user: User
  readonly variables: { readonly HOME: string; readonly USER: string; readonly PS1?: string }
}

export interface TerminalRequest extends Pick<ApiRequest, 'guesses'> {
  /** Identifies the shell in completion requests. May be empty. */
  readonly name: string
  /** Whether it takes the directory and exported variables of the shell that was typed into last. */
  readonly resumes: boolean
  /** Where it starts instead, from the home directory. Ignored unless it exists. */
  readonly directory?: string | undefined
  /** The list to which the shell appends the commands that it runs. */
  readonly commands: TerminalCommand[]
}

export const exitFrame = (code: number, action?: ActionId): ConnectionFrame => ({
  type: 'done',
  response: { status: 200, body: { kind: 'Status', code }, ...(action && { action }) },
})

function* asInspection(completed: ReturnType<TerminalShell['complete']>) {
  return { kind: 'completion' as const, ...(yield* completed) }
}

/** The shells and single programs that the page, a lesson or the lab's API run as one `Login`. */
export class Shells {
  readonly #env: ProcessEnv
  readonly #login: ShellLogin
  readonly #shells = new Map<string, HeadlessShell>()
  /** The open interactive shells, by the name that the page gave each when it opened it. */
  readonly #terminals = new Map<string, TerminalShell>()
  /** The interactive shell that got the latest keys. It may have exited. */
  #lastUsed: TerminalShell | undefined

  /** `env` is that of the user's computer, which still delivers output after a machine has stopped. */
  constructor(env: ProcessEnv, login: ShellLogin) {
    this.#env = env
    this.#login = login
  }

  type({ session, line, guesses }: TypedLine): Future<TypedLineResult> {
    const shell = this.#shells.get(session) ?? new HeadlessShell(this.#options('dumb'))
    this.#shells.set(session, shell)
    const result = shell.type(line, guesses)
    if (line.includes('\x03')) this.#login.env.spawn(shell.deliverInterrupts())
    return result
  }

  closeShell(session: string): void {
    this.#shells.get(session)?.kill()
    this.#shells.delete(session)
  }

  /** Whether the interactive shell that got the latest keys has exported `KUBECONFIG`. */
  get exportsKubeconfig(): boolean {
    return !!this.#lastUsed?.environment()?.exported.get('KUBECONFIG')
  }

  /** Ends the lines that `type` is running, after their machine has stopped. */
  abortLines(message: string): void {
    // A program that stops its own machine, such as `lab powerOff`, still exits within this event.
    const { current } = this.#login.computer.processes
    const running = current?.exited.done ? undefined : current
    this.#env.clock.after(0, () => {
      const stoppedBy = running?.exited.done ? running : undefined
      for (const shell of this.#shells.values()) shell.abort(message, stoppedBy)
    })
  }

  /** Opens an interactive shell on a terminal. */
  open(
    { name, resumes, directory, commands, guesses }: TerminalRequest,
    onFrame: OnFrame,
  ): Connection {
    const outputs = new OutputBatcher(this.#env, onFrame)
    const options = this.#options('xterm-256color')
    const { computer, user, variables } = this.#login
    const start = directory && `${variables.HOME}/${directory}`
    const moved = start &&
      options.files.list(start).ok && { files: computer.files.for(user, start) }
    const inherited = resumes ? this.#resumed(options) : options
    const shell = openTerminalShell(
      { ...inherited, ...moved, guesses },
      {
        log: terminalLog(commands, () => this.#env.clock.monotonic()),
        show: (bytes) => outputs.write(1, bytes),
        onMode: (isRaw) => {
          outputs.flush()
          onFrame({ type: 'mode', isRaw })
        },
        onEdit: (frame) => {
          outputs.flush()
          onFrame(frame)
        },
        onObserved: onFrame,
        onEnd: (code) => {
          if (this.#terminals.get(name) === shell) this.#terminals.delete(name)
          outputs.flush()
          onFrame(exitFrame(code))
        },
      },
    )
    if (moved) this.#lastUsed = shell
    if (name !== '') this.#terminals.set(name, shell)
    return {
      send: (input) => {
        if (input.type === 'bytes') this.#lastUsed = shell
        if (input.type === 'bytes') shell.type(input.bytes)
        else if (input.type === 'edited') shell.finishEdit(input.id, input.text)
        else if (input.type === 'resize') shell.resize(input.columns, input.rows)
        else if (input.type === 'hangUp') shell.hangUp()
      },
      isWaiting: () => shell.isWaiting && outputs.isFlushed,
    }
  }

  /**
   * Returns the Tab completions for a line in an interactive shell. Undefined if no shell with that
   * name is open.
   */
  complete(
    shell: string,
    line: string,
    machines: readonly string[],
  ): Future<CompletionInspection> | undefined {
    const { readOnly } = this.#login.env
    const completed = this.#terminals.get(shell)?.complete(line, {
      dial: kubectlDial(readOnly),
      sleep: (delay) => readOnly.clock.sleep(delay),
      completeLab: (args, prefix) => completeLab(args, prefix, machines),
    })
    return completed && readOnly.spawn(asInspection(completed))
  }

  /**
   * Runs a single program without a terminal, and streams its output and exit code to the caller.
   */
  run({ command = [], guesses }: ApiRequest, onFrame: OnFrame): Connection {
    const outputs = new OutputBatcher(this.#env, onFrame)
    this.#login.computer.onCommandLine?.(command.join(' ').replace(/^bash -c /, ''))
    const action = this.#env.causes.currentAction
    const onEnd = (code: number) => {
      action?.end()
      outputs.flush()
      onFrame(exitFrame(code, action?.id))
    }
    const program = startProgram({ ...this.#options('dumb'), guesses }, command, {
      write: (channel, bytes) => outputs.write(channel, bytes),
      onOutcome: (outcome) => onFrame({ type: 'outcome', outcome }),
      onEnd,
    })
    return {
      send: (input) => {
        if (input.type === 'hangUp') program.hangUp()
      },
      isWaiting: () => program.hasExited,
    }
  }

  /** If the last shell's directory has been removed, the new one starts at home. */
  #resumed(options: HeadlessShellOptions): HeadlessShellOptions {
    const environment = this.#lastUsed?.environment()
    if (!environment) return options
    const { directory, exported } = environment
    const { computer, user } = this.#login
    const isDirectory = options.files.list(directory).ok
    return {
      computer,
      // Bash would add one to the level.
      variables: new Map([...exported].filter(([name]) => name !== 'SHLVL')),
      files: isDirectory ? computer.files.for(user, directory) : options.files,
    }
  }

  #options(TERM: string): HeadlessShellOptions {
    const { computer, user, variables } = this.#login
    const { HOME, USER, ...prompt } = variables
    const all = {
      HOME,
      USER,
      PATH: defaultPath,
      SHELL: '/bin/bash',
      TERM,
      LANG: 'C.UTF-8',
      ...prompt,
    }
    return {
      computer,
      variables: new Map(Object.entries(all)),
      files: computer.files.for(user, HOME),
    }
  }
}
