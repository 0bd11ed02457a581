// `kubectl top node` and `top pod`. Mirrors `TopNodeOptions.RunTopNode` and
// `TopPodOptions.RunTopPod` in k8s.io/kubectl.

import { parseTime } from '../../../../api/machinery/time'
import { NODEMETRICS, PODMETRICS } from '../../../../api/metrics'
import { keyOf } from '../../../../api/object'
import { NODES, PODS } from '../../../../api/resources'
import type { Task } from '../../../../sim/task'
import { minutes } from '../../../../sim/time'
import { formatGoDuration } from '../../../../std/go-duration'
import { CliFailure } from '../../../cobra/failure'
import type { Call, Command } from '../../call'
import { interfaceOf } from '../../interface/interface'
import { fetchMetrics, parseSelectors, type Selectors } from './metrics'
import { formatNodeMetrics, formatPodMetrics } from './printer'

/** The age up to which a pod's lack of metrics is normal. */
const metricsCreationDelay = minutes(2)

function validate(call: Call, kind: 'node' | 'pod', query: Selectors): void {
  const { flags, args } = call
  if (args.length > 1) throw call.usageError(`${kind} [NAME | -l label]`)
  if (!['', 'cpu', 'memory'].includes(flags.text('sort-by'))) {
    throw new CliFailure('--sort-by accepts only cpu or memory')
  }
  if (args.length > 0 && Object.keys(query).length > 0) {
    throw new CliFailure(
      `only one of NAME or ${kind === 'node' ? '--' : ''}selector can be provided`,
    )
  }
}

const node: Command = {
  ...interfaceOf('top node'),
  *run(call) {
    const { client, flags, args } = call
    const query = parseSelectors(flags.text('selector'))
    validate(call, 'node', query)
    const metrics = yield* fetchMetrics(call, NODEMETRICS, { query })
    if (metrics.length === 0) throw new CliFailure('metrics not available yet')
    const [name] = args
    const nodes = name
      ? [yield* client.get(NODES, { name })]
      : yield* client.list(NODES, undefined, query)
    yield* call.print(formatNodeMetrics(flags, metrics, nodes))
  },
}

/** Throws if any pod of the command's namespace matches, and so should have had metrics. */
function* verifyEmptyMetrics(call: Call, query: Selectors): Task<void> {
  const pods = yield* call.client.list(PODS, call.namespace, query)
  for (const pod of pods) {
    const age = call.env.now() - (parseTime(pod.metadata.creationTimestamp ?? '') ?? 0)
    if (age <= metricsCreationDelay) continue
    const ageText = formatGoDuration(age * 1000)
    throw new CliFailure(`Metrics not available for pod ${keyOf(pod)}, age: ${ageText}`)
  }
  if (pods.length > 0) throw new CliFailure('metrics not available yet')
}

const pod: Command = {
  ...interfaceOf('top pod'),
  *run(call) {
    const { flags } = call
    const query = parseSelectors(flags.text('selector'), flags.text('field-selector'))
    validate(call, 'pod', query)
    const namespace = flags.is('all-namespaces') ? undefined : call.namespace
    const metrics = yield* fetchMetrics(call, PODMETRICS, { namespace, query })
    if (metrics.length > 0) {
      yield* call.print(formatPodMetrics(flags, metrics))
      return
    }
    yield* verifyEmptyMetrics(call, query)
    yield* call.printError(
      namespace ? `No resources found in ${namespace} namespace.` : 'No resources found',
    )
  },
}

export const top: Command = { ...interfaceOf('top'), commands: [node, pod] }
