// Serves the requests that change a cluster's members or its leader: etcd's `ClusterServer`, and
// `EtcdServer.AddMember` and its siblings.
import type { ProcessEnv } from '../../sim/process'
import { Future, type Task, wait } from '../../sim/task'
import { type Micros, millis, seconds } from '../../sim/time'
import type { Applier, WriteRequest } from './applier'
import { createMember, validateUrls } from './initial-cluster'
import { checkReconfiguration, type MemberChange, nodeIdOf, votersOf } from './membership'
import { callPeer, type MembersResponse, responseOf, type Sender } from './peer-transport'
import type { RaftDriver } from './raft-driver'
import { type EtcdError, type EtcdRequest, type EtcdResult, etcdFailure } from './rpc'

/** How long a member must have been connected to count as healthy: etcd's `HealthInterval`. */
const healthInterval: Micros = seconds(5)
const probeTimeout: Micros = seconds(1)
const forwardTimeout: Micros = seconds(7)
const transferPollInterval: Micros = millis(100)
const transferPollsMax = 50
/** The part of the leader's log that a learner must have before it can be promoted. */
const readyFraction = 0.9

export type MemberRequest = Extract<
  EtcdRequest,
  { type: 'memberAdd' | 'memberPromote' | 'memberRemove' | 'memberUpdate' | 'moveLeader' }
>

export interface ClusterServiceDeps {
  readonly sender: Sender
  readonly applier: Applier
  readonly driver: RaftDriver
  readonly checksReconfiguration: boolean
  readonly propose: (request: WriteRequest, reply: (result: EtcdResult<unknown>) => void) => void
}

export class ClusterService {
  readonly #env: ProcessEnv
  readonly #deps: ClusterServiceDeps
  readonly #startedAt: Micros

  constructor(env: ProcessEnv, deps: ClusterServiceDeps) {
    this.#env = env
    this.#deps = deps
    this.#startedAt = env.clock.monotonic()
  }

  *serve(request: MemberRequest): Task<EtcdResult<unknown>> {
    if ('peerUrls' in request && (!request.peerUrls[0] || validateUrls(request.peerUrls))) {
      return etcdFailure('bad member urls')
    }
    switch (request.type) {
      case 'memberAdd': {
        const now = `${Math.floor(this.#env.clock.wall() / seconds(1))}`
        const member = { ...createMember(request.peerUrls, now), isLearner: request.isLearner }
        return yield* this.#change({ type: 'add', member })
      }
      case 'memberRemove':
        return yield* this.#change({ type: 'remove', id: request.id })
      case 'memberUpdate':
        return yield* this.#change({ type: 'update', id: request.id, peerUrls: request.peerUrls })
      case 'memberPromote': {
        if (!this.#deps.driver.isLeader) return yield* this.forwardToLeader(request)
        const error = this.#checkLearner(request.id)
        if (error) return etcdFailure(error)
        return yield* this.#change({ type: 'promote', id: request.id })
      }
      case 'moveLeader':
        return yield* this.#moveLeader(request.id)
    }
  }

  *forwardToLeader(request: EtcdRequest): Task<EtcdResult<unknown>> {
    const { sender, applier, driver } = this.#deps
    const leader = applier.membership.members.find(({ id }) => nodeIdOf(id) === driver.role.lead)
    if (!leader) return etcdFailure('no leader')
    const call = { sender, message: { type: 'forward', request }, timeout: forwardTimeout } as const
    const result = yield* wait(callPeer(this.#env, leader, call))
    return responseOf<EtcdResult<unknown>>(result) ?? etcdFailure('timeout')
  }

  *#change(change: MemberChange): Task<EtcdResult<unknown>> {
    const { applier, checksReconfiguration, propose } = this.#deps
    if (checksReconfiguration) {
      const connected = yield* this.#probeVoters()
      const error = checkReconfiguration(applier.membership, change, connected)
      if (error) return etcdFailure(error)
    }
    const result = new Future<EtcdResult<unknown>>()
    propose({ type: 'memberChange', change }, (value) => result.resolve(value))
    return yield* wait(result)
  }

  /**
   * Finds the voters that this member is connected to. etcd knows that from its open streams. Here
   * followers exchange no messages, so the member asks.
   */
  *#probeVoters(): Task<ReadonlyMap<string, 'briefly' | 'steadily'>> {
    const { sender, applier } = this.#deps
    const ownUptime = this.#env.clock.monotonic() - this.#startedAt
    const call = { sender, message: { type: 'members' }, timeout: probeTimeout } as const
    const others = votersOf(applier.membership).filter(({ id }) => id !== sender.memberId)
    const connected = new Map<string, 'briefly' | 'steadily'>([[sender.memberId, 'steadily']])
    for (const result of others.map((member) => callPeer(this.#env, member, call))) {
      const response = responseOf<MembersResponse>(yield* wait(result))
      if (response?.clusterId !== sender.clusterId) continue
      const isSteady = Math.min(response.uptime, ownUptime) >= healthInterval
      connected.set(response.memberId, isSteady ? 'steadily' : 'briefly')
    }
    return connected
  }

  /** The leader's `isLearnerReady`. Undefined if the member is a learner that has caught up. */
  #checkLearner(id: string): EtcdError | undefined {
    const { applier, driver } = this.#deps
    const member = applier.membership.members.find((other) => other.id === id)
    if (!member) return 'member not found'
    if (!member.isLearner) return 'member not learner'
    const status = driver.status()
    const matchOf = (nodeId: number) => status.progress.get(nodeId)?.match ?? 0
    const isReady = matchOf(nodeIdOf(id)) >= readyFraction * matchOf(status.id)
    return isReady ? undefined : 'learner not ready'
  }

  *#moveLeader(id: string): Task<EtcdResult<unknown>> {
    const { applier, driver } = this.#deps
    if (!driver.isLeader) return etcdFailure('not leader')
    const isVoter = votersOf(applier.membership).some((member) => member.id === id)
    if (!isVoter) return etcdFailure('bad transferee')
    driver.transferLeadership(nodeIdOf(id))
    for (let polls = 0; driver.role.lead !== nodeIdOf(id); polls++) {
      if (polls === transferPollsMax) return etcdFailure('timeout')
      yield* wait(this.#env.clock.sleep(transferPollInterval, 'etcd.transfer'))
    }
    return { ok: true, value: {} }
  }
}
