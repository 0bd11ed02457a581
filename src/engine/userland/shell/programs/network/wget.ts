import type { Task } from '../../../../sim/task'
import type { Process } from '../../process'
import { busyboxWget } from './wget/busybox'
import { gnuWget } from './wget/gnu'

/**
 * Runs GNU Wget or busybox's `wget`. They are implemented separately because their options and
 * output have little in common.
 */
export function wget(process: Process): Task<number> {
  return process.style === 'gnu' ? gnuWget(process) : busyboxWget(process)
}
