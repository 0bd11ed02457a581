import type { MouseEvent } from 'react'
import { runStore } from '../../session/owners/stores'
import type { Cell } from '../pods/cell-allocator'

/** The stack whose pod list is open. */
interface OpenStack {
  readonly id: string
  /** The bounding box of the clicked cell, in client coordinates. */
  readonly box: DOMRect
  readonly opener: HTMLElement
}

interface StackState {
  readonly open?: OpenStack
  show(open: OpenStack | undefined): void
}

export const stacksStore = runStore<StackState>((set) => ({
  show: (open) => set({ open }),
}))

/** Returns the props that make a stack's cell focusable and open its pod list on click. */
export function useStackProps({ id }: Cell) {
  const show = stacksStore.use((state) => state.show)
  const expanded = stacksStore.use((state) => state.open?.id === id)
  return {
    id,
    'aria-haspopup': 'dialog' as const,
    'aria-expanded': expanded,
    onClick: (event: MouseEvent<HTMLElement>) => {
      event.stopPropagation()
      const opener = event.currentTarget
      show({ id, box: opener.getBoundingClientRect(), opener })
    },
  }
}
