import { assert } from '../std/assert'
import { VirtualDisk } from './disk'
import { Link } from './link'
import type { LinkEndpoint } from './link-endpoint'
import { NetworkCard } from './network-card'
import type { MachineHost, NoteListener, ProcessFactory, ProcessHandle } from './process'
import { type ShutdownInhibitor, shutdownInhibitorName } from './process'
import type { Random } from './random'
import { ReadOnlyMachine } from './read-only-machine'
import { Callback } from './runnable'
import { RunningProcess } from './running-process'
import type { Owner, SimEvent, Simulation } from './simulation'
import { Future, firstOf } from './task'
import { type Micros, seconds } from './time'
import { TraceDigest } from './trace'

export type MachinePower = 'off' | 'booting' | 'on' | 'shutting-down'

export interface MachineSpec {
  readonly id: string
  readonly ip: string
  readonly bootMicros: Micros
  /**
   * The machine's CPU and memory, as Kubernetes quantities. The simulation kernel doesn't enforce
   * them.
   */
  readonly size?: { readonly cpu: string; readonly memory: string }
  /** The machine's availability zone. The simulation kernel ignores it. */
  readonly zone?: string
  /** The machine's role, such as master or worker. The simulation kernel ignores it. */
  readonly role?: string
  /** True for a master that is a worker too. The simulation kernel ignores it. */
  readonly runsWorkloads?: true
  /**
   * True if the user owns the machine instead of renting it from the cloud provider. The simulation
   * kernel ignores it.
   */
  readonly isOwn?: boolean
  /** Extra one-way latency of every message to or from this machine, for a remote site. */
  readonly remoteMicros?: Micros
  /** Starts the machine's initial processes. Called after every boot. */
  readonly boot: (host: MachineHost, machine: Machine) => void
  /** Resolves a name that is no machine's, as /etc/hosts does. Undefined if it is unknown. */
  readonly lookUpHost?: (machine: Machine, name: string) => string | undefined
  /** Called when the machine is permanently removed from the simulation. */
  readonly onRemoved?: () => void
}

/** How long a graceful power-off waits for processes to exit before it cuts the power. */
export const shutdownGraceMicros: Micros = seconds(15)

/** The local services that a machine's processes provide to each other, by name. */
type Services = Map<string, { readonly owner: Owner; readonly service: object }>

/** A simulated computer: power, a disk, a network card and processes. */
export class Machine implements LinkEndpoint {
  readonly id: string
  readonly ip: string
  readonly index: number
  readonly spec: MachineSpec
  readonly sim: Simulation
  readonly disk: VirtualDisk
  readonly card: NetworkCard
  /** This machine's counterpart in the read-only loop, the event loop that serves read-only requests. */
  readonly readOnlyMachine: ReadOnlyMachine
  readonly digest = new TraceDigest()
  /** The random stream that times this machine's keepalive pings. */
  readonly pingRandom: Random
  /** The random stream for the jitter and loss of the messages that this machine sends. */
  readonly linkRandom: Random
  /** The machine's outgoing links, by the index of the destination machine. */
  readonly #links: Link[] = []
  readonly remoteMicros: Micros
  /**
   * The `Owner` of incoming message deliveries. Unlike `bootOwner`, it stays alive while the
   * machine is off, so those events still fire.
   */
  readonly linkOwner: Owner
  nextSequence = 0
  power: MachinePower = 'off'
  /** The virtual time at which the machine's power state last changed. */
  powerSince: Micros = 0
  /** Resolves the next time that the machine loses power. */
  powerLost = new Future<void>()
  bootCount = 0
  /** How far this machine's wall clock is ahead of the true time. */
  clockSkewMicros: Micros = 0
  kernelState = new Map<string, unknown>()
  readonly devices = new Map<string, object>()
  readonly #processes = new Map<string, RunningProcess>()
  readonly #services: Services = new Map()
  #powerEvent: SimEvent | undefined
  /** Incremented whenever a process starts, exits or provides a service on this machine. */
  processVersion = 0

  constructor(sim: Simulation, spec: MachineSpec, index: number) {
    this.sim = sim
    this.spec = spec
    this.id = spec.id
    this.ip = spec.ip
    this.index = index
    this.remoteMicros = spec.remoteMicros ?? 0
    this.linkOwner = { machine: spec.id, process: '', index, alive: true }
    this.pingRandom = sim.random(`${spec.id}/ping`)
    this.linkRandom = sim.random(`${spec.id}/wires`)
    this.disk = new VirtualDisk({
      random: sim.random(`${spec.id}/disk`),
      now: () => sim.kernelTime,
      after: (delay, action) => void sim.schedule(this, this.bootOwner, delay, 'disk.io', action),
    })
    this.card = new NetworkCard(sim, this)
    this.readOnlyMachine = new ReadOnlyMachine(this)
  }

  /**
   * The owner of the machine's own events. Each boot has a new owner, so that events from an
   * earlier boot are dropped.
   */
  bootOwner: Owner = { machine: '', process: '', index: 0, alive: false }

  get alive(): boolean {
    return this.bootOwner.alive
  }

  lookUpHost(name: string): string | undefined {
    return this.spec.lookUpHost?.(this, name)
  }

  get canReceive(): boolean {
    return this.power === 'on' || this.power === 'shutting-down'
  }

  get processes(): readonly RunningProcess[] {
    return [...this.#processes.values()]
  }

  process(name: string): RunningProcess | undefined {
    return this.#processes.get(name)
  }

  linkTo({ index }: Machine): Link {
    let link = this.#links[index]
    if (!link) {
      link = new Link()
      this.#links[index] = link
    }
    return link
  }

  /**
   * Schedules a keepalive on every stream to `machine`, including the streams of read-only
   * requests, because they may be broken.
   */
  probeStreamsTo(machine: Machine): void {
    this.card.probeStreamsTo(machine)
    this.readOnlyMachine.card.probeStreamsTo(machine.readOnlyMachine)
  }

  /** Boots the machine. `extraDelay` is added to its normal boot time. */
  powerOn(extraDelay: Micros = 0): void {
    if (this.power === 'on' || this.power === 'booting') return
    if (this.power === 'shutting-down') this.#cutPower()
    this.#setPower('booting')
    this.bootOwner = { machine: this.id, process: '', index: this.index, alive: true }
    this.#powerEvent = this.sim.schedule(
      this,
      this.bootOwner,
      extraDelay + this.spec.bootMicros,
      'machine.boot',
      new Callback(() => {
        this.bootCount++
        this.#setPower('on')
        this.spec.boot(this.host(this.bootOwner), this)
      }),
    )
  }

  /**
   * Powers the machine off. `abrupt` cuts the power immediately. `graceful` waits for a
   * `ShutdownInhibitor`, sends SIGTERM, waits for the processes, flushes the disk, cuts the power
   * and calls `onShutDown`.
   */
  powerOff(how: 'abrupt' | 'graceful', onShutDown?: () => void): void {
    if (this.power === 'off') return
    if (how === 'abrupt' || this.power === 'booting') {
      this.#cutPower()
      return
    }
    if (this.power === 'shutting-down') return
    this.#setPower('shutting-down')
    const { bootOwner } = this
    const stop = () => bootOwner.alive && this.#stopProcesses(onShutDown)
    const lock = this.#services.get(shutdownInhibitorName)
    const holder = lock?.owner.alive && this.process(lock.owner.process)
    if (holder) {
      const released = (lock.service as ShutdownInhibitor).prepareForShutdown()
      firstOf(released as Future<unknown>, holder.exited as Future<unknown>).onDone(stop)
    } else stop()
  }

  #stopProcesses(onShutDown?: () => void): void {
    const off = () => {
      this.disk.flush()
      this.#cutPower()
      onShutDown?.()
    }
    this.#powerEvent = this.sim.schedule(
      this,
      this.bootOwner,
      shutdownGraceMicros,
      'machine.shutdown',
      new Callback(off),
    )
    let running = 0
    for (const process of this.processes.filter((p) => p.status === 'running')) {
      running++
      process.exited.onDone(() => {
        if (--running === 0 && this.power === 'shutting-down') off()
      })
      process.terminate()
    }
    if (running === 0) off()
  }

  /**
   * Returns the machine's operating system interface for `caller`, which is a process or the boot
   * sequence.
   */
  host(caller: Owner): MachineHost {
    return new Host(this, caller, this.#services)
  }

  /** Returns the service that a running process provides under `name`, if there is one. */
  find<T extends object>(name: string): T | undefined {
    const entry = this.#services.get(name)
    return entry?.owner.alive ? (entry.service as T) : undefined
  }

  start(name: string, factory: ProcessFactory, onNote?: NoteListener): ProcessHandle {
    assert(this.alive, `${this.id} is powered off and cannot start ${name}`)
    const old = this.#processes.get(name)
    assert(old?.status !== 'running', `${name} is already running on ${this.id}`)
    const restarts = old ? old.restarts + 1 : 0
    const process = new RunningProcess(this, name, { factory, onNote, restarts })
    this.#processes.set(name, process)
    this.processVersion++
    process.start()
    return process
  }

  #cutPower(): void {
    for (const { alive, program } of this.#processes.values())
      if (alive) program.materializeWrites?.()
    if (this.#powerEvent) this.sim.cancel(this.#powerEvent)
    this.bootOwner.alive = false
    for (const process of this.#processes.values()) process.losePower()
    this.#processes.clear()
    this.processVersion++
    this.#services.clear()
    this.kernelState = new Map()
    this.card.losePower()
    this.readOnlyMachine.card.losePower()
    this.disk.losePower()
    this.#setPower('off')
    const { powerLost } = this
    this.powerLost = new Future()
    powerLost.resolve()
  }

  #setPower(power: MachinePower): void {
    this.power = power
    this.powerSince = this.sim.now
    const { causes } = this.sim
    if (power !== 'booting') causes.faults.setPower(this.id, power !== 'on', causes.current)
    this.sim.note(this.linkOwner, `machine.${power}`, '')
    if (power === 'off') this.sim.probeStreamsTo(this)
  }
}

/** A machine's operating system interface, bound to one of its processes. */
class Host implements MachineHost {
  readonly #machine: Machine
  readonly #caller: Owner
  readonly #services: Services

  constructor(machine: Machine, caller: Owner, services: Services) {
    this.#machine = machine
    this.#caller = caller
    this.#services = services
  }

  get bootCount(): number {
    return this.#machine.bootCount
  }

  get size(): MachineHost['size'] {
    return this.#machine.spec.size
  }

  get kernelState(): Map<string, unknown> {
    return this.#machine.kernelState
  }

  get devices(): Map<string, object> {
    return this.#machine.devices
  }

  start(name: string, factory: ProcessFactory, onNote?: NoteListener): ProcessHandle {
    return this.#machine.start(name, factory, onNote)
  }

  process(name: string): ProcessHandle | undefined {
    return this.#machine.process(name)
  }

  stepClock(delta: Micros): void {
    this.#machine.clockSkewMicros += delta
  }

  shutDown(action: 'poweroff' | 'reboot'): void {
    const machine = this.#machine
    machine.powerOff('graceful', action === 'reboot' ? () => machine.powerOn() : undefined)
  }

  provide(name: string, service: object): void {
    this.#services.set(name, { owner: this.#caller, service })
    this.#machine.processVersion++
  }

  withdraw(name: string): void {
    if (this.#services.get(name)?.owner !== this.#caller) return
    this.#services.delete(name)
    this.#machine.processVersion++
  }

  find<T extends object>(name: string): T | undefined {
    return this.#machine.find(name)
  }
}
