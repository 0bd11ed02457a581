// The space that containers take on a machine's system disk: containerd's snapshots, and the logs.
import type { MachineHost } from '../../../sim/process'
import { kernelObject, type SharedSpace, systemDisk } from '../../../userland/files/machine-space'
import type { Space } from '../../../userland/files/tree'

/** Counts the bytes of one kind of data per container, until the container is removed. */
export class ContainerDiskUsage {
  readonly #disk: SharedSpace
  /** The bytes by container ID. Most containers have no entry. */
  readonly #bytes = new Map<string, number>()

  constructor(disk: SharedSpace) {
    this.#disk = disk
  }

  bytesOf(id: string): number {
    return this.#bytes.get(id) ?? 0
  }

  set(id: string, bytes: number): void {
    const growth = bytes - this.bytesOf(id)
    if (bytes > 0) this.#bytes.set(id, bytes)
    else this.#bytes.delete(id)
    this.#disk.charge(growth)
  }

  /** Returns the space for a new, empty file tree of a container, which replaces any earlier one. */
  newSpace(id: string): Space {
    const disk = this.#disk
    this.set(id, 0)
    return {
      get availableBytes() {
        return disk.availableBytes
      },
      charge: (bytes) => this.set(id, this.bytesOf(id) + bytes),
    }
  }
}

export const writableLayers = (host: MachineHost): ContainerDiskUsage =>
  kernelObject(host, 'writable layers', () => new ContainerDiskUsage(systemDisk(host)))

/** Returns the size of the log lines that are on the disk, but no longer in the browser's memory. */
export const truncatedLogs = (host: MachineHost): ContainerDiskUsage =>
  kernelObject(host, 'truncated logs', () => new ContainerDiskUsage(systemDisk(host)))

/** Returns the size of the images. Its only entry has the ID `all`. */
export const imageLayers = (host: MachineHost): ContainerDiskUsage =>
  kernelObject(host, 'image layers', () => new ContainerDiskUsage(systemDisk(host)))
