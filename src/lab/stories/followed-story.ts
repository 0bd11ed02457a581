import type { CauseRecord, Step, StepId } from '../../sim/causes'
import type { Micros } from '../../sim/time'
import type { StoryAnchor } from '../story'
import { findAnchor } from './anchors'

/** The steps that an anchor has caused. It reads each new step of the record once. */
export class FollowedStory {
  readonly steps: Step[] = []
  readonly #record: CauseRecord
  readonly #anchor: StoryAnchor
  readonly #members = new Set<StepId>()
  #lastRead: StepId = 0

  constructor(record: CauseRecord, anchor: StoryAnchor) {
    this.#record = record
    this.#anchor = anchor
  }

  get rowCount(): number {
    return this.steps.length
  }

  get isFull(): boolean {
    return this.steps.length >= 200
  }

  /** The time until which the story may go on although the cluster has settled. */
  get activeUntil(): Micros {
    return this.steps.at(-1)?.time ?? 0
  }

  momentOf(index: number): Micros | undefined {
    return this.steps[index]?.time
  }

  /** Reads the steps that were recorded since the last call. */
  update(): void {
    const record = this.#record
    if (this.#lastRead === record.lastId) return
    const first = this.steps[0] ?? findAnchor(record, { question: 'follow', anchor: this.#anchor })
    for (
      let id = Math.max(this.#lastRead + 1, record.firstId);
      first && id <= record.lastId;
      id++
    ) {
      const step = record.step(id) as Step
      const isMember = step === first || step.because.some((cause) => this.#members.has(cause))
      if (!isMember || this.isFull) continue
      this.#members.add(id)
      this.steps.push(step)
    }
    this.#lastRead = record.lastId
  }
}
