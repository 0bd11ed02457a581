import type { Task } from '../../../../sim/task'
import type { Process } from '../../process'
import { busyboxWget } from './wget/busybox'
import { gnuWget } from './wget/gnu'

/** Two programs of one name, with little in common beside it. */
export function wget(process: Process): Task<number> {
  return process.style === 'gnu' ? gnuWget(process) : busyboxWget(process)
}
