import type { BoardPod } from '../pods/pod-board'

/** The content of one cell: a single pod, or a stack (several pods shown as a count). */
export interface CellItem {
  /** The pod's key, or `stack:…` for a stack. */
  readonly id: string
  readonly pods: readonly BoardPod[]
  /**
   * The name of the owner of a stack's pods, or '' for the overflow stack. Undefined for a single
   * pod.
   */
  readonly name?: string
}

interface Group {
  readonly name: string
  readonly id: string
  readonly pods: BoardPod[]
}

/**
 * Fits pods into `capacity` cells by stacking pods of the same owner and revision, largest groups
 * first. Pods that still don't fit go into one overflow stack. A group that is already stacked
 * stays stacked until a cell is spare.
 */
export function stackUp(
  pods: readonly BoardPod[],
  capacity: number,
  before: ReadonlySet<string>,
): readonly CellItem[] {
  const spare = before.size > 0 ? 1 : 0
  if (pods.length + spare <= capacity || pods.length <= 1) return pods.map(single)
  const groups = groupsOf(pods).sort((a, b) => order(a, b, before))
  let cells = pods.length
  const stacked = new Set<Group>()
  for (const group of groups) {
    if (group.pods.length < 2) continue
    if (cells + spare <= capacity) break
    stacked.add(group)
    cells -= group.pods.length - 1
  }
  const items: CellItem[] = []
  for (const group of groups) {
    if (stacked.has(group)) items.push({ id: group.id, pods: group.pods, name: group.name })
    else for (const pod of group.pods) items.push(single(pod))
  }
  if (items.length <= capacity) return items
  const kept = items.slice(0, Math.max(0, capacity - 1))
  const rest = items.slice(kept.length).flatMap((item) => item.pods)
  return [...kept, { id: `stack:${pods[0]!.place}:`, pods: rest, name: '' }]
}

function single(pod: BoardPod): CellItem {
  return { id: pod.key, pods: [pod] }
}

function groupsOf(pods: readonly BoardPod[]): Group[] {
  const groups = new Map<string, Group>()
  for (const pod of pods) {
    const { place, owner, ownerName, revision } = pod
    const id = `stack:${place}:${owner}${revision ? ` ${revision.text}` : ''}`
    const group = groups.get(id)
    if (group) group.pods.push(pod)
    else groups.set(id, { id, name: ownerName, pods: [pod] })
  }
  return [...groups.values()]
}

function order(a: Group, b: Group, before: ReadonlySet<string>): number {
  const was = Number(before.has(b.id)) - Number(before.has(a.id))
  return was || b.pods.length - a.pods.length || (a.id < b.id ? -1 : 1)
}
