// Reads the Metrics API for `kubectl top`. Mirrors `getMetricsFromMetricsAPI` and
// `getNodeMetricsFromMetricsAPI` in k8s.io/kubectl.
import { addQuantity, mustQuantity, type Quantity } from '../../../../api/machinery/quantity'
import type { KubeObject } from '../../../../api/object'
import type { Task } from '../../../../sim/task'
import type { Call } from '../../call'
import { Failure } from '../../failure'

interface RawUsage {
  readonly cpu?: string
  readonly memory?: string
}

export interface NodeMetrics extends KubeObject {
  readonly usage: RawUsage
}

export interface PodMetrics extends KubeObject {
  readonly containers: readonly { readonly name: string; readonly usage: RawUsage }[]
}

export interface ResourceUsage {
  readonly cpu: Quantity
  readonly memory: Quantity
}

const metricsGroup = 'metrics.k8s.io'
export const zeroUsage: ResourceUsage = { cpu: mustQuantity('0'), memory: mustQuantity('0') }

export const parseUsage = ({ cpu = '0', memory = '0' }: RawUsage): ResourceUsage => ({
  cpu: mustQuantity(cpu),
  memory: mustQuantity(memory),
})

export const sumUsage = (all: readonly ResourceUsage[]): ResourceUsage =>
  all.reduce(
    (sum, { cpu, memory }) => ({
      cpu: addQuantity(sum.cpu, cpu),
      memory: addQuantity(sum.memory, memory),
    }),
    zeroUsage,
  )

/**
 * Fetches node or pod metrics from `metrics.k8s.io`. Throws if the cluster does not serve that API,
 * which is the usual case.
 */
export function* fetchMetrics<T extends KubeObject>(
  call: Call,
  name: 'nodes' | 'pods',
): Task<readonly T[]> {
  const { client, flags, args } = call
  const resources = yield* client.resources()
  const resource = resources.find(
    (apiResource) => apiResource.group === metricsGroup && apiResource.resource === name,
  )
  if (!resource) throw new Failure('Metrics API not available')
  const isClusterWide = name === 'nodes' || flags.is('all-namespaces')
  const namespace = isClusterWide ? undefined : call.namespace
  const [objectName] = args
  if (objectName)
    return [
      yield* client.get<T>(resource, {
        ...(namespace ? { namespace } : {}),
        name: objectName,
      }),
    ]
  const selector = flags.text('selector')
  const query: { readonly [name: string]: string } = selector ? { labelSelector: selector } : {}
  return yield* client.list<T>(resource, namespace, query)
}
