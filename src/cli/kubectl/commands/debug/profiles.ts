import type { Container, Pod, SecurityContext } from '../../../../api/generated/core-v1'
import { Failure } from '../../failure'

/** A guest in a running pod, a copy of a pod, or a pod that sees all of its node. */
export type DebugStyle = 'guest' | 'copy' | 'node'

/** What a copy keeps of its pod: the flags `--keep-labels` and others. */
export interface Kept {
  readonly labels: boolean
  readonly annotations: boolean
  readonly livenessProbe: boolean
  readonly readinessProbe: boolean
  readonly startupProbe: boolean
  readonly initContainers: boolean
}

interface Profile {
  /** What the container for debugging may. */
  readonly rights?: (before: SecurityContext | undefined) => SecurityContext | undefined
  /** The node's folders appear below `/host`. */
  readonly mountsNode?: boolean
  /** The node's own network and processes. */
  readonly joinsNode?: boolean
  /** A copy is made as it is, without labels. */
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

/** What `--profile` names. */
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
  /** The container for debugging. */
  readonly container: string
  readonly kept: Kept
}

/** The pod as a profile wants it. */
export function profiled(pod: Pod, { profile, style, container, kept }: Wish): Pod {
  const { rights, mountsNode, joinsNode, isPlain } = profiles[profile] as Profile
  // The general profile gives a pod on a node no further rights.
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

/** The pod with one of its containers, or guests, changed. */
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
