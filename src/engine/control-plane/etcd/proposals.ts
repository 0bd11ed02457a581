import type { Micros } from '../../sim/time'
import type { RaftRequest, WriteRequest, WriteResponse } from './applier'
import { type EtcdResult, etcdFailure } from './rpc'

/**
 * The maximum number of proposals that can wait on one member. Further writes fail with `too many
 * requests`.
 */
const waitingMax = 5_000
const proposalsPerMessageMax = 1_024

type ResultCallback = (result: EtcdResult<WriteResponse>) => void

interface Waiter {
  readonly since: Micros
  readonly callback: ResultCallback
}

/**
 * Tracks this member's proposals until their entries are applied or they time out, like etcd's
 * `processInternalRaftRequestOnce`.
 */
export class Proposals {
  readonly #nodeId: number
  readonly #timeout: Micros
  /** The waiting requests by proposal id, oldest first. */
  readonly #waiting = new Map<number, Waiter>()
  #queue: RaftRequest[] = []
  #nextId: number

  /**
   * `firstId` is the first proposal id. It must be greater than every id that this etcd member used
   * before it restarted.
   */
  constructor(nodeId: number, firstId: number, timeout: Micros) {
    this.#nodeId = nodeId
    this.#nextId = firstId
    this.#timeout = timeout
  }

  /** Whether any request waits for its result. */
  get isWaiting(): boolean {
    return this.#waiting.size > 0
  }

  submit(request: WriteRequest, now: Micros, callback: ResultCallback): void {
    if (this.#waiting.size >= waitingMax) {
      callback(etcdFailure('too many requests'))
      return
    }
    const id = this.#nextId++
    this.#waiting.set(id, { since: now, callback })
    this.#queue.push({ nodeId: this.#nodeId, id, request })
  }

  /**
   * Queues a request that the leader makes itself. It applies only in `term`, and no client waits
   * for its result.
   */
  submitInternal(request: WriteRequest, term: number): void {
    const id = this.#nextId++
    this.#queue.push({ nodeId: this.#nodeId, id, request, onlyInTerm: term })
  }

  /**
   * Passes the queued proposals to `propose` in batches. If `propose` returns false, the rest stay
   * queued.
   */
  flush(propose: (batch: readonly RaftRequest[]) => boolean): void {
    while (this.#queue.length > 0) {
      const queue = this.#queue
      const isAll = queue.length <= proposalsPerMessageMax
      if (!propose(isAll ? queue : queue.slice(0, proposalsPerMessageMax))) return
      this.#queue = isAll ? [] : queue.slice(proposalsPerMessageMax)
    }
  }

  isWaitingFor(id: number): boolean {
    return this.#waiting.has(id)
  }

  complete(id: number, result: EtcdResult<WriteResponse>): void {
    const waiter = this.#waiting.get(id)
    if (!waiter) return
    this.#waiting.delete(id)
    waiter.callback(result)
  }

  /**
   * Fails the proposals that have timed out, although they may still be applied later. Those made
   * within two election timeouts before `leaderElectedAt` report a leader failure.
   */
  expire(now: Micros, leaderElectedAt: Micros, electionMicros: Micros): void {
    let expired = false
    for (const [id, { since, callback }] of this.#waiting) {
      if (since + this.#timeout > now) break
      this.#waiting.delete(id)
      expired = true
      const leaderLostAt = leaderElectedAt - 2 * electionMicros
      const isLeaderFailure = since > leaderLostAt && since < leaderElectedAt
      callback(etcdFailure(isLeaderFailure ? 'timeout due to leader failure' : 'timeout'))
    }
    if (expired) this.#queue = this.#queue.filter(({ id }) => this.#waiting.has(id))
  }
}
