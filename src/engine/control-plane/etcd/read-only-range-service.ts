import type { Service } from '../../sim/network'
import type { ReadOnlyEnv } from '../../sim/process'
import { type Task, wait } from '../../sim/task'
import { type Micros, millis } from '../../sim/time'
import {
  type ClientService,
  isRead,
  isServedByLearner,
  needsBarrier,
  type ReadRequest,
} from './client-service'
import type { MemberIdentity } from './initial-cluster'
import { hostOf, type Membership, nodeIdOf, quorumOf, votersOf } from './membership'
import type { RaftDriver } from './raft-driver'
import {
  type ClientMessage,
  clientPort,
  type EtcdRequest,
  type EtcdResult,
  etcdFailure,
} from './rpc'
import type { TlsListener } from './tls'

/** How often a waiting linearizable read checks whether a member can serve it. */
const pollInterval: Micros = millis(50)

interface ReadOnlyRangeDeps {
  readonly identity: MemberIdentity
  readonly listener: TlsListener
  readonly membership: () => Membership
  readonly isLearner: () => boolean
  readonly service: ClientService
  readonly driver: RaftDriver
  /**
   * How long a read in the read-only loop waits for an etcd quorum. It equals the member's timeout for
   * other requests.
   */
  readonly requestTimeout: Micros
}

/** A read-only view of a member's Raft state, which the other members inspect directly. */
class MemberView {
  readonly identity: MemberIdentity
  readonly service: ClientService
  readonly #driver: RaftDriver

  constructor({ identity, service, driver }: ReadOnlyRangeDeps) {
    this.identity = identity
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

  /**
   * The commit index. Undefined unless this member is the leader and has applied an entry of its
   * own term.
   */
  get committedIndex(): number | undefined {
    const { term, raftState, commit } = this.#driver.status()
    const hasAppliedOwnTerm = raftState === 'StateLeader' && this.#driver.appliedTerm === term
    return hasAppliedOwnTerm ? commit : undefined
  }
}

/**
 * Serves a member's reads in the read-only loop (EC5). Instead of running a ReadIndex round, it inspects
 * the reachable members directly, and responds only if such a round would succeed.
 */
export class ReadOnlyRangeService implements Service {
  readonly #env: ReadOnlyEnv
  readonly #deps: ReadOnlyRangeDeps
  readonly member: MemberView

  constructor(env: ReadOnlyEnv, deps: ReadOnlyRangeDeps) {
    this.#env = env
    this.#deps = deps
    this.member = new MemberView(deps)
  }

  start(): void {
    this.#env.network.listen(clientPort, this)
  }

  onCall(raw: unknown, reply: (result: EtcdResult<unknown>) => void): void {
    const { request, tls, host } = raw as ClientMessage<EtcdRequest>
    const failure = this.#deps.listener.check(tls, host)
    if (failure) reply(etcdFailure('handshake', failure.clientError))
    else if (this.#deps.isLearner() && !isServedByLearner(request)) reply(etcdFailure('learner'))
    else if (!isRead(request))
      reply(etcdFailure('unavailable', `a read-only request cannot ${request.type}`))
    else if (needsBarrier(request)) this.#env.spawn(this.#serveLinearizable(request, reply))
    else reply(this.#deps.service.read(request))
  }

  *#serveLinearizable(
    request: ReadRequest,
    reply: (result: EtcdResult<unknown>) => void,
  ): Task<void> {
    const { clock } = this.#env
    const deadline = clock.monotonic() + this.#deps.requestTimeout
    let member = this.#findUpToDateMember()
    while (!member && clock.monotonic() < deadline) {
      yield* wait(clock.sleep(pollInterval))
      member = this.#findUpToDateMember()
    }
    reply(member ? member.service.read(request) : etcdFailure('timeout'))
  }

  /**
   * Returns a member that has applied every acknowledged write. Undefined if that can't be
   * guaranteed, for example without a quorum.
   */
  #findUpToDateMember(): MemberView | undefined {
    const { clusterId, memberId } = this.#deps.identity
    const peers = votersOf(this.#deps.membership())
    const members = peers.flatMap(({ id, peerUrls: [url = ''] }) => {
      if (id === memberId) return this.member
      const other = this.#env.network.findReachable(`${hostOf(url)}:${clientPort}`)
      const member = other instanceof ReadOnlyRangeService ? other.member : undefined
      const isPeer = member?.identity.clusterId === clusterId && member.identity.memberId === id
      return isPeer ? member : []
    })
    const leader = members.find(
      ({ identity }) => nodeIdOf(identity.memberId) === this.member.leader,
    )
    const committed = leader?.committedIndex
    if (!leader || committed === undefined) return undefined
    const { term } = leader
    const followers = members.filter((member) => member.term <= term)
    if (followers.length < quorumOf(peers.length)) return undefined
    const newest = members.reduce((a, b) => (b.appliedIndex > a.appliedIndex ? b : a), this.member)
    // A member acknowledges only writes that it has applied. So `newest` can be missing an
    // acknowledged write only if it is behind the commit index and some member is unreachable.
    return newest.appliedIndex >= committed || members.length === peers.length ? newest : undefined
  }
}
