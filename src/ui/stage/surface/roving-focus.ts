import { type FocusEvent, useEffect } from 'react'
import { usePage } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import { runStore } from '../../session/owners/stores'

/**
 * The roving tabindex state of the stage. One item is the tab stop, and the arrow keys change
 * which.
 */
interface RovingState {
  /**
   * The id of the item that had focus last. '' before any item has had focus, and after that item
   * unmounts.
   */
  readonly at: string
  /** The id of a focused item that has unmounted. It may mount again, for example after a zoom. */
  readonly last: string
  /** The id of the initial tab stop, which is also the fallback when the focused item unmounts. */
  readonly home: string
  moveTo(id: string): void
}

export const rovingStore = runStore<RovingState>((set) => ({
  at: '',
  last: '',
  home: '',
  moveTo: (at) => set({ at, last: '' }),
}))

export function setFocusHome(page: Page, home: string): void {
  rovingStore(page.run).setState({ home })
}

/**
 * Returns the id of the stage item to focus: the first that exists of the current item, the item
 * that last had focus, and the initial tab stop.
 */
export function focusTarget({ at, last, home }: RovingState, has: (id: string) => boolean): string {
  return [at, last].find((id) => id !== '' && has(id)) ?? home
}

/**
 * Returns the props that let a stage item take part in the roving tabindex. The surface handles the
 * arrow keys.
 */
export function useRovingProps(id: string) {
  const page = usePage()
  const isTabStop = rovingStore.use(({ at, home }) => (at === '' ? home : at) === id)
  useEffect(
    () => () => {
      if (rovingStore(page.run).getState().at === id)
        rovingStore(page.run).setState({ at: '', last: id })
    },
    [id],
  )
  return {
    'data-subject': id,
    tabIndex: isTabStop ? 0 : -1,
    onFocus: ({ target, currentTarget }: FocusEvent) => {
      if (target === currentTarget) rovingStore(page.run).getState().moveTo(id)
    },
  }
}
