import type { Task } from '../../../../sim/task'
import type { Process } from '../../process'

const factors: { readonly [unit: string]: number } = {
  '': 1,
  b: 512,
  k: 1024,
  K: 1024,
  kB: 1000,
  KB: 1000,
  KiB: 1024,
  m: 1 << 20,
  M: 1 << 20,
  MB: 1e6,
  MiB: 1 << 20,
  G: 1 << 30,
  GB: 1e9,
  GiB: 1 << 30,
}

/**
 * Parses a count with an optional unit, such as `10`, `4k` or `1M`. Returns undefined if it is
 * invalid.
 */
export function parseSizeOption(text: string): number | undefined {
  const [, digits, unit = ''] = /^(\d+)([a-zA-Z]*)$/.exec(text) ?? []
  const factor = factors[unit]
  return digits === undefined || factor === undefined ? undefined : Number(digits) * factor
}

/**
 * Reports that an option's value is not a number, and returns the exit code. `description` names
 * the value in GNU's message.
 */
export function* reportInvalidNumber(
  process: Process,
  text: string,
  description: string,
): Task<number> {
  const isGnu = process.style === 'gnu'
  yield* process.reportError(
    isGnu ? `invalid ${description}: '${text}'` : `invalid number '${text}'`,
  )
  return 1
}
