// The three modes of `kubectl debug`. Mirrors `debugByEphemeralContainer`, `debugByCopy` and
// `generateNodeDebugPod` in k8s.io/kubectl.
import type { Container, EphemeralContainer, Node, Pod } from '../../../../api/generated/core-v1'
import { strategicDiff } from '../../../../api/machinery/strategic-diff'
import { resourcePath } from '../../../../api/object'
import { PODS } from '../../../../api/resources'
import type { Task } from '../../../../sim/task'
import type { Call } from '../../call'
import { Failure } from '../../failure'
import { hasContainer } from '../../pods/find-pod'
import { patchLocally, typeOfObject } from '../../writing/local-patch'
import { type DebugStyle, profiled, withContainer } from './profiles'

export interface Debugged {
  readonly pod: Pod
  /**
   * The name of the debug container, or `''` if there is none (`--copy-to` with only
   * `--set-image`).
   */
  readonly container: string
}

/** The container fields from the `--custom` file. Undefined if the flag is not set. */
type Custom = Partial<Container> | undefined

/** Adds an ephemeral debug container to a running pod. */
export function* addGuest(call: Call, pod: Pod, custom: Custom): Task<Debugged> {
  const { flags } = call
  const name = yield* nameFor(call, pod)
  const target = flags.text('target')
  const guest = {
    ...newContainer(call, name),
    ...(target ? { targetContainerName: target } : {}),
  } as EphemeralContainer
  const guests = [...(pod.spec.ephemeralContainers ?? []), guest]
  const whole = { ...pod, spec: { ...pod.spec, ephemeralContainers: guests } }
  const wanted = finished(call, whole, name, 'guest', custom)
  yield* warnOfUser(call, wanted, name)
  const { namespace = '' } = pod.metadata
  const place = { namespace, name: pod.metadata.name, subresource: 'ephemeralcontainers' }
  const changed = yield* call.client.request<Pod>({
    method: 'PATCH',
    path: resourcePath(PODS, place),
    contentType: 'application/strategic-merge-patch+json',
    body: strategicDiff(typeOfObject(pod)!, pod, wanted),
  })
  return { pod: changed, container: name }
}

/**
 * Creates a copy of the pod for `--copy-to`, with a debug container added or an existing container
 * changed.
 */
export function* copyPod(call: Call, pod: Pod, custom: Custom): Task<Debugged> {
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
  const { pod: wanted, container } = yield* withDebugger(call, copy, custom)
  yield* warnOfUser(call, wanted, container)
  const path = resourcePath(PODS, { namespace })
  const made = yield* client.request<Pod>({ method: 'POST', path, body: wanted })
  if (flags.is('replace')) {
    const old = resourcePath(PODS, { namespace, name: pod.metadata.name })
    yield* client.request({ method: 'DELETE', path: old, body: { gracePeriodSeconds: 0 } })
  }
  return { pod: made, container }
}

function* withDebugger(call: Call, copy: Pod, custom: Custom): Task<Debugged> {
  const { flags } = call
  const named = flags.text('container')
  if (named && hasContainer(copy, named)) {
    const changed = withContainer(copy, named, (one) => ({ ...one, ...changesOf(call) }))
    return { pod: finished(call, changed, named, 'copy', custom), container: named }
  }
  if (!flags.text('image')) {
    if (flags.has('set-image')) return { pod: copy, container: '' }
    throw new Failure('you must specify image when creating new container')
  }
  const name = yield* nameFor(call, copy)
  const containers = [...copy.spec.containers, newContainer(call, name)]
  const grown = { ...copy, spec: { ...copy.spec, containers } }
  return { pod: finished(call, grown, name, 'copy', custom), container: name }
}

/** Creates a debug pod that is bound to the node and tolerates all taints. */
export function* createOnNode(call: Call, node: Node, custom: Custom): Task<Debugged> {
  const { client, flags, namespace } = call
  const container = flags.text('container') || 'debugger'
  const name = `node-debugger-${node.metadata.name}-${suffixFor(call)}`
  if (!flags.is('quiet')) {
    const where = `with container ${container} on node ${node.metadata.name}`
    yield* call.print(`Creating debugging pod ${name} ${where}.\n`)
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
  const body = finished(call, pod, container, 'node', custom)
  const path = resourcePath(PODS, { namespace })
  return { pod: yield* client.request<Pod>({ method: 'POST', path, body }), container }
}

/**
 * Applies the `--profile` profile to the pod, and then the `--custom` fields to its debug
 * container.
 */
function finished(
  { flags }: Call,
  pod: Pod,
  container: string,
  style: DebugStyle,
  custom: Custom,
): Pod {
  const kept = {
    labels: flags.is('keep-labels'),
    annotations: flags.is('keep-annotations'),
    livenessProbe: flags.is('keep-liveness'),
    readinessProbe: flags.is('keep-readiness'),
    startupProbe: flags.is('keep-startup'),
    initContainers: flags.is('keep-init-containers'),
  }
  const whole = profiled(pod, { profile: flags.text('profile'), style, container, kept })
  if (!custom) return whole
  const field = style === 'guest' ? 'ephemeralContainers' : 'containers'
  const patch = { spec: { [field]: [{ ...custom, name: container }] } }
  return patchLocally('strategic', whole, patch)
}

function newContainer(call: Call, name: string): Container {
  return { name, terminationMessagePolicy: 'File', ...changesOf(call) } as Container
}

/**
 * Returns the container fields that the command line sets: command or args, env, image, pull
 * policy, stdin and tty.
 */
function changesOf({ flags, args }: Call): Partial<Container> {
  const words = flags.dash === undefined ? [] : args.slice(flags.dash)
  const env = flags.list('env').map((pair) => {
    const at = pair.indexOf('=')
    return { name: pair.slice(0, at), value: pair.slice(at + 1) }
  })
  const said = flags.is('arguments-only') ? { args: words } : { command: words }
  return {
    ...(words.length > 0 ? { args: undefined, ...said } : {}),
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
function* nameFor(call: Call, pod: Pod): Task<string> {
  const { flags } = call
  if (flags.text('container')) return flags.text('container')
  let name = ''
  while (name === '' || hasContainer(pod, name)) name = `debugger-${suffixFor(call)}`
  if (!flags.is('quiet')) yield* call.print(`Defaulting debug container name to ${name}.\n`)
  return name
}

const letters = 'bcdfghjklmnpqrstvwxz2456789'
const suffixFor = ({ env }: Call) =>
  Array.from({ length: 5 }, () => letters[env.random(letters.length)]).join('')

/**
 * Warns if the debug container gets extra privileges in a pod that runs as a non-root user, where
 * added capabilities may have no effect.
 */
function* warnOfUser(call: Call, { spec }: Pod, name: string): Task<void> {
  const all: readonly Container[] = [...spec.containers, ...(spec.ephemeralContainers ?? [])]
  const { securityContext } = all.find((one) => one.name === name) ?? {}
  const { runAsUser, privileged, capabilities } = securityContext ?? {}
  const mayMore = privileged === true || (capabilities?.add ?? []).length > 0
  if (!spec.securityContext?.runAsUser || runAsUser === 0 || !mayMore) return
  yield* call.printError(
    'Warning: Non-root user is configured for the entire target Pod, and some capabilities granted by debug profile may not work. Please consider using "--custom" with a custom profile that specifies "securityContext.runAsUser: 0".',
  )
}
