// Disks that can be attached to any machine, like a cloud provider's block storage.
import type { MachineHost } from '../../sim/process'
import type { Micros } from '../../sim/time'
import type { FileTree } from './tree'
import type { MountDevice } from './walk'

/** How many write periods a disk keeps. */
const writePeriodsMax = 64
const letters = 'abcdefghijklmnopqrstuvwxyz'

/** The writes that one machine made to a disk during one attachment, in virtual time. */
export interface WritePeriod {
  readonly machine: string
  readonly firstAt: Micros
  lastAt: Micros
}

/** A machine, as far as attaching a disk is concerned. The kernel's `Machine` is one. */
export interface DeviceHost extends Pick<MachineHost, 'devices'> {
  readonly id: string
}

/**
 * A disk that exists independently of any machine. Writes are durable at once. The disk allows any
 * number of attachments: the storage backend enforces access modes.
 */
export class BlockDevice {
  /** The serial number, by which a machine finds the disk. */
  readonly id: string
  /** The disk's size. The file system keeps its own size until `growFileSystem` is called. */
  sizeBytes: number
  /** The disk's file system, and the disk size that it spans. Undefined until it is formatted. */
  fileSystem: { readonly type: string; readonly tree: FileTree; spanBytes: number } | undefined
  /** A tree whose only file has the disk's bytes. Undefined until a pod uses the disk raw. */
  raw: FileTree | undefined
  /** The latest write periods, oldest first. Two that overlap mean two concurrent writers. */
  readonly writePeriods: WritePeriod[] = []
  readonly #attachments = new Map<string, { host: DeviceHost; device: AttachedDevice }>()
  readonly #now: () => Micros

  /** `now` returns the virtual time. */
  constructor(id: string, sizeBytes: number, now: () => Micros) {
    this.id = id
    this.sizeBytes = sizeBytes
    this.#now = now
  }

  /** The bytes that the disk's files take. */
  get usedBytes(): number {
    return (this.fileSystem?.tree ?? this.raw)?.written ?? 0
  }

  /**
   * Attaches the disk, and returns its path on the machine, such as `/dev/sdb`. The call is
   * idempotent. The attachment survives a power-off.
   */
  attach(host: DeviceHost): string {
    const existing = this.#attachments.get(host.id)
    if (existing) return existing.device.path
    let index = 1
    while (host.devices.has(devicePath(index))) index++
    let period: WritePeriod | undefined
    const device = new AttachedDevice(this, index, () => {
      const now = this.#now()
      period ??= this.#startWritePeriod(host.id, now)
      period.lastAt = now
    })
    this.#attachments.set(host.id, { host, device })
    host.devices.set(device.path, device)
    return device.path
  }

  /** Detaches the disk. Mounts that the machine still has fail with EIO from then on. */
  detach(machine: string): void {
    const attachment = this.#attachments.get(machine)
    if (!attachment) return
    this.#attachments.delete(machine)
    attachment.host.devices.delete(attachment.device.path)
    attachment.device.hasFailed = true
  }

  #startWritePeriod(machine: string, now: Micros): WritePeriod {
    const period = { machine, firstAt: now, lastAt: now }
    if (this.writePeriods.push(period) > writePeriodsMax) this.writePeriods.shift()
    return period
  }
}

/** A disk as one machine sees it during one attachment. */
export class AttachedDevice implements MountDevice {
  readonly disk: BlockDevice
  /** The disk's position among the machine's disks. The system disk has 0. */
  readonly index: number
  readonly path: string
  readonly recordWrite: () => void
  hasFailed = false

  constructor(disk: BlockDevice, index: number, recordWrite: () => void) {
    this.disk = disk
    this.index = index
    this.path = devicePath(index)
    this.recordWrite = recordWrite
  }
}

/** Returns the disks that are attached to a machine, apart from its system disk. */
export function attachedDevices({ devices }: Pick<MachineHost, 'devices'>): AttachedDevice[] {
  return [...devices.values()].filter((device) => device instanceof AttachedDevice)
}

/** Returns a name of Linux's sequence `sda` … `sdz`, `sdaa`, `sdab` …. */
function devicePath(index: number): string {
  const prefix = letters[Math.floor(index / letters.length) - 1] ?? ''
  return `/dev/sd${prefix}${letters[index % letters.length]}`
}
