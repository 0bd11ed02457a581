import type { ExistingDisk } from '../../../lab/commands/stand-ins'
import type { ClusterSpec } from '../../../lab/spec/spec'
import type { DiskState } from '../../../lab/state'
import type { Machine } from '../../../sim/machine'
import type { ProcessEnv, Timer } from '../../../sim/process'
import { Future, type Task, wait } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import { BlockDevice } from '../../../userland/files/block-device'
import { driverFlavorOf } from '../flavors'
import type {
  BackendDisk,
  DiskAttachment,
  DiskError,
  DiskRequest,
  DiskResult,
  NewDisk,
} from './api'
import { cloneDisk } from './clone'

export interface BackendOptions {
  readonly spec: ClusterSpec
  /** Returns a machine that disks can attach to. Undefined if the backend has no such machine. */
  machine(name: string): Machine | undefined
  /** Returns the error for allocating more gibibytes. Undefined if the quota allows them. */
  checkQuota(gibs: number): DiskError | undefined
  /** Returns the time that `slowAttach` adds to each attach. */
  attachDelay(): Micros
}

type DiskOperation = 'creating' | 'attaching' | 'detaching' | 'expanding'

/** The minimum duration of each step. A step takes up to half as long again. */
const arrayTimes = { creating: 1, attaching: 2, detaching: 1, expanding: 1 }
const cloudTimes = { creating: 3, attaching: 4, detaching: 5, expanding: 4 }

const gib = 2 ** 30
const diskGibsMax = 65_536
const disksMax = 60_000

/** A step in progress. Other requests for the disk wait for it, in their order of arrival. */
interface Transition {
  readonly done: Future<void>
  readonly duration: Micros
  readonly finish: () => void
  endsAt: Micros
  timer?: Timer
}

interface StoredDisk extends Pick<NewDisk, 'name' | 'claim' | 'zone'> {
  readonly device: BlockDevice
  phase: DiskState['phase']
  since: Micros
  /** The machine that holds the disk, from the start of an attach to the end of the detach. */
  machine: Machine | undefined
  transition: Transition | undefined
}

const done = { ok: true, value: null } as const
const failure = (code: DiskError['code'], message: string) =>
  ({ ok: false, error: { code, message } }) as const
const noDisk = (id: string) => failure('NotFound', `There is no disk "${id}".`)
const inUse = ({ device }: StoredDisk, { id }: Machine) =>
  failure('VolumeInUse', `The disk "${device.id}" is attached to "${id}".`)

function diskResult({ device: { id, sizeBytes }, zone }: StoredDisk): DiskResult<BackendDisk> {
  return { ok: true, value: { id, sizeBytes, zone } }
}

/**
 * The storage backend: a storage array, or a cloud's block storage such as Amazon EBS. It owns the
 * disks, and attaches each to at most one machine, whether that machine is running or not.
 */
export class DiskBackend {
  /** The total size of all disks. */
  allocatedBytes = 0
  readonly #env: ProcessEnv
  readonly #options: BackendOptions
  readonly #isCloud: boolean
  readonly #disks = new Map<string, StoredDisk>()
  readonly #byName = new Map<string, StoredDisk>()

  /** `env` belongs to the process that serves the backend's API, which never exits. */
  constructor(env: ProcessEnv, options: BackendOptions) {
    this.#env = env
    this.#options = options
    this.#isCloud = options.spec.provider === 'cloud'
  }

  *handle(request: DiskRequest): Task<DiskResult<unknown>> {
    switch (request.operation) {
      case 'createDisk':
        return yield* this.#create(request.params)
      case 'deleteDisk':
        return yield* this.#delete(request.params.id)
      case 'attachDisk':
        return yield* this.#attach(request.params)
      case 'detachDisk':
        return yield* this.#detach(request.params)
      case 'expandDisk':
        return yield* this.#expand(request.params.id, request.params.sizeBytes)
    }
  }

  /** Adds a disk that exists at once, unless its id is taken. */
  add({ id, claim, sizeBytes }: ExistingDisk): void {
    if (this.#disks.has(id)) return
    const device = new BlockDevice(id, sizeBytes, () => this.#env.clock.monotonic())
    const idle = {
      phase: 'available',
      since: 0,
      machine: undefined,
      transition: undefined,
    } as const
    this.#disks.set(id, { name: id, claim, zone: undefined, device, ...idle })
    this.allocatedBytes += sizeBytes
  }

  /** Returns a disk's block device. Undefined if there is no such disk. */
  device(id: string): BlockDevice | undefined {
    return this.#disks.get(id)?.device
  }

  states(): DiskState[] {
    return [...this.#disks.values()].map((disk) => {
      const { device, name, claim, zone, phase, since, machine, transition } = disk
      const { id, sizeBytes, usedBytes } = device
      return {
        id,
        name,
        claim,
        sizeBytes,
        usedBytes,
        phase,
        since,
        ...(zone === undefined ? {} : { zone }),
        ...(machine ? { machine: machine.id } : {}),
        ...(transition ? { endsAt: transition.endsAt } : {}),
      }
    })
  }

  /** Detaches the disks of a machine that no longer exists. The disks keep their data. */
  onMachineRemoved(name: string): void {
    for (const disk of this.#disks.values()) {
      if (disk.machine?.id !== name) continue
      this.#release(disk)
      this.#endTransition(disk)
    }
  }

  /** Applies a new attach delay to the attaches that are in progress. */
  onAttachDelayChanged(): void {
    for (const disk of this.#disks.values()) {
      if (disk.phase === 'attaching') this.#scheduleEnd(disk, disk.transition as Transition)
    }
  }

  *#create({
    name,
    claim,
    zone,
    sizeBytes: requested,
    sourceId,
  }: NewDisk): Task<DiskResult<BackendDisk>> {
    let disk = this.#byName.get(name)
    if (!disk) {
      const sizeBytes = this.#roundUp(requested)
      const error = this.#checkSize(sizeBytes, sizeBytes)
      if (error) return { ok: false, error }
      if (this.#disks.size >= disksMax) {
        return failure('LimitExceeded', `There can be at most ${disksMax} disks.`)
      }
      const source = sourceId === undefined ? undefined : this.#disks.get(sourceId)
      if (sourceId !== undefined && !source) return noDisk(sourceId)
      const { spec } = this.#options
      const id = driverFlavorOf(spec).diskId({ name, zone, region: spec.region })
      const device = new BlockDevice(id, sizeBytes, () => this.#env.clock.monotonic())
      if (source) cloneDisk(source.device, device)
      const idle = { machine: undefined, transition: undefined }
      const created: StoredDisk = {
        name,
        claim,
        zone,
        device,
        phase: 'creating',
        since: 0,
        ...idle,
      }
      this.#disks.set(id, created)
      this.#byName.set(name, created)
      this.allocatedBytes += sizeBytes
      this.#beginTransition(created, 'creating', () => this.#enter(created, 'available'))
      disk = created
    }
    if (disk.transition && disk.phase === 'creating') yield* wait(disk.transition.done)
    return diskResult(disk)
  }

  *#delete(id: string): Task<DiskResult<null>> {
    const disk = yield* this.#awaitIdle(id)
    if (!disk) return done
    if (disk.machine) return inUse(disk, disk.machine)
    this.#disks.delete(id)
    this.#byName.delete(disk.name)
    this.allocatedBytes -= disk.device.sizeBytes
    return done
  }

  *#attach({ id, machine: name }: DiskAttachment): Task<DiskResult<{ devicePath: string }>> {
    for (;;) {
      const disk = this.#disks.get(id)
      if (!disk) return noDisk(id)
      const machine = this.#options.machine(name)
      if (!machine) return failure('NotFound', `There is no machine "${name}".`)
      if (disk.zone !== undefined && disk.zone !== machine.spec.zone) {
        const zones = `is in the zone "${disk.zone}", but "${name}" is in "${machine.spec.zone}"`
        return failure('InvalidParameter', `The disk "${id}" ${zones}.`)
      }
      if (disk.machine && disk.machine !== machine) return inUse(disk, disk.machine)
      if (disk.phase === 'attached') {
        return { ok: true, value: { devicePath: disk.device.attach(machine) } }
      }
      if (!disk.transition) {
        disk.machine = machine
        this.#beginTransition(disk, 'attaching', () => {
          disk.device.attach(machine)
          this.#enter(disk, 'attached')
        })
      }
      yield* wait((disk.transition as Transition).done)
    }
  }

  /** Detaches a disk without the machine's cooperation, even if the machine has it mounted. */
  *#detach({ id, machine }: DiskAttachment): Task<DiskResult<null>> {
    if (this.#disks.get(id)?.machine?.id !== machine) return done
    const disk = yield* this.#awaitIdle(id)
    if (disk?.machine?.id !== machine) return done
    yield* wait(this.#beginTransition(disk, 'detaching', () => this.#release(disk)))
    return done
  }

  *#expand(id: string, requested: number): Task<DiskResult<BackendDisk>> {
    yield* wait(this.#env.clock.sleep(this.#durationOf('expanding'), 'storage.work'))
    const disk = this.#disks.get(id)
    if (!disk) return noDisk(id)
    const sizeBytes = this.#roundUp(requested)
    const added = sizeBytes - disk.device.sizeBytes
    if (added <= 0) return diskResult(disk)
    const error = this.#checkSize(sizeBytes, added)
    if (error) return { ok: false, error }
    disk.device.sizeBytes = sizeBytes
    this.allocatedBytes += added
    return diskResult(disk)
  }

  /** Returns a disk once it has no transition. Undefined if there is no such disk. */
  *#awaitIdle(id: string): Task<StoredDisk | undefined> {
    for (;;) {
      const disk = this.#disks.get(id)
      if (!disk?.transition) return disk
      yield* wait(disk.transition.done)
    }
  }

  /** Returns the size of the disk for a request. A cloud sells only whole gibibytes. */
  #roundUp(bytes: number): number {
    return this.#isCloud ? Math.ceil(bytes / gib) * gib : bytes
  }

  #checkSize(sizeBytes: number, addedBytes: number): DiskError | undefined {
    if (sizeBytes <= diskGibsMax * gib) return this.#options.checkQuota(addedBytes / gib)
    return { code: 'InvalidSize', message: `A disk can have at most ${diskGibsMax} GiB.` }
  }

  #durationOf(step: DiskOperation): Micros {
    const minimum = seconds((this.#isCloud ? cloudTimes : arrayTimes)[step])
    return minimum + this.#env.random.below(minimum / 2)
  }

  #enter(disk: StoredDisk, phase: DiskState['phase']): void {
    disk.phase = phase
    disk.since = this.#env.clock.monotonic()
  }

  #release(disk: StoredDisk): void {
    disk.device.detach((disk.machine as Machine).id)
    disk.machine = undefined
    this.#enter(disk, 'available')
  }

  #beginTransition(
    disk: StoredDisk,
    phase: Exclude<DiskOperation, 'expanding'>,
    finish: () => void,
  ): Future<void> {
    this.#enter(disk, phase)
    const duration = this.#durationOf(phase)
    disk.transition = { done: new Future(), duration, finish, endsAt: 0 }
    this.#scheduleEnd(disk, disk.transition)
    return disk.transition.done
  }

  #scheduleEnd(disk: StoredDisk, transition: Transition): void {
    const { clock } = this.#env
    const delay = disk.phase === 'attaching' ? this.#options.attachDelay() : 0
    transition.endsAt = Math.max(disk.since + transition.duration + delay, clock.monotonic())
    transition.timer?.cancel()
    const end = () => {
      transition.finish()
      this.#endTransition(disk)
    }
    transition.timer = clock.after(transition.endsAt - clock.monotonic(), end, 'storage.work')
  }

  #endTransition(disk: StoredDisk): void {
    const { transition } = disk
    disk.transition = undefined
    transition?.timer?.cancel()
    transition?.done.resolve()
  }
}
