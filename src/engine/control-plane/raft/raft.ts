import { hex, panic } from './invariant'
import { countEntries } from './log/entry-size'
import { RaftLog } from './log/raft-log'
import type { RaftLogger } from './logger'
import { type MessageFields, makeAppendAck, makeMessage } from './message'
import { ReadOnly } from './read-only'
import { Progress } from './tracker/progress'
import { ProgressTracker } from './tracker/tracker'
import {
  type Config,
  type EntrySize,
  type HardState,
  type Message,
  NONE,
  type RaftState,
  type ReadState,
} from './types'

const DEFAULT_MAX_INFLIGHT_MSGS = 256

/**
 * One member's protocol state: etcd-io/raft's `raft` struct. Only the step functions and the
 * `becomeX` transitions change it, and it performs no I/O.
 */
export class Raft {
  readonly id: number
  readonly log: RaftLog
  readonly tracker: ProgressTracker
  readonly readOnly = new ReadOnly()
  readonly logger: RaftLogger | undefined
  readonly options: Required<
    Pick<
      Config,
      | 'electionTick'
      | 'heartbeatTick'
      | 'checkQuorum'
      | 'preVote'
      | 'readOnlyOption'
      | 'disableProposalForwarding'
      | 'stepDownOnRemoval'
      | 'disableConfChangeValidation'
      | 'batchAppends'
      | 'maxSizePerMsg'
      | 'maxUncommittedEntriesSize'
      | 'random'
    >
  >
  readonly entrySize: EntrySize

  term = 0
  vote = NONE
  state: RaftState = 'StateFollower'
  lead = NONE
  isLearner = false
  /** The target of the leadership transfer in progress, or `NONE` (Raft thesis 3.10). */
  leadTransferee = NONE
  /** The leader accepts no new conf change until the log is applied up to this index (R15). */
  pendingConfIndex = 0
  uncommittedSize = 0
  readStates: ReadState[] = []
  /** Outgoing messages that can be sent immediately. */
  messages: Message[] = []
  /** Outgoing messages that can be sent only after all unstable state is durable (R8, R10). */
  messagesAfterAppend: Message[] = []
  /** Read requests that are waiting for the leader's first commit in its term. */
  pendingReadIndexMessages: Message[] = []
  /** Whether the application guarantees that no other member can be the leader right now (R16). */
  isLeaseGuaranteed = false
  /**
   * With `batchAppends`, whether the next `ready()` must send MsgApps to the followers.
   * `selfAckPending` does the same for the leader's acknowledgement of its own entries.
   */
  broadcastPending = false
  selfAckPending = false
  electionElapsed = 0
  heartbeatElapsed = 0
  randomizedElectionTimeout = 0

  constructor(config: Config) {
    validate(config)
    const unlimited = Number.POSITIVE_INFINITY
    const maxSizePerMsg = config.maxSizePerMsg ?? unlimited
    this.id = config.id
    this.logger = config.logger
    this.entrySize = config.entrySize ?? countEntries
    this.options = {
      electionTick: config.electionTick,
      heartbeatTick: config.heartbeatTick,
      checkQuorum: config.checkQuorum,
      preVote: config.preVote,
      readOnlyOption: config.readOnlyOption ?? 'safe',
      disableProposalForwarding: config.disableProposalForwarding ?? false,
      stepDownOnRemoval: config.stepDownOnRemoval ?? false,
      disableConfChangeValidation: config.disableConfChangeValidation ?? false,
      batchAppends: config.batchAppends ?? true,
      maxSizePerMsg,
      maxUncommittedEntriesSize: config.maxUncommittedEntriesSize || unlimited,
      random: config.random,
    }
    this.log = new RaftLog({
      storage: config.storage,
      logger: config.logger,
      sizeOf: this.entrySize,
      maxApplyingSize: config.maxCommittedSizePerReady || maxSizePerMsg || unlimited,
    })
    this.tracker = new ProgressTracker(
      config.maxInflightMsgs ?? DEFAULT_MAX_INFLIGHT_MSGS,
      config.maxInflightBytes || unlimited,
    )
  }

  hardState(): HardState {
    return { term: this.term, vote: this.vote, commit: this.log.committed }
  }

  /**
   * Queues an outgoing message. Votes and append acknowledgements wait until the state that they
   * promise is durable.
   */
  send(fields: MessageFields): void {
    const message = this.#stamp(fields)
    switch (message.type) {
      case 'MsgAppResp':
      case 'MsgVoteResp':
      case 'MsgPreVoteResp':
        this.messagesAfterAppend.push(message)
        return
      default:
        if (message.to === this.id) {
          panic(`message should not be self-addressed when sending ${message.type}`)
        }
        this.messages.push(message)
    }
  }

  /**
   * Queues an acknowledgement of the log up to `index` for the leader, which may be this member
   * itself.
   */
  sendAppendAck(to: number, index: number): void {
    this.messagesAfterAppend.push(makeAppendAck(this.id, to, this.term, index))
  }

  /**
   * Fills in a message's sender and term. Vote messages bring their own term, proposals and read
   * requests have none, and all others get the current term.
   */
  #stamp(fields: MessageFields): Message {
    const from = fields.from || this.id
    const term = fields.term ?? 0
    switch (fields.type) {
      case 'MsgVote':
      case 'MsgVoteResp':
      case 'MsgPreVote':
      case 'MsgPreVoteResp':
        if (term === 0) panic(`term should be set when sending ${fields.type}`)
        return makeMessage(fields, from, term)
      case 'MsgProp':
      case 'MsgReadIndex':
        if (term !== 0) panic(`term should not be set when sending ${fields.type} (was ${term})`)
        return makeMessage(fields, from, term)
      default:
        if (term !== 0) panic(`term should not be set when sending ${fields.type} (was ${term})`)
        return makeMessage(fields, from, this.term)
    }
  }

  becomeFollower(term: number, lead: number): void {
    this.#reset(term)
    this.lead = lead
    this.state = 'StateFollower'
    this.logger?.info(`${hex(this.id)} became follower at term ${this.term}`)
  }

  becomeCandidate(): void {
    if (this.state === 'StateLeader') panic('invalid transition [leader -> candidate]')
    this.#reset(this.term + 1)
    this.vote = this.id
    this.state = 'StateCandidate'
    this.logger?.info(`${hex(this.id)} became candidate at term ${this.term}`)
  }

  /** Starts a pre-vote, which changes neither the term nor the vote (Raft thesis 9.6). */
  becomePreCandidate(): void {
    if (this.state === 'StateLeader') panic('invalid transition [leader -> pre-candidate]')
    this.tracker.resetVotes()
    this.lead = NONE
    this.state = 'StatePreCandidate'
    this.logger?.info(`${hex(this.id)} became pre-candidate at term ${this.term}`)
  }

  /** Switches to the leader state. The caller must then append the new term's empty entry (R12). */
  becomeLeader(): void {
    if (this.state === 'StateFollower') panic('invalid transition [follower -> leader]')
    this.#reset(this.term)
    this.lead = this.id
    this.state = 'StateLeader'
    const ownProgress = this.tracker.get(this.id) ?? panic(`leader ${hex(this.id)} has no progress`)
    ownProgress.becomeReplicate()
    ownProgress.recentActive = true
    this.pendingConfIndex = this.log.lastIndex()
  }

  #reset(term: number): void {
    if (this.term !== term) {
      this.term = term
      this.vote = NONE
    }
    this.lead = NONE
    this.electionElapsed = 0
    this.heartbeatElapsed = 0
    const { electionTick, random } = this.options
    this.randomizedElectionTimeout = electionTick + random(electionTick)
    this.leadTransferee = NONE
    this.broadcastPending = false
    this.selfAckPending = false
    this.tracker.resetVotes()
    const last = this.log.lastIndex()
    for (const id of this.tracker.ids) {
      this.tracker.set(
        id,
        new Progress({
          match: id === this.id ? last : 0,
          next: last + 1,
          isLearner: this.tracker.get(id)!.isLearner,
          recentActive: false,
          inflights: this.tracker.newInflights(),
        }),
      )
    }
    this.pendingConfIndex = 0
    this.uncommittedSize = 0
    this.readOnly.reset()
    this.pendingReadIndexMessages = []
  }

  /**
   * Whether this member can become the leader: it must be a voter and must not be installing a
   * snapshot.
   */
  promotable(): boolean {
    const ownProgress = this.tracker.get(this.id)
    return (
      ownProgress !== undefined &&
      !ownProgress.isLearner &&
      this.log.unstable.snapshot === undefined
    )
  }

  committedEntryInCurrentTerm(): boolean {
    return this.log.term(this.log.committed) === this.term
  }
}

function validate(config: Config): void {
  if (!Number.isInteger(config.id) || config.id <= NONE) throw new Error('cannot use none as id')
  if (config.heartbeatTick <= 0) throw new Error('heartbeat tick must be greater than 0')
  if (config.electionTick <= config.heartbeatTick) {
    throw new Error('election tick must be greater than heartbeat tick')
  }
  if ((config.maxInflightMsgs ?? DEFAULT_MAX_INFLIGHT_MSGS) <= 0) {
    throw new Error('max inflight messages must be greater than 0')
  }
  if (config.maxInflightBytes && config.maxInflightBytes < (config.maxSizePerMsg ?? 0)) {
    throw new Error('max inflight bytes must be >= max message size')
  }
  if (config.readOnlyOption === 'leaseBased' && !config.checkQuorum) {
    throw new Error('CheckQuorum must be enabled when ReadOnlyOption is ReadOnlyLeaseBased')
  }
}
