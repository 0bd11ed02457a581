// Merges the steps that were inferred for a real cluster into the rows of the Explain panel.
import type { Lease } from '../../api/generated/coordination-v1'
import type { Pod } from '../../api/generated/core-v1'
import { controllerOf } from '../../api/object'
import type { Place, StepDetails, StoryRow } from '../../lab/explanations/story'
import { unknownActor } from '../captions/narrator'
import { actorTitle, processPlace } from '../stories/actors'
import { fieldChanges } from '../stories/field-changes'
import { countOf, shortenPodNames } from '../stories/names'
import { type InferredStep, referenceTo, timeOf } from './inferred-step'
import type { ObservationIndex } from './observations'
import { combineScalings } from './write-steps'

/** A row of Explain, with the steps that were merged into it. `InferredStories` assigns its step id later. */
export interface InferredRow extends Omit<StoryRow, 'step'> {
  readonly steps: readonly InferredStep[]
}

/** The most pieces of evidence that a row lists. */
const evidenceMax = 8

/** The controllers that run in kube-controller-manager, as opposed to those of add-ons. */
const builtInController =
  /^(deployment|replicaset|statefulset|daemonset|job|cronjob|endpointslice|node|taint-eviction|(pod-)?garbage-collector)-controller$|^horizontal-pod-autoscaler$/

/** Returns the key by which steps are merged into one row: they differ only in their pod, or repeat each other. */
export function foldKeyOf(step: InferredStep, foldsWorkloads = false): string {
  const { type, actor, variant, object, time, write } = step
  const isPod = object.kind === 'Pod'
  const owner = (isPod || type === 'delete') && controllerOf(object)?.uid
  const group = isPod && foldsWorkloads ? '' : owner || object.metadata.uid
  const occasion = type === 'change' ? (write?.step.id ?? time) : ''
  return [type, actor, variant, object.kind, group, occasion].join(' ')
}

/** Returns one row for each group of steps with the same `foldKeyOf`, in the order of `steps`. */
export function foldRows(steps: readonly InferredStep[], index: ObservationIndex): InferredRow[] {
  const groups = new Map<string, InferredStep[]>()
  // A Node's failure affects the pods of many workloads alike.
  const foldsWorkloads = steps[0]?.object.kind === 'Node'
  for (const step of steps) {
    const key = foldKeyOf(step, foldsWorkloads)
    if (!groups.get(key)?.push(step)) groups.set(key, [step])
  }
  let time = 0
  return [...groups].map(([key, group]) => {
    const lead = group[0] as InferredStep
    const objects = new Set(group.map(({ object }) => object.metadata.uid)).size
    time = Math.max(time, lead.time)
    return {
      key,
      time,
      moment: time,
      actor: subjectOf(lead),
      text: textOf(group, objects),
      count: group.length,
      from: actorPlace(lead, index) ?? objectPlace(lead),
      to: objectPlace(lead),
      object: referenceTo(lead.object),
      steps: group,
    }
  })
}

export function rowDetails({ steps }: InferredRow): StepDetails {
  const { object, write, type } = steps[0] as InferredStep
  const all = steps.slice(0, evidenceMax).flatMap(({ evidence }) => evidence)
  const distinct = new Map(all.map((one) => [`${one.source} ${one.text}`, one]))
  const evidence = [...distinct.values()].slice(0, evidenceMax)
  if (!write || type !== 'change') return { evidence }
  return { evidence, written: fieldChanges(object.kind ?? '', write) }
}

export function subjectOf({ actor, manager }: InferredStep): string {
  if (actor === unknownActor) return manager ? `A client (${manager})` : 'A client'
  return actorTitle(actor)
}

function textOf(steps: readonly InferredStep[], objects: number): string {
  const [{ object, actor, text, plural, replicas }] = steps as readonly [InferredStep]
  const kind = object.kind ?? ''
  if (replicas && steps.length > 1) return `${steps.reduce(combineScalings).text}, step by step.`
  if (plural && objects > 1) return `${plural(countOf(objects, kind))}.`
  const node = actor === 'kubelet' && kind === 'Pod' && (object as Pod).spec.nodeName
  const sentence = `${node ? `on ${node} ` : ''}${shortenPodNames(text)}`
  const first = /[.?!…]”$/.test(sentence) ? sentence : `${sentence}.`
  if (objects === 1) return first
  return `${first} The same happened for ${countOf(objects - 1, kind, 'more')}.`
}

function objectPlace({ object }: InferredStep): Place {
  if (object.kind === 'Node') return { type: 'machine', machine: object.metadata.name }
  return { type: 'object', object: referenceTo(object) }
}

/** Returns where the actor ran: a kubelet's Node, or the Node that has held its leader Lease since before the step. */
function actorPlace(
  { actor, object, time }: InferredStep,
  index: ObservationIndex,
): Place | undefined {
  if (actor === 'kubelet') {
    const node = object.kind === 'Node' ? object.metadata.name : (object as Pod).spec?.nodeName
    return node ? processPlace(node, actor) : undefined
  }
  const name = builtInController.test(actor) ? 'kube-controller-manager' : actor
  const lease = index.find({ kind: 'Lease', namespace: 'kube-system', name }) as Lease | undefined
  const [holder = ''] = lease?.spec?.holderIdentity?.split('_') ?? []
  const isVisible = index.find({ kind: 'Node', namespace: '', name: holder }) !== undefined
  const wasLeader = (timeOf(lease?.spec?.acquireTime) ?? 0) <= time
  return isVisible && wasLeader ? processPlace(holder, name) : undefined
}
