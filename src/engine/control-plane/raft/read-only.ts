import { type JointConfig, jointCommittedIndex } from './quorum/joint'
import type { AckedIndexer } from './quorum/majority'
import type { Message } from './types'

/**
 * A read request that waits for a quorum to confirm that this member was still the leader when it
 * arrived.
 */
interface PendingRead {
  readonly request: Message
  /** The commit index at the time the request arrived. */
  readonly index: number
}

/**
 * Tracks linearizable reads, which bypass the log (Raft thesis 6.4, R16): etcd-io/raft's
 * `readOnly`. Reads are numbered. A heartbeat carries the latest number, and its response confirms
 * all reads up to that number.
 */
export class ReadOnly implements AckedIndexer {
  #acks = new Map<number, number>()
  #pending: PendingRead[] = []
  #confirmed = 0

  add(request: Message, index: number): void {
    this.#pending.push({ request, index })
  }

  receiveAck(from: number, position: number): void {
    this.#acks.set(from, Math.max(this.#acks.get(from) ?? 0, position))
  }

  ackedIndex(id: number): number | undefined {
    return this.#acks.get(id)
  }

  /** Removes and returns the reads that a quorum has confirmed, in order of arrival. */
  takeConfirmed(voters: JointConfig): readonly PendingRead[] {
    const confirmed = jointCommittedIndex(voters, this)
    if (confirmed <= this.#confirmed) return []
    const ready = this.#pending.splice(0, confirmed - this.#confirmed)
    this.#confirmed += ready.length
    return ready
  }

  /**
   * Returns the number that heartbeats must carry to confirm all pending reads. Undefined if no
   * read is pending.
   */
  position(): number | undefined {
    return this.#pending.length === 0 ? undefined : this.#confirmed + this.#pending.length
  }

  reset(): void {
    if (this.#acks.size > 0) this.#acks = new Map()
    this.#pending = []
    this.#confirmed = 0
  }
}
