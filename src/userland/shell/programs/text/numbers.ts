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

/** `10`, `4k`, `1M`; undefined for what is no such number. */
export function sizeOf(text: string): number | undefined {
  const [, digits, unit = ''] = /^(\d+)([a-zA-Z]*)$/.exec(text) ?? []
  const factor = factors[unit]
  return digits === undefined || factor === undefined ? undefined : Number(digits) * factor
}

/** Tells that an option's value is no number; `what` is what GNU calls it. Gives the exit code. */
export function* notNumber(process: Process, text: string, what: string): Task<number> {
  const isGnu = process.style === 'gnu'
  yield* process.reportError(isGnu ? `invalid ${what}: '${text}'` : `invalid number '${text}'`)
  return 1
}
