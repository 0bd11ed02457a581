// What members send to each other's peer port: etcd's `rafthttp.Transport` and its peer handlers.
import type { CallResult, Peer, Service } from '../../sim/network'
import type { ProcessEnv } from '../../sim/process'
import type { QuiescedHeartbeat } from '../../sim/quiescence'
import type { Future } from '../../sim/task'
import type { Micros } from '../../sim/time'
import type { Message } from '../raft'
import type { MemberIdentity } from './initial-cluster'
import { log } from './log'
import { addressOf, type Membership, nodeIdOf } from './membership'
import { type EtcdRequest, type Member, peerPort } from './rpc'
import type { ClientTls, TlsListener } from './tls'

/** The sender of a peer message. One object stands for one process. */
export interface Sender extends MemberIdentity {
  /** Undefined if the sender uses plain HTTP. */
  readonly tls: ClientTls | undefined
}

/** A datagram: a Raft message, or the notice that the receiver has been removed from the cluster. */
export interface PeerMessage {
  readonly sender: Sender
  readonly message: Message | { readonly type: 'removed'; readonly to: number }
}

/** A call. Its response is undefined if the receiver refuses the sender. */
export interface PeerCall {
  readonly sender: Sender
  /** A Raft snapshot, a request that only the leader can serve, or `GET /members`. */
  readonly message:
    | Message
    | { readonly type: 'forward'; readonly request: EtcdRequest }
    | { readonly type: 'members' }
}

export interface MembersResponse extends MemberIdentity {
  readonly membership: Membership
  /** How long the responding member has been running. */
  readonly uptime: Micros
}

export interface PeerHandlers {
  readonly identity: MemberIdentity
  readonly listener: TlsListener
  readonly membership: () => Membership
  readonly receive: (message: Message, peer: Peer) => void
  readonly acceptQuiescence: (message: Message, h: QuiescedHeartbeat) => (() => void) | undefined
  readonly serveForwarded: (request: EtcdRequest, reply: (response: unknown) => void) => void
  readonly onRemoved: () => void
}

export function callPeer(
  env: ProcessEnv,
  member: Member,
  call: PeerCall & { readonly timeout: Micros },
): Future<CallResult> {
  const { sender, message, timeout } = call
  const address = addressOf(member.peerUrls[0] ?? '')
  return env.network.call(address, { sender, message }, timeout, `raft.${message.type}`)
}

/** Returns a peer's response. Undefined if the call failed or the peer refused it. */
export const responseOf = <T>(result: CallResult): T | undefined =>
  result.ok ? (result.value as T | undefined) : undefined

/** Serves a member's peer port, and refuses strangers, other clusters and removed members. */
export class PeerService implements Service {
  readonly #env: ProcessEnv
  readonly #handlers: PeerHandlers
  readonly #sender: Sender
  readonly #nodeId: number
  readonly #startedAt: Micros
  /** The senders whose refusal has been logged. */
  readonly #logged = new WeakSet<Sender>()

  constructor(env: ProcessEnv, sender: Sender, handlers: PeerHandlers) {
    this.#env = env
    this.#sender = sender
    this.#handlers = handlers
    this.#nodeId = nodeIdOf(handlers.identity.memberId)
    this.#startedAt = env.clock.monotonic()
  }

  onDatagram(raw: unknown, peer: Peer): void {
    const { sender, message } = raw as PeerMessage
    if (!this.#accepts(sender, peer) || message.to !== this.#nodeId) return
    if (message.type === 'removed') this.#handlers.onRemoved()
    else this.#handlers.receive(message, peer)
  }

  onQuiesce(raw: unknown, heartbeat: QuiescedHeartbeat): (() => void) | undefined {
    const { sender, message } = raw as PeerMessage
    if (sender.clusterId !== this.#sender.clusterId || message.to !== this.#nodeId) return undefined
    return this.#handlers.acceptQuiescence(message as Message, heartbeat)
  }

  onCall(raw: unknown, reply: (response: unknown) => void, peer: Peer): void {
    const { sender, message } = raw as PeerCall
    const handlers = this.#handlers
    if (message.type === 'members') {
      const uptime = this.#env.clock.monotonic() - this.#startedAt
      const response = { ...handlers.identity, membership: handlers.membership(), uptime }
      reply(this.#isAuthenticated(sender, peer) ? response : undefined)
    } else if (!this.#accepts(sender, peer)) reply(undefined)
    else if (message.type === 'forward') handlers.serveForwarded(message.request, reply)
    else if (message.to !== this.#nodeId) reply(undefined)
    else {
      handlers.receive(message, peer)
      reply(true)
    }
  }

  #accepts(sender: Sender, peer: Peer): boolean {
    if (!this.#isAuthenticated(sender, peer)) return false
    const { clusterId, memberId } = this.#sender
    if (sender.clusterId !== clusterId) {
      this.#logOnce(sender, 'request cluster ID mismatch', {
        'local-member-id': memberId,
        'local-member-cluster-id': clusterId,
        'remote-peer-id': sender.memberId,
        'remote-peer-cluster-id': sender.clusterId,
      })
      return false
    }
    if (!this.#handlers.membership().removed.includes(sender.memberId)) return true
    const fields = { 'local-member-id': memberId, 'removed-member-id': sender.memberId }
    this.#logOnce(sender, 'rejected Raft message from removed member', fields)
    const message = { type: 'removed', to: nodeIdOf(sender.memberId) } as const
    const notice: PeerMessage = { sender: this.#sender, message }
    this.#env.network.send(`${peer.ip}:${peerPort}`, notice, 'raft.removed')
    return false
  }

  #isAuthenticated(sender: Sender, peer: Peer): boolean {
    const failure = this.#handlers.listener.accept(sender.tls, this.#env.self.ip)
    if (!failure) return true
    const fields = { 'remote-addr': peer.ip, error: failure.serverError }
    this.#logOnce(sender, 'rejected connection on peer endpoint', fields)
    return false
  }

  #logOnce(sender: Sender, msg: string, fields: object): void {
    if (this.#logged.has(sender)) return
    this.#logged.add(sender)
    log(this.#env, 'warn', { msg, ...fields })
  }
}
