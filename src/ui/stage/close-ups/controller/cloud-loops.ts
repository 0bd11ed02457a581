// Compares the API's objects with the provider's resources, as the loops of k8s.io/cloud-provider do.
import type { Node, Service } from '#engine/api/generated/core-v1'
import { keyOf } from '#engine/api/object'
import type { LeaseState, ProviderState } from '#engine/lab/state'
import { formatCount } from '../../../base/words'
import type { Loop } from './loops'

interface Facts {
  readonly nodes: readonly Node[]
  readonly services: readonly Service[]
  readonly provider: ProviderState
  /** The machines of an external etcd, which are instances but never Nodes. */
  readonly etcdMachines: readonly string[]
  /** Undefined if no cloud controller manager is active. */
  readonly leader: LeaseState | undefined
  /** False if the provider's own network reaches the pods, so that no route controller runs. */
  readonly needsRoutes: boolean
}

type Side = readonly [noun: string, names: readonly string[]]

const isUninitialized = ({ spec }: Node) =>
  spec.taints?.some(({ key }) => key === 'node.cloudprovider.kubernetes.io/uninitialized')

/** Names an item of the first list that the second lacks: `No instance for worker-1`. Undefined if there is none. */
function describeMissing([, names]: Side, [noun, others]: Side): string | undefined {
  const existing = new Set(others)
  const [first, ...rest] = names.filter((name) => !existing.has(name))
  return first && `No ${noun} for ${first}${rest.length > 0 ? ` and ${rest.length} more` : ''}`
}

function counted([noun, { length }]: Side): [string, string] {
  return [`${length}`, formatCount(length, noun).replace(/^\S+\s/, '')]
}

function compare(wanted: Side, seen: Side, purpose: string) {
  const difference = describeMissing(wanted, seen) ?? describeMissing(seen, wanted)
  const compared = { wanted: counted(wanted), seen: counted(seen), isClosed: !difference }
  return { compared, task: difference ?? purpose }
}

export function cloudLoops({
  nodes,
  services,
  provider,
  etcdMachines,
  leader,
  needsRoutes,
}: Facts): readonly Loop[] {
  const inCloud = nodes.filter((node) => node.spec.providerID || isUninitialized(node))
  const balanced = services.filter(
    ({ spec }) => spec.type === 'LoadBalancer' && !spec.loadBalancerClass,
  )
  const loop = (actor: string, ...flagNames: string[]): Loop => {
    const isOff = flagNames.every((name) => leader?.disabled?.includes(name))
    const stopped = !leader ? 'not running' : isOff ? 'switched off' : undefined
    return { actor, name: '', stopped, sides: ['Kubernetes', 'Provider'] }
  }
  const routeLoop = {
    ...loop('route-controller', 'node-route-controller'),
    ...compare(
      [
        'pod CIDR',
        inCloud.flatMap(({ spec, metadata }) =>
          (spec.podCIDRs ?? []).map((cidr) => `${metadata.name} (${cidr})`),
        ),
      ],
      ['route', provider.routes.map(({ cidr, target }) => `${target} (${cidr})`)],
      "Keeps a route to each Node's range of pod addresses",
    ),
  }
  return [
    {
      ...loop('node-controller', 'cloud-node-controller', 'cloud-node-lifecycle-controller'),
      ...compare(
        ['Node', inCloud.map(({ metadata }) => metadata.name)],
        [
          'instance',
          provider.instances
            .map(({ machine }) => machine)
            .filter((id) => !etcdMachines.includes(id)),
        ],
        'Initializes new Nodes, and deletes a Node whose instance is gone',
      ),
    },
    ...(needsRoutes ? [routeLoop] : []),
    {
      ...loop('service-controller', 'service-lb-controller'),
      ...compare(
        ['Service', balanced.map(keyOf)],
        ['load balancer', provider.balancers.map(({ service }) => service)],
        'Keeps a load balancer for each Service of type LoadBalancer',
      ),
    },
  ]
}
