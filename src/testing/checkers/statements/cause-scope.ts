// The part of the cluster that a cause is about, as the checks of causes read it.
import type { Container, ContainerStatus, Pod } from '#engine/api/generated/core-v1'
import { type KubeObject, splitKey } from '#engine/api/object'
import { runtimeOf, runtimeUidOf } from '#engine/cluster/observe/inspection'
import type { Cause } from '#engine/lab/diagnosis/causes'
import type { Entry } from '#engine/lab/diagnosis/diagnosis'
import { type Evidence, objectIn } from './evidence'
import { nameOf } from './witness'

/** A check compares a cause's figures with the cluster, and uses none of the diagnosis' code. */
export type CauseCheck<Type extends Cause['type']> = (
  cause: Extract<Cause, { type: Type }>,
  e: Evidence,
  entry: Entry,
) => boolean

export type CauseChecks = { readonly [Type in Cause['type']]?: CauseCheck<Type> }

/** Undefined for an entry of the whole cluster, such as DNS. */
export function namespaceOf({ pod, source, object }: Entry): string | undefined {
  if (pod) return splitKey(pod).namespace
  return object?.namespace || (source?.type === 'object' && source.object.namespace) || undefined
}

function isInScope({ metadata }: KubeObject, entry: Entry): boolean {
  const namespace = namespaceOf(entry)
  return !namespace || !metadata.namespace || metadata.namespace === namespace
}

/** Returns the objects of a kind that are in the entry's namespace, or in none. */
export const listFor = <T extends KubeObject>(e: Evidence, entry: Entry, kind: string): T[] =>
  e.list<T>(kind).filter((object) => isInScope(object, entry))

/** Returns the objects with a name in the entry's namespace, of any kind. */
export const namedFor = (e: Evidence, entry: Entry, name: string): readonly KubeObject[] =>
  [...e.witness.versions.keys()]
    .flatMap((kind) => listFor(e, entry, kind))
    .filter(({ metadata }) => metadata.name === name)

/** Returns the pods that can show an entry's cause. A Job's controller may have deleted them. */
export function podsFor(e: Evidence, entry: Entry): readonly Pod[] {
  const { type, object, pod: key } = entry
  const histories = [...(e.witness.versions.get('Pod')?.values() ?? [])]
  const pods = histories
    .flatMap(([first]) => (first && e.latest<Pod>(nameOf(objectIn(first)))) ?? [])
    .filter((pod) => isInScope(pod, entry))
  if (key) return pods.filter(({ metadata }) => metadata.name === splitKey(key).name)
  return type === 'workload' && object ? pods.filter((pod) => e.belongs(pod, object)) : pods
}

export interface SeenContainer {
  readonly pod: Pod
  readonly spec: Container
  /** Undefined until the kubelet has reported it. */
  readonly status: ContainerStatus | undefined
}

export function containersOf(pod: Pod): readonly SeenContainer[] {
  const { initContainers = [], containers } = pod.spec
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {}
  const statuses = [...initContainerStatuses, ...containerStatuses]
  return [...initContainers, ...containers].map((spec) => ({
    pod,
    spec,
    status: statuses.find(({ name }) => name === spec.name),
  }))
}

/** Returns the containers of `podsFor`, or only those with a name. */
export const containersFor = (e: Evidence, entry: Entry, name?: string): SeenContainer[] =>
  podsFor(e, entry)
    .flatMap(containersOf)
    .filter(({ spec }) => name === undefined || spec.name === name)

/** Undefined if the pod has no machine, or its container runtime is down. */
export function runtimeFor(e: Evidence, pod: Pod): ReturnType<typeof runtimeOf> {
  const machine = e.machine(pod.spec.nodeName)
  return machine && runtimeOf(machine)
}

/** Returns the runs of a container that its runtime still has. */
export const runsOf = (e: Evidence, { pod, spec }: SeenContainer) =>
  runtimeFor(e, pod)
    ?.pod(runtimeUidOf(pod) ?? '')
    .containers.filter(({ config }) => config.name === spec.name) ?? []

interface Ending {
  readonly exitCode: number
  readonly reason?: string | undefined
  readonly message?: string | undefined
}

/** Returns how a container's latest runs have ended, from its status and from its runtime. */
export function endingsOf(e: Evidence, container: SeenContainer): readonly Ending[] {
  const { state, lastState } = container.status ?? {}
  const reported = [state, lastState].flatMap((one) => one?.terminated ?? [])
  return [...reported, ...runsOf(e, container).filter((run) => run.state === 'exited')]
}

/** Returns the logs of a container's runs. Empty if its runtime doesn't have them. */
export const logOf = (e: Evidence, container: SeenContainer): string =>
  runsOf(e, container)
    .flatMap(({ id }) => runtimeFor(e, container.pod)?.logs(id) ?? [])
    .map(({ text }) => text)
    .join('\n')

/** Whether a text has a quotation, which may be shortened with an ellipsis. */
export function hasQuotation(text: string, quotation: string): boolean {
  const squeeze = (words: string) => words.replace(/\s+/g, '')
  return quotation.split('…').every((part) => squeeze(text).includes(squeeze(part)))
}

/** Returns the messages of an object's Events. */
export const messagesAbout = (e: Evidence, { metadata }: KubeObject): readonly string[] =>
  e.witness
    .events()
    .filter(({ involvedObject }) => involvedObject.uid === metadata.uid)
    .map(({ message = '' }) => message)
