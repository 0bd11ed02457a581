import { Channel, Future, type Task, wait } from '../../../sim/task'
import { millis } from '../../../sim/time'
import { type Bytes, bytesOf } from '../../../std/bytes'
import type { IpProtocol, PortService } from '../../net/network'
import type { Process } from '../../shell/process'
import type { Signal } from '../../shell/signals'
import { timeUntilStart, withCalls } from '../stand-ins/calls'
import {
  describedProgramName,
  guessedPorts,
  guessedResponse,
  guessedService,
  withGuessedTls,
} from '../stand-ins/guessed-service'
import { bindsLoopback } from './bind-options'
import { assumedGap } from './gaps'
import { goNotFound, pathOf } from './http'

type ServerEvent =
  | { readonly kind: 'print' | 'complain'; readonly bytes: Bytes }
  | { readonly kind: 'end'; readonly code: number }
  | { readonly kind: 'do'; readonly work: () => Task<void> }

/**
 * The main loop of a server process. Request handlers run as requests arrive and can't block, so
 * their output and any slow work are queued, and the process runs that queue in order.
 */
export class Server {
  readonly process: Process
  readonly #events = new Channel<ServerEvent>()
  readonly #ports: { readonly port: number; readonly protocol: IpProtocol | undefined }[] = []

  constructor(process: Process) {
    this.process = process
  }

  /**
   * Listens on a port, by default at the address that the process's arguments or variables give.
   * Returns false if the port is already in use.
   */
  listen(port: number, service: PortService): boolean {
    const { computer, pid } = this.process
    const handlers = computer.fallback?.isPartial ? this.#guessPaths(port, service) : service
    const { isLoopbackOnly = bindsLoopback(this.process, port) } = service
    if (!computer.network.listen(port, pid, { ...handlers, isLoopbackOnly })) return false
    this.#ports.push({ port, protocol: service.protocol })
    return true
  }

  /**
   * Listens as `listen` does. In a stand-in, each response then depends on the container's calls and
   * its stated behavior, and the port opens no sooner than its `start`.
   */
  listenWithCalls(port: number, service: PortService): boolean {
    const { computer } = this.process
    if (!computer.standIn) return this.listen(port, service)
    const own = computer.fallback?.isPartial ? this.#guessPaths(port, service) : service
    const open = () => this.listen(port, withCalls(computer, own))
    const delay = timeUntilStart(computer)
    if (delay <= 0) return open()
    // The port is reserved, so that `close` cancels it.
    const reserved = { port, protocol: service.protocol }
    this.#ports.push(reserved)
    computer.sleep(delay).onDone(() => this.#ports.includes(reserved) && open())
    return true
  }

  /** Wraps a service, so that a path for which it has no route gets the guessed response. */
  #guessPaths(port: number, service: PortService): PortService {
    const { http } = service
    if (!http) return service
    let hasLogged = false
    return {
      ...service,
      http: (request, from) => {
        const response = http.call(service, request, from)
        if (response instanceof Future) return response
        if (response !== goNotFound) return withGuessedTls(this.process.computer, request, response)
        const path = pathOf(request)
        const gap = assumedGap('operand', path, `this image serves ${path}`)
        if (!hasLogged) this.printError(this.process.computer.recordGap(gap))
        hasLogged = true
        return guessedResponse(this.process.computer, port, request)
      },
    }
  }

  /** Listens on the ports that the pod or the arguments name, and that the description lacks. */
  #guessPorts(): void {
    const { computer, args } = this.process
    const { fallback, network } = computer
    if (!fallback?.isPartial || computer.program(describedProgramName)) return
    for (const port of guessedPorts(computer, args)) {
      if ([...network.sockets, ...this.#ports].some((socket) => socket.port === port)) continue
      this.listenWithCalls(port, { ...guessedService(computer, port), isPreemptible: true })
      const gap = assumedGap('field', `port ${port}`, `this image listens on port ${port}`)
      this.printError(computer.recordGap(gap))
    }
  }

  get isListening(): boolean {
    return this.#ports.length > 0
  }

  print(text: string): void {
    this.#events.send({ kind: 'print', bytes: bytesOf(text) })
  }

  printError(text: string): void {
    this.#events.send({ kind: 'complain', bytes: bytesOf(text) })
  }

  /**
   * Queues work that takes time. Queued work runs sequentially in the main loop, outside the
   * request handlers.
   */
  enqueue(work: () => Task<void>): void {
    this.#events.send({ kind: 'do', work })
  }

  exit(code: number): void {
    this.#events.send({ kind: 'end', code })
  }

  /**
   * Makes the server exit with `code` when it receives one of the signals, after a shutdown delay
   * of `afterMillis`.
   */
  exitOnSignal(
    signals: readonly Signal[],
    code: number,
    afterMillis = 0,
    onSignal?: () => void,
  ): void {
    for (const signal of signals) {
      this.process.handle(signal, () => {
        onSignal?.()
        this.#exitAfter(afterMillis, code)
      })
    }
  }

  /**
   * Makes the server stop gracefully when it receives one of the signals: it closes its ports, and
   * exits with `code` after its open requests have ended, and `afterMillis` later.
   */
  finishOnSignal(
    signals: readonly Signal[],
    code: number,
    afterMillis = 0,
    onSignal?: () => void,
  ): void {
    for (const signal of signals) {
      this.process.handle(signal, () => {
        onSignal?.()
        this.finish().onDone(() => this.#exitAfter(afterMillis, code))
      })
    }
  }

  /** Replaces the program's own reaction to SIGTERM with that of its stated behavior, if any. */
  #applyStatedStop(): void {
    const sigterm = this.process.computer.standIn?.behavior?.sigterm
    if (sigterm === 'exit') this.exitOnSignal(['TERM'], 0)
    else if (sigterm === 'finish') this.finishOnSignal(['TERM'], 0)
    else if (sigterm === 'ignore') this.process.handle('TERM', () => {})
  }

  /** Closes the ports, and resolves when the open requests have ended. */
  finish(): Future<void> {
    this.close()
    return this.process.computer.network.drain(this.process.pid)
  }

  #exitAfter(delayMillis: number, code: number): void {
    if (delayMillis === 0) this.exit(code)
    else this.process.computer.sleep(millis(delayMillis)).onDone(() => this.exit(code))
  }

  /**
   * Runs the server's main loop until it exits, then closes its ports and returns the exit code.
   */
  *run(): Task<number> {
    this.#guessPorts()
    this.#applyStatedStop()
    try {
      for (;;) {
        const event = yield* wait(this.#events.receive())
        if (event.kind === 'end') return event.code
        if (event.kind === 'do') yield* event.work()
        else {
          const { output, errors } = this.process
          yield* (event.kind === 'print' ? output : errors).write(event.bytes)
        }
      }
    } finally {
      this.close()
    }
  }

  close(): void {
    const { network } = this.process.computer
    for (const { port, protocol } of this.#ports.splice(0)) network.close(port, protocol)
  }
}

/** A startup at least this long is computation, such as loading classes. Shorter ones are free. */
const busyStartMillisMin = 500

/** Simulates a program's startup: charges its memory to the container, and takes its time. */
export function simulateStartup(
  process: Process,
  memoryMiB: number,
  startMillis: number,
): Task<void> {
  process.computer.chargeMemory(memoryMiB * 1_048_576, process.pid)
  return simulateWork(process, startMillis, startMillis < busyStartMillisMin ? 0 : startMillis)
}

/** Waits for `wallMillis` and, under a CPU limit, until the process has had `cpuMillis` of CPU. */
export function* simulateWork(
  process: Process,
  wallMillis: number,
  cpuMillis = wallMillis,
): Task<void> {
  const { computer } = process
  const elapsed = wallMillis > 0 ? computer.sleep(millis(wallMillis)) : undefined
  if (cpuMillis > 0 && computer.cgroup?.isLimited) yield* wait(process.compute(millis(cpuMillis)))
  if (elapsed) yield* wait(elapsed)
}
