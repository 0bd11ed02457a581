import type { Process, Terminal } from '../../process'
import type { UnixProcess } from '../../running-process'
import { destinationOf, type Input } from '../../streams'

export interface Keyboard {
  readonly terminal: Terminal
  readonly keys: Input
}

/**
 * Returns the terminal and its key input if the process's output is that terminal. Undefined if the
 * process has no terminal or its output is redirected.
 */
export function keyboardOf(process: Process): Keyboard | undefined {
  const { computer, terminal } = process
  if (!terminal) return undefined
  let first: UnixProcess | undefined = computer.processes.find(process.pid)
  for (let next = first; next?.terminal === terminal; next = computer.processes.find(next.parent)) {
    first = next
  }
  // Compare with the streams of the first process on the terminal, which are the terminal itself.
  // Its descendants may have pipes instead.
  if (!first || destinationOf(first.output) !== destinationOf(process.output)) return undefined
  return { terminal, keys: first.input }
}

/** Whether both the input and the output of a process are its terminal. */
export function isInteractive(process: Process): boolean {
  const [keys, input] = [keyboardOf(process)?.keys, process.input]
  return (keys?.origin ?? keys) === (input.origin ?? input)
}
