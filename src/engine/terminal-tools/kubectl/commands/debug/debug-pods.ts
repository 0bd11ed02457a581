// The three modes of `kubectl debug`. Mirrors `debugByEphemeralContainer`, `debugByCopy` and
// `generateNodeDebugPod` in k8s.io/kubectl.
import type { Container, EphemeralContainer, Node, Pod } from '../../../../api/generated/core-v1'
import { resourcePath } from '../../../../api/object'
import { strategicDiff } from '../../../../api/patch/strategic-diff'
import { PODS } from '../../../../api/resources'
import type { Task } from '../../../../sim/task'
import { CliFailure } from '../../../cobra/failure'
import type { Call } from '../../call'
import { hasContainer } from '../../pods/find-pod'
import { patchLocally, typeOfObject } from '../../writing/local-patch'
import { applyProfile, type DebugStyle, withContainer } from './profiles'

export interface DebugResult {
  readonly pod: Pod
  /**
   * The name of the debug container, or `''` if there is none (`--copy-to` with only
   * `--set-image`).
   */
  readonly container: string
}

/** The container fields from the `--custom` file. Undefined if the flag is not set. */
type CustomProfile = Partial<Container> | undefined

/** Adds an ephemeral debug container to a running pod. */
export function* debugByEphemeralContainer(
  call: Call,
  pod: Pod,
  custom: CustomProfile,
): Task<DebugResult> {
  const { flags } = call
  const name = yield* debugContainerName(call, pod)
  const target = flags.text('target')
  const debugContainer = {
    ...newContainer(call, name),
    ...(target ? { targetContainerName: target } : {}),
  } as EphemeralContainer
  const ephemeralContainers = [...(pod.spec.ephemeralContainers ?? []), debugContainer]
  const extendedPod = { ...pod, spec: { ...pod.spec, ephemeralContainers } }
  const desired = applyProfiles(call, extendedPod, name, 'guest', custom)
  yield* warnIfNonRoot(call, desired, name)
  const { namespace = '' } = pod.metadata
  const location = { namespace, name: pod.metadata.name, subresource: 'ephemeralcontainers' }
  const changed = yield* call.client.request<Pod>({
    method: 'PATCH',
    path: resourcePath(PODS, location),
    contentType: 'application/strategic-merge-patch+json',
    body: strategicDiff(typeOfObject(pod)!, pod, desired),
  })
  return { pod: changed, container: name }
}

/**
 * Creates a copy of the pod for `--copy-to`, with a debug container added or an existing container
 * changed.
 */
export function* debugByCopy(call: Call, pod: Pod, custom: CustomProfile): Task<DebugResult> {
  const { flags, client } = call
  const { namespace = '', labels, annotations } = pod.metadata
  const { ephemeralContainers: _, nodeName, ...spec } = pod.spec
  const images = flags.pairs('set-image')
  const copy: Pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: flags.text('copy-to'),
      namespace,
      ...(annotations ? { annotations } : {}),
      ...(labels ? { labels } : {}),
    },
    spec: {
      ...spec,
      ...(flags.has('share-processes')
        ? { shareProcessNamespace: flags.is('share-processes') }
        : {}),
      ...(flags.is('same-node') && nodeName ? { nodeName } : {}),
      containers: spec.containers.map((container) => {
        const image = images.get(container.name) ?? images.get('*')
        return image ? { ...container, image } : container
      }),
    },
    status: {},
  }
  const { pod: desired, container } = yield* withDebugContainer(call, copy, custom)
  yield* warnIfNonRoot(call, desired, container)
  const path = resourcePath(PODS, { namespace })
  const created = yield* client.request<Pod>({ method: 'POST', path, body: desired })
  if (flags.is('replace')) {
    const originalPath = resourcePath(PODS, { namespace, name: pod.metadata.name })
    yield* client.request({ method: 'DELETE', path: originalPath, body: { gracePeriodSeconds: 0 } })
  }
  return { pod: created, container }
}

function* withDebugContainer(call: Call, copy: Pod, custom: CustomProfile): Task<DebugResult> {
  const { flags } = call
  const containerName = flags.text('container')
  if (containerName && hasContainer(copy, containerName)) {
    const changed = withContainer(copy, containerName, (container) => ({
      ...container,
      ...containerFieldsFromFlags(call),
    }))
    return {
      pod: applyProfiles(call, changed, containerName, 'copy', custom),
      container: containerName,
    }
  }
  if (!flags.text('image')) {
    if (flags.has('set-image')) return { pod: copy, container: '' }
    throw new CliFailure('you must specify image when creating new container')
  }
  const name = yield* debugContainerName(call, copy)
  const containers = [...copy.spec.containers, newContainer(call, name)]
  const extendedPod = { ...copy, spec: { ...copy.spec, containers } }
  return { pod: applyProfiles(call, extendedPod, name, 'copy', custom), container: name }
}

/** Creates a debug pod that is bound to the node and tolerates all taints. */
export function* debugNode(call: Call, node: Node, custom: CustomProfile): Task<DebugResult> {
  const { client, flags, namespace } = call
  const container = flags.text('container') || 'debugger'
  const name = `node-debugger-${node.metadata.name}-${randomNameSuffix(call)}`
  if (!flags.is('quiet')) {
    const details = `with container ${container} on node ${node.metadata.name}`
    yield* call.print(`Creating debugging pod ${name} ${details}.\n`)
  }
  const pod: Pod = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { 'app.kubernetes.io/managed-by': 'kubectl-debug' } },
    spec: {
      containers: [newContainer(call, container)],
      nodeName: node.metadata.name,
      restartPolicy: 'Never',
      tolerations: [{ operator: 'Exists' }],
    },
    status: {},
  }
  const body = applyProfiles(call, pod, container, 'node', custom)
  const path = resourcePath(PODS, { namespace })
  return { pod: yield* client.request<Pod>({ method: 'POST', path, body }), container }
}

/**
 * Applies the `--profile` profile to the pod, and then the `--custom` fields to its debug
 * container.
 */
function applyProfiles(
  { flags }: Call,
  pod: Pod,
  container: string,
  style: DebugStyle,
  custom: CustomProfile,
): Pod {
  const keep = {
    labels: flags.is('keep-labels'),
    annotations: flags.is('keep-annotations'),
    livenessProbe: flags.is('keep-liveness'),
    readinessProbe: flags.is('keep-readiness'),
    startupProbe: flags.is('keep-startup'),
    initContainers: flags.is('keep-init-containers'),
  }
  const profiledPod = applyProfile(pod, { profile: flags.text('profile'), style, container, keep })
  if (!custom) return profiledPod
  const field = style === 'guest' ? 'ephemeralContainers' : 'containers'
  const patch = { spec: { [field]: [{ ...custom, name: container }] } }
  return patchLocally('strategic', profiledPod, patch)
}

function newContainer(call: Call, name: string): Container {
  return { name, terminationMessagePolicy: 'File', ...containerFieldsFromFlags(call) } as Container
}

/**
 * Returns the container fields that the command line sets: command or args, env, image, pull
 * policy, stdin and tty.
 */
function containerFieldsFromFlags({ flags, args }: Call): Partial<Container> {
  const commandArgs = flags.dash === undefined ? [] : args.slice(flags.dash)
  const env = flags.list('env').map((pair) => {
    const index = pair.indexOf('=')
    return { name: pair.slice(0, index), value: pair.slice(index + 1) }
  })
  const commandFields = flags.is('arguments-only')
    ? { args: commandArgs }
    : { command: commandArgs }
  return {
    ...(commandArgs.length > 0 ? { args: undefined, ...commandFields } : {}),
    ...(env.length > 0 ? { env } : {}),
    ...(flags.text('image') ? { image: flags.text('image') } : {}),
    ...(flags.text('image-pull-policy')
      ? { imagePullPolicy: flags.text('image-pull-policy') }
      : {}),
    ...(flags.is('stdin') ? { stdin: true } : {}),
    ...(flags.is('tty') ? { tty: true } : {}),
  } as Partial<Container>
}

/**
 * Returns the debug container's name: `--container` if set, otherwise an unused random name such as
 * `debugger-x7k2p`.
 */
function* debugContainerName(call: Call, pod: Pod): Task<string> {
  const { flags } = call
  if (flags.text('container')) return flags.text('container')
  let name = ''
  while (name === '' || hasContainer(pod, name)) name = `debugger-${randomNameSuffix(call)}`
  if (!flags.is('quiet')) yield* call.print(`Defaulting debug container name to ${name}.\n`)
  return name
}

const suffixAlphabet = 'bcdfghjklmnpqrstvwxz2456789'
const randomNameSuffix = ({ env }: Call) =>
  Array.from({ length: 5 }, () => suffixAlphabet[env.random(suffixAlphabet.length)]).join('')

/**
 * Warns if the debug container gets extra privileges in a pod that runs as a non-root user, where
 * added capabilities may have no effect.
 */
function* warnIfNonRoot(call: Call, { spec }: Pod, name: string): Task<void> {
  const all: readonly Container[] = [...spec.containers, ...(spec.ephemeralContainers ?? [])]
  const { securityContext } = all.find((container) => container.name === name) ?? {}
  const { runAsUser, privileged, capabilities } = securityContext ?? {}
  const hasExtraPrivileges = privileged === true || (capabilities?.add ?? []).length > 0
  if (!spec.securityContext?.runAsUser || runAsUser === 0 || !hasExtraPrivileges) return
  yield* call.printError(
    'Warning: Non-root user is configured for the entire target Pod, and some capabilities granted by debug profile may not work. Please consider using "--custom" with a custom profile that specifies "securityContext.runAsUser: 0".',
  )
}
