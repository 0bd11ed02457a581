import type { Micros } from '../../sim/time'
import type { Computer } from './process'

/** The machine as its kernel tells of it. A container is told the same as its machine. */
export interface Hardware {
  /** `6.12.0` */
  readonly kernel: string
  /** As `uname -m` says it. */
  readonly architecture: 'x86_64' | 'aarch64'
  readonly cpus: number
  readonly memoryBytes: number
  /** What all processes of the machine hold now. */
  readonly heldBytes: number
  readonly diskBytes: number
  /** By the wall clock. */
  readonly bootedAt: Micros
  /** Processes that want to work, on average. */
  readonly load: number
  /** What this container may use at most. */
  readonly limits?: {
    readonly memoryBytes?: number
    readonly milliCpu?: number
    /** Its part when others work too: 1024 for a whole CPU. */
    readonly cpuShares?: number
  }
  /** What is set in `/proc/sys` for it alone: `kernel.shm_rmid_forced`. */
  readonly settings?: { readonly [name: string]: string }
  /** Its programs may become more than who began them. Missing: they may. */
  readonly mayGainRights?: boolean
  /** Its calls to the kernel are filtered. */
  readonly isFiltered?: boolean
  /** What root may here: a bit for each capability. Missing: what a container's root may. */
  readonly capabilities?: number
}

const usual: Hardware = {
  kernel: '6.12.0',
  architecture: 'x86_64',
  cpus: 2,
  memoryBytes: 4 * 2 ** 30,
  heldBytes: 2 ** 30,
  diskBytes: 100 * 2 ** 30,
  bootedAt: 0,
  load: 0.1,
}

export function hardwareOf(computer: Computer): Hardware {
  return computer.hardware ?? usual
}

export const kernelBuild = '#1 SMP PREEMPT_DYNAMIC Debian 6.12.0-1 (2024-11-17)'
