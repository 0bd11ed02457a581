import type { EventCause } from './causes'
import type { EventLoop, LinkEndpoint } from './link-endpoint'
import type { Machine } from './machine'
import type { Network } from './network'
import { PortSet } from './network-card'
import type {
  Clock,
  MachineProcess,
  NoteListener,
  ProcessEnv,
  ProcessFactory,
  ProcessHandle,
  ProcessStatus,
  ReadOnlyEnv,
  Timer,
} from './process'
import type { Random } from './random'
import type { ReadOnlyLoop } from './read-only-loop'
import type { Runnable } from './runnable'
import { runAction } from './runners'
import type { Owner, SimEvent, Simulation } from './simulation'
import { Future } from './task'
import type { Micros } from './time'

export const exitKilled = 137
export const exitTerminated = 143

interface ProcessOptions {
  readonly factory: ProcessFactory
  readonly onNote: NoteListener | undefined
  readonly restarts: number
}

/** One execution of a program. It owns the program's events until the process exits. */
export class RunningProcess implements ProcessHandle, Owner {
  readonly name: string
  readonly machine: string
  readonly process: string
  readonly index: number
  program: MachineProcess
  readonly exited = new Future<number>()
  readonly ports: PortSet
  readonly startedAt: Micros
  /** How many earlier processes had this name since the machine booted. */
  readonly restarts: number
  alive = true
  status: ProcessStatus = 'running'
  endedAt: Micros | undefined = undefined
  onUncaught: Owner['onUncaught'] = undefined
  readonly #machine: Machine
  /**
   * The process's sockets in the read-only loop, the event loop for read-only requests. Undefined until the
   * process first uses that loop.
   */
  #readOnlyPorts: PortSet | undefined
  /** The cause of SIGTERM, and so of a later clean exit. Undefined without that signal. */
  #stopCause: EventCause | undefined

  constructor(machine: Machine, name: string, options: ProcessOptions) {
    this.#machine = machine
    this.name = name
    this.machine = machine.id
    this.process = name
    this.index = machine.index
    this.startedAt = machine.sim.now
    this.restarts = options.restarts
    this.ports = new PortSet(machine.card, this)
    this.program = options.factory(this.#createEnv(options.onNote))
  }

  start(): void {
    this.#machine.sim.note(this, 'process.start', '')
    const { causes } = this.#machine.sim
    const cause = this.#record('processStart', 'started')
    causes.faults.setStarted(this.machine, this.name, cause)
    causes.within(cause, () => runAction(this, { run: () => this.program.start() }))
  }

  terminate(): void {
    if (!this.alive) return
    this.#stopCause = this.#machine.sim.causes.current
    if (this.program.stop) runAction(this, { run: () => this.program.stop?.() })
    else this.#exit(exitTerminated, 'exited')
  }

  kill(): void {
    if (this.alive) this.program.materializeWrites?.()
    this.#exit(exitKilled, 'crashed')
  }

  /**
   * Ends the process because its machine lost power. It gets no exit code, its connections are not
   * reset, and nothing is notified.
   */
  losePower(): void {
    this.#end('crashed')
  }

  #end(status: ProcessStatus): void {
    this.alive = false
    this.endedAt = this.#machine.sim.now
    this.status = status
    this.#machine.sim.noteProcessEnd()
  }

  #exit(code: number, status: ProcessStatus): void {
    if (!this.alive) return
    this.#end(status)
    this.#machine.processVersion++
    this.#machine.sim.note(this, 'process.exit', String(code))
    const { causes } = this.#machine.sim
    const text = code === exitKilled ? 'was killed' : `exited with code ${code}`
    const record = () => this.#record('processExit', text, { exitCode: code })
    const cause = code === 0 && this.#stopCause ? causes.within(this.#stopCause, record) : record()
    causes.faults.setExited(this.machine, this.name, cause)
    causes.within(cause, () => {
      this.ports.closeAll()
      this.#readOnlyPorts?.closeAll()
      this.exited.resolve(code)
    })
  }

  #record(verb: string, text: string, detail?: unknown): EventCause {
    const { machine, name: actor } = this
    return this.#machine.sim.causes.add({ actor, verb, machine, text, detail })
  }

  #createEnv(onNote: NoteListener | undefined): ProcessEnv {
    const machine = this.#machine
    const { sim } = machine
    const note = (kind: string, detail: string) => sim.note(this, kind, detail)
    const noteAndNotify = (kind: string, detail: string) => {
      note(kind, detail)
      onNote?.(kind, detail)
    }
    const env: ProcessEnv = new Environment(
      {
        self: { machine: machine.id, process: this.name, ip: machine.ip },
        clock: this.#createClock(sim, machine),
        random: sim.random(`${machine.id}/${this.name}/${machine.bootCount}/${sim.now}`),
        sharedRandom: (name) => sim.sharedStreams.get(name),
        network: this.ports,
        disk: machine.disk,
        host: machine.host(this),
        causes: sim.causes,
        spawn: (task) => sim.spawn(this, task),
        whenDone: (future, action) => sim.whenDone(this, future, action),
        load: (module) => sim.modules.load(module, env.clock),
        preload: (module) => sim.modules.preload(module),
        exec: (factory) => {
          this.program = factory(env)
          machine.processVersion++
          this.program.start()
        },
        note: onNote ? noteAndNotify : note,
        exit: (code) => this.#exit(code, code === 0 ? 'exited' : 'crashed'),
        reportProgramError: (program, error) => sim.reportProgramError(this, program, error),
        onUncaught: (handler) => {
          this.onUncaught = handler
        },
      },
      () => this.#createReadOnlyEnv(env),
    )
    return env
  }

  #createReadOnlyEnv(env: ProcessEnv): ReadOnlyEnv {
    const { id, bootCount, sim, readOnlyMachine } = this.#machine
    const { readOnly } = sim
    const network = new PortSet(readOnlyMachine.card, this)
    this.#readOnlyPorts = network
    const readOnlyEnv: ReadOnlyEnv = new Environment(
      {
        self: env.self,
        clock: this.#createClock(readOnly, readOnlyMachine),
        random: sim.random(`${id}/${this.name}/${bootCount}/${sim.now}/aside`),
        sharedRandom: () => readOnlyEnv.random,
        network,
        disk: env.disk,
        host: env.host,
        causes: readOnly.causes,
        spawn: (task) => readOnly.spawn(this, task),
        whenDone: (future, action) => readOnly.whenDone(this, future, action),
        load: (module) => sim.modules.import(module),
        preload: (module) => void sim.modules.import(module),
        exec: () => {},
        note: () => {},
        exit: () => {},
        reportProgramError: env.reportProgramError,
        onUncaught: env.onUncaught,
      },
      () => readOnlyEnv,
    )
    return readOnlyEnv
  }

  #createClock(sim: Simulation | ReadOnlyLoop, endpoint: LinkEndpoint): Clock {
    const machine = this.#machine
    const epochMicros = machine.sim.epochMs * 1000
    const after = (delay: number, action: () => void, kind = 'timer'): Timer => {
      const timer = new ProcessTimer(sim, action)
      timer.event = sim.schedule(endpoint, this, delay, kind, timer)
      return timer
    }
    return {
      monotonic: () => sim.now,
      wall: () => epochMicros + sim.now + machine.clockSkewMicros,
      after,
      sleep: (delay, kind = 'sleep') => {
        const sleep = new Sleep()
        sim.schedule(endpoint, this, delay, kind, sleep)
        return sleep
      },
    }
  }
}

/**
 * The `ProcessEnv` implementation. It is a class because of its getter: V8 puts an object literal
 * with a getter into dictionary mode, and processes access their environment constantly.
 */
class Environment<N extends Network> implements ProcessEnv {
  readonly self: ProcessEnv['self']
  readonly clock: Clock
  readonly random: Random
  readonly sharedRandom: ProcessEnv['sharedRandom']
  readonly network: N
  readonly disk: ProcessEnv['disk']
  readonly host: ProcessEnv['host']
  readonly causes: ProcessEnv['causes']
  readonly spawn: ProcessEnv['spawn']
  readonly whenDone: ProcessEnv['whenDone']
  readonly load: ProcessEnv['load']
  readonly preload: ProcessEnv['preload']
  readonly exec: ProcessEnv['exec']
  readonly note: NoteListener
  readonly exit: ProcessEnv['exit']
  readonly reportProgramError: ProcessEnv['reportProgramError']
  readonly onUncaught: ProcessEnv['onUncaught']
  readonly #createReadOnlyEnv: () => ReadOnlyEnv
  #readOnly: ReadOnlyEnv | undefined

  constructor(
    env: Omit<ProcessEnv, 'readOnly'> & { readonly network: N },
    createReadOnlyEnv: () => ReadOnlyEnv,
  ) {
    this.self = env.self
    this.clock = env.clock
    this.random = env.random
    this.sharedRandom = env.sharedRandom
    this.network = env.network
    this.disk = env.disk
    this.host = env.host
    this.causes = env.causes
    this.spawn = env.spawn
    this.whenDone = env.whenDone
    this.load = env.load
    this.preload = env.preload
    this.exec = env.exec
    this.note = env.note
    this.exit = env.exit
    this.reportProgramError = env.reportProgramError
    this.onUncaught = env.onUncaught
    this.#createReadOnlyEnv = createReadOnlyEnv
  }

  get readOnly(): ReadOnlyEnv {
    this.#readOnly ??= this.#createReadOnlyEnv()
    return this.#readOnly
  }
}

class ProcessTimer implements Timer, Runnable {
  readonly #sim: EventLoop
  readonly #action: () => void
  event: SimEvent | undefined

  constructor(sim: EventLoop, action: () => void) {
    this.#sim = sim
    this.#action = action
  }

  run(): void {
    this.#action()
  }

  cancel(): void {
    if (this.event) this.#sim.cancel(this.event)
  }
}

/** The future that `sleep` returns. It is also the action of the event that resolves it. */
class Sleep extends Future<void> implements Runnable {
  run(): void {
    this.resolve(undefined)
  }
}
