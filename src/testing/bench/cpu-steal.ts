import { readFileSync } from 'node:fs'
import type { Measurement } from './measurement'

/**
 * Reads the total CPU steal time from /proc/stat, in hundredths of a second. Undefined if that file
 * can't be read.
 */
function readStealTicks(): number | undefined {
  try {
    return Number(readFileSync('/proc/stat', 'utf8').split('\n')[0]?.split(/\s+/)[8])
  } catch {
    return undefined
  }
}

/**
 * Starts measuring CPU steal: the time that the hypervisor gives to other virtual machines. The
 * returned function reports it as a percentage of one core, or returns nothing if the system
 * doesn't expose it. Above a few percent, benchmarks are slower and noisier.
 */
export function watchCpuSteal(): () => Measurement[] {
  const [before, startTime] = [readStealTicks(), performance.now()]
  return () => {
    const after = readStealTicks()
    if (before === undefined || after === undefined) return []
    const value = Math.round((1000 * (after - before)) / (performance.now() - startTime))
    return [{ name: 'stolen-by-others', value, unit: '%' }]
  }
}
