import { providerName, providerPort } from '../add-ons/cloud/provider/api'
import {
  type DiskRequest,
  type DiskResult,
  storageArrayName,
  storageArrayPort,
} from '../add-ons/csi/backend/api'
import type { BackendOptions, DiskBackend } from '../add-ons/csi/backend/backend'
import type { DriverOptions } from '../add-ons/csi/options'
import type { LabCommand } from '../lab/commands/commands'
import { parseDuration } from '../lab/commands/duration'
import type { ExistingDisk } from '../lab/commands/stand-ins'
import type { ClusterSpec } from '../lab/spec/spec'
import type { StorageState } from '../lab/state'
import type { Machine } from '../sim/machine'
import type { ProcessEnv } from '../sim/process'
import type { Simulation } from '../sim/simulation'
import type { Task } from '../sim/task'
import { type Micros, seconds } from '../sim/time'
import { storageArrayIp, unlistedName } from './addresses'
import type { Extras } from './extras'

const outage = {
  ok: false,
  error: { code: 'InternalError', message: 'The storage controller is not responding.' },
} as const

export type StorageCommand = Extract<
  LabCommand,
  { type: 'addDisks' | 'slowAttach' | 'setStorageBackend' }
>

/** The cloud provider, as far as disks are concerned. */
export interface DiskProvider {
  isFailing(): boolean
  instance(name: string): Machine | undefined
  readonly checkDiskQuota: BackendOptions['checkQuota']
}

/**
 * A cluster's storage backend and its faults. In a cloud, the provider's API passes disk requests
 * to it. Elsewhere it has its own machine. The backend's code is loaded at the first request.
 */
export class ClusterStorage {
  /** Undefined unless the cluster runs in a cloud. */
  provider: DiskProvider | undefined
  readonly #sim: Simulation
  readonly #spec: ClusterSpec
  readonly #extras: () => Extras
  #backend: DiskBackend | undefined
  /** The disks that the backend takes over at its next request. */
  #addedDisks: readonly ExistingDisk[] = []
  #isFailing = false
  #attachDelay: Micros = 0

  constructor(sim: Simulation, spec: ClusterSpec, extras: () => Extras) {
    this.#sim = sim
    this.#spec = spec
    this.#extras = extras
  }

  /** Undefined until the driver has sent its first request. */
  get backend(): DiskBackend | undefined {
    return this.#backend
  }

  /** Adds the storage array's machine, for a cluster without a cloud. */
  addArray(): void {
    const serve = (env: ProcessEnv) =>
      env.network.listen(storageArrayPort, {
        onCall: (request, reply) => {
          env.spawn(this.handle(env, request as DiskRequest)).onDone(reply)
        },
      })
    this.#sim.addMachine({
      id: unlistedName(this.#spec, storageArrayName),
      ip: storageArrayIp,
      bootMicros: seconds(1),
      boot: (host) => host.start(storageArrayName, (env) => ({ start: () => void serve(env) })),
    })
  }

  driverOptions(apiServer: string): DriverOptions {
    return {
      spec: this.#spec,
      apiServer,
      backend: this.provider
        ? `${providerName}:${providerPort}`
        : `${unlistedName(this.#spec, storageArrayName)}:${storageArrayPort}`,
      metadataOf: (name) => this.#machine(name)?.spec,
    }
  }

  /** Handles a request in the process that serves the backend's API. */
  *handle(env: ProcessEnv, request: DiskRequest): Task<DiskResult<unknown>> {
    if (this.#isFailing) return outage
    this.#backend ??= new (this.#extras().DiskBackend)(env, {
      spec: this.#spec,
      machine: (name) => this.#machine(name),
      checkQuota: (gibs) => this.provider?.checkDiskQuota(gibs),
      attachDelay: () => this.#attachDelay,
    })
    for (const disk of this.#addedDisks) this.#backend.add(disk)
    this.#addedDisks = []
    return yield* this.#backend.handle(request)
  }

  perform(command: StorageCommand): void {
    if (command.type === 'addDisks') {
      this.#addedDisks = [...this.#addedDisks, ...command.disks]
      return
    }
    if (command.type === 'setStorageBackend') {
      this.#isFailing = command.state === 'failing'
      return
    }
    this.#attachDelay = parseDuration(command.delay) ?? 0
    this.#backend?.onAttachDelayChanged()
  }

  state(): StorageState {
    return {
      isFailing: this.#isFailing || this.provider?.isFailing() === true,
      attachDelayMicros: this.#attachDelay,
      disks: this.#backend?.states() ?? [],
    }
  }

  #machine(name: string): Machine | undefined {
    return this.provider ? this.provider.instance(name) : this.#sim.machine(name)
  }
}
