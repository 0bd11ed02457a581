import type { Connection } from '../../client/connection'
import type { ApiRequest } from '../../client/request'
import type { TypedLine, TypedLineResult } from '../../lab/commands/commands'
import type { Machine } from '../../sim/machine'
import type { ProcessEnv } from '../../sim/process'
import { Future, type Task, wait } from '../../sim/task'
import { FileSystem, type UserFiles } from '../../userland/files/file-system'
import { storedTree } from '../../userland/files/machine-files'
import { root } from '../../userland/files/user'
import type { SocketNetwork } from '../../userland/net/network'
import { type ConsoleTarget, ConsoleTerminal, pollInterval } from './console-terminal'
import type { RootSession } from './root-session'
import { exitFrame, type OnFrame, Shells, type TerminalRequest } from './shells'

const home = '/root'

interface ConsoleOptions {
  readonly machine: Machine
  logIn(): RootSession
  workstation(): Shells
}

/**
 * Root's shells on a machine's console, which needs neither the network nor sshd. Input waits while
 * the machine boots or shuts down, and goes to the workstation while it is off.
 */
export class MachineConsole {
  readonly #env: ProcessEnv
  readonly #options: ConsoleOptions
  /** The machine's latest session. Undefined before the first login. */
  #session: Required<ConsoleTarget> | undefined
  /** Undefined until the console is first used with the machine off. */
  #workstation: Shells | undefined
  readonly #deferred: ((files: UserFiles) => void)[] = []

  constructor(env: ProcessEnv, options: ConsoleOptions) {
    this.#env = env
    this.#options = options
  }

  /** Returns /root, also while the machine is off. Undefined before its first boot. */
  home(): UserFiles | undefined {
    const tree = storedTree(this.#options.machine.disk)
    return tree && new FileSystem([{ at: '', tree }], () => this.#env.clock.wall()).for(root, home)
  }

  get exportsKubeconfig(): boolean {
    return this.#session?.shells.exportsKubeconfig ?? false
  }

  /** The network of root's programs. Undefined unless the machine is running. */
  get network(): SocketNetwork | undefined {
    const { machine, logIn } = this.#options
    return machine.power === 'on' ? logIn().computer.network : undefined
  }

  /** Returns the result of `change`. Before the first boot, it is deferred until a login. */
  changeHome<T>(change: (files: UserFiles) => T): T | undefined {
    const files = this.home()
    if (files && this.#deferred.length === 0) return change(files)
    if (this.#deferred.push(change) === 1) this.#env.spawn(this.#connect())
    return undefined
  }

  type(line: TypedLine): Future<TypedLineResult> {
    return this.#env.spawn(this.#type(line))
  }

  *#type(line: TypedLine): Task<TypedLineResult> {
    const { shells, notice } = yield* this.#connect()
    const result = yield* wait(shells.type(line))
    return { ...result, stderr: notice + result.stderr }
  }

  closeShell(session: string): void {
    this.#runningSession?.shells.closeShell(session)
    this.#workstation?.closeShell(session)
  }

  open(request: TerminalRequest, onFrame: OnFrame): Connection {
    const { machine } = this.#options
    return new ConsoleTerminal(this.#env, {
      request,
      machine,
      onFrame,
      connect: () => this.#connect(),
    })
  }

  complete(...args: Parameters<Shells['complete']>): ReturnType<Shells['complete']> {
    return this.#runningSession?.shells.complete(...args) ?? this.#workstation?.complete(...args)
  }

  /** Runs a single program. It fails unless the machine is running, because its files are there. */
  run(request: ApiRequest, onFrame: OnFrame): Connection {
    const { id, power } = this.#options.machine
    const fail = () => {
      const bytes = `error: ${id} isn't running. Try again when it is powered on.\n`
      onFrame({ type: 'bytes', channel: 2, bytes })
      onFrame(exitFrame(1))
    }
    if (power !== 'on') {
      fail()
      return { send: () => {} }
    }
    const { shells, ended } = this.#logIn()
    const program = shells.run(request, onFrame)
    ended.onDone(() => program.isWaiting?.() || fail())
    return {
      send: (input) => ended.done || program.send(input),
      isWaiting: () => ended.done || program.isWaiting?.() === true,
    }
  }

  *#connect(): Task<ConsoleTarget> {
    const { machine, workstation } = this.#options
    while (machine.power === 'booting' || machine.power === 'shutting-down') {
      yield* wait(this.#env.clock.sleep(pollInterval))
    }
    if (machine.power === 'on') return this.#logIn()
    this.#workstation ??= workstation()
    const notice =
      `${machine.id} is off, so this shell is on another computer.\n` +
      `To get back, run: lab powerOn ${machine.id}\n`
    return { shells: this.#workstation, notice }
  }

  get #runningSession(): Required<ConsoleTarget> | undefined {
    return this.#session?.ended.done ? undefined : this.#session
  }

  #logIn(): Required<ConsoleTarget> {
    if (this.#runningSession) return this.#runningSession
    const { machine, logIn } = this.#options
    const { env, computer } = logIn()
    for (const change of this.#deferred.splice(0)) change(computer.files.for(root, home))
    const variables = { HOME: home, USER: 'root' }
    const shells = new Shells(this.#env, { env, computer, user: root, variables })
    const ended = new Future<string>()
    const end = () => ended.resolve(`Connection to ${machine.id} closed.\n`)
    machine.powerLost.onDone(end)
    machine.process(env.self.process)?.exited.onDone(end)
    ended.onDone((message) => shells.abortLines(message))
    this.#session = { shells, notice: '', ended }
    return this.#session
  }
}
