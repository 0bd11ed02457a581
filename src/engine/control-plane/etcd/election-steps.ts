import { type EventCause, leadershipKey, unknownCause } from '../../sim/causes'
import type { ProcessEnv } from '../../sim/process'

/** Adds one member's changes of leadership to the cause record. */
export class ElectionSteps {
  readonly #env: ProcessEnv
  readonly #machines: () => readonly string[]
  /** The step in which this member lost its leader. Unknown while it has one. */
  #loss: EventCause = unknownCause

  /** `machines` returns the machines of all voting members. */
  constructor(env: ProcessEnv, machines: () => readonly string[]) {
    this.#env = env
    this.#machines = machines
  }

  onTimeout(leader: string, term: number): void {
    const text = `received no heartbeat from the leader on ${leader}, and asked for votes`
    this.#loss = this.#record('timeout', text, { term })
  }

  onStepDown(term: number, hasQuorum: boolean): void {
    const why = hasQuorum ? 'another member began an election' : 'it no longer reached a majority'
    this.#loss = this.#record('stepDown', `stepped down as the leader, because ${why}`, {
      term,
      hasQuorum,
    })
  }

  onLeader(term: number, isSelf: boolean): void {
    const count = this.#machines().length
    const votes = count === 1 ? 'as the only member' : 'with the votes of a majority'
    if (isSelf) this.#record('elect', `became the leader for term ${term}, ${votes}`, { term })
    this.#loss = unknownCause
  }

  /**
   * Raft's timers and messages carry no useful cause. A change of leadership follows from the latest
   * change to a member's power, process or links.
   */
  #record(verb: string, text: string, facts: { term: number; hasQuorum?: boolean }): EventCause {
    const { causes, self } = this.#env
    const change = causes.faults.latestChange(this.#machines(), 'etcd')
    const cause = (this.#loss.steps[0] ?? 0) > (change.steps[0] ?? 0) ? this.#loss : change
    const detail = { ...facts, memberCount: this.#machines().length }
    const action = { actor: 'etcd', machine: self.machine, verb, text, detail }
    return causes.within(cause, () => causes.add(action, [leadershipKey]))
  }
}
