// A machine's memory, and what Linux does when it runs out: `out_of_memory` and `oom_badness`.

import type { MachineHost } from '../../../sim/process'
import { kernelObject, type SharedSpace, tmpfsSpace } from '../../../userland/files/machine-space'
import type { OomKill } from '../../../userland/shell/hardware'
import type { NodeListener, OomScope } from '../cri'
import { machineSize } from './machine-size'

/** The memory of the kernel, systemd, the runtime and the kubelet. */
const systemBytesMax = 384 * 2 ** 20
/** The largest share of a small machine's memory that the system takes. */
const systemShareMax = 1 / 8
const pageBytes = 4_096
/** How many OOM kills the kernel's log keeps. */
const oomKillsMax = 50

/** A container, as the OOM killer sees it. */
export interface OomCandidate {
  /** The memory of the container's processes. Killing them doesn't free files in a tmpfs. */
  readonly residentBytes: number
  readonly oomScoreAdj: number
  /** The name and the machine-wide PID of the container's largest process. */
  readonly largestProcess: { readonly name: string; readonly pid: number }
  kill(scope: OomScope, touchedBytes: number): void
}

/** Returns a machine's memory, which all its processes share. */
export function machineMemory(host: MachineHost): MachineMemory {
  const create = () => new MachineMemory(machineSize(host).memoryBytes, tmpfsSpace(host))
  return kernelObject(host, 'memory', create)
}

export class MachineMemory {
  readonly totalBytes: number
  /** The limit for all pods together: `memory.max` of the `kubepods` cgroup. */
  podsLimitBytes: number
  /** The kubelet. Undefined until it has started. */
  listener: NodeListener | undefined
  /** The latest OOM kills, oldest first, for `dmesg`. */
  readonly oomKills: OomKill[] = []
  readonly #systemBytes: number
  readonly #tmpfs: SharedSpace
  readonly #containers = new Set<OomCandidate>()
  #residentBytes = 0

  constructor(totalBytes: number, tmpfs: SharedSpace) {
    this.totalBytes = totalBytes
    this.podsLimitBytes = totalBytes
    const systemPages = Math.floor((totalBytes * systemShareMax) / pageBytes)
    this.#systemBytes = Math.min(systemBytesMax, systemPages * pageBytes)
    this.#tmpfs = tmpfs
    tmpfs.onGrowth = () => this.listener?.onGrowth('memory')
  }

  /** The memory of all containers, and of their files in tmpfs mounts. */
  get podsBytes(): number {
    return this.#residentBytes + this.#tmpfs.usedBytes
  }

  get workingSetBytes(): number {
    return this.#systemBytes + this.podsBytes
  }

  add(container: OomCandidate): void {
    this.#containers.add(container)
    this.charge(container.residentBytes)
  }

  remove(container: OomCandidate): void {
    if (this.#containers.delete(container)) this.charge(-container.residentBytes)
  }

  /** Frees the memory of all containers, which have died with their shim. */
  removeAll(): void {
    for (const container of this.#containers) this.remove(container)
  }

  logKill(kill: OomKill): void {
    if (this.oomKills.push(kill) > oomKillsMax) this.oomKills.shift()
  }

  /** Accounts for a change in a container's `residentBytes`. */
  charge(bytes: number): void {
    this.#residentBytes += bytes
    if (bytes > 0) this.listener?.onGrowth('memory')
  }

  /**
   * Kills containers until `bytes` more fit. Returns false if the requester itself was killed. If
   * the bytes are `resident`, those that fit make the requester a likelier victim.
   */
  makeRoom(requester: OomCandidate, bytes: number, kind: 'resident' | 'tmpfs'): boolean {
    for (;;) {
      const machineFree = this.totalBytes - this.workingSetBytes
      const podsFree = this.podsLimitBytes - this.podsBytes
      const free = Math.min(machineFree, podsFree)
      if (bytes <= free) return true
      const touchedBytes = kind === 'resident' ? Math.max(0, free) : 0
      const victim = selectVictim(this.#containers, this.totalBytes, { requester, touchedBytes })
      if (machineFree <= podsFree) this.listener?.onSystemOom(victim.largestProcess)
      victim.kill('node', victim === requester ? touchedBytes : 0)
      this.remove(victim)
      if (victim === requester) return false
    }
  }
}

/** Selects the container to kill in a machine or a cgroup that has `totalBytes`. */
export function selectVictim(
  containers: Iterable<OomCandidate>,
  totalBytes: number,
  { requester, touchedBytes }: { readonly requester: OomCandidate; readonly touchedBytes: number },
): OomCandidate {
  const badness = ({ residentBytes, oomScoreAdj }: OomCandidate) =>
    residentBytes + (oomScoreAdj * totalBytes) / 1000
  let victim = requester
  let worst = badness(requester) + touchedBytes
  for (const container of containers) {
    if (badness(container) <= worst) continue
    victim = container
    worst = badness(container)
  }
  return victim
}
