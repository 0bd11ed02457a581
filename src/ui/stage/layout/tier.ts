// Describes a tier, the machines of one role, in a layout that shows only a focus such as a lesson step's objects.

import type { Rect } from '../../base/rect'
import type { ComponentId } from '../../kinds/machine/component-catalog'

export type ComponentRows = readonly (readonly ComponentId[])[]

export type TierRole = 'master' | 'etcd' | 'worker'

/** The machines of one role. Their cards have the same rows, so that they can be compared. */
export interface Tier {
  readonly role: TierRole
  readonly ids: readonly string[]
  /** The machines that are in focus or have a fault. They aren't collapsed with the healthy ones. */
  readonly marked: readonly string[]
  /** Which machines get a card: all, only those in `marked`, or none. None does if the tier has nothing to show. */
  readonly form: 'all' | 'marked' | 'none'
  readonly components: readonly ComponentId[]
  /** The components that are in focus or stopped, which stay when the cards drop the others to save room. */
  readonly kept: readonly ComponentId[]
  /** Equal to `kept` if anything is in focus, else empty. Unless it is empty, cards show component states as text. */
  readonly named: readonly ComponentId[]
  /** The number of text lines for a machine's taints, labels, size and operating system. */
  readonly traitLines: number
  readonly hasPods: boolean
}

export interface PlacedTier extends Tier {
  readonly rows: ComponentRows
  /** The distance from one row of components to the next. */
  readonly pitch: number
  /** The machines without a card. */
  readonly folded: readonly string[]
  /** The bar that replaces the machines without a card, such as "3 workers, healthy". Undefined if there is none. */
  readonly line: Rect | undefined
}
