// `kubectl top node` and `top pod`. Mirrors `TopNodeOptions.RunTopNode` and
// `TopPodOptions.RunTopPod` in k8s.io/kubectl.
import type { Node } from '../../../../api/generated/core-v1'
import { compareText } from '../../../../api/machinery/go-text'
import {
  compareQuantity,
  mustQuantity,
  quantityMilliValue,
  quantityValue,
} from '../../../../api/machinery/quantity'
import type { Call } from '../../call'
import type { Command } from '../../command'
import { Failure } from '../../failure'
import { interfaceOf } from '../../interface/interface'
import { TabWriter } from '../../printers/tab-writer'
import {
  fetchMetrics,
  type NodeMetrics,
  type PodMetrics,
  parseUsage,
  type ResourceUsage,
  sumUsage,
} from './metrics'

const mebibyte = 2 ** 20

const cpuText = ({ cpu }: ResourceUsage) => `${quantityMilliValue(cpu)}m`
const memoryText = ({ memory }: ResourceUsage) =>
  `${Math.floor(quantityValue(memory) / mebibyte)}Mi`

interface UsageLine {
  readonly key: string
  readonly amounts: ResourceUsage
}

/** Sorts usage lines by name or, with `--sort-by`, by descending CPU or memory usage. */
function sortLines<T extends UsageLine>({ flags }: Call, lines: readonly T[]): readonly T[] {
  const field = flags.text('sort-by')
  return lines.toSorted((a, b) => {
    if (field === '') return compareText(a.key, b.key)
    const usageOf = ({ amounts }: T) => amounts[field as 'cpu' | 'memory']
    return compareQuantity(usageOf(b), usageOf(a))
  })
}

function validateFlags(call: Call, usage: string): void {
  const { flags, args } = call
  if (!['', 'cpu', 'memory'].includes(flags.text('sort-by'))) {
    throw new Failure('--sort-by accepts only cpu or memory')
  }
  if (args.length > 1 || (args.length === 1 && flags.text('selector'))) throw call.usageError(usage)
}

const node: Command = {
  ...interfaceOf('top node'),
  *run(call) {
    validateFlags(call, 'node [NAME | -l label]')
    const { client, flags } = call
    const metrics = yield* fetchMetrics<NodeMetrics>(call, 'nodes')
    const nodes = yield* client.list<Node>(yield* client.resource('nodes'), undefined)
    const lines = metrics.map(({ metadata, usage }) => ({
      key: metadata.name,
      amounts: parseUsage(usage),
    }))
    const rows = sortLines(call, lines).map(({ key, amounts }) => {
      const { status } = nodes.find(({ metadata }) => metadata.name === key) ?? {}
      const all = (flags.is('show-capacity') ? status?.capacity : status?.allocatable) ?? {}
      const formatPercent = (used: number, total: number) => `${Math.floor((used * 100) / total)}%`
      const cpu = quantityMilliValue(mustQuantity(String(all.cpu ?? '0')))
      const memory = quantityValue(mustQuantity(String(all.memory ?? '0')))
      return [
        key,
        cpuText(amounts),
        formatPercent(quantityMilliValue(amounts.cpu), cpu),
        memoryText(amounts),
        formatPercent(quantityValue(amounts.memory), memory),
      ]
    })
    const heading = ['NAME', 'CPU(cores)', 'CPU(%)', 'MEMORY(bytes)', 'MEMORY(%)']
    yield* call.print(new TabWriter().text(flags.is('no-headers') ? rows : [heading, ...rows]))
  },
}

const pod: Command = {
  ...interfaceOf('top pod'),
  *run(call) {
    validateFlags(call, 'pod [NAME | -l label]')
    const { flags } = call
    const withNamespace = flags.is('all-namespaces')
    const perContainer = flags.is('containers')
    const metrics = yield* fetchMetrics<PodMetrics>(call, 'pods')
    const lines = metrics.map(({ metadata: { namespace = '', name }, containers }) => ({
      key: `${namespace}/${name}`,
      namespace,
      name,
      containers,
      amounts: sumUsage(containers.map(({ usage }) => parseUsage(usage))),
    }))
    const rows = sortLines(call, lines).flatMap(({ namespace, name, containers, amounts }) => {
      const start = withNamespace ? [namespace, name] : [name]
      if (!perContainer) return [[...start, cpuText(amounts), memoryText(amounts)]]
      return containers.map((container) => {
        const used = parseUsage(container.usage)
        return [...start, container.name, cpuText(used), memoryText(used)]
      })
    })
    if (rows.length === 0) {
      yield* call.printError(
        withNamespace ? 'No resources found' : `No resources found in ${call.namespace} namespace.`,
      )
      return
    }
    const heading = [
      ...(withNamespace ? ['NAMESPACE'] : []),
      ...(perContainer ? ['POD', 'NAME'] : ['NAME']),
      'CPU(cores)',
      'MEMORY(bytes)',
    ]
    const table = flags.is('no-headers') ? rows : [heading, ...rows]
    if (flags.is('sum')) {
      const empty = heading.slice(0, -2).map(() => '')
      const sum = sumUsage(lines.map(({ amounts }) => amounts))
      table.push([...empty, '________', '________'], [...empty, cpuText(sum), memoryText(sum)])
    }
    yield* call.print(new TabWriter().text(table))
  },
}

export const top: Command = { ...interfaceOf('top'), commands: [node, pod] }
