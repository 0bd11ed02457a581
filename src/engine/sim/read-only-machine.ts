import type { LinkEndpoint } from './link-endpoint'
import type { Machine } from './machine'
import { NetworkCard } from './network-card'
import type { Random } from './random'
import type { ReadOnlyLoop } from './read-only-loop'
import type { Owner } from './simulation'

/**
 * A machine's counterpart in the read-only loop, the event loop that serves read-only requests. It shares
 * the machine's lifetime and power state, but has its own network card.
 */
export class ReadOnlyMachine implements LinkEndpoint {
  readonly machine: Machine
  readonly id: string
  readonly ip: string
  readonly index: number
  readonly remoteMicros = 0
  readonly sim: ReadOnlyLoop
  readonly card: NetworkCard
  readonly linkOwner: Owner
  readonly pingRandom: Random
  nextSequence = 0

  constructor(machine: Machine) {
    this.machine = machine
    this.id = machine.id
    this.ip = machine.ip
    this.index = machine.index
    this.linkOwner = machine.linkOwner
    this.sim = machine.sim.readOnly
    this.card = new NetworkCard(this.sim, this)
    this.pingRandom = machine.sim.random(`${machine.id}/mirror/ping`)
  }

  get bootOwner(): Owner {
    return this.machine.bootOwner
  }

  lookUpHost(name: string): string | undefined {
    return this.machine.lookUpHost(name)
  }

  get canReceive(): boolean {
    return this.machine.canReceive
  }
}
