import type { Task } from '../../../sim/task'
import { TeeOutput } from '../streams'
import { Stream } from './descriptors'
import type { Shell } from './shell'

/** Runs a typed line. If the computer records commands, it gets the line's output and exit code. */
export function* recordLine<T>(shell: Shell, line: string, run: Task<T>): Task<T> {
  const recording = shell.process.computer.recordLine?.(line)
  if (!recording) return yield* run
  const { descriptors } = shell
  const replaced = [1, 2].flatMap((number) => {
    const original = descriptors.get(number)
    if (!original?.output) return []
    original.retain()
    const output = new TeeOutput(original.output, recording)
    const tee = new Stream({ output }, () => original.release())
    descriptors.set(number, tee)
    return { number, original, tee }
  })
  shell.process.terminal?.onCommand?.(line)
  try {
    return yield* run
  } finally {
    // A line such as `exec >log` has replaced a descriptor for good.
    for (const { number, original, tee } of replaced) {
      if (descriptors.get(number) === tee) descriptors.set(number, original)
    }
    shell.process.terminal?.onCommand?.(undefined)
    recording.finish(shell.status)
  }
}
