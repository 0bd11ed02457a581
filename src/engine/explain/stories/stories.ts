import { type Refusal, refusalOf, writeOf } from '../../client/causes'
import type {
  StepDetails,
  StepSummary,
  Story,
  StoryAnchor,
  StoryRequest,
} from '../../lab/explanations/story'
import type { ComponentAction } from '../../lab/inspections/inspection'
import type { CauseRecord, CauseStep, StepId } from '../../sim/causes'
import { actorTitle } from './actors'
import { findAnchor } from './anchors'
import { chainTo } from './chain'
import { predicateOf } from './clause'
import { type ComponentQuery, componentActions } from './component-actions'
import { ControllerActions } from './controller-actions'
import { fieldChanges } from './field-changes'
import { FollowedStory, withOrderedMoments } from './followed-story'
import { helmCommandOf } from './helm-steps'
import { labelOf } from './names'
import { requestText } from './refusal-clauses'
import { refusedStages, storedStages } from './request-stages'
import { describeStep } from './step-clauses'
import type { Topology } from './topology'
import { whyRows } from './why-rows'
import { writeMessages } from './write-messages'

/** The number of stories that are cached and updated incrementally. Any other is rebuilt from the cause record. */
const followedMax = 4

/** Lists what led to a step and what the step caused, for the Explain panel. It only reads the cause record. */
export class Stories {
  readonly controllerActions: ControllerActions
  readonly #record: CauseRecord
  readonly #topology: Topology
  /** The cached stories by anchor, most recently used last. They survive when the record drops their first step. */
  readonly #followed = new Map<string, FollowedStory>()

  constructor(record: CauseRecord, topology: Topology) {
    this.controllerActions = new ControllerActions(record)
    this.#record = record
    this.#topology = topology
  }

  /** Returns what the step that `anchor` identifies has caused so far. Undefined if the record has no such step. */
  follow(anchor: StoryAnchor): FollowedStory | undefined {
    const key = JSON.stringify(anchor)
    let story = this.#followed.get(key)
    // An anchor of type `step` or `input` always identifies the same step. An object's latest write can change.
    const isFixed = story && (anchor.type === 'step' || anchor.type === 'input')
    const step = isFixed ? undefined : findAnchor(this.#record, { question: 'follow', anchor })
    // Helm changes a release with several writes, which make one story.
    const root = step && (helmCommandOf(this.#record, step) ?? step)
    if (root && root !== story?.root) story = new FollowedStory(this.#record, root, this.#topology)
    if (!story) return undefined
    story.update()
    this.#followed.delete(key)
    this.#followed.set(key, story)
    const [oldest = ''] = this.#followed.keys()
    if (this.#followed.size > followedMax) this.#followed.delete(oldest)
    return story
  }

  story(request: StoryRequest): Story | undefined {
    if (request.question === 'explain') return this.#explain(request.anchor)
    if (request.question === 'follow') {
      const story = this.follow(request.anchor)
      if (!story) return undefined
      const { steps, origin } = chainTo(this.#record, story.root)
      const isTyped = story.root.actor === 'user' && steps[0]?.verb === 'typeLine'
      const title = titleOf(isTyped ? (steps[0] as CauseStep) : story.root)
      return { title, rows: story.rows(), origin, isFull: story.isFull }
    }
    const last = findAnchor(this.#record, request)
    if (!last) return undefined
    const { steps, origin } = chainTo(this.#record, last)
    return { title: titleOf(steps[0] as CauseStep), rows: whyRows(steps, this.#topology), origin }
  }

  #explain(anchor: StoryAnchor): Story | undefined {
    const id =
      anchor.type === 'step' ? anchor.id : findAnchor(this.#record, { question: 'why', anchor })?.id
    const effects = id === undefined ? undefined : this.follow({ type: 'step', id })
    if (!effects) return undefined
    const { root, isFull } = effects
    const { steps, origin } = chainTo(this.#record, root)
    const causes = whyRows(steps, this.#topology).filter(({ step }) => step !== root.id)
    const rows = withOrderedMoments([...causes, ...effects.rows()])
    const title = titleOf(steps[0] as CauseStep)
    return { title, rows, anchorIndex: causes.length, origin, isFull }
  }

  /** Returns a story's steps. It omits a command typed in the terminal if the next step is the user's too. */
  steps(request: StoryRequest): readonly StepSummary[] | undefined {
    const last = request.question === 'why' ? findAnchor(this.#record, request) : undefined
    const steps =
      request.question === 'follow'
        ? this.follow(request.anchor)?.steps()
        : last && chainTo(this.#record, last).steps
    return steps
      ?.filter((step, index) => step.verb !== 'typeLine' || steps[index + 1]?.actor !== 'user')
      .map(summarize)
  }

  componentActions(query: ComponentQuery): readonly ComponentAction[] {
    return componentActions(this.#record, this.#topology, query)
  }

  details(id: StepId): StepDetails | undefined {
    const step = this.#record.step(id)
    if (!step) return undefined
    const table = step.decision?.table
    const write = writeOf(step)
    const refusal = refusalOf(step)
    return {
      ...(table && { table }),
      ...(refusal && refusalDetails(refusal)),
      ...(write?.trace && { stages: storedStages(step, write, write.trace) }),
      ...(write && {
        written: fieldChanges(step.object?.kind ?? '', write),
        messages: writeMessages(this.#record, [step, write], this.#topology),
      }),
    }
  }
}

function refusalDetails(refusal: Refusal): StepDetails {
  const { authentication, impersonated, authorization } = refusal.trace
  const user = impersonated ?? authentication?.caller
  const stages = refusedStages(refusal)
  if (!user || authorization?.allowed !== false) return { stages }
  return { stages, forbiddenUser: user }
}

function titleOf(step: CauseStep): string {
  if (step.verb === 'typeLine') return step.text ?? ''
  const refusal = refusalOf(step)
  if (refusal) return `${actorTitle(step.actor)} tried to ${requestText(step, refusal)}`
  const isUpdate = step.actor === 'user' && (step.verb === 'update' || step.verb === 'patch')
  if (isUpdate && step.object) return `${actorTitle(step.actor)} changed ${labelOf(step.object)}`
  return `${actorTitle(step.actor)} ${predicateOf(describeStep(step))}`
}

/** Summarizes a step for the lab API. A step without an object gets its machine's Node, or else the cluster. */
function summarize({ time, actor, machine, verb, object }: CauseStep): StepSummary {
  const kind = machine === '' ? 'Cluster' : 'Node'
  const named = object?.kind === 'Machine' ? { ...object, kind: 'Node' } : object
  return { time, actor, machine, verb, object: named ?? { kind, namespace: '', name: machine } }
}
