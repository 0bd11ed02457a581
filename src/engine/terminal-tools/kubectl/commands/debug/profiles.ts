// The profiles of `kubectl debug --profile`. Mirrors the `ProfileApplier` implementations in
// k8s.io/kubectl.
import type { Container, Pod, SecurityContext } from '../../../../api/generated/core-v1'
import { CliFailure } from '../../../cobra/failure'

/**
 * The mode of `kubectl debug`: an ephemeral container in a running pod (`guest`), a copy of a pod
 * (`copy`), or a new pod on a node (`node`).
 */
export type DebugStyle = 'guest' | 'copy' | 'node'

/**
 * Which parts of the original pod a debug copy keeps, from `--keep-labels` and the other `--keep-*`
 * flags.
 */
export interface KeepFlags {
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
  readonly securityContextFor?: (before: SecurityContext | undefined) => SecurityContext | undefined
  /** Whether a node debug pod mounts the node's root file system at `/host`. */
  readonly mountsHostRoot?: boolean
  /** Whether a node debug pod shares the node's network, PID and IPC namespaces. */
  readonly usesHostNamespaces?: boolean
  /**
   * Whether `debug --copy-to` ignores the `--keep-*` flags and removes only the pod's labels, as
   * the legacy profile does.
   */
  readonly onlyRemovesLabels?: boolean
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
  legacy: { mountsHostRoot: true, usesHostNamespaces: true, onlyRemovesLabels: true },
  general: {
    mountsHostRoot: true,
    usesHostNamespaces: true,
    securityContextFor: withCapabilities('SYS_PTRACE'),
  },
  baseline: { securityContextFor: () => undefined },
  restricted: { securityContextFor: () => restricted },
  netadmin: {
    usesHostNamespaces: true,
    securityContextFor: withCapabilities('NET_ADMIN', 'NET_RAW'),
  },
  sysadmin: {
    mountsHostRoot: true,
    usesHostNamespaces: true,
    securityContextFor: (before) => ({ ...before, privileged: true }),
  },
}

export function requireProfile(name: string): void {
  if (!Object.hasOwn(profiles, name)) throw new CliFailure(`unknown profile: ${name}`)
}

interface ProfileOptions {
  readonly profile: string
  readonly style: DebugStyle
  /** The name of the debug container. */
  readonly container: string
  readonly keep: KeepFlags
}

/** Returns the pod with the debug profile applied. */
export function applyProfile(pod: Pod, { profile, style, container, keep }: ProfileOptions): Pod {
  const { securityContextFor, mountsHostRoot, usesHostNamespaces, onlyRemovesLabels } = profiles[
    profile
  ] as Profile
  // The general profile gives a node debug pod no extra capabilities.
  const isGeneralNode = profile === 'general' && style === 'node'
  let changed = securityContextFor
    ? withContainer(pod, container, ({ securityContext, ...one }) => {
        const context = isGeneralNode ? undefined : securityContextFor(securityContext)
        return context ? { ...one, securityContext: context } : one
      })
    : pod
  if (style === 'copy') return onlyRemovesLabels ? withoutLabels(changed) : stripCopy(changed, keep)
  if (style === 'node' && mountsHostRoot) changed = mountHostRoot(changed, container)
  if (style !== 'node' || !usesHostNamespaces) return changed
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
  const changeAll = <T extends Container>(all: readonly T[]) =>
    all.map((item) => (item.name === name ? (change(item) as T) : item))
  const { containers, ephemeralContainers } = pod.spec
  const ephemeral = ephemeralContainers
    ? { ephemeralContainers: changeAll(ephemeralContainers) }
    : {}
  return { ...pod, spec: { ...pod.spec, containers: changeAll(containers), ...ephemeral } }
}

function withoutLabels(pod: Pod): Pod {
  const { labels: _, ...metadata } = pod.metadata
  return { ...pod, metadata }
}

/**
 * Prepares a pod copy: removes the labels, annotations, probes and init containers that the
 * `--keep-*` flags don't keep, and shares the process namespace by default.
 */
function stripCopy({ metadata, spec, ...pod }: Pod, keep: KeepFlags): Pod {
  const { labels, annotations, ...otherMetadata } = metadata
  const { initContainers, shareProcessNamespace = true, ...rest } = spec
  const containers = rest.containers.map(
    ({ livenessProbe, readinessProbe, startupProbe, ...container }) => ({
      ...container,
      ...(keep.livenessProbe && livenessProbe ? { livenessProbe } : {}),
      ...(keep.readinessProbe && readinessProbe ? { readinessProbe } : {}),
      ...(keep.startupProbe && startupProbe ? { startupProbe } : {}),
    }),
  )
  return {
    ...pod,
    metadata: {
      ...otherMetadata,
      ...(keep.labels && labels ? { labels } : {}),
      ...(keep.annotations && annotations ? { annotations } : {}),
    },
    spec: {
      ...rest,
      ...(keep.initContainers && initContainers ? { initContainers } : {}),
      shareProcessNamespace,
      containers,
    },
  }
}

function mountHostRoot(pod: Pod, container: string): Pod {
  const name = 'host-root'
  const { volumes = [] } = pod.spec
  const mounted = withContainer(pod, container, ({ volumeMounts = [], ...one }) => ({
    ...one,
    volumeMounts: [...volumeMounts, { name, mountPath: '/host' }],
  }))
  const spec = { ...mounted.spec, volumes: [...volumes, { name, hostPath: { path: '/' } }] }
  return { ...mounted, spec }
}
