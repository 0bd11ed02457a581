import type { LabCommand } from '../../lab/commands'
import type { MachineState } from '../../lab/state'

/** One machine of a scenario: what can be done to it by hand. */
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

  /** Off at once and on again. */
  restart(): void {
    this.#perform({ type: 'restart', machine: this.id })
  }

  /** `peers`: the other masters only. */
  isolate(from: 'peers' | 'all' = 'all', direction: 'both' | 'in' | 'out' = 'both'): void {
    this.#perform({ type: 'isolate', machine: this.id, from, direction })
  }

  /** Every wire of the machine, both ways. */
  slowLinks(latency: string, lossPermille = 0): void {
    this.#perform({ type: 'slowLinks', machine: this.id, latency, lossPermille })
  }

  /** Takes a worker away for good. */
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
