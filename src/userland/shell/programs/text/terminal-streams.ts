import type { Process, Terminal } from '../../process'
import type { RunningProcess } from '../../running-process'
import type { Input } from '../../streams'

export interface Keyboard {
  readonly terminal: Terminal
  readonly keys: Input
}

/** Where keys come from, for who writes to the terminal itself and not into a pipe. */
export function keyboardOf(process: Process): Keyboard | undefined {
  const { computer, terminal } = process
  if (!terminal) return undefined
  let first: RunningProcess | undefined = computer.processes.find(process.pid)
  for (let next = first; next?.terminal === terminal; next = computer.processes.find(next.parent)) {
    first = next
  }
  // The terminal's first process has it on both sides; what others have may be a pipe.
  return first?.output === process.output ? { terminal, keys: first.input } : undefined
}
