// Finds the pod and the container that `logs`, `exec` or `attach` acts on: kubectl's `GetFirstPod`
// and `FindOrDefaultContainerByName`.
import type { Pod } from '../../../api/generated/core-v1'
import type { LabelSelector } from '../../../api/generated/meta-v1'
import { formatRequirements, selectorRequirements } from '../../../api/machinery/selectors'
import type { KubeObject } from '../../../api/object'
import { PODS } from '../../../api/resources'
import type { Task } from '../../../sim/task'
import { wait } from '../../../sim/task'
import { millis } from '../../../sim/time'
import { CliFailure } from '../../cobra/failure'
import type { Call } from '../call'
import { parseResourceArgs, type Target } from '../select'
import { podOrders } from './pod-order'

const pollInterval = millis(500)

export interface FoundPods {
  /** The matching pods, sorted so that the preferred pod is first. */
  readonly pods: readonly Pod[]
  /** Whether the user named a pod directly, rather than a workload or a Service. */
  readonly isNamed: boolean
}

/**
 * Resolves `web`, `pod/web` or `deploy/web` to pods. For a workload or a Service, waits up to
 * `--pod-running-timeout` for the first pod to exist.
 */
export function* resolvePods(
  call: Call,
  reference: string,
  order: 'logs' | 'attach',
): Task<FoundPods> {
  const [named] = yield* parseResourceArgs(
    call,
    reference.includes('/') ? [reference] : ['pods', reference],
  )
  const target = named as { resource: Target['resource']; names: readonly string[] }
  const name = target.names[0] as string
  const { namespace, client } = call
  const object = yield* client.get(target.resource, { namespace, name })
  if (target.resource.kind === 'Pod') return { pods: [object as Pod], isNamed: true }
  const labelSelector = selectorOf(object, order)
  const deadline = call.env.now() + call.flags.duration('pod-running-timeout')
  for (;;) {
    const pods = yield* client.list<Pod>(PODS, namespace, { labelSelector })
    if (pods.length > 0) return { pods: pods.toSorted(podOrders[order]), isNamed: false }
    if (call.env.now() >= deadline) throw new CliFailure('timed out waiting for the condition')
    yield* wait(call.env.sleep(pollInterval))
  }
}

const labelSelectorKinds = ['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet', 'Job']
const mapSelectorKinds = ['Service', 'ReplicationController']

function selectorOf(object: KubeObject, order: 'logs' | 'attach'): string {
  const { apiVersion = '', kind = '', metadata } = object
  const { selector } = (object as { spec?: { selector?: object } }).spec ?? {}
  const isMapSelector = mapSelectorKinds.includes(kind)
  const type = `*${apiVersion.slice(apiVersion.indexOf('/') + 1)}.${kind}`
  const action = order === 'logs' ? 'get the logs from' : 'attach to'
  if (!isMapSelector && !labelSelectorKinds.includes(kind)) {
    throw new CliFailure(`cannot ${action} ${type}: selector for ${type} not implemented`)
  }
  if (kind === 'Service' && Object.keys(selector ?? {}).length === 0) {
    const reason = `invalid service '${metadata.name}': Service is defined without a selector`
    throw new CliFailure(`cannot ${action} ${type}: ${reason}`)
  }
  const labelSelector = (isMapSelector ? { matchLabels: selector } : selector) as LabelSelector
  const requirements = selectorRequirements(labelSelector)
  return formatRequirements(Array.isArray(requirements) ? requirements : [])
}

/**
 * Returns the container from `-c` or from the default-container annotation, or else the first
 * container. In the last case, prints a notice to stderr if the pod has other containers.
 */
export function* containerOf(call: Call, pod: Pod, isQuiet = false): Task<string> {
  const containerName = call.flags.text('container') || annotatedDefaultContainer(pod)
  return containerName
    ? requireContainer(pod, containerName)
    : yield* firstContainer(call, pod, isQuiet)
}

/** Returns the container that the `default-container` annotation names, or `''`. */
export const annotatedDefaultContainer = ({ metadata }: Pod): string =>
  metadata.annotations?.['kubectl.kubernetes.io/default-container'] ?? ''

export function hasContainer({ spec }: Pod, containerName: string): boolean {
  const { containers, initContainers = [], ephemeralContainers = [] } = spec
  return [...containers, ...initContainers, ...ephemeralContainers].some(
    ({ name }) => name === containerName,
  )
}

/** Returns `containerName` if the pod has that container, and throws otherwise. */
export function requireContainer(pod: Pod, containerName: string): string {
  if (hasContainer(pod, containerName)) return containerName
  throw new CliFailure(
    `container ${containerName} is not valid for pod ${pod.metadata.name} out of: ${formatContainerNames(pod)}`,
  )
}

export function* firstContainer(call: Call, pod: Pod, isQuiet: boolean): Task<string> {
  const { containers, initContainers = [], ephemeralContainers = [] } = pod.spec
  const first = containers[0]?.name ?? ''
  const count = containers.length + initContainers.length + ephemeralContainers.length
  if (count > 1 && !isQuiet) {
    yield* call.printError(`Defaulted container "${first}" out of: ${formatContainerNames(pod)}`)
  }
  return first
}

function formatContainerNames({ spec }: Pod): string {
  const { containers, initContainers = [], ephemeralContainers = [] } = spec
  return [
    ...containers.map(({ name }) => name),
    ...ephemeralContainers.map(({ name }) => `${name} (ephem)`),
    ...initContainers.map(({ name }) => `${name} (init)`),
  ].join(', ')
}
