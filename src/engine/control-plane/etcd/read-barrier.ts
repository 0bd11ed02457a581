import { type Micros, millis } from '../../sim/time'
import type { ReadState } from '../raft'

const retryMicros: Micros = millis(500)

/**
 * Called with true once the store includes every write acknowledged before the wait started, or
 * with false after a timeout.
 */
type BarrierCallback = (ok: boolean) => void

interface Waiter {
  readonly since: Micros
  readonly callback: BarrierCallback
}

interface Round {
  readonly id: number
  readonly waiters: Waiter[]
  sentAt: Micros
  /**
   * The read index that Raft returned; the reads can be served once it is applied. Undefined until
   * Raft responds.
   */
  index: number | undefined
}

/**
 * Implements linearizable reads with ReadIndex, like etcd's `linearizableReadLoop`. Reads that
 * arrive while one round is in flight share the next round.
 */
export class ReadBarrier {
  readonly #sendReadIndex: (id: number) => void
  readonly #timeout: Micros
  #round: Round | undefined
  #next: Waiter[] = []
  #nextId: number

  /**
   * `firstId` is the first ReadIndex request id. It must be greater than every id that this etcd
   * member used before it restarted.
   */
  constructor(sendReadIndex: (id: number) => void, firstId: number, timeout: Micros) {
    this.#sendReadIndex = sendReadIndex
    this.#nextId = firstId
    this.#timeout = timeout
  }

  wait(now: Micros, callback: BarrierCallback): void {
    this.#next.push({ since: now, callback })
    if (!this.#round) this.#startRound(now)
  }

  /**
   * Records the read index that Raft returned for the current round, and completes the round if
   * that index is already applied.
   */
  confirm(states: readonly ReadState[], appliedIndex: number, now: Micros): void {
    const round = this.#round
    const state = round && states.find(({ context }) => context === round.id)
    if (!round || !state) return
    round.index ??= state.index
    this.onApplied(appliedIndex, now)
  }

  /**
   * Releases the reads of the current ReadIndex round once the applied `index` has reached the
   * round's read index.
   */
  onApplied(index: number, now: Micros): void {
    const round = this.#round
    if (round?.index === undefined || index < round.index) return
    this.#round = undefined
    for (const { callback } of round.waiters) callback(true)
    if (!this.#round && this.#next.length > 0) this.#startRound(now)
  }

  /**
   * Resends the current round's ReadIndex request after 500 ms without a response, or immediately
   * if there is a new leader.
   */
  retry(now: Micros, leaderIsNew: boolean): void {
    const round = this.#round
    if (!round || round.index !== undefined) return
    if (!leaderIsNew && now - round.sentAt < retryMicros) return
    round.sentAt = now
    this.#sendReadIndex(round.id)
  }

  expire(now: Micros): void {
    if (!this.#round && this.#next.length === 0) return
    const isExpired = ({ since }: Waiter) => since + this.#timeout <= now
    const expired: Waiter[] = []
    for (const waiters of [this.#round?.waiters, this.#next]) {
      const count = waiters ? waiters.findIndex((waiter) => !isExpired(waiter)) : 0
      if (waiters && count !== 0) {
        expired.push(...waiters.splice(0, count < 0 ? waiters.length : count))
      }
    }
    if (this.#round?.waiters.length === 0 && this.#next.length === 0) this.#round = undefined
    for (const { callback } of expired) callback(false)
  }

  #startRound(now: Micros): void {
    const waiters = this.#next
    this.#next = []
    this.#round = { id: this.#nextId++, waiters, sentAt: now, index: undefined }
    this.#sendReadIndex(this.#round.id)
  }
}
