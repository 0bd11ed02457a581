import type { OwnerTree } from './owner-trees'

/** The position of a pod's cell within its group. */
interface PodSlot {
  readonly group: string
  readonly slot: number
}

export type PodSlots = ReadonlyMap<string, PodSlot>

/**
 * The number of empty slots that a group may keep before its last pods move forward to fill them.
 */
const MAX_EMPTY_SLOTS = 12

/**
 * Assigns a slot to each unstacked pod of a tree. A pod keeps its previous slot, so that no cell
 * moves when a neighbor is deleted. New pods get the first free slot.
 */
export function assignSlots(previous: PodSlots, { branches }: OwnerTree): PodSlots {
  const slots = new Map<string, PodSlot>()
  for (const { group } of branches) {
    const taken = new Set<number>()
    for (const key of group.pods) {
      const old = previous.get(key)
      if (old?.group !== group.id || old.slot >= group.pods.length + MAX_EMPTY_SLOTS) continue
      slots.set(key, old)
      taken.add(old.slot)
    }
    let next = 0
    for (const key of group.pods) {
      if (slots.has(key)) continue
      while (taken.has(next)) next += 1
      slots.set(key, { group: group.id, slot: next })
      next += 1
    }
  }
  return slots
}
