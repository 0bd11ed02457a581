import type { CauseRecord, Step, StepId } from '../../sim/causes'
import type { StepDetails, StepSummary, Story, StoryAnchor, StoryRequest } from '../story'
import { actorPlace, actorTitle } from './actors'
import { findAnchor } from './anchors'
import { chainTo, originOf } from './chain'
import { FollowedStory } from './followed-story'
import type { Topology } from './topology'

/** Answers Follow and Why from a cluster's cause record, which it only reads. */
export class Stories {
  readonly #record: CauseRecord
  readonly #topology: Topology

  constructor(record: CauseRecord, topology: Topology) {
    this.#record = record
    this.#topology = topology
  }

  follow(anchor: StoryAnchor): FollowedStory {
    const story = new FollowedStory(this.#record, anchor)
    story.update()
    return story
  }

  story(request: StoryRequest): Story | undefined {
    const steps = this.#steps(request)
    if (!steps?.[0]) return undefined
    const rows = steps.map((step) => {
      const { id, time, actor, verb, object, text } = step
      const from = actorPlace(step, this.#topology)
      const to = object ? ({ type: 'object', object } as const) : from
      const sentence = `${text ?? `sent a ${verb} request for ${object?.kind} ${object?.name}`}.`
      return {
        key: `${id}`,
        step: id,
        time,
        moment: time,
        actor: actorTitle(actor),
        text: sentence,
        count: 1,
        from,
        to,
      }
    })
    return { title: steps[0].text ?? steps[0].verb, rows, origin: originOf(steps[0]) }
  }

  steps(request: StoryRequest): readonly StepSummary[] | undefined {
    return this.#steps(request)?.map(({ time, actor, machine, verb, object }) => {
      return {
        time,
        actor,
        machine,
        verb,
        object: object ?? { kind: 'Node', namespace: '', name: machine },
      }
    })
  }

  details(id: StepId): StepDetails | undefined {
    const step = this.#record.step(id)
    const table = step?.decision?.table
    return step && (table ? { table } : {})
  }

  #steps(request: StoryRequest): readonly Step[] | undefined {
    const anchor = findAnchor(this.#record, request)
    if (!anchor) return undefined
    return (
      request.question === 'why' ? chainTo(this.#record, anchor) : this.follow(request.anchor)
    ).steps
  }
}
