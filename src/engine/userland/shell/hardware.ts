import type { Micros } from '../../sim/time'
import { LinuxKernel } from '../linux/kernel'
import type { Computer, Process } from './process'

/**
 * The facts that Linux reports about a machine. A container gets the same facts as its machine,
 * plus its own limits.
 */
export interface Hardware {
  /** The Linux kernel release, such as `6.12.0`. */
  readonly kernel: string
  /** The CPU architecture, as `uname -m` prints it. */
  readonly architecture: 'x86_64' | 'aarch64'
  readonly cpus: number
  readonly memoryBytes: number
  /** The memory that all processes of the machine currently use. */
  readonly usedBytes: number
  /** The container's own memory use. Undefined on a machine. */
  readonly workingSetBytes?: number | undefined
  /** The `oom_score_adj` of the container's processes. Undefined means 0. */
  readonly oomScoreAdj?: number | undefined
  /** The OOM killer's latest victims on the machine, oldest first. */
  readonly oomKills?: readonly OomKill[]
  /** The size of the machine's system disk. `diskUsedBytes` is the part that is in use. */
  readonly diskBytes: number
  readonly diskUsedBytes: number
  /** The boot time, by the wall clock. */
  readonly bootedAt: Micros
  /** The container's cgroup limits. Undefined on a machine. */
  readonly limits?: {
    readonly memoryBytes?: number
    readonly milliCpu?: number
    /** The container's CPU request, from which its `cpu.weight` follows. */
    readonly requestMillis?: number
  }
  /** The sysctls set for this container only, by name, such as `kernel.shm_rmid_forced`. */
  readonly settings?: { readonly [name: string]: string }
  /**
   * Whether programs may gain privileges, as through setuid: the opposite of `no_new_privs`. True
   * by default.
   */
  readonly allowsPrivilegeEscalation?: boolean
  /** Whether a seccomp filter applies to the container's system calls. */
  readonly hasSeccompFilter?: boolean
  /**
   * The capabilities of root, as a bit mask. Undefined means the container runtime's default set.
   */
  readonly capabilities?: number
  /** The machine's ID for the container's root. Undefined without a user namespace. */
  readonly firstHostId?: number | undefined
}

export interface OomKill {
  /** When the process was killed, as the time since the machine booted. */
  readonly uptime: Micros
  readonly name: string
  readonly pid: number
  readonly residentBytes: number
  readonly oomScoreAdj: number
  /** Whether a cgroup's limit was reached, and not the end of the machine's memory. */
  readonly isCgroup: boolean
}

export const defaultHardware: Hardware = {
  kernel: '6.12.0',
  architecture: 'x86_64',
  cpus: 2,
  memoryBytes: 4 * 2 ** 30,
  usedBytes: 2 ** 30,
  diskBytes: 100 * 2 ** 30,
  diskUsedBytes: 2 * 2 ** 30,
  bootedAt: 0,
}

export function hardwareOf(computer: Computer): Hardware {
  return computer.hardware ?? defaultHardware
}

/** The bit numbers of the Linux capabilities that programs check. */
const capabilityBits = {
  SETGID: 6,
  SETUID: 7,
  SYS_MODULE: 16,
  SYS_PTRACE: 19,
  SYS_ADMIN: 21,
} as const

/** Whether root lacks a capability. */
export function lacksCapability(computer: Computer, name: keyof typeof capabilityBits): boolean {
  const { capabilities } = hardwareOf(computer)
  return (
    capabilities !== undefined && Math.floor(capabilities / 2 ** capabilityBits[name]) % 2 === 0
  )
}

/** Whether a process has a capability in the machine's own user namespace. */
export function canChangeKernel({ computer, files }: Process, name: 'SYS_ADMIN' | 'SYS_MODULE') {
  const { firstHostId } = hardwareOf(computer)
  return files.user.uid === 0 && !firstHostId && !lacksCapability(computer, name)
}

export const kernelOf = (computer: Computer): LinuxKernel => computer.kernel ?? new LinuxKernel()

export const kernelBuild = '#1 SMP PREEMPT_DYNAMIC Debian 6.12.0-1 (2024-11-17)'
