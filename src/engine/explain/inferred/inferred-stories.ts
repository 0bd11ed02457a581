import type { Pod } from '../../api/generated/core-v1'
import type { StepDetails, StepSummary, Story, StoryRequest } from '../../lab/explanations/story'
import type { CauseStep, StepId } from '../../sim/causes'
import { type Micros, minutes } from '../../sim/time'
import {
  findAnchor,
  type InferredSteps,
  stepsAround,
  stepsFollowing,
  stepsLeadingTo,
} from './infer-story'
import { type InferredStep, referenceTo } from './inferred-step'
import { ObservationIndex, type Observations } from './observations'
import { StepGraph } from './step-graph'
import { foldRows, type InferredRow, rowDetails, subjectOf } from './story-rows'

export interface StorySource {
  /** Returns the same value for as long as nothing changes. */
  observations(): Observations
  /** Returns the step that a caption reports. Undefined if it has been forgotten. */
  step(id: StepId): CauseStep | undefined
  now(): Micros
}

const collectors = { why: stepsLeadingTo, follow: stepsFollowing, explain: stepsAround }
const rowsMax = 100
/** The default of kube-apiserver's `--event-ttl`. */
const eventTtl: Micros = minutes(60)
const expiryCaveat = 'Events expire, after an hour by default, so steps may be missing.'

/** Infers the Explain panel's causes and effects for a real cluster. `Stories` is the simulator's counterpart. */
export class InferredStories {
  readonly #source: StorySource
  #graph: { readonly observations: Observations; readonly graph: StepGraph } | undefined
  /** The rows of the latest story, by their step. */
  #rows = new Map<StepId, InferredRow>()
  #lastRowId = 0

  constructor(source: StorySource) {
    this.#source = source
  }

  story(request: StoryRequest): Story | undefined {
    const graph = this.#currentGraph()
    const inferred = this.#infer(graph, request)
    const first = inferred?.steps[0]
    if (!inferred || !first) return undefined
    const folded = foldRows(inferred.steps, graph.index)
    // Rows get negative step ids, unlike captions. A row that has grown gets a new id, so the page reloads its details.
    const ids = new Map([...this.#rows].map(([id, { key, count }]) => [`${key} ${count}`, id]))
    const idOf = ({ key, count }: InferredRow) => ids.get(`${key} ${count}`) ?? --this.#lastRowId
    this.#rows = new Map(folded.slice(0, rowsMax).map((row) => [idOf(row), row]))
    const isOld = this.#source.now() - first.time > eventTtl
    const { anchor } = inferred
    return {
      title: `${subjectOf(first)} ${first.text}`,
      rows: [...this.#rows].map(([step, { steps: _, ...row }]) => ({ ...row, step })),
      anchorIndex: anchor && folded.findIndex(({ steps }) => steps.includes(anchor)),
      origin: 'inferred',
      isFull: folded.length > rowsMax,
      caveats: [...inferred.missingLinks, ...(isOld ? [expiryCaveat] : [])],
    }
  }

  steps(request: StoryRequest): readonly StepSummary[] | undefined {
    return this.#infer(this.#currentGraph(), request)?.steps.map(summarize)
  }

  /** Undefined unless the step is that of a row of the latest story. */
  details(id: StepId): StepDetails | undefined {
    const row = this.#rows.get(id)
    return row && rowDetails(row)
  }

  #currentGraph(): StepGraph {
    const observations = this.#source.observations()
    if (this.#graph?.observations !== observations) {
      this.#graph = { observations, graph: new StepGraph(new ObservationIndex(observations)) }
    }
    return this.#graph.graph
  }

  #infer(graph: StepGraph, request: StoryRequest): InferredSteps | undefined {
    const { question, anchor } = request
    const watched = anchor.type === 'step' ? this.#source.step(anchor.id) : undefined
    const step = findAnchor(graph, request, watched)
    return step && collectors[question](graph, step)
  }
}

/** A step's machine is known only for a kubelet, and is empty otherwise. */
function summarize({ time, actor, type, object }: InferredStep): StepSummary {
  const node = object.kind === 'Node' ? object.metadata.name : (object as Pod).spec?.nodeName
  const machine = actor === 'kubelet' ? (node ?? '') : ''
  return { time, actor, machine, verb: type, object: referenceTo(object) }
}
