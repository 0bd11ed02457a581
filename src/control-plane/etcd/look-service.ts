import type { Service } from '../../sim/network'
import type { MirrorEnv } from '../../sim/process'
import { type Task, wait } from '../../sim/task'
import { type Micros, millis } from '../../sim/time'
import { type ClientService, needsBarrier, type ReadRequest } from './client-service'
import type { RaftDriver } from './raft-driver'
import { clientPort, type EtcdRequest, type EtcdResult, etcdFailure } from './rpc'

/** How often it is seen whether a member can answer by now. */
const patience: Micros = millis(50)

interface Parts {
  readonly memberId: number
  readonly peers: readonly { readonly id: number; readonly host: string }[]
  readonly service: ClientService
  readonly driver: RaftDriver
  /** A look waits for a quorum as long as other requests do. */
  readonly requestTimeout: Micros
}

/** A member as it is, for the others to compare. */
class MemberLook {
  readonly memberId: number
  readonly service: ClientService
  readonly #driver: RaftDriver

  constructor({ memberId, service, driver }: Parts) {
    this.memberId = memberId
    this.service = service
    this.#driver = driver
  }

  get appliedIndex(): number {
    return this.#driver.appliedIndex
  }

  get term(): number {
    return this.#driver.status().term
  }

  get leader(): number {
    return this.#driver.role.lead
  }

  /** All that is committed, if this member leads and is sure of it. */
  get committedIndex(): number | undefined {
    const { term, raftState, commit } = this.#driver.status()
    const isSure = raftState === 'StateLeader' && this.#driver.appliedTerm === term
    return isSure ? commit : undefined
  }
}

/**
 * What a member answers to those who only look: reads, without a round of Raft. In their place the
 * members are compared as they are: what a quorum agrees on is what a round would have found out.
 */
export class LookService implements Service {
  readonly #env: MirrorEnv
  readonly #parts: Parts
  readonly member: MemberLook

  constructor(env: MirrorEnv, parts: Parts) {
    this.#env = env
    this.#parts = parts
    this.member = new MemberLook(parts)
  }

  start(): void {
    this.#env.network.listen(clientPort, this)
  }

  onCall(raw: unknown, reply: (result: EtcdResult<unknown>) => void): void {
    const request = raw as EtcdRequest
    if (!isRead(request)) reply(etcdFailure('unavailable', `a look cannot ${request.type}`))
    else if (needsBarrier(request)) this.#env.spawn(this.#answer(request, reply))
    else reply(this.#parts.service.read(request))
  }

  *#answer(request: ReadRequest, reply: (result: EtcdResult<unknown>) => void): Task<void> {
    const { clock } = this.#env
    const deadline = clock.monotonic() + this.#parts.requestTimeout
    let member = this.#newest()
    while (!member && clock.monotonic() < deadline) {
      yield* wait(clock.sleep(patience))
      member = this.#newest()
    }
    reply(member ? member.service.read(request) : etcdFailure('timeout'))
  }

  /** A member that has applied every write acknowledged so far, if that is certain. */
  #newest(): MemberLook | undefined {
    const { peers, memberId } = this.#parts
    const members = peers.flatMap(({ id, host }) => {
      if (id === memberId) return this.member
      const other = this.#env.network.findReachable(`${host}:${clientPort}`) as
        | LookService
        | undefined
      return other?.member ?? []
    })
    const leader = members.find((member) => member.memberId === this.member.leader)
    const committed = leader?.committedIndex
    if (!leader || committed === undefined) return undefined
    const { term } = leader
    const followers = members.filter((member) => member.term <= term)
    if (followers.length * 2 <= peers.length) return undefined
    const newest = members.reduce((a, b) => (b.appliedIndex > a.appliedIndex ? b : a), this.member)
    // What no member has applied was acknowledged by none: only one that is away may have done so.
    return newest.appliedIndex >= committed || members.length === peers.length ? newest : undefined
  }
}

function isRead(request: EtcdRequest): request is ReadRequest {
  const { type } = request
  return type === 'range' || type === 'currentRevision' || type === 'status' || type === 'hashKv'
}
