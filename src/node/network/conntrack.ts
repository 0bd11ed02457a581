import { type Micros, minutes, seconds } from '../../sim/time'
import { type NetworkPayload, transportOf } from '../../userland/net/network'
import type { Backend } from './endpoints'
import type { Packet } from './packet'
import type { Connection } from './virtual-servers'

interface Flow {
  readonly backend: Backend
  /** What IPVS noted of it. */
  readonly connection: Connection | undefined
  readonly until: Micros
}

/** A program that has connected says at once what it wants. */
const speaksWithin = seconds(1)
const silenceMax = minutes(15)
const flowsMax = 4096

const isBare = ({ http, talk }: NetworkPayload): boolean => http === undefined && talk === undefined

/**
 * The kernel's connection tracking. What programs say over one connection comes in several messages:
 * the first decides where all of them go.
 */
export class Conntrack {
  readonly #flows = new Map<string, Flow>()

  /** The connection that a packet belongs to, if it is known. */
  find(packet: Packet, now: Micros): Flow | undefined {
    if (this.#flows.size === 0 || isBare(packet.question)) return undefined
    const [own, begun] = [sessionOf(packet), keyOf(packet)]
    const flow = (own && this.#flows.get(own)) || this.#flows.get(begun)
    this.#flows.delete(begun)
    return flow && flow.until > now ? flow : undefined
  }

  note(packet: Packet, now: Micros, made: Omit<Flow, 'until'>): void {
    const bare = isBare(packet.question)
    const key = bare ? keyOf(packet) : sessionOf(packet)
    if (key === undefined) return
    this.#flows.delete(key)
    if (this.#flows.size >= flowsMax) this.#flows.delete(this.#flows.keys().next().value ?? '')
    this.#flows.set(key, { ...made, until: now + (bare ? speaksWithin : silenceMax) })
  }
}

const keyOf = ({ source, ip, port }: Packet): string => `${source} ${ip}:${port}`

/** Undefined where each message is a connection of its own. */
function sessionOf(packet: Packet): string | undefined {
  const { question } = packet
  const session = question.talk?.session
  return session && transportOf(question) === 'tcp' ? `${keyOf(packet)} ${session}` : undefined
}
