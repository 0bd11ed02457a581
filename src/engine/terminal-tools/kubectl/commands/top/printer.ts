// Formats the tables of `kubectl top`: kubectl's `TopCmdPrinter` and its sorters.
import type { Node } from '../../../../api/generated/core-v1'
import {
  addQuantity,
  mustQuantity,
  parseQuantity,
  type Quantity,
  quantityMilliValue,
  quantityValue,
} from '../../../../api/machinery/quantity'
import type { NodeMetrics, PodMetrics } from '../../../../api/metrics'
import { compareText } from '../../../../std/go-text'
import type { Call } from '../../call'
import { TabWriter } from '../../printers/tab-writer'

type Flags = Call['flags']
type Row = readonly string[]
type Usage = { readonly [resource: string]: string | number | undefined }

/** Something that gets a line, with the usage of its parts. */
interface Consumer {
  readonly name: string
  readonly namespace?: string | undefined
  readonly usages: readonly Usage[]
}

const mebibyte = 2 ** 20
const unknown = '<unknown>'
const zero = mustQuantity(0)

const resourcesOf = (flags: Flags): readonly string[] =>
  flags.is('show-swap') ? ['cpu', 'memory', 'swap'] : ['cpu', 'memory']

const unitColumn = (resource: string): string =>
  `${resource.toUpperCase()}(${resource === 'cpu' ? 'cores' : 'bytes'})`

function total(usages: readonly Usage[], resource: string): Quantity {
  return usages.reduce((sum, usage) => {
    const parsed = parseQuantity(usage[resource] ?? 0)
    return parsed.ok ? addQuantity(sum, parsed.quantity) : sum
  }, zero)
}

function formatUsage(usages: readonly Usage[], resource: string): string {
  const quantity = total(usages, resource)
  if (resource === 'cpu') return `${quantityMilliValue(quantity)}m`
  return `${Math.floor(quantityValue(quantity) / mebibyte)}Mi`
}

/** Sorts by namespace and name or, with `--sort-by`, by descending CPU or memory usage. */
function sorted<T extends Consumer>(flags: Flags, consumers: readonly T[]): readonly T[] {
  const resource = flags.text('sort-by')
  const amountOf = ({ usages }: T) => (resource ? quantityMilliValue(total(usages, resource)) : 0)
  return consumers
    .map((consumer) => ({ consumer, amount: amountOf(consumer) }))
    .sort(
      ({ consumer: a, amount }, { consumer: b, amount: other }) =>
        other - amount ||
        compareText(a.namespace ?? '', b.namespace ?? '') ||
        compareText(a.name, b.name),
    )
    .map(({ consumer }) => consumer)
}

/** Upstream ends every cell with a tab, so the last column is padded too. */
function formatTable(flags: Flags, heading: Row, rows: readonly Row[]): string {
  const lines = flags.is('no-headers') ? rows : [heading, ...rows]
  return new TabWriter().text(lines.map((cells) => [...cells, '']))
}

function nodeCells(flags: Flags, { usages }: Consumer, node: Node | undefined): Row {
  const { capacity, allocatable, nodeInfo } = node?.status ?? {}
  const swap = nodeInfo?.swap?.capacity
  const available: Usage = { ...(flags.is('show-capacity') ? capacity : allocatable), swap }
  return resourcesOf(flags).flatMap((resource) => {
    if (resource === 'swap' && swap === undefined) return [unknown, unknown]
    const used = quantityMilliValue(total(usages, resource))
    const all = quantityMilliValue(total([available], resource))
    return [formatUsage(usages, resource), `${all > 0 ? Math.floor((used / all) * 100) : 0}%`]
  })
}

/** Nodes without metrics, such as those that are down, come last. */
export function formatNodeMetrics(
  flags: Flags,
  metrics: readonly NodeMetrics[],
  nodes: readonly Node[],
): string {
  const resources = resourcesOf(flags)
  const unmeasured = new Map(nodes.map((node) => [node.metadata.name, node]))
  const consumers = metrics.map(({ metadata, usage }) => ({
    name: metadata.name,
    usages: [{ ...usage }],
  }))
  const rows = sorted(flags, consumers).map((consumer) => {
    const cells = nodeCells(flags, consumer, unmeasured.get(consumer.name))
    unmeasured.delete(consumer.name)
    return [consumer.name, ...cells]
  })
  for (const name of unmeasured.keys()) {
    rows.push([name, ...resources.flatMap(() => [unknown, unknown])])
  }
  const columns = resources.flatMap((name) => [unitColumn(name), `${name.toUpperCase()}(%)`])
  return formatTable(flags, ['NAME', ...columns], rows)
}

export function formatPodMetrics(flags: Flags, metrics: readonly PodMetrics[]): string {
  const resources = resourcesOf(flags)
  const hasNamespace = flags.is('all-namespaces')
  const cells = (usages: readonly Usage[]) => resources.map((name) => formatUsage(usages, name))
  const pods = metrics.map(({ metadata: { name, namespace }, containers = [] }) => {
    const parts = containers.map(({ name, usage }) => ({ name, usages: [{ ...usage }] }))
    return { name, namespace, parts, usages: parts.flatMap(({ usages }) => usages) }
  })
  const rows = sorted(flags, pods).flatMap(({ name, namespace = '', parts, usages }): Row[] => {
    const start = hasNamespace ? [namespace, name] : [name]
    if (!flags.is('containers')) return [[...start, ...cells(usages)]]
    return sorted(flags, parts).map((part) => [...start, part.name, ...cells(part.usages)])
  })
  const prefix = [
    ...(hasNamespace ? ['NAMESPACE'] : []),
    ...(flags.is('containers') ? ['POD'] : []),
  ]
  const heading = [...prefix, 'NAME', ...resources.map(unitColumn)]
  if (flags.is('sum')) {
    // Upstream counts the prefix columns only while it prints their headers.
    const width = heading.length - (flags.is('no-headers') ? prefix.length : 0)
    const indent = Array<string>(width - 2).fill('')
    const sum = cells(pods.flatMap(({ usages }) => usages))
    rows.push([...indent, '________', '________'], [...indent, ...sum])
  }
  return formatTable(flags, heading, rows)
}
