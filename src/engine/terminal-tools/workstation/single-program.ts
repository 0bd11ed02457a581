import type { ObjectOutcome } from '../../client/connection'
import { noInput, outputTo } from '../../userland/shell/streams'
import type { HeadlessShellOptions } from './headless-shell'
import { outcomeListeners } from './kubectl-program'

interface ProgramCallbacks {
  /** Receives the program's output. Channel 1 is stdout, and channel 2 is stderr. */
  write(channel: 1 | 2, bytes: string): void
  /** Receives the outcome for each object of a manifest that kubectl processes. */
  onOutcome(outcome: ObjectOutcome): void
  onEnd(code: number): void
}

export interface SingleProgram {
  readonly hasExited: boolean
  hangUp(): void
}

/** Runs one program without a terminal or stdin. The page's buttons run commands this way. */
export function startProgram(
  { computer, files, variables, guesses }: HeadlessShellOptions,
  args: readonly string[],
  { write, onOutcome, onEnd }: ProgramCallbacks,
): SingleProgram {
  const [name = ''] = args
  const program = computer.program(name)
  const errors = outputTo((bytes) => write(2, bytes))
  outcomeListeners.set(errors, onOutcome)
  const process =
    program &&
    computer.processes.start({
      program,
      files,
      variables,
      args,
      parent: 1,
      isTyped: !guesses,
      input: noInput,
      errors,
      output: outputTo((bytes) => write(1, bytes)),
    })
  if (process) process.exited.onDone(onEnd)
  else {
    write(2, `${name}: ${program ? 'Resource temporarily unavailable' : 'command not found'}\n`)
    onEnd(program ? 126 : 127)
  }
  return {
    hangUp: () => process && computer.processes.signalGroup(process.group, 'HUP'),
    get hasExited() {
      return !process || process.exited.done
    },
  }
}
