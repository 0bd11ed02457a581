// A container's cgroup in Linux's memory controller: `memory.current`, `memory.max`, and
// `memory.oom.group`, with which the OOM killer ends all of the container's processes.
import type { Micros } from '../../../sim/time'
import type { FileTree } from '../../../userland/files/tree'
import type { ContainerConfig, OomScope } from '../cri'
import { type MachineMemory, type OomCandidate, selectVictim } from './machine-memory'
import type { PodCgroup } from './pod-cgroup'

/** The memory of a container that only sleeps: a small process and its kernel structures. */
const baseBytes = 320 * 2 ** 10
/** The PID under which memory is charged that belongs to no process in the container's table. */
export const noPid = 0

export interface CgroupOwner {
  readonly config: ContainerConfig
  /** The time since the machine booted. */
  readonly uptime: Micros
  /** Returns the command name of a process, or of the init process if there is no such PID. */
  commandOf(pid: number): string
  /** Returns a process's PID on the machine, or the init process's if there is no such PID. */
  machinePidOf(pid: number): number
  onOutOfMemory(scope: OomScope): void
}

export class MemoryCgroup implements OomCandidate {
  residentBytes = baseBytes
  readonly #machine: MachineMemory
  readonly #pod: PodCgroup
  readonly #owner: CgroupOwner
  /** The bytes that each process has allocated. Undefined until the first allocation. */
  #bytesByPid: Map<number, number> | undefined
  /** The bytes that the container has written to each tmpfs. Undefined until the first write. */
  #tmpfsBytes: Map<FileTree, number> | undefined
  /**
   * The memory of programs that aren't loaded, because the container is deferred or idle. Their
   * replayed allocations are taken from it, so that waking a container changes no total.
   */
  #unloadedBytes = 0
  #isClosed = false

  constructor(machine: MachineMemory, pod: PodCgroup, owner: CgroupOwner) {
    this.#pod = pod
    this.#machine = machine
    this.#owner = owner
  }

  get oomScoreAdj(): number {
    return this.#owner.config.oomScoreAdj ?? 0
  }

  /** The bytes that the container's programs have allocated. */
  get allocatedBytes(): number {
    return this.residentBytes - baseBytes
  }

  get workingSetBytes(): number {
    let total = this.residentBytes
    if (!this.#tmpfsBytes) return total
    for (const [tree, bytes] of this.#tmpfsBytes) total += Math.min(bytes, tree.written)
    return total
  }

  get largestProcess(): OomCandidate['largestProcess'] {
    const [[pid] = [noPid]] = [...(this.#bytesByPid ?? [])].sort((a, b) => b[1] - a[1])
    return { name: this.#owner.commandOf(pid), pid: this.#owner.machinePidOf(pid) }
  }

  bytesOf(pid: number): number {
    return this.#bytesByPid?.get(pid) ?? 0
  }

  /** Starts counting toward the memory of the machine and the pod. */
  open(): void {
    this.#machine.add(this)
    this.#pod.memoryChildren = this.#pod.memoryChildren.concat(this)
  }

  /** Frees the container's memory, and ignores all later charges. */
  close(): void {
    this.#isClosed = true
    this.#machine.remove(this)
    this.#pod.memoryChildren = this.#pod.memoryChildren.filter((child) => child !== this)
  }

  /** `touchedBytes` is the part of a failed allocation that the container had received. */
  kill(scope: OomScope, touchedBytes = 0): void {
    if (this.#isClosed) return
    const { largestProcess, oomScoreAdj } = this
    const kill = {
      ...largestProcess,
      oomScoreAdj,
      residentBytes: this.residentBytes + touchedBytes,
    }
    this.#machine.logKill({ ...kill, isCgroup: scope !== 'node', uptime: this.#owner.uptime })
    this.#owner.onOutOfMemory(scope)
  }

  /** Adds to a process's memory, or subtracts if `bytes` is negative. */
  charge(pid: number, bytes: number): void {
    const change = Math.max(Math.round(bytes), -this.bytesOf(pid))
    if (change === 0 || this.#isClosed) return
    const replayed = Math.min(Math.max(0, change), this.#unloadedBytes)
    this.#unloadedBytes -= replayed
    this.#bytesByPid ??= new Map()
    this.#bytesByPid.set(pid, this.bytesOf(pid) + change)
    if (this.bytesOf(pid) === 0) this.#bytesByPid.delete(pid)
    this.#resize(change - replayed)
  }

  /** Charges the memory of programs whose startup is deferred. */
  chargeUnloaded(bytes: number): void {
    this.#unloadedBytes = bytes
    this.#resize(bytes)
  }

  /** Keeps the memory charged while the container's programs are discarded. */
  unload(): void {
    this.#unloadedBytes = this.allocatedBytes
    this.#bytesByPid = undefined
    this.#tmpfsBytes = undefined
  }

  /** Frees what the replayed programs haven't allocated again. */
  endReplay(): void {
    this.#resize(-this.#unloadedBytes)
    this.#unloadedBytes = 0
  }

  /** Charges a write to a tmpfs. Returns false if the container was killed instead. */
  reserveTmpfs(tree: FileTree, bytes: number): boolean {
    if (this.#isClosed || !this.#makeRoom(bytes, 'tmpfs')) return false
    this.#tmpfsBytes ??= new Map()
    this.#tmpfsBytes.set(tree, Math.min(this.#tmpfsBytes.get(tree) ?? 0, tree.written) + bytes)
    return true
  }

  #resize(bytes: number): void {
    if (this.#isClosed || (bytes > 0 && !this.#makeRoom(bytes, 'resident'))) return
    this.residentBytes += bytes
    this.#machine.charge(bytes)
  }

  /** Runs the OOM killer if `bytes` more don't fit. Returns whether this container survived. */
  #makeRoom(bytes: number, kind: 'resident' | 'tmpfs'): boolean {
    const limit = this.#owner.config.memoryLimitBytes || Number.POSITIVE_INFINITY
    const belowLimit = limit - this.workingSetBytes
    const { freeBytes, memoryChildren, memoryLimitBytes } = this.#pod
    const free = Math.min(belowLimit, freeBytes)
    // The machine can run out before the container reaches a limit.
    if (!this.#machine.makeRoom(this, Math.min(bytes, free), kind)) return false
    if (bytes <= free) return true
    const touchedBytes = kind === 'resident' ? Math.max(0, free) : 0
    const scope = belowLimit <= freeBytes ? 'limit' : 'pod'
    const candidates = scope === 'pod' ? memoryChildren : []
    const victim = selectVictim(candidates, memoryLimitBytes, { requester: this, touchedBytes })
    victim.kill(scope, victim === this ? touchedBytes : 0)
    return victim !== this && this.#makeRoom(bytes, kind)
  }
}
