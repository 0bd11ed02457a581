import type { ProcessEnv } from '../../sim/process'
import type { ContainerStatus, PodRuntimeStatus, SandboxStatus } from './cri'
import { containerFiles, containersOnDisk, sandboxFiles } from './record-files'
import type { Shim } from './shim'

/** The exit code that containerd reports for a task whose exit it did not observe. */
const exitUnknown = 255

const emptyPod: PodRuntimeStatus = { sandboxes: [], containers: [] }

/**
 * The runtime's records of sandboxes and containers, indexed by ID and by pod, and written through
 * to disk. The sandbox and container stores of containerd's CRI plugin.
 */
export class ContainerRecords {
  readonly #env: ProcessEnv
  readonly #sandboxes = new Map<string, SandboxStatus>()
  readonly #containers = new Map<string, ContainerStatus>()
  /**
   * The sandboxes and containers of each pod, by UID. An entry is replaced on every change, never
   * mutated.
   */
  readonly #pods = new Map<string, PodRuntimeStatus>()

  /** A counter that increases on every change to a sandbox or container record. */
  version = 0

  constructor(env: ProcessEnv) {
    this.#env = env
  }

  /**
   * Loads the records from disk when the runtime starts. Returns the IDs of the containers that the
   * shim still has; all others are marked as exited.
   */
  recover(shim: Pick<Shim, 'container' | 'hasSandbox'>): string[] {
    const { disk } = this.#env
    const statuses = containersOnDisk(this.#env).toSorted((a, b) => a.createdAt - b.createdAt)
    const alive = statuses.filter(({ id, state }) => state === 'running' && shim.container(id))
    for (const file of disk.list(sandboxFiles)) {
      const record = disk.read(file)?.[0] as SandboxStatus | undefined
      if (!record) continue
      this.putSandbox(shim.hasSandbox(record.id) ? record : { ...record, ready: false, ip: '' })
    }
    const finishedAt = this.#env.clock.wall()
    for (const status of statuses) {
      if (!this.#sandboxes.has(status.sandboxId)) disk.remove(containerFiles + status.id)
      else if (status.state === 'exited' || alive.includes(status)) this.putContainer(status)
      else {
        const ended = { state: 'exited', exitCode: exitUnknown, reason: 'Unknown' } as const
        this.putContainer({ ...status, ...ended, finishedAt })
      }
    }
    return alive.map(({ id }) => id)
  }

  podUids(): readonly string[] {
    return [...this.#pods.keys()]
  }

  pod(uid: string): PodRuntimeStatus {
    return this.#pods.get(uid) ?? emptyPod
  }

  sandbox(id: string): SandboxStatus | undefined {
    return this.#sandboxes.get(id)
  }

  container(id: string): ContainerStatus | undefined {
    return this.#containers.get(id)
  }

  containersOf(sandboxId: string): ContainerStatus[] {
    const uid = this.#sandboxes.get(sandboxId)?.config.uid
    if (uid === undefined) return []
    return this.pod(uid).containers.filter((status) => status.sandboxId === sandboxId)
  }

  putSandbox(status: SandboxStatus): void {
    const { id, config } = status
    const { sandboxes, containers } = this.pod(config.uid)
    this.#sandboxes.set(id, status)
    this.#pods.set(config.uid, { sandboxes: upsert(sandboxes, status), containers })
    this.#write(sandboxFiles + id, status)
    this.#env.disk.sync()
  }

  putContainer(status: ContainerStatus): void {
    const { id, podUid } = status
    const { sandboxes, containers } = this.pod(podUid)
    this.#containers.set(id, status)
    this.#pods.set(podUid, { sandboxes, containers: upsert(containers, status) })
    this.#write(containerFiles + id, status)
    // A created container is started right away, so skip the fsync: the one after the start
    // persists both records.
    if (status.state !== 'created') this.#env.disk.sync()
  }

  removeSandbox(id: string): void {
    const status = this.#sandboxes.get(id)
    if (!status) return
    this.#sandboxes.delete(id)
    const { uid } = status.config
    const { sandboxes, containers } = this.pod(uid)
    this.#updatePod(uid, { sandboxes: sandboxes.filter((other) => other.id !== id), containers })
    this.#env.disk.remove(sandboxFiles + id)
  }

  removeContainer(id: string): void {
    const status = this.#containers.get(id)
    if (!status) return
    this.#containers.delete(id)
    const { sandboxes, containers } = this.pod(status.podUid)
    const remaining = containers.filter((other) => other.id !== id)
    this.#updatePod(status.podUid, { sandboxes, containers: remaining })
    this.#env.disk.remove(containerFiles + id)
  }

  /** Stores a pod's remaining records, or deletes its entry if there are none. */
  #updatePod(uid: string, pod: PodRuntimeStatus): void {
    this.version++
    if (pod.sandboxes.length + pod.containers.length > 0) this.#pods.set(uid, pod)
    else this.#pods.delete(uid)
  }

  #write(file: string, record: object): void {
    this.version++
    this.#env.disk.put(file, [record])
  }
}

/**
 * Returns a copy of the list in which the entry replaces the one with the same ID, or else is
 * appended.
 */
function upsert<T extends { readonly id: string }>(list: readonly T[], entry: T): readonly T[] {
  const index = list.findIndex(({ id }) => id === entry.id)
  return index < 0 ? list.concat(entry) : list.with(index, entry)
}
