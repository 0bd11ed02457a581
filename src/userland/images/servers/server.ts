import { Channel, type Task, wait } from '../../../sim/task'
import { millis } from '../../../sim/time'
import { type Bytes, bytesOf } from '../../files/bytes'
import type { PortService, Transport } from '../../net/network'
import type { Process } from '../../shell/process'
import type { Signal } from '../../shell/signals'

type Event =
  | { readonly kind: 'print' | 'complain'; readonly bytes: Bytes }
  | { readonly kind: 'end'; readonly code: number }
  | { readonly kind: 'do'; readonly work: () => Task<void> }

/**
 * A process that answers others until something ends it. Answers are given as questions come; what
 * is printed with them is written by the process itself, in its own time.
 */
export class Server {
  readonly process: Process
  readonly #events = new Channel<Event>()
  readonly #ports: { readonly port: number; readonly protocol: Transport | undefined }[] = []

  constructor(process: Process) {
    this.process = process
  }

  /** False when another has the port. */
  listen(port: number, service: PortService): boolean {
    const { computer, pid } = this.process
    if (!computer.network.listen(port, pid, service)) return false
    this.#ports.push({ port, protocol: service.protocol })
    return true
  }

  print(text: string): void {
    this.#events.send({ kind: 'print', bytes: bytesOf(text) })
  }

  complain(text: string): void {
    this.#events.send({ kind: 'complain', bytes: bytesOf(text) })
  }

  /** What takes time: it is done one after the other, apart from the answers. */
  do(work: () => Task<void>): void {
    this.#events.send({ kind: 'do', work })
  }

  end(code: number): void {
    this.#events.send({ kind: 'end', code })
  }

  /** Ends with the code when one of the signals comes, after the time that it needs for that. */
  endBy(signals: readonly Signal[], code: number, afterMillis = 0, tell?: () => void): void {
    for (const signal of signals) {
      this.process.handle(signal, () => {
        tell?.()
        if (afterMillis === 0) this.end(code)
        else {
          const { computer } = this.process
          computer.sleep(millis(afterMillis)).onDone(() => this.end(code))
        }
      })
    }
  }

  /** Serves until the end; gives the exit code. */
  *run(): Task<number> {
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

/** Holds memory and takes the time that a program needs until it is up. */
export function* begin(process: Process, memoryMiB: number, startMillis: number): Task<void> {
  process.computer.chargeMemory(memoryMiB * 1_048_576)
  yield* wait(process.computer.sleep(millis(startMillis)))
}
