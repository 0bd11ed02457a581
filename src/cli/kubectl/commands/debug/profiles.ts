// The profiles of `kubectl debug --profile`. Mirrors the `ProfileApplier` implementations in
// k8s.io/kubectl.
import type { Container, Pod, SecurityContext } from '../../../../api/generated/core-v1'
import { Failure } from '../../failure'

/**
 * The mode of `kubectl debug`: an ephemeral container in a running pod (`guest`), a copy of a pod
 * (`copy`), or a new pod on a node (`node`).
 */
export type DebugStyle = 'guest' | 'copy' | 'node'

/**
 * Which parts of the original pod a debug copy keeps, from `--keep-labels` and the other `--keep-*`
 * flags.
 */
export interface Kept {
  readonly labels: boolean
  readonly annotations: boolean
  readonly livenessProbe: boolean
  readonly readinessProbe: boolean
  readonly startupProbe: boolean
  readonly initContainers: boolean
}

interface Profile {
  /**
   * Computes the debug container's security context from its existing one; a result of undefined
   * removes it. Without this function the context is left unchanged.
   */
  readonly rights?: (before: SecurityContext | undefined) => SecurityContext | undefined
  /** Whether a node debug pod mounts the node's root file system at `/host`. */
  readonly mountsNode?: boolean
  /** Whether a node debug pod shares the node's network, PID and IPC namespaces. */
  readonly joinsNode?: boolean
  /**
   * Whether a pod copy only loses its labels, ignoring the `--keep-*` flags, as in the legacy
   * profile.
   */
  readonly isPlain?: boolean
}

const withCapabilities =
  (...added: string[]) =>
  (before: SecurityContext | undefined): SecurityContext => {
    const add = [...(before?.capabilities?.add ?? []), ...added]
    return { ...before, capabilities: { ...before?.capabilities, add } }
  }

const restricted: SecurityContext = {
  capabilities: { drop: ['ALL'] },
  runAsNonRoot: true,
  allowPrivilegeEscalation: false,
  seccompProfile: { type: 'RuntimeDefault' },
}

/** The debug profiles, by the name that `--profile` accepts. */
const profiles: { readonly [name: string]: Profile } = {
  legacy: { mountsNode: true, joinsNode: true, isPlain: true },
  general: { mountsNode: true, joinsNode: true, rights: withCapabilities('SYS_PTRACE') },
  baseline: { rights: () => undefined },
  restricted: { rights: () => restricted },
  netadmin: { joinsNode: true, rights: withCapabilities('NET_ADMIN', 'NET_RAW') },
  sysadmin: {
    mountsNode: true,
    joinsNode: true,
    rights: (before) => ({ ...before, privileged: true }),
  },
}

export function requireProfile(name: string): void {
  if (!Object.hasOwn(profiles, name)) throw new Failure(`unknown profile: ${name}`)
}

interface Wish {
  readonly profile: string
  readonly style: DebugStyle
  /** The name of the debug container. */
  readonly container: string
  readonly kept: Kept
}

/** Returns the pod with the debug profile applied. */
export function profiled(pod: Pod, { profile, style, container, kept }: Wish): Pod {
  const { rights, mountsNode, joinsNode, isPlain } = profiles[profile] as Profile
  // The general profile gives a node debug pod no extra capabilities.
  const isGeneralNode = profile === 'general' && style === 'node'
  let changed = rights
    ? withContainer(pod, container, ({ securityContext, ...one }) => {
        const own = isGeneralNode ? undefined : rights(securityContext)
        return own ? { ...one, securityContext: own } : one
      })
    : pod
  if (style === 'copy') return isPlain ? withoutLabels(changed) : stripped(changed, kept)
  if (style === 'node' && mountsNode) changed = withNodeFiles(changed, container)
  if (style !== 'node' || !joinsNode) return changed
  return { ...changed, spec: { ...changed.spec, hostIPC: true, hostNetwork: true, hostPID: true } }
}

/**
 * Returns the pod with `change` applied to the named container, which may be an ephemeral
 * container.
 */
export function withContainer(
  pod: Pod,
  name: string,
  change: (container: Container) => Container,
): Pod {
  const each = <T extends Container>(all: readonly T[]) =>
    all.map((one) => (one.name === name ? (change(one) as T) : one))
  const { containers, ephemeralContainers } = pod.spec
  const guests = ephemeralContainers ? { ephemeralContainers: each(ephemeralContainers) } : {}
  return { ...pod, spec: { ...pod.spec, containers: each(containers), ...guests } }
}

function withoutLabels(pod: Pod): Pod {
  const { labels: _, ...metadata } = pod.metadata
  return { ...pod, metadata }
}

/**
 * Prepares a pod copy: removes the labels, annotations, probes and init containers that the
 * `--keep-*` flags don't keep, and shares the process namespace by default.
 */
function stripped({ metadata, spec, ...pod }: Pod, kept: Kept): Pod {
  const { labels, annotations, ...named } = metadata
  const { initContainers, shareProcessNamespace = true, ...rest } = spec
  const containers = rest.containers.map(
    ({ livenessProbe, readinessProbe, startupProbe, ...container }) => ({
      ...container,
      ...(kept.livenessProbe && livenessProbe ? { livenessProbe } : {}),
      ...(kept.readinessProbe && readinessProbe ? { readinessProbe } : {}),
      ...(kept.startupProbe && startupProbe ? { startupProbe } : {}),
    }),
  )
  return {
    ...pod,
    metadata: {
      ...named,
      ...(kept.labels && labels ? { labels } : {}),
      ...(kept.annotations && annotations ? { annotations } : {}),
    },
    spec: {
      ...rest,
      ...(kept.initContainers && initContainers ? { initContainers } : {}),
      shareProcessNamespace,
      containers,
    },
  }
}

function withNodeFiles(pod: Pod, container: string): Pod {
  const name = 'host-root'
  const { volumes = [] } = pod.spec
  const mounted = withContainer(pod, container, ({ volumeMounts = [], ...one }) => ({
    ...one,
    volumeMounts: [...volumeMounts, { name, mountPath: '/host' }],
  }))
  const spec = { ...mounted.spec, volumes: [...volumes, { name, hostPath: { path: '/' } }] }
  return { ...mounted, spec }
}
