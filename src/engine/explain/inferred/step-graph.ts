// Links the steps of a real cluster to their likely causes, by owner references and by time.
import type { KubeObject } from '../../api/object'
import { type Micros, minutes, seconds } from '../../sim/time'
import { unknownActor } from '../captions/narrator'
import { collectSteps } from './collect-steps'
import { garbageCollector } from './deletion-steps'
import {
  canPrecede,
  compareSteps,
  type InferredStep,
  problemTypes,
  type StepType,
  timeTolerance,
} from './inferred-step'
import type { ObservationIndex } from './observations'

/** A controller that acts later than this after a change is taken to have had another reason. */
const reactionTimeMax: Micros = seconds(30)
/** Like `reactionTimeMax`, but for a step that had to wait, as for a back-off or for another pod to become ready. */
const waitingTimeMax: Micros = minutes(10)

/** The longest pause between the pods that one change of a workload leads to, by the workload's kind. */
const creationWindows: ReadonlyMap<string | undefined, Micros> = new Map([
  ['ReplicaSet', reactionTimeMax],
  ['StatefulSet', waitingTimeMax],
  ['DaemonSet', waitingTimeMax],
])

/** The steps that give an object's controller work. */
const triggers: readonly StepType[] = ['create', 'change', 'scaleUp', 'scaleDown']
/** The steps of a pod's lifecycle. Each is taken to be caused by the pod's previous such step, or by its creation. */
const lifeSteps: readonly StepType[] = [
  'bind',
  'pull',
  'pulled',
  'start',
  'report',
  'exit',
  'warning',
  'backOff',
  'ready',
]

/** The steps of the observed objects, and their causes. Both are computed on demand, once. */
export class StepGraph {
  readonly index: ObservationIndex
  readonly #steps = new Map<string | undefined, readonly InferredStep[]>()
  /** The causes of the steps that an owner's controller took, by the owner. */
  readonly #controllerCauses = new Map<KubeObject, ReadonlyMap<InferredStep, InferredStep>>()

  constructor(index: ObservationIndex) {
    this.index = index
  }

  /** Returns an object's steps, its creation first and the rest in order. */
  stepsOf(object: KubeObject): readonly InferredStep[] {
    const known = this.#steps.get(object.metadata.uid)
    if (known) return known
    const steps = collectSteps(object, this.index)
    this.#steps.set(object.metadata.uid, steps)
    return steps
  }

  /** Returns the step that most likely led to `step`. Undefined if nothing observed explains it. */
  causeOf(step: InferredStep): InferredStep | undefined {
    const { object, type } = step
    const owner = this.index.ownerOf(object)
    switch (type) {
      case 'change':
        return this.#latest(owner, ['change'], step, reactionTimeMax)
      case 'create':
      case 'scaleUp':
      case 'scaleDown':
        return owner && step.actor !== unknownActor ? this.#causesBelow(owner).get(step) : undefined
      case 'notReady':
        return this.#latest(this.index.nodeOf(object), ['notReady'], step, reactionTimeMax)
      case 'taint':
        return this.#latest(object, ['notReady'], step)
      case 'delete':
        return this.#causeOfDeletion(step)
      case 'stop':
      case 'remove':
        return this.#latest(object, ['delete'], step) ?? this.previousOf(step)
      case 'succeed':
      case 'fail':
        return this.#causeOfOutcome(step)
      default: {
        const previous = this.previousOf(step)
        const window = previous?.type === 'ready' ? reactionTimeMax : waitingTimeMax
        return previous && step.time - previous.time <= window ? previous : undefined
      }
    }
  }

  /** Returns an object's latest step of these types that can have led to `effect`, within `window`. */
  #latest(
    object: KubeObject | undefined,
    types: readonly StepType[],
    effect: InferredStep,
    window = Number.POSITIVE_INFINITY,
  ): InferredStep | undefined {
    const found = (object ? this.stepsOf(object) : []).findLast(
      (step) => types.includes(step.type) && canPrecede(step, effect),
    )
    return found && effect.time - found.time <= window ? found : undefined
  }

  /** Returns the preceding step in a pod's life, or another object's latest change. Undefined for a Node. */
  previousOf(step: InferredStep): InferredStep | undefined {
    const { object } = step
    if (object.kind === 'Node') return undefined
    if (object.kind !== 'Pod') return this.#latest(object, triggers, step)
    const steps = this.stepsOf(object)
    const earlier = steps.slice(0, steps.indexOf(step))
    const ending = earlier.findLast(({ type }) => type === 'delete' || type === 'stop')
    if (ending && step.type === 'exit') return ending
    return earlier.findLast(({ type }) => type === 'create' || lifeSteps.includes(type))
  }

  #causeOfDeletion(step: InferredStep): InferredStep | undefined {
    const { object, actor } = step
    const [owner, node] = [this.index.ownerOf(object), this.index.nodeOf(object)]
    switch (actor) {
      case 'taint-eviction-controller':
        return (
          (node ? this.stepsOf(node) : []).findLast(
            (other) =>
              canPrecede(other, step) && (other.type === 'taint' || other.variant === 'NoExecute'),
          ) ?? this.#latest(node, ['notReady'], step)
        )
      case 'pod-garbage-collector-controller':
        return this.#latest(node, ['delete'], step)
      case garbageCollector:
        return this.#latest(owner, ['delete'], step)
      case 'kubelet':
      case 'kube-scheduler':
      case unknownActor:
        return undefined
      default:
        return this.#latest(
          owner,
          owner?.kind === 'ReplicaSet' ? ['scaleDown', 'change'] : ['change'],
          step,
        )
    }
  }

  #causeOfOutcome(step: InferredStep): InferredStep | undefined {
    // A change of `replicas` starts no rollout, so it can't be the cause of a rollout's success or failure.
    const trigger = this.stepsOf(step.object).findLast(
      (one) => triggers.includes(one.type) && one.variant !== 'replicas' && canPrecede(one, step),
    )
    const types: readonly StepType[] =
      step.type === 'fail' ? problemTypes : step.object.kind === 'Job' ? ['exit'] : ['ready']
    const last = this.index
      .treeOf(step.object)
      .flatMap((object) => this.#latest(object, types, step) ?? [])
      .sort(compareSteps)
      .at(-1)
    return last && last.time >= (trigger?.time ?? 0) ? last : trigger
  }

  #causesBelow(owner: KubeObject): ReadonlyMap<InferredStep, InferredStep> {
    const causes =
      this.#controllerCauses.get(owner) ??
      (owner.kind === 'Deployment' ? this.#linkRollouts(owner) : this.#linkCreations(owner))
    this.#controllerCauses.set(owner, causes)
    return causes
  }

  #stepsBelow(owner: KubeObject, types: readonly StepType[]): InferredStep[] {
    const steps = this.index.dependentsOf(owner).flatMap((object) => this.stepsOf(object))
    return steps.filter(({ type }) => types.includes(type)).sort(compareSteps)
  }

  /**
   * Links the creation and scaling of ReplicaSets to the Deployment's change that caused them: the controller's first
   * reaction, and each step of a rollout. Any other scaling gets no cause, because its change has left no trace.
   */
  #linkRollouts(deployment: KubeObject): ReadonlyMap<InferredStep, InferredStep> {
    const causes = new Map<InferredStep, InferredStep>()
    /** The UIDs of the ReplicaSets that want pods, as far as their resizes so far show. */
    const active = new Set<string | undefined>()
    const answered = new Set<InferredStep>()
    let previous: InferredStep | undefined
    for (const step of this.#stepsBelow(deployment, ['create', 'scaleUp', 'scaleDown'])) {
      const { uid } = step.object.metadata
      const [creation = step] = this.stepsOf(step.object)
      const trigger = this.#triggerOf(deployment, step)
      const isReaction =
        trigger && !answered.has(trigger) && step.time - trigger.time <= reactionTimeMax
      const isRollout =
        active.size > Number(active.has(uid)) ||
        (previous !== undefined &&
          previous.object.metadata.uid !== uid &&
          step.time - previous.time <= timeTolerance)
      const isFirstSize =
        step.type === 'scaleUp' &&
        !step.replicas?.from &&
        step.time - creation.time <= timeTolerance
      const cause = isFirstSize ? creation : isReaction || isRollout ? trigger : undefined
      if (cause) causes.set(step, cause)
      if (trigger) answered.add(trigger)
      if (step.replicas?.to === 0) active.delete(uid)
      else if (step.replicas) active.add(uid)
      previous = step
    }
    return causes
  }

  /** Returns the change of a Deployment that its controller had last seen when it took `step`. */
  #triggerOf(deployment: KubeObject, step: InferredStep): InferredStep | undefined {
    return this.stepsOf(deployment).findLast((trigger) => {
      const isResize = trigger.variant === 'replicas'
      if (!triggers.includes(trigger.type) || (isResize && step.type === 'create')) return false
      if (trigger.write && step.write) return trigger.write.step.id < step.write.step.id
      return canPrecede(trigger, step)
    })
  }

  /** Finds each dependent's cause: the loss of a pod that it replaces, a new Node, or else its owner's last change. */
  #linkCreations(owner: KubeObject): ReadonlyMap<InferredStep, InferredStep> {
    const causes = new Map<InferredStep, InferredStep>()
    const window = creationWindows.get(owner.kind) ?? Number.POSITIVE_INFINITY
    const losses = this.#stepsBelow(owner, ['delete']).filter(
      (loss) => loss.object.kind === 'Pod' && this.causeOf(loss)?.type !== 'scaleDown',
    )
    let lastTime = 0
    for (const step of this.#stepsBelow(owner, ['create'])) {
      const trigger = this.#latest(owner, ['create', 'change', 'scaleUp'], step)
      const since = trigger?.time ?? 0
      const position = losses.findIndex(
        (loss) => loss.time >= since && canPrecede(loss, step) && replaces(step, loss),
      )
      const [loss] = position < 0 ? [] : losses.splice(position, 1)
      const node = owner.kind === 'DaemonSet' ? this.index.nodeOf(step.object) : undefined
      const [joined] = node ? this.stepsOf(node) : []
      const isPrompt = step.time - Math.max(since, lastTime) <= window
      const cause =
        loss ?? (joined && joined.time > since ? joined : isPrompt ? trigger : undefined)
      if (cause) causes.set(step, cause)
      if (cause === trigger) lastTime = step.time
    }
    return causes
  }
}

/** Whether a new pod can be the replacement of a lost one. A StatefulSet's pod keeps its name. */
function replaces({ object }: InferredStep, loss: InferredStep): boolean {
  const isStable = object.metadata.labels?.['statefulset.kubernetes.io/pod-name'] !== undefined
  const isSameName = object.metadata.name === loss.object.metadata.name
  return object.metadata.uid !== loss.object.metadata.uid && isStable === isSameName
}
