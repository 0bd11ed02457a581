// Infers causes and effects in a real cluster for the Explain panel, from owner references, Events and conditions. Like
// kspan, it can only guess the causes.
import type { Pod } from '../../api/generated/core-v1'
import { isReady } from '../../api/machinery/conditions'
import { controllerOf, type KubeObject } from '../../api/object'
import { isPodActive } from '../../api/workloads/pod-phase'
import type { StoryRequest } from '../../lab/explanations/story'
import type { CauseStep } from '../../sim/causes'
import { seconds } from '../../sim/time'
import {
  compareSteps,
  type InferredStep,
  labelFor,
  problemTypes,
  rankOf,
  timeTolerance,
} from './inferred-step'
import type { StepGraph } from './step-graph'
import { foldKeyOf } from './story-rows'

export interface InferredSteps {
  /** The story's steps. A cause precedes its effects. */
  readonly steps: readonly InferredStep[]
  /** What is known to be missing, in sentences. */
  readonly missingLinks: readonly string[]
  /** The step between the causes and the effects. Undefined except for Explain. */
  readonly anchor?: InferredStep
}

/** Returns the step that a request starts or ends at. Undefined if its object is unknown. */
export function findAnchor(
  graph: StepGraph,
  { question, anchor }: StoryRequest,
  watched: CauseStep | undefined,
): InferredStep | undefined {
  const reference = 'object' in anchor ? anchor.object : watched?.object
  // A StatefulSet's pod may have a successor of the same name.
  const written = watched && graph.index.objectOfStep(watched.id)
  const object = written ?? (reference && graph.index.find(reference))
  if (!object) return undefined
  if (watched) return stepOfWatchEvent(graph, watched, object)
  if (anchor.type === 'objectState') return latestState(graph, object)
  return question === 'follow' ? latestChange(graph, object) : graph.stepsOf(object)[0]
}

function stepsInTree(graph: StepGraph, root: KubeObject): InferredStep[] {
  // A Node owns its Lease and its mirror pods, which don't explain its state.
  const tree = root.kind === 'Node' ? [root] : graph.index.treeOf(root)
  return tree.flatMap((object) => graph.stepsOf(object)).sort(compareSteps)
}

/** Returns the step of a caption's write, or else the last step before that write. */
function stepOfWatchEvent(
  graph: StepGraph,
  watched: CauseStep,
  object: KubeObject,
): InferredStep | undefined {
  const own = graph.stepsOf(object)
  const exact = own.find(({ write }) => write?.step.id === watched.id)
  if (exact || watched.verb === 'create') return exact ?? own[0]
  const earlier = stepsInTree(graph, object).filter(({ time }) => time <= watched.time + seconds(1))
  return earlier.findLast(isTelling) ?? own[0]
}

/** Whether a step shows how its workload is doing. The end of a replaced pod doesn't. */
function isTelling({ type, object }: InferredStep): boolean {
  if (object.kind === 'Node') return type !== 'report' && type !== 'taint'
  const isEnd = type === 'stop' || type === 'remove' || type === 'exit'
  return !(isEnd && object.metadata.deletionTimestamp)
}

/** Returns the latest step of a pod with a problem, or else the latest step at or below the object. */
function latestState(graph: StepGraph, root: KubeObject): InferredStep | undefined {
  const steps = stepsInTree(graph, root)
  const own = steps.filter(({ object }) => object.metadata.uid === root.metadata.uid)
  const hasProblem = ({ type, object }: InferredStep) =>
    problemTypes.includes(type) &&
    object.kind === 'Pod' &&
    isPodActive(object as Pod) &&
    !isReady(object as Pod)
  const deletion = own.find(({ type }) => type === 'delete')
  return deletion ?? steps.findLast(hasProblem) ?? steps.findLast(isTelling)
}

/** Returns the object's latest change. The scaling of one of its ReplicaSets counts too, if it has no known cause. */
function latestChange(graph: StepGraph, root: KubeObject): InferredStep | undefined {
  const steps = stepsInTree(graph, root).filter((step) => {
    if (step.object.metadata.uid !== root.metadata.uid)
      return !!step.replicas && !graph.causeOf(step)
    return /^(create|change|delete|scaleUp|scaleDown|notReady)$/.test(step.type)
  })
  // A change in the same second as the creation is sorted before the creation, although it happened later.
  const last = steps.at(-1)
  return (last?.type === 'create' && steps.at(-2)) || last
}

/** Returns the chain of causes that ends at `last`. Where a cause is unknown, the chain continues with `originOf`. */
export function stepsLeadingTo(graph: StepGraph, last: InferredStep): InferredSteps {
  const chain = new Set<InferredStep>()
  const missingLinks = new Set<string>()
  for (let step: InferredStep | undefined = last; step && !chain.has(step);) {
    chain.add(step)
    const cause = graph.causeOf(step)
    const origin: InferredStep | undefined = cause ? undefined : originOf(graph, step)
    const missingLink = cause ? undefined : missingLinkBefore(graph, step, origin)
    if (missingLink) missingLinks.add(missingLink)
    step = cause ?? origin
  }
  // Of a repeated step, such as the starts of a crashing container, only the last is kept.
  const steps = [...chain].reverse()
  const latest = new Map(steps.map((step) => [foldKeyOf(step), step]))
  const kept = steps.filter((step) => latest.get(foldKeyOf(step)) === step)
  return { steps: kept, missingLinks: [...missingLinks].slice(0, 1) }
}

/** For a step without a known cause, returns an earlier step that it required, such as the creation of the owner. */
function originOf(graph: StepGraph, step: InferredStep): InferredStep | undefined {
  const { type, object, replicas } = step
  if (type === 'change' || type === 'delete' || type === 'notReady') return undefined
  if (type !== 'create' && !replicas) return graph.previousOf(step)
  const owner = replicas ? object : graph.index.ownerOf(object)
  return owner && graph.stepsOf(owner)[0]
}

/** Explains why a controller's step has no cause. Undefined for any other step. */
function missingLinkBefore(
  { index }: StepGraph,
  { type, object, replicas }: InferredStep,
  origin: InferredStep | undefined,
): string | undefined {
  const label = labelFor(object)
  const owner = controllerOf(object)
  if (!owner || (type !== 'create' && !replicas)) return undefined
  if (!origin && !index.ownerOf(object)) {
    return `The owner of ${label}, ${owner.kind} ${owner.name}, isn't visible to this page.`
  }
  return `No trace shows why ${label} was ${replicas ? 'resized' : 'created'} at that time.`
}

/** Returns `first` and the steps that it led to. */
export function stepsFollowing(graph: StepGraph, first: InferredStep): InferredSteps {
  const effects = new Map<InferredStep | undefined, InferredStep[]>()
  for (const step of affectedObjects(graph, first).flatMap((object) => graph.stepsOf(object))) {
    const cause = step.time >= first.time - timeTolerance ? graph.causeOf(step) : undefined
    if (cause && !effects.get(cause)?.push(step)) effects.set(cause, [step])
  }
  /** Each step's sort key: its time, and its rank within that second. Both are raised so that it follows its cause. */
  const places = new Map([[first, { time: first.time, rank: -1 }]])
  for (const [cause, { time, rank }] of places) {
    for (const step of effects.get(cause) ?? []) {
      if (places.has(step)) continue
      const isLater = step.time > time
      places.set(step, {
        time: isLater ? step.time : time,
        rank: isLater ? rankOf(step) : Math.max(rankOf(step), rank + 0.01),
      })
    }
  }
  const sorted = [...places].sort(([, a], [, b]) => a.time - b.time || a.rank - b.rank)
  return { steps: sorted.map(([step]) => step), missingLinks: [] }
}

/** Returns the chain of causes that ends at `anchor`, and then the steps that it led to. */
export function stepsAround(graph: StepGraph, anchor: InferredStep): InferredSteps {
  const { steps, missingLinks } = stepsLeadingTo(graph, anchor)
  return {
    steps: [...new Set([...steps, ...stepsFollowing(graph, anchor).steps])],
    missingLinks,
    anchor,
  }
}

/** Returns the objects on which a step can have had an effect: its own workload, or those on its Node. */
function affectedObjects({ index }: StepGraph, { object }: InferredStep): readonly KubeObject[] {
  const starts = object.kind === 'Node' ? [object, ...index.podsOn(object)] : [object]
  const roots = new Map(
    starts.map((start) => index.rootOf(start)).map((root) => [root.metadata.uid, root]),
  )
  return [...roots.values()].flatMap((root) => index.treeOf(root))
}
