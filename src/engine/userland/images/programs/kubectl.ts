import { machineProgramPrefix } from '../../shell/execute'
import type { Program } from '../../shell/process'

/** The kubectl of any image. The machine provides the implementation. */
export const kubectl: Program = function* (process) {
  const program = process.computer.program(`${machineProgramPrefix}pod-kubectl`)
  return program ? yield* program(process) : 127
}
