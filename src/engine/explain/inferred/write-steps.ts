// The creation of an object and the changes of its spec, from its metadata and the watched writes.
import type { Event, Node } from '../../api/generated/core-v1'
import type { ManagedFieldsEntry } from '../../api/generated/meta-v1'
import { semanticEqual } from '../../api/machinery/semantic-equal'
import { controllerOf, type KubeObject } from '../../api/object'
import { imagesOf, shortImage } from '../../lab/explanations/pod-names'
import type { StepEvidence } from '../../lab/explanations/story'
import type { Micros } from '../../sim/time'
import { unknownActor } from '../captions/narrator'
import type { RollingWorkload } from '../captions/workload-progress'
import { eventEvidence, reporterOf, timesOf } from './event-steps'
import { ownsField, replicasOf, specEntries } from './field-managers'
import { floorToSecond, type InferredStep, labelFor, timeOf, timeTolerance } from './inferred-step'
import type { ObservationIndex, ObservedWrite } from './observations'
import { controllerNameOf, isManualRun } from './writers'

/** Matches a ScalingReplicaSet Event. Kubernetes versions have used `to 3`, `to 3 from 2` and `from 2 to 3`. */
const scalingMessage = /Scaled (up|down) replica set (\S+)(?: from (\d+))? to (\d+)(?: from (\d+))?/

export const watchEvidence: StepEvidence = {
  source: 'Watch',
  text: 'This page received the change.',
}

/** Returns the owner's Event of this reason and time that names the object. Undefined if there is none. */
export function ownerEvent(
  object: KubeObject,
  { reason, time }: { readonly reason: string; readonly time: Micros },
  index: ObservationIndex,
): Event | undefined {
  const owner = index.ownerOf(object)
  return (owner ? index.eventsOf(owner) : []).find(
    (event) =>
      event.reason === reason &&
      event.message?.includes(object.metadata.name) &&
      event.message.split(' ').includes(object.metadata.name) &&
      timesOf(event).some((reported) => Math.abs(reported - time) <= timeTolerance),
  )
}

export function creationStep(object: KubeObject, index: ObservationIndex): InferredStep {
  const { creationTimestamp } = object.metadata
  const base = {
    type: 'create',
    object,
    time: timeOf(creationTimestamp) ?? 0,
    text: `created ${labelFor(object)}`,
    plural: (objects: string) => `created ${objects}`,
    write: index.writesOf(object).find(({ before }) => !before),
  } as const
  const stamp = { source: 'metadata.creationTimestamp', text: creationTimestamp ?? '' }
  const owner = controllerOf(object)
  if (!owner || isManualRun(object)) {
    const [first = object] = index.versionsOf(object)
    const entries = specEntries(first).filter(({ time }) => time === creationTimestamp)
    const entry = entries.length === 1 ? entries[0] : undefined
    const evidence = entry ? [stamp, entryEvidence(entry)] : [stamp]
    return { ...base, actor: unknownActor, manager: entry?.manager, evidence }
  }
  const event = ownerEvent(object, { reason: 'SuccessfulCreate', time: base.time }, index)
  const reference = { source: 'Owner reference', text: `${owner.kind} ${owner.name}` }
  const controller = owner.kind === 'Node' ? 'kubelet' : controllerNameOf(owner.kind)
  const evidence = [reference, stamp, ...(event ? [eventEvidence(event)] : [])]
  return { ...base, actor: (event && reporterOf(event)) || controller, evidence }
}

/** Returns the spec changes that the page watched, and each field manager's last change from before the watch began. */
export function changeSteps(object: KubeObject, index: ObservationIndex): InferredStep[] {
  const watched = index.writesOf(object).filter(changesSpec)
  if (object.kind === 'ReplicaSet' && controllerOf(object)?.kind === 'Deployment') {
    return [...watched.flatMap(watchedScaling), ...reportedScalings(object, index)]
  }
  const [first = object] = index.versionsOf(object)
  const created = timeOf(object.metadata.creationTimestamp) ?? 0
  // Controllers also write to pods and Nodes, and `managedFields` doesn't show what they changed.
  const entries = object.kind === 'Pod' || object.kind === 'Node' ? [] : specEntries(first)
  const earlier = entries.flatMap((entry): InferredStep[] => {
    const time = timeOf(entry.time) ?? 0
    const ownsContent = ['spec', 'data', 'endpoints'].some((field) => ownsField(entry, field))
    if (time <= created || !ownsContent) return []
    const [text, evidence] = [`changed ${labelFor(object)}`, [entryEvidence(entry)]]
    return [
      { type: 'change', object, time, actor: unknownActor, manager: entry.manager, text, evidence },
    ]
  })
  return [...earlier, ...watched.flatMap(watchedChange)]
}

function changesSpec({ before, after }: ObservedWrite): boolean {
  return !!before && !!after && !semanticEqual((before as Node).spec, (after as Node).spec)
}

function entryEvidence({
  manager,
  operation,
  subresource,
  time,
}: ManagedFieldsEntry): StepEvidence {
  const text = `${operation}${subresource ? ` of ${subresource}` : ''} by ${manager}`
  return { source: 'metadata.managedFields', text: time ? `${text} at ${time}` : text }
}

function watchedBase(write: ObservedWrite) {
  const { step, entry } = write
  const stamped = timeOf(entry?.time)
  return {
    object: write.after as KubeObject,
    time: stamped ?? floorToSecond(step.time),
    isArrivalTime: stamped === undefined,
    evidence: entry ? [watchEvidence, entryEvidence(entry)] : [watchEvidence],
    write,
  }
}

function watchedChange(write: ObservedWrite): InferredStep[] {
  const { step, entry } = write
  const wording = changeWording(write.before as KubeObject, write.after as KubeObject)
  if (!wording) return []
  return [
    {
      ...watchedBase(write),
      type: 'change',
      actor: step.actor,
      manager: entry?.manager,
      ...wording,
    },
  ]
}

/** The text of a change. `variant` is `replicas` for a scaling, and the taint's effect for a new taint. */
type Wording = Pick<InferredStep, 'text' | 'variant'>

/** Describes a change of a spec. Undefined for a Node, unless it was cordoned, uncordoned, or tainted by a client. */
function changeWording(before: KubeObject, after: KubeObject): Wording | undefined {
  const label = labelFor(after)
  if (after.kind === 'Node') return nodeChangeWording(before as Node, after as Node)
  const [was, is] = [before, after].map((object) => (object as RollingWorkload).spec?.template)
  if (!semanticEqual(was, is)) {
    const [old, images] = [was, is].map((one) => imagesOf(one).map(shortImage).join(' and '))
    if (old !== images) return { text: `set the image of ${label} to ${images}` }
    return { text: `changed the template of ${label}` }
  }
  const [from, to] = [before, after].map(replicasOf)
  if (from === to || from === undefined || to === undefined) return { text: `changed ${label}` }
  return { text: `scaled ${label} from ${from} to ${to}`, variant: 'replicas' }
}

function nodeChangeWording({ spec: was }: Node, { metadata, spec }: Node): Wording | undefined {
  if (!was.unschedulable !== !spec.unschedulable) {
    return { text: `${spec.unschedulable ? 'cordoned' : 'uncordoned'} ${metadata.name}` }
  }
  const added = spec.taints?.find(
    ({ key, effect }) =>
      !/^node\.kubernetes\.io\/(?!out-of-service)/.test(key) &&
      !was.taints?.some((old) => old.key === key && old.effect === effect),
  )
  if (!added) return undefined
  return {
    text: `tainted ${metadata.name} with ${added.key}:${added.effect}`,
    variant: added.effect,
  }
}

function watchedScaling(write: ObservedWrite): InferredStep[] {
  const [from = 1, to = 1] = [write.before, write.after].map(replicasOf)
  if (from === to) return []
  return [{ ...watchedBase(write), ...scaling(write.after as KubeObject, from < to, { from, to }) }]
}

function reportedScalings(set: KubeObject, index: ObservationIndex): InferredStep[] {
  const deployment = index.ownerOf(set)
  const created = timeOf(set.metadata.creationTimestamp) ?? 0
  return (deployment ? index.eventsOf(deployment) : []).flatMap((event) => {
    const [, direction, name, before, to, after] = scalingMessage.exec(event.message ?? '') ?? []
    if (event.reason !== 'ScalingReplicaSet' || name !== set.metadata.name) return []
    const from = before ?? after
    const replicas = { from: from === undefined ? undefined : Number(from), to: Number(to) }
    const base = { ...scaling(set, direction === 'up', replicas), evidence: [eventEvidence(event)] }
    // An Event that combines similar Events has only the last one's message, so only its last timestamp applies.
    const times = timesOf(event).slice(event.message?.startsWith('(combined') ? -1 : 0)
    return times.filter((time) => time >= created).map((time) => ({ ...base, object: set, time }))
  })
}

type Replicas = NonNullable<InferredStep['replicas']>

function scaling(set: KubeObject, isUp: boolean, replicas: Replicas) {
  const type = isUp ? 'scaleUp' : 'scaleDown'
  const text = scalingText(set, type, replicas)
  return { type, actor: 'deployment-controller', text, replicas } as const
}

function scalingText(set: KubeObject, type: string, { from, to }: Replicas): string {
  const range = from === undefined ? `to ${to}` : `from ${from} to ${to}`
  return `scaled ${labelFor(set)} ${type === 'scaleUp' ? 'up' : 'down'} ${range}`
}

/** Returns one step for two resizes of a ReplicaSet in the same direction, with the first one's time. */
export function combineScalings(a: InferredStep, b: InferredStep): InferredStep {
  const [first, last] = a.type === 'scaleUp' ? [Math.min, Math.max] : [Math.max, Math.min]
  const [x, y] = [a.replicas, b.replicas] as [Replicas, Replicas]
  const from = x.from === undefined || y.from === undefined ? x.from : first(x.from, y.from)
  const replicas = { from, to: last(x.to, y.to) }
  return { ...a, replicas, text: scalingText(a.object, a.type, replicas) }
}
