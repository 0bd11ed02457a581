// The space that the file trees of a machine share: its system disk, and its memory for tmpfs.
import type { MachineHost } from '../../sim/process'
import type { Space } from './tree'

/** The size of every machine's system disk. */
export const systemDiskBytes = 100 * 2 ** 30
/** The space that the installed operating system and its programs take. */
const installedBytes = 2 * 2 ** 30

/** Counts the bytes in use of a disk, or of all tmpfs mounts. */
export class SharedSpace implements Space {
  readonly capacityBytes: number
  usedBytes: number
  /** Called after the use has grown. Undefined if the space isn't watched. */
  onGrowth: (() => void) | undefined

  constructor(capacityBytes: number, usedBytes: number) {
    this.capacityBytes = capacityBytes
    this.usedBytes = usedBytes
  }

  get availableBytes(): number {
    return Math.max(0, this.capacityBytes - this.usedBytes)
  }

  charge(bytes: number): void {
    this.usedBytes += bytes
    if (bytes > 0) this.onGrowth?.()
  }
}

type Kernel = Pick<MachineHost, 'kernelState'>

/** Returns an entry of a machine's kernel state, which is created on first use after each boot. */
export function kernelObject<T extends object>(
  { kernelState }: Kernel,
  key: string,
  create: () => T,
): T {
  if (!kernelState.has(key)) kernelState.set(key, create())
  return kernelState.get(key) as T
}

/** Returns the disk that holds a machine's files, images, writable layers and logs. */
export function systemDisk(host: Kernel): SharedSpace {
  return kernelObject(host, 'system disk', () => new SharedSpace(systemDiskBytes, installedBytes))
}

/** Returns the memory that the files in a machine's tmpfs mounts take. */
export function tmpfsSpace(host: Kernel): SharedSpace {
  return kernelObject(host, 'tmpfs', () => new SharedSpace(Number.POSITIVE_INFINITY, 0))
}
