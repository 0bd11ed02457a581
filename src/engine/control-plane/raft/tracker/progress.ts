import { panic } from '../invariant'
import type { Inflights } from './inflights'

/**
 * How the leader replicates to a follower. `StateProbe` sends one MsgApp per heartbeat interval
 * until the follower's position is known. `StateReplicate` is the fast path, which sends
 * optimistically. `StateSnapshot` pauses until a snapshot has been delivered.
 */
export type ProgressState = 'StateProbe' | 'StateReplicate' | 'StateSnapshot'

interface ProgressInit {
  readonly match: number
  readonly next: number
  readonly isLearner: boolean
  readonly recentActive: boolean
  readonly inflights: Inflights
}

/**
 * The leader's view of one member's replication: etcd-io/raft's `tracker.Progress`. `match` is
 * always less than `next` (R14).
 */
export class Progress {
  /** The highest index known to be replicated on the member. */
  match: number
  /** The next index to send. The entries between `match` and `next` are in flight. */
  next: number
  /** The highest commit index that has been sent to the member. */
  sentCommit = 0
  state: ProgressState = 'StateProbe'
  /** The index of the snapshot that is being sent, or 0 if there is none. */
  pendingSnapshot = 0
  /** Whether the member has responded during the current election timeout. */
  recentActive: boolean
  /**
   * Whether MsgApps to the member are paused until its next heartbeat response or acknowledgement.
   */
  msgAppFlowPaused = false
  readonly inflights: Inflights
  isLearner: boolean

  constructor(init: ProgressInit) {
    this.match = init.match
    this.next = init.next
    this.isLearner = init.isLearner
    this.recentActive = init.recentActive
    this.inflights = init.inflights
  }

  /** Returns a copy of this progress. The copy shares the in-flight window unless `deep` is set. */
  clone(deep = false): Progress {
    const copy = new Progress({
      ...this,
      inflights: deep ? this.inflights.clone() : this.inflights,
    })
    copy.sentCommit = this.sentCommit
    copy.state = this.state
    copy.pendingSnapshot = this.pendingSnapshot
    copy.msgAppFlowPaused = this.msgAppFlowPaused
    return copy
  }

  /** Switches to probing, from `match` + 1 or from after the snapshot that was just delivered. */
  becomeProbe(): void {
    const pending = this.state === 'StateSnapshot' ? this.pendingSnapshot : 0
    this.#resetState('StateProbe')
    this.next = Math.max(this.match, pending) + 1
    this.sentCommit = Math.min(this.sentCommit, this.next - 1)
  }

  becomeReplicate(): void {
    this.#resetState('StateReplicate')
    this.next = this.match + 1
    this.sentCommit = Math.min(this.sentCommit, this.next - 1)
  }

  becomeSnapshot(index: number): void {
    this.#resetState('StateSnapshot')
    this.pendingSnapshot = index
    this.next = index + 1
    this.sentCommit = index
  }

  #resetState(state: ProgressState): void {
    this.msgAppFlowPaused = false
    this.pendingSnapshot = 0
    this.state = state
    this.inflights.reset()
  }

  /** Records that a MsgApp with `count` entries, starting at `next`, was sent. */
  sentEntries(count: number, bytes: number): void {
    switch (this.state) {
      case 'StateReplicate':
        if (count > 0) {
          this.next += count
          this.inflights.add(this.next - 1, bytes)
        }
        this.msgAppFlowPaused = this.inflights.full
        return
      case 'StateProbe':
        if (count > 0) this.msgAppFlowPaused = true
        return
      case 'StateSnapshot':
        panic(`sending append in unhandled state ${this.state}`)
    }
  }

  /** Whether sending this commit index could still advance the follower's commit index. */
  canBumpCommit(index: number): boolean {
    return index > this.sentCommit && this.sentCommit < this.next - 1
  }

  /** Handles an acknowledgement of `index`. Returns false if it is stale. */
  maybeUpdate(index: number): boolean {
    if (index <= this.match) return false
    this.match = index
    this.next = Math.max(this.next, index + 1)
    this.msgAppFlowPaused = false
    return true
  }

  /**
   * Handles the rejection of a MsgApp whose previous index was `rejected`, by lowering `next`.
   * Returns false if the rejection is stale.
   */
  maybeDecreaseTo(rejected: number, matchHint: number): boolean {
    if (this.state === 'StateReplicate') {
      if (rejected <= this.match) return false
      this.next = this.match + 1
      this.sentCommit = Math.min(this.sentCommit, this.next - 1)
      return true
    }
    if (this.next - 1 !== rejected) return false
    this.next = Math.max(Math.min(rejected, matchHint + 1), this.match + 1)
    this.sentCommit = Math.min(this.sentCommit, this.next - 1)
    this.msgAppFlowPaused = false
    return true
  }

  get paused(): boolean {
    return this.state === 'StateSnapshot' || this.msgAppFlowPaused
  }

  toString(): string {
    let text = `${this.state} match=${this.match} next=${this.next}`
    if (this.isLearner) text += ' learner'
    if (this.paused) text += ' paused'
    if (this.pendingSnapshot > 0) text += ` pendingSnap=${this.pendingSnapshot}`
    if (!this.recentActive) text += ' inactive'
    if (this.inflights.count > 0) {
      text += ` inflight=${this.inflights.count}`
      if (this.inflights.full) text += '[full]'
    }
    return text
  }
}

export type ProgressMap = Map<number, Progress>
