// Asks the engine's evaluation of NetworkPolicies about a call between the app's workloads.
import type { Pod, Service, ServicePort } from '#engine/api/generated/core-v1'
import type { NetworkPolicy, NetworkPolicyPeer } from '#engine/api/generated/networking-v1'
import { type Direction, evaluatePolicies, policyOf } from '#engine/api/networking/network-policies'
import { targetPortOf } from '#engine/api/networking/target-port'
import { keyOf } from '#engine/api/object'
import type { AppIndex } from './app-index'
import type { FileWorkload } from './workload'

/** The pods at one end of a call. `spec` resolves the names of their ports. */
export type PolicyPeer = Pick<FileWorkload, 'name' | 'namespace' | 'labels' | 'selector'> &
  Partial<Pick<FileWorkload, 'spec'>>

export interface PlannedConnection {
  /** Undefined for callers whose pods are unknown, such as visitors from outside the cluster. */
  readonly from: PolicyPeer | undefined
  readonly to: PolicyPeer
  /** The port of the pods, and not that of their Service. */
  readonly port: number
  readonly protocol: string
}

const namespaceLabel = 'kubernetes.io/metadata.name'

/** Returns an item of `from` or `to`, for a policy in the namespace `home`. */
export function peerItem({ namespace, selector }: PolicyPeer, home: string): NetworkPolicyPeer {
  const podSelector = Object.keys(selector).length > 0 ? { matchLabels: selector } : undefined
  if (namespace === home) return { podSelector: podSelector ?? {} }
  const namespaceSelector = { matchLabels: { [namespaceLabel]: namespace } }
  return { namespaceSelector, ...(podSelector && { podSelector }) }
}

const portOfPods = ({ spec }: PolicyPeer, port: ServicePort): number | undefined =>
  targetPortOf({ spec: spec ?? { containers: [] } } as Pod, port)

/** Returns the workloads and target ports that a call to a Service reaches. Without `port`, all its ports count. */
export function connectionsThrough(
  appIndex: AppIndex,
  service: Service,
  {
    from,
    port: called,
  }: { readonly from: PolicyPeer | undefined; readonly port?: number | undefined },
): readonly PlannedConnection[] {
  const { ports = [], clusterIP } = service.spec ?? {}
  // A headless Service doesn't translate ports.
  const used: readonly ServicePort[] =
    called && clusterIP === 'None'
      ? [{ port: called }]
      : ports.filter(({ port }) => port === (called ?? port))
  return appIndex.workloadsOf(service).flatMap((to) =>
    used.flatMap((one) => {
      const port = portOfPods(to, one)
      return port ? { from, to, port, protocol: one.protocol ?? 'TCP' } : []
    }),
  )
}

/** Returns the policies that isolate one end of a connection, and whether one of them allows it. */
export function evaluate(appIndex: AppIndex, connection: PlannedConnection, direction: Direction) {
  const { from, to, port, protocol } = connection
  const [subject, other] = direction === 'ingress' ? [to, from] : [from, to]
  if (!subject) return { policies: [], isAllowed: true }
  const all = appIndex.all<NetworkPolicy>('NetworkPolicy', subject.namespace)
  const resolveNamedPort = (name: string) => portOfPods(to, { port, protocol, targetPort: name })
  const verdict = evaluatePolicies(
    all.map((policy) => policyOf({ ...policy, spec: policy.spec ?? {} })),
    direction,
    {
      subject,
      // A pod's IP isn't known before it runs. In practice, only an `ipBlock` of 0.0.0.0/0 matches this dummy.
      peer: { ip: '0.0.0.1', ...(other && { pod: other }) },
      destination: { port, protocol, resolveNamedPort },
    },
    (name) => ({ ...appIndex.find('Namespace', name)?.metadata.labels, [namespaceLabel]: name }),
  )
  return {
    policies: all.filter((policy) => verdict?.isolatedBy.includes(keyOf(policy))),
    isAllowed: !verdict || verdict.allowedBy !== undefined,
  }
}

/** Whether a policy's `podSelector` has `matchLabels`. Without them, a new rule could open the whole namespace. */
export const selectsByLabel = ({ spec }: NetworkPolicy): boolean =>
  Object.keys(spec?.podSelector?.matchLabels ?? {}).length > 0
