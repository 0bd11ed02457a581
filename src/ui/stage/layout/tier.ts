// Describes the machines of one role in a layout that is reduced to a focus.

import type { Rect } from '../../base/rect'
import type { ComponentId } from '../../kinds/machine/component-catalog'

export type ComponentRows = readonly (readonly ComponentId[])[]

export type TierRole = 'master' | 'etcd' | 'worker'

/** The machines of one role. Their cards have the same rows, so that they can be compared. */
export interface Tier {
  readonly role: TierRole
  readonly ids: readonly string[]
  /** The machines that are in focus or have a fault. They are never folded. */
  readonly marked: readonly string[]
  /** Which machines get a card, unless the tier has nothing to show and is folded. */
  readonly form: 'all' | 'marked' | 'none'
  readonly components: readonly ComponentId[]
  /** The components that are in focus or stopped. */
  readonly kept: readonly ComponentId[]
  /** The same under a focus, and otherwise empty. If there are any, states are written out. */
  readonly named: readonly ComponentId[]
  /** The lines for a machine's taints, labels, size and operating system. */
  readonly traitLines: number
  readonly hasPods: boolean
}

export interface PlacedTier extends Tier {
  readonly rows: ComponentRows
  /** The distance from one row of components to the next. */
  readonly pitch: number
  /** The machines without a card. */
  readonly folded: readonly string[]
  /** The line that stands for them. Undefined if there are none, or there is no room. */
  readonly line: Rect | undefined
}
