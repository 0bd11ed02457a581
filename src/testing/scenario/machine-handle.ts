import type { LabCommand } from '#engine/lab/commands/commands'
import type { MachineState } from '#engine/lab/state'

/** Performs lab commands on one machine of a scenario. */
export class MachineHandle {
  readonly id: string
  readonly #perform: (command: LabCommand) => void
  readonly #state: () => MachineState | undefined

  constructor(
    id: string,
    perform: (command: LabCommand) => void,
    state: () => MachineState | undefined,
  ) {
    this.id = id
    this.#perform = perform
    this.#state = state
  }

  get power(): MachineState['power'] {
    return this.#state()?.power ?? 'off'
  }

  powerOff(how: 'abrupt' | 'graceful' = 'abrupt'): void {
    this.#perform({ type: 'powerOff', machine: this.id, how })
  }

  powerOn(): void {
    this.#perform({ type: 'powerOn', machine: this.id })
  }

  /** Powers the machine off abruptly, and on again. */
  restart(): void {
    this.#perform({ type: 'restart', machine: this.id })
  }

  /** Cuts the machine's links: to all machines, or with `peers` only to the other masters. */
  isolate(from: 'peers' | 'all' = 'all', direction: 'both' | 'in' | 'out' = 'both'): void {
    this.#perform({ type: 'isolate', machine: this.id, from, direction })
  }

  /** Adds latency and packet loss to every link of the machine, in both directions. */
  slowLinks(latency: string, lossPermille = 0): void {
    this.#perform({ type: 'slowLinks', machine: this.id, latency, lossPermille })
  }

  /** Removes a worker machine permanently. */
  remove(): void {
    this.#perform({ type: 'removeWorker', machine: this.id })
  }

  reconnect(): void {
    this.#perform({ type: 'reconnect', machine: this.id })
  }

  crash(process: string): void {
    this.#perform({ type: 'crashProcess', machine: this.id, process })
  }
}
