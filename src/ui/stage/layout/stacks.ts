import type { StagePod } from '../pods/pod-index'

/** The content of one cell: a single pod, or a stack (several pods shown as a count). */
export interface CellItem {
  /** The pod's `namespace/name`, or `stack:…` for several pods shown as a count. */
  readonly id: string
  readonly pods: readonly StagePod[]
  /**
   * The name of the owner of a stack's pods, or '' for the overflow stack. Undefined for a single
   * pod.
   */
  readonly name?: string
}

interface Group {
  readonly name: string
  readonly id: string
  readonly pods: StagePod[]
}

/**
 * Fits pods into `capacity` cells by stacking pods of the same owner and revision, largest groups
 * first. Pods that still don't fit go into one overflow stack. A group that is already stacked
 * stays stacked until a cell is spare.
 */
export function stackPods(
  pods: readonly StagePod[],
  capacity: number,
  previousStacks: ReadonlySet<string>,
): readonly CellItem[] {
  const spare = previousStacks.size > 0 ? 1 : 0
  if (pods.length + spare <= capacity || pods.length <= 1) return pods.map(single)
  const groups = groupsOf(pods).sort((a, b) => compareGroups(a, b, previousStacks))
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
  const fitting = items.slice(0, Math.max(0, capacity - 1))
  const overflow = items.slice(fitting.length).flatMap((item) => item.pods)
  return [...fitting, { id: `stack:${pods[0]!.location}:`, pods: overflow, name: '' }]
}

function single(pod: StagePod): CellItem {
  return { id: pod.key, pods: [pod] }
}

function groupsOf(pods: readonly StagePod[]): Group[] {
  const groups = new Map<string, Group>()
  for (const pod of pods) {
    const { location, owner, ownerName, revision } = pod
    const id = `stack:${location}:${owner}${revision ? ` ${revision.text}` : ''}`
    const group = groups.get(id)
    if (group) group.pods.push(pod)
    else groups.set(id, { id, name: ownerName, pods: [pod] })
  }
  return [...groups.values()]
}

function compareGroups(a: Group, b: Group, previousStacks: ReadonlySet<string>): number {
  const byPrevious = Number(previousStacks.has(b.id)) - Number(previousStacks.has(a.id))
  return byPrevious || b.pods.length - a.pods.length || (a.id < b.id ? -1 : 1)
}
