// Turns the steps of the cause record into effects on the user's pods.
import type { Node, Pod, Service } from '../../api/generated/core-v1'
import type { EndpointSlice } from '../../api/generated/discovery-v1'
import { isReady } from '../../api/machinery/conditions'
import { semanticEqual } from '../../api/machinery/semantic-equal'
import { owningServiceKey } from '../../api/networking/endpoint-slice'
import { controllerOf, type KubeObject, keyOf } from '../../api/object'
import { isPodActive } from '../../api/workloads/pod-phase'
import { type ContainerDetail, type Write, writeOf } from '../../client/causes'
import type { Effect, Happening, Reasons } from '../../lab/explanations/effect'
import { isSystemNamespace } from '../../lab/spec/system-namespaces'
import type { CauseStep } from '../../sim/causes'
import { typeOf } from '../references/object-type'
import { type Steps, searchCauses, workloadOf } from './cause-search'
import { containerEndOf, type PodWrite, podEndOf } from './pod-ends'
import { demandOf, initEndOf, placementOf } from './pod-starts'

const none: readonly Effect[] = []
const rebooted: Happening<'restarted'> = { type: 'restarted', reason: 'reboot', detail: '' }

export function effectOn(pod: Pod, happening: Happening): Effect {
  const controller = controllerOf(pod)?.kind ?? ''
  const nodes = pod.spec.nodeName ? [pod.spec.nodeName] : []
  const pods = [pod.metadata.name]
  return { ...happening, count: 1, pods, workloads: [workloadOf(pod)], controller, nodes }
}

/** Returns the keys of the pods that a slice lists as ready. */
export const readyPodsOf = (slice: EndpointSlice | undefined): readonly string[] =>
  (slice?.endpoints ?? [])
    .filter(({ conditions, targetRef }) => targetRef && conditions?.ready !== false)
    .map(({ targetRef }) => `${targetRef?.namespace}/${targetRef?.name}`)

/** Returns the labels of `a` that `b` lacks, as `app=web`. */
export const labelsOnlyIn = (
  a: KubeObject | undefined,
  b: KubeObject | undefined,
): readonly string[] =>
  Object.entries(a?.metadata.labels ?? {})
    .filter(([key, value]) => b?.metadata.labels?.[key] !== value)
    .map((label) => label.join('='))

/** Tracks pods and Nodes from their writes, so `read` must be called once for every step, in order. */
export class EffectReader {
  readonly #steps: Steps
  readonly #nodes = new Map<string, Node>()
  readonly #pods = new Map<string, Pod>()
  /** Why each container is stopping or has stopped, by its pod's key and its name. */
  readonly #containerEnds = new Map<string, Map<string, Happening<'restarted'>>>()

  constructor(steps: Steps) {
    this.#steps = steps
  }

  read(step: CauseStep): readonly Effect[] {
    if (!step.object || isSystemNamespace(step.object.namespace)) return none
    const write = writeOf(step)
    if (!write) return step.object.kind === 'Pod' ? this.#readContainerStep(step) : none
    const object = (write.after ?? write.before) as KubeObject
    switch (typeOf(object)) {
      case 'Node':
        store(this.#nodes, write)
        return none
      case 'Pod':
        store(this.#pods, write)
        if (!write.after) this.#containerEnds.delete(keyOf(object))
        return this.#readPodWrite({ before: write.before as Pod, after: write.after as Pod, step })
      case 'EndpointSlice':
        return this.#readSliceWrite(step, write)
      default:
        return none
    }
  }

  #readPodWrite(write: PodWrite): readonly Effect[] {
    const { before, after, step } = write
    const pod = (after ?? before) as Pod
    if (!before) {
      const isOwned = workloadOf(pod).kind !== 'Pod' && step.actor !== 'user'
      const reason = isOwned ? demandOf(step, this.#steps) : 'created'
      return [effectOn(pod, { type: 'added', reason, detail: '' })]
    }
    const happening =
      podEndOf(write, this.#steps, this.#nodes.get(pod.spec.nodeName ?? '')) ??
      placementOf(before, step, this.#steps) ??
      initEndOf(before, pod)
    if (happening) return [effectOn(pod, happening)]
    if (controllerOf(before)?.uid === controllerOf(pod)?.uid) return none
    if (controllerOf(pod)) return [effectOn(pod, { type: 'adopted', reason: 'labels', detail: '' })]
    return [this.#releaseOf(before, step)]
  }

  #releaseOf(pod: Pod, step: CauseStep): Effect {
    if (step.actor === 'garbage-collector-controller' || step.actor === 'user')
      return effectOn(pod, { type: 'released', reason: 'orphaned', detail: '' })
    const labelled = searchCauses(this.#steps, step, (cause) => {
      const { before } = writeOf(cause) ?? {}
      const isEarlier = before?.metadata.uid === pod.metadata.uid && labelsOnlyIn(before, pod)[0]
      return isEarlier ? (before as Pod) : undefined
    })
    const detail = labelsOnlyIn(labelled, pod).join(',')
    return effectOn(labelled ?? pod, { type: 'released', reason: 'labels', detail })
  }

  #readContainerStep({ verb, object, detail }: CauseStep): readonly Effect[] {
    const key = `${object?.namespace}/${object?.name}`
    const pod = this.#pods.get(key)
    if (!pod || !detail) return none
    const { container, reason = '', isRestart } = detail as ContainerDetail
    const known = this.#containerEnds.get(key)?.get(container)
    if (verb === 'start') {
      this.#containerEnds.get(key)?.delete(container)
      return isRestart ? [effectOn(pod, known ?? rebooted)] : none
    }
    const probe = /^(Liveness|Startup)ProbeFailed$/.exec(reason)?.[1]?.toLowerCase()
    if (known || !(probe || verb === 'stop' || verb === 'exit')) return none
    const end: Happening<'restarted'> =
      verb === 'stop'
        ? { type: 'restarted', reason: 'podChanged', detail: '' }
        : containerEndOf(detail as ContainerDetail, probe && `${probe} probe`)
    this.#containerEnds.set(key, new Map(this.#containerEnds.get(key)).set(container, end))
    return none
  }

  #readSliceWrite(step: CauseStep, { before, after }: Write): readonly Effect[] {
    const old = new Set(readyPodsOf(before as EndpointSlice))
    const present = new Set(readyPodsOf(after as EndpointSlice))
    const detail = owningServiceKey((after ?? before) as EndpointSlice)
    const cause = routeReasonOf(this.#steps.step(step.because[0] ?? 0))
    const changes = (type: 'joined' | 'left', keys: Set<string>, others: Set<string>) =>
      [...keys].flatMap((key) => {
        const pod = others.has(key) ? undefined : this.#pods.get(key)
        if (!pod) return none
        const reason = !isPodActive(pod) ? 'ended' : isReady(pod) ? cause : 'readiness'
        return effectOn(pod, { type, reason, detail })
      })
    return [...changes('joined', present, old), ...changes('left', old, present)]
  }
}

function store<T extends KubeObject>(objects: Map<string, T>, { before, after }: Write): void {
  if (after) objects.set(keyOf(after), after as T)
  else objects.delete(keyOf(before as KubeObject))
}

function routeReasonOf(cause: CauseStep | undefined): Reasons['joined'] {
  const { before, after } = (cause && writeOf(cause)) ?? {}
  if (cause?.object?.kind === 'Service') {
    const [old, selector] = [before, after].map(
      (one) => (one as Service | undefined)?.spec.selector,
    )
    return before && after && !semanticEqual(old, selector) ? 'selector' : 'service'
  }
  const isRelabelled =
    before && after && !semanticEqual(before.metadata.labels, after.metadata.labels)
  return isRelabelled ? 'labels' : 'readiness'
}
