import type { ProcessEnv } from '../../../sim/process'
import { type Micros, millis } from '../../../sim/time'
import { log } from './log'

export const memberlistPort = 7946
export const probeTimeout: Micros = millis(500)
/** The number of unanswered probes after which a speaker counts as dead. */
const suspicionProbes = 4

/**
 * Detects dead speakers, as `hashicorp/memberlist` does for MetalLB: by probes between the speakers,
 * without the API server. Instead of gossiping, each speaker probes those that it might replace.
 */
export class Memberlist {
  readonly #env: ProcessEnv
  readonly #onChange: () => void
  /** The number of consecutive failed probes of each suspect or dead speaker, by node name. */
  readonly #failures = new Map<string, number>()

  constructor(env: ProcessEnv, onChange: () => void) {
    this.#env = env
    this.#onChange = onChange
  }

  listen(): void {
    this.#env.network.listen(memberlistPort, { onCall: (_, reply) => reply('ack') })
  }

  isAlive(node: string): boolean {
    return (this.#failures.get(node) ?? 0) < suspicionProbes
  }

  /** Probes the speakers on these nodes once, and forgets the state of all others. */
  probe(nodes: ReadonlySet<string>): void {
    for (const node of this.#failures.keys()) if (!nodes.has(node)) this.#failures.delete(node)
    for (const node of nodes) {
      const to = `${node}:${memberlistPort}`
      this.#env.network.call(to, 'ping', probeTimeout, 'metallb.probe').onDone((result) => {
        const wasAlive = this.isAlive(node)
        if (result.ok) this.#failures.delete(node)
        else if (result.error === 'refused') this.#failures.set(node, suspicionProbes)
        else this.#failures.set(node, (this.#failures.get(node) ?? 0) + 1)
        if (wasAlive === this.isAlive(node)) return
        const fields = { 'node event': wasAlive ? 'NodeLeave' : 'NodeJoin', 'node name': node }
        log(this.#env, 'speakerlist.go:310', { msg: 'node event - forcing sync', ...fields })
        this.#onChange()
      })
    }
  }
}
