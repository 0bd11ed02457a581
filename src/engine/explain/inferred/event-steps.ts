// The steps that Events report. Their reasons and messages are those of the upstream components.
import type { Event, Pod } from '../../api/generated/core-v1'
import type { KubeObject } from '../../api/object'
import { shortImage } from '../../lab/explanations/pod-names'
import type { StepEvidence } from '../../lab/explanations/story'
import type { Micros } from '../../sim/time'
import { unknownActor } from '../captions/narrator'
import { shortenMessage } from '../stories/names'
import { type InferredStep, labelFor, timeOf } from './inferred-step'

type Wording = Pick<InferredStep, 'type' | 'text' | 'plural' | 'variant'>

const messageStartLength = 200

/** The Events that get no step, because they repeat another Event, or only confirm a step found elsewhere. */
const skippedReasons: ReadonlySet<string> = new Set([
  'ScalingReplicaSet',
  'SuccessfulCreate',
  'SuccessfulDelete',
  'Created',
  'Completed',
  'TaintManagerEviction',
  'Preempted',
  'Evicted',
  'NodeNotSchedulable',
  'NodeSchedulable',
])

/** After the Event with a failed pull's real error, the kubelet sends a second Event with only this message. */
const repeatedPullError = /^Error: (ErrImagePull|ImagePullBackOff)$/

/** The components that report Events under another name than the one in the simulator's record. */
const actorsByComponent: ReadonlyMap<string, string> = new Map([
  ['default-scheduler', 'kube-scheduler'],
  ['endpoint-slice-controller', 'endpointslice-controller'],
])

export function reporterOf({ reportingComponent, source }: Event): string {
  const component = reportingComponent || source?.component || unknownActor
  return actorsByComponent.get(component) ?? component
}

/** Returns when an Event first happened and, if it was repeated, when it last did. */
export function timesOf(event: Event): readonly Micros[] {
  const first = event.firstTimestamp ?? event.eventTime ?? event.metadata.creationTimestamp
  const last = event.series?.lastObservedTime ?? event.lastTimestamp
  return [...new Set([first, last].flatMap((timestamp) => timeOf(timestamp) ?? []))]
}

export function eventEvidence(event: Event): StepEvidence {
  const { reason, message = '', reportingComponent, source, series, count } = event
  const component = reportingComponent || source?.component
  const times = series?.count ?? count ?? 1
  const details = [component && ` from ${component}`, times > 1 && `, ${times} times`]
  return { source: `Event ${reason}${details.filter(Boolean).join('')}`, text: message }
}

export function quote(message: string): string {
  return `“${shortenMessage(message, messageStartLength)}”`
}

export function eventSteps(object: KubeObject, events: readonly Event[]): InferredStep[] {
  return events.flatMap((event) => {
    const { reason = '', message = '' } = event
    if (skippedReasons.has(reason) || repeatedPullError.test(message)) return []
    const wording = knownWording(object, event) ?? quotedWording(object, event)
    const base = { ...wording, object, actor: reporterOf(event), evidence: [eventEvidence(event)] }
    return timesOf(event).map((time) => ({ ...base, time }))
  })
}

/** Words the binding of a pod that has a node. */
export function bindWording(pod: Pod): Wording {
  const text = `bound ${labelFor(pod)} to ${pod.spec.nodeName}`
  return { type: 'bind', text, plural: (pods) => `chose a node for each of ${pods}` }
}

export function startWording(pod: Pod, container: string | undefined): Wording {
  const isOnly = pod.spec.containers.length === 1 && !pod.spec.initContainers?.length
  const which = isOnly ? 'the container' : container ? `container ${container}` : 'a container'
  const text = `started ${which} of ${labelFor(pod)}`
  return { type: 'start', text, plural: (pods) => `started containers of ${pods}` }
}

/** Words a change of a Node's Ready condition to the given status. */
export function nodeWording(node: KubeObject, status: string): Wording {
  const { name } = node.metadata
  if (status === 'True') return { type: 'ready', text: `reported ${name} as Ready` }
  const text = status === 'False' ? `reported ${name} as NotReady` : `marked ${name} as NotReady`
  return { type: 'notReady', text }
}

/** Undefined if the Event has no sentence of its own. */
function knownWording(object: KubeObject, event: Event): Wording | undefined {
  const { reason, message = '', involvedObject } = event
  if (object.kind === 'Node' && reason === 'NodeReady') return nodeWording(object, 'True')
  if (object.kind === 'Node' && reason === 'NodeNotReady') {
    return nodeWording(object, reporterOf(event) === 'kubelet' ? 'False' : 'Unknown')
  }
  if (object.kind !== 'Pod') return undefined
  const pod = object as Pod
  const [, image] = /^(?:Pulling|Successfully pulled|Container) image "([^"]+)"/.exec(message) ?? []
  const both = (type: Wording['type'], plural: (pods: string) => string): Wording => ({
    type,
    text: plural(labelFor(pod)),
    plural,
  })
  if (reason === 'Scheduled' && pod.spec.nodeName) return bindWording(pod)
  if (reason === 'Started')
    return startWording(pod, /\{(.+)\}/.exec(involvedObject.fieldPath ?? '')?.[1])
  if (reason === 'NodeNotReady') return both('notReady', (pods) => `marked ${pods} as not ready`)
  if (image && (reason === 'Pulling' || reason === 'Pulled')) {
    const pulled = message.includes('already present') ? 'already had' : 'pulled'
    const action = `${reason === 'Pulling' ? 'began to pull' : pulled} ${shortImage(image)}`
    const type = reason === 'Pulling' ? 'pull' : 'pulled'
    return { ...both(type, (pods) => `${action} for ${pods}`), variant: action }
  }
  const isStop = reason === 'Killing' && message.startsWith('Stopping container')
  return isStop ? both('stop', (pods) => `began to stop ${pods}`) : undefined
}

function quotedWording(object: KubeObject, { type, reason, message }: Event): Wording {
  const text = `reported ${reason} for ${labelFor(object)}${message ? `: ${quote(message)}` : ''}`
  if (reason === 'BackOff') return { type: 'backOff', text }
  return { type: type === 'Warning' ? 'warning' : 'report', text, variant: reason }
}
