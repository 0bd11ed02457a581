import type { Event } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { writeOf } from '#engine/client/causes'
import type { Arrival } from '#engine/explain/inferred/arrival-queue'
import { InferredStories } from '#engine/explain/inferred/inferred-stories'
import { ObservedNarration } from '#engine/explain/inferred/observed-narration'
import { textAt } from '#engine/lab/explanations/caption'
import { isSystemNamespace } from '#engine/lab/spec/system-namespaces'
import type { Micros } from '#engine/sim/time'
import type { Scenario } from '../scenario/scenario'

/** Lists and watches a simulated cluster as the attached page would, and uses none of its causes. */
export class AttachedObserver {
  readonly narration = new ObservedNarration()
  readonly stories: InferredStories
  readonly #scenario: Scenario
  readonly #arrivals: Arrival[] = []

  /** Each watch event arrives `lag` after its write, by the observer's clock. */
  constructor(scenario: Scenario, lag: Micros = 0) {
    this.#scenario = scenario
    const { cluster, sim } = scenario
    const arrive = (object: KubeObject, isDeleted: boolean, isWatchEvent: boolean) =>
      this.#arrivals.push({ object, isDeleted, isWatchEvent, time: this.now + lag })
    for (const object of cluster.objects()) arrive(object, false, false)
    sim.causes.subscribe((step) => {
      const write = writeOf(step)
      const object = write?.after ?? write?.before
      if (!write || !object) return
      const metadata = { ...object.metadata, resourceVersion: String(write.revision) }
      arrive({ ...object, metadata }, !write.after, true)
    })
    const observations = () => {
      this.narration.update(this.#arrivals.splice(0), this.now)
      const all = cluster.objects()
      const events = all.filter(({ kind }) => kind === 'Event') as Event[]
      const objects = all.filter(({ kind }) => kind !== 'Event')
      return { objects, events, writes: this.narration.writes }
    }
    const step = (id: number) => this.narration.step(id)
    this.stories = new InferredStories({ observations, step, now: () => this.now })
  }

  /** Microseconds since the Unix epoch. */
  get now(): Micros {
    return this.#scenario.sim.epochMs * 1000 + this.#scenario.now
  }

  /** Returns the captions so far as the page displays them, without those about system namespaces. */
  captions(): readonly { readonly step: number; readonly text: string }[] {
    this.narration.update(this.#arrivals.splice(0), this.now)
    return this.narration.captions
      .all()
      .filter(({ namespace }) => !isSystemNamespace(namespace))
      .map((caption) => ({ step: caption.step, text: textAt(caption, this.now) }))
  }
}
