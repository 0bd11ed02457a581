import type { ConfigMap } from '../../../api/generated/core-v1'
import { groupBy } from '../../../std/group-by'
import type { AppGraph, GraphEdge } from './graph'
import type { ObjectIndex } from './object-index'
import { templateOf } from './workloads'

/** The first label of a host name, where one can begin: not in a path or after a dot. */
const HOST = /(?<=^|\/\/|[\s"'=@,])[a-z][a-z0-9-]*(?!\w)/g
/** How much of each value is searched. A ConfigMap can hold a megabyte. */
const VALUE_LENGTH_MAX = 4000

/** Finds the Services that each workload's variables, arguments and ConfigMaps mention. */
export function callHints(
  ids: ReadonlySet<string>,
  edges: readonly GraphEdge[],
  { entries }: ObjectIndex,
): AppGraph['hints'] {
  const edgesFrom = groupBy(edges, ({ from }) => from)
  return [...ids].flatMap((id) => {
    const { object, namespace } = entries.get(id) ?? {}
    const spec = object && templateOf(object)?.spec
    if (!spec) return []
    const settings = [...spec.containers, ...(spec.initContainers ?? [])].flatMap(
      ({ command = [], args = [], env = [] }) => [
        ...command,
        ...args,
        ...env.map(({ value = '' }) => value),
      ],
    )
    const files = (edgesFrom.get(id) ?? []).flatMap(({ to }) => {
      const used = entries.get(to)
      return used?.type === 'ConfigMap' ? Object.values((used.object as ConfigMap)?.data ?? {}) : []
    })
    const hosts = [...settings, ...files].flatMap(
      (text) => text.slice(0, VALUE_LENGTH_MAX).match(HOST) ?? [],
    )
    return [...new Set(hosts)]
      .map((host) => `Service ${namespace}/${host}`)
      .filter((service) => ids.has(service) && !edgesFrom.get(service)?.some(({ to }) => to === id))
      .map((service) => [id, service] as const)
  })
}
