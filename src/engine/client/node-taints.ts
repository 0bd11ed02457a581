import type { Node, Taint } from '../api/generated/core-v1'
import { NODES } from '../api/resources'
import type { Task } from '../sim/task'
import type { ApiClient } from './api-client'
import type { ApiError, Result } from './request'
import { isConflict, isNotFound } from './result'

const attemptsMax = 5

export const sameTaint = (a: Taint, b: Taint): boolean => a.key === b.key && a.effect === b.effect

export function hasTaint(node: Node, taint: Taint): boolean {
  return (node.spec.taints ?? []).some((other) => sameTaint(other, taint))
}

/**
 * A node's taints after adding and removing some. A taint that is already present stays unchanged.
 * Returns the same list if nothing changes.
 */
export function withTaints(
  taints: readonly Taint[] | undefined,
  add: readonly Taint[],
  remove: readonly Taint[],
): readonly Taint[] {
  const retained = (taints ?? []).filter(
    (taint) => !remove.some((removed) => sameTaint(removed, taint)),
  )
  const added = add.filter((taint) => !retained.some((old) => sameTaint(old, taint)))
  return added.length === 0 && retained.length === (taints ?? []).length
    ? (taints ?? [])
    : [...retained, ...added]
}

interface TaintChange {
  readonly add?: readonly Taint[]
  readonly remove?: readonly Taint[]
  /** The request that writes the new taints. Defaults to a patch. */
  readonly write?: typeof patchTaints
}

function patchTaints(client: ApiClient, node: Node, taints: readonly Taint[]): Task<Result<Node>> {
  const { name, resourceVersion } = node.metadata
  const body = {
    metadata: { resourceVersion },
    spec: { taints: taints.length > 0 ? taints : null },
  }
  return client.patch(NODES, { name }, 'strategic-merge', body)
}

/** Writes taints with an update, for the cluster autoscaler, whose role doesn't permit a patch. */
export const updateTaints: typeof patchTaints = (client, node, taints) => {
  const { taints: _, ...spec } = node.spec
  return client.update(NODES, { ...node, spec: taints.length > 0 ? { ...spec, taints } : spec })
}

/**
 * Adds and removes a node's taints, like the node controller's `SwapNodeControllerTaint`. Starts
 * from the cached Node, and refetches it after a conflict. Undefined on success, or if the Node is
 * deleted.
 */
export function* swapTaints(
  client: ApiClient,
  cached: Node,
  { add = [], remove = [], write = patchTaints }: TaintChange,
): Task<ApiError | undefined> {
  const { name } = cached.metadata
  let node = cached
  for (let attempt = 1; ; attempt++) {
    const old = node.spec.taints ?? []
    const taints = withTaints(old, add, remove)
    if (taints === old || (taints.length === 0 && old.length === 0)) return undefined
    const written = yield* write(client, node, taints)
    if (written.ok || isNotFound(written.error)) return undefined
    if (!isConflict(written.error) || attempt === attemptsMax) return written.error
    const latest = yield* client.get(NODES, { name })
    if (!latest.ok) return isNotFound(latest.error) ? undefined : latest.error
    node = latest.value
  }
}
