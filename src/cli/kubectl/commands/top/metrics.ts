// Reads the Metrics API for `kubectl top`. Mirrors `getMetricsFromMetricsAPI` and
// `getNodeMetricsFromMetricsAPI` in k8s.io/kubectl.
import { addQuantity, mustQuantity, type Quantity } from '../../../../api/machinery/quantity'
import type { KubeObject } from '../../../../api/object'
import type { Task } from '../../../../sim/task'
import type { Call } from '../../call'
import { Failure } from '../../failure'

interface Usage {
  readonly cpu?: string
  readonly memory?: string
}

export interface NodeMetrics extends KubeObject {
  readonly usage: Usage
}

export interface PodMetrics extends KubeObject {
  readonly containers: readonly { readonly name: string; readonly usage: Usage }[]
}

export interface Amounts {
  readonly cpu: Quantity
  readonly memory: Quantity
}

const group = 'metrics.k8s.io'
export const nothing: Amounts = { cpu: mustQuantity('0'), memory: mustQuantity('0') }

export const amountsOf = ({ cpu = '0', memory = '0' }: Usage): Amounts => ({
  cpu: mustQuantity(cpu),
  memory: mustQuantity(memory),
})

export const sumOf = (all: readonly Amounts[]): Amounts =>
  all.reduce(
    (sum, { cpu, memory }) => ({
      cpu: addQuantity(sum.cpu, cpu),
      memory: addQuantity(sum.memory, memory),
    }),
    nothing,
  )

/**
 * Fetches node or pod metrics from `metrics.k8s.io`. Throws if the cluster does not serve that API,
 * which is the usual case.
 */
export function* metricsOf<T extends KubeObject>(
  call: Call,
  name: 'nodes' | 'pods',
): Task<readonly T[]> {
  const { client, flags, args } = call
  const resources = yield* client.resources()
  const resource = resources.find((one) => one.group === group && one.resource === name)
  if (!resource) throw new Failure('Metrics API not available')
  const isEverywhere = name === 'nodes' || flags.is('all-namespaces')
  const namespace = isEverywhere ? undefined : call.namespace
  const [wanted] = args
  if (wanted)
    return [
      yield* client.get<T>(resource, {
        ...(namespace ? { namespace } : {}),
        name: wanted,
      }),
    ]
  const selector = flags.text('selector')
  const query: { readonly [name: string]: string } = selector ? { labelSelector: selector } : {}
  return yield* client.list<T>(resource, namespace, query)
}
