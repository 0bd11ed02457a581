// Explains a node's pressure conditions, a pod's eviction and a resize that waits.
import type { Node, Pod } from '#engine/api/generated/core-v1'
import { trueCondition, withReason } from '../objects/conditions'

/** A pressure condition that is True. */
export interface Pressure {
  /** The condition's type without `Pressure`. */
  readonly resource: 'Memory' | 'Disk' | 'PID'
  /** What the condition means for pods, in a sentence. */
  readonly text: string
}

const SHORTAGES = { Memory: 'memory is', Disk: 'disk space is', PID: 'PIDs are' } as const

/** Returns a Node's first pressure condition. Undefined if it has none. */
export function pressureOf(node: Node | undefined): Pressure | undefined {
  const condition = node?.status?.conditions?.find(
    ({ type, status }) => status === 'True' && type.endsWith('Pressure'),
  )
  const resource = condition?.type.slice(0, -'Pressure'.length) as Pressure['resource'] | undefined
  if (!resource || !Object.hasOwn(SHORTAGES, resource)) return undefined
  const text = `The kubelet evicts pods while ${SHORTAGES[resource]} low, and the scheduler avoids the node.`
  return { resource, text }
}

/** A resize that the kubelet hasn't accepted. */
export interface PendingResize {
  /** A label for the pod's cell, such as `resize deferred`. */
  readonly label: string
  readonly text: string
  /** What the kubelet does next, in a sentence. */
  readonly next: string
}

/** Undefined unless the pod has the condition PodResizePending. */
export function pendingResizeOf(pod: Pod): PendingResize | undefined {
  const condition = trueCondition(pod, 'PodResizePending')
  if (!condition) return undefined
  const isDeferred = condition.reason === 'Deferred'
  const [label, problem, next] = isDeferred
    ? [
        'resize deferred',
        'Its resize is Deferred',
        'The kubelet retries the resize when the node has room.',
      ]
    : ['resize infeasible', 'Its resize is Infeasible', "The kubelet won't retry the resize."]
  const why = withReason(problem, { message: condition.message })
  return { label, text: `${why} The pod keeps its old resources.`, next }
}
