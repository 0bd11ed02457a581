// Turns what a player observed into lines of text that two clusters can agree on.
import type { Event, Node, Pod } from '#engine/api/generated/core-v1'
import type { EndpointSlice } from '#engine/api/generated/discovery-v1'
import type { KubeObject } from '#engine/api/object'
import { POD_PRINTER } from '#engine/api/tables/pod'
import { containerStatusesOf } from '#engine/api/workloads/pod-containers'
import { faultyNode, stepText, type WorkerObservation, type WorkerScript } from './script'

export interface TimelineLine {
  readonly at: number
  readonly kind: 'state' | 'event' | 'message' | 'output' | 'step'
  /** Such as `pod/web#2`, which is the second pod of the app `web`. */
  readonly subject: string
  readonly text: string
}

type ObjectLine = Omit<TimelineLine, 'at'>

/** What two real clusters would also disagree on. */
const masks: readonly (readonly [RegExp, string])[] = [
  [/\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b|\b[0-9a-f]{32,}\b/g, 'ID'],
  [/\b\d+(\.\d+){3}\b/g, 'IP'],
  [/IP:\d+->/g, 'IP->'],
  [/kube-api-access-\w+/g, 'kube-api-access'],
  [/(Threshold quantity:|available:|was using) \w+/g, '$1 SIZE'],
  [/[ \t]+/g, ' '],
]

export function timelineOf(
  namespace: string,
  script: WorkerScript,
  observations: readonly WorkerObservation[],
): TimelineLine[] {
  const sorted = observations.toSorted((a, b) => a.at - b.at)
  const start = sorted.find((one) => 'step' in one)?.at ?? 0
  const pods = sorted.flatMap((one) =>
    'object' in one && one.object.kind === 'Pod' && one.object.metadata.namespace === namespace
      ? [one.object as Pod]
      : [],
  )
  const { subjects, generatedNames } = namePods(pods)
  const mask = (text: string) =>
    [...generatedNames, ...masks]
      .reduce((masked, [from, to]) => masked.replaceAll(from, to), text)
      .trim()
  const subjectOf = ({ kind, name, uid = '' }: Event['involvedObject']) =>
    kind === 'Node' && name === faultyNode && script.watchesNode ? 'node' : subjects.get(uid)

  const linesOf = (object: KubeObject, isDeleted: boolean): ObjectLine[] => {
    if (object.kind === 'EndpointSlice')
      return object.metadata.namespace === namespace && !isDeleted
        ? [sliceLine(object as EndpointSlice)]
        : []
    const event = object.kind === 'Event' ? (object as Event) : undefined
    const subject = subjectOf(event?.involvedObject ?? { kind: object.kind, ...object.metadata })
    if (!subject || (event && isDeleted)) return []
    if (event)
      return [
        { kind: 'event', subject, text: `${event.type} ${event.reason}: ${event.message ?? ''}` },
      ]
    return object.kind === 'Node'
      ? nodeLines(object as Node)
      : podLines(subject, object as Pod, isDeleted)
  }

  let questions = 0
  return sorted
    .flatMap((one): TimelineLine[] => {
      const at = one.at - start
      if ('object' in one)
        return linesOf(one.object, one.isDeleted).map((line) => ({ ...line, at }))
      const step = { at, kind: 'step', subject: 'step', text: stepText(one.step) } as const
      if (typeof one.step === 'string' || !('ask' in one.step)) return [step]
      return [step, { at, kind: 'output', subject: `ask#${++questions}`, text: one.output }]
    })
    .filter(({ at, kind }) => at >= 0 || kind !== 'event')
    .map((line) => ({ ...line, text: mask(line.text) }))
}

/** Numbers the pods of controllers in the order of their creation. `subjects` is by UID. */
function namePods(pods: readonly Pod[]) {
  const subjects = new Map<string, string>()
  const generatedNames = new Map<string, string>()
  const counts = new Map<string, number>()
  for (const { metadata } of pods) {
    const {
      uid = '',
      name,
      labels = {},
      annotations = {},
      ownerReferences: [owner] = [],
    } = metadata
    if (subjects.has(uid)) continue
    const isGenerated = owner && owner.kind !== 'StatefulSet' && owner.kind !== 'Node'
    const base = isGenerated ? (labels.app ?? owner.name) : name
    counts.set(base, (counts.get(base) ?? 0) + 1)
    const numbered = owner ? `${base}#${counts.get(base)}` : name
    subjects.set(uid, `pod/${numbered}`)
    if (isGenerated) generatedNames.set(name, numbered)
    // A static pod's events don't have the UID of its mirror pod.
    const staticUid = annotations['kubernetes.io/config.mirror']
    if (staticUid) subjects.set(staticUid, `pod/${name}`)
  }
  return { subjects, generatedNames }
}

const joinSet = (...parts: readonly unknown[]) => parts.filter((one) => one || one === 0).join(' ')

/** A pod's state has the columns READY, STATUS and RESTARTS of `kubectl get pods`, and its readiness. */
function podLines(subject: string, pod: Pod, isDeleted: boolean): ObjectLine[] {
  const [, ready, status, restarts] = POD_PRINTER.cells(pod, 0)
  const { conditions = [], reason, message } = pod.status
  const readiness = conditions.find(({ type }) => type === 'Ready')
  const readinessText = readiness?.status === 'True' ? 'Ready' : readiness?.reason
  const state = joinSet(
    ready,
    status,
    `${restarts}`.split(' ')[0],
    readinessText,
    isDeleted && 'deleted',
  )
  const disruption = conditions.find(({ type }) => type === 'DisruptionTarget')
  const messages = [
    joinSet(reason, message),
    disruption && joinSet(disruption.reason, disruption.message),
    disruption && isDeleted && `the first condition is ${conditions[0]?.type}`,
    ...containerStatusesOf(pod).map(({ name, state: { waiting, terminated } = {} }) =>
      terminated
        ? joinSet(name, terminated.reason, terminated.exitCode, terminated.message)
        : waiting?.message && joinSet(name, waiting.reason, waiting.message),
    ),
  ]
  return [
    { kind: 'state', subject, text: state },
    ...messages.flatMap((text): ObjectLine[] => (text ? [{ kind: 'message', subject, text }] : [])),
  ]
}

function nodeLines({ spec, status }: Node): ObjectLine[] {
  const ready = status.conditions?.find(({ type }) => type === 'Ready')
  const taints = (spec.taints ?? []).map(({ key, effect }) => `${key.split('/').at(-1)}:${effect}`)
  return [
    { kind: 'state', subject: 'node', text: joinSet(`Ready=${ready?.status}`, ...taints.sort()) },
    { kind: 'message', subject: 'node', text: joinSet(ready?.reason, ready?.message) },
  ]
}

function sliceLine({ metadata, endpoints }: EndpointSlice): ObjectLine {
  const texts = (endpoints ?? []).map(({ targetRef, conditions = {} }) => {
    const { ready, serving, terminating } = conditions
    const state = joinSet(
      ready ? 'ready' : serving ? 'serving' : 'unready',
      terminating && 'terminating',
    )
    return `${state} ${targetRef?.name}`
  })
  const subject = `service/${metadata.labels?.['kubernetes.io/service-name']}`
  return { kind: 'state', subject, text: texts.sort().join(', ') || 'no endpoints' }
}
