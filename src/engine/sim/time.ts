/** A virtual time or duration, as an integer number of microseconds. */
export type Micros = number

export const micros = (n: number): Micros => n
export const millis = (n: number): Micros => n * 1_000
export const seconds = (n: number): Micros => n * 1_000_000
export const minutes = (n: number): Micros => n * 60_000_000

/**
 * Virtual time plus a constant offset (rule K25), as the simulation kernel stores it in events and
 * deadlines. The brand keeps virtual time from being passed where this is expected.
 */
export type KernelTime = number & { readonly brand: 'KernelTime' }

/**
 * The offset puts kernel time beyond V8's small integers from the start. A clock that outgrew them
 * in the middle of a run would deoptimize all code that has used the time, which costs 8 % of a
 * cold replay.
 */
const kernelTimeOffset: Micros = minutes(120)

export const toKernelTime = (time: Micros) => (time + kernelTimeOffset) as KernelTime
export const toVirtualTime = (time: KernelTime): Micros => time - kernelTimeOffset
export const addDelay = (time: KernelTime, delay: Micros) => (time + delay) as KernelTime
