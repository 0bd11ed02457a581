// A Service's `targetPort` that a stand-in doesn't declare. Either port may be the wrong one.
import type { Service } from '../../../api/generated/core-v1'
import { templateOf } from '../../../explain/references/pod-template'
import { standInsOf } from './calls'
import type { GraphNode } from './graph'
import type { Link } from './links'
import { nodeId } from './node-id'
import type { ObjectIndex } from './object-index'

/** Undefined unless the link leads from a Service to a stand-in that declares only other ports. */
export function portWarning({ source, target }: Link, index: ObjectIndex): GraphNode['warning'] {
  const workload = source.type === 'Service' && index.entries.get(nodeId(target))?.object
  if (!workload || standInsOf(workload).length === 0) return undefined
  const { containers = [], initContainers = [] } = templateOf(workload)?.spec ?? {}
  if (containers.some(({ ports }) => !ports?.length)) return undefined
  const declared = [...containers, ...initContainers].flatMap(
    ({ ports }) => ports?.map(({ containerPort }) => containerPort) ?? [],
  )
  const port = (source.object as Service).spec?.ports
    ?.map(({ port, targetPort }) => targetPort || port)
    .find((one) => typeof one === 'number' && !declared.includes(one))
  if (port === undefined) return undefined
  return {
    brief: `Port ${port} or ${declared[0]}?`,
    text: `The targetPort is ${port}, but the containerPort of ${target.name} is ${declared.join(', ')}. Check that your program listens on ${port}. A guessed server listens on both, if it starts after the Service exists.`,
  }
}
