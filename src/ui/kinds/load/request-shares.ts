import type { Node, Pod } from '#engine/api/generated/core-v1'
import { amountsOf, podRequests } from '../machine/capacity'
import { isSystemNamespace } from '../objects/system-namespaces'
import type { Resource } from './usage'

interface Block {
  readonly key: string
  readonly hue: number
  /** The fraction of the node's allocatable amount. */
  readonly share: number
}

export interface RequestShares {
  /** The system's pods come first, as one block. */
  readonly blocks: readonly Block[]
  readonly share: number
  /** Whether most of the node is requested, and not even the smallest of its user's pods would fit again. */
  readonly isFull: boolean
}

/** Below this share, a node has room for many a pod, even if its own are large. */
const FULL_SHARE_MIN = 0.7
/** With more pods, each color gets one block. */
const BLOCKS_MAX = 24

/** Returns how the pods of a node, which haven't ended, share one of its resources. */
export function requestShares(
  node: Node | undefined,
  pods: readonly { readonly pod: Pod; readonly key: string; readonly hue: number }[],
  resource: Resource,
): RequestShares {
  const total = amountsOf(node?.status?.allocatable)[resource] ?? 0
  const requests = pods
    .map((one) => ({ ...one, amount: podRequests(one.pod)[resource] ?? 0 }))
    .filter(({ amount }) => amount > 0 && total > 0)
  const own = requests.filter(({ pod }) => !isSystemNamespace(pod.metadata.namespace))
  const blocks = new Map<string, Block>()
  for (const { key, hue, amount } of requests.toSorted((a, b) => a.hue - b.hue)) {
    const id = hue === 0 || own.length > BLOCKS_MAX ? `hue ${hue}` : key
    blocks.set(id, { key: id, hue, share: (blocks.get(id)?.share ?? 0) + amount / total })
  }
  const requested = requests.reduce((sum, { amount }) => sum + amount, 0)
  const share = total > 0 ? requested / total : 0
  const isFull =
    share >= FULL_SHARE_MIN &&
    own.length > 0 &&
    own.every(({ amount }) => requested + amount > total)
  return { blocks: [...blocks.values()], share, isFull }
}
