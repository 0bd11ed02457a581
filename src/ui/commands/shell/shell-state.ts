import type { Page } from '../../session/owners/page'
import type { Session } from '../../session/owners/session'
import type { Store } from '../../session/owners/stores'
import { sessionStore } from '../../session/owners/stores'
import { raisePanel } from '../../session/view/panel-order'
import { uiStore } from '../../session/view/ui-state'

/** The container in which a shell runs. */
export interface ShellContainer {
  /** The container's pod, as `namespace/name`. */
  readonly pod: string
  readonly container: string
}

export interface ShellTab {
  /** A unique id for the tab. Opening the same container again starts a new shell with a new id. */
  readonly id: number
  /** The container in which the shell runs. Undefined for the user's simulated computer. */
  readonly target?: ShellContainer
  /** The command line to type at the first prompt. Undefined once it is typed. */
  readonly line?: string | undefined
}

interface ShellState {
  readonly tabs: readonly ShellTab[]
  readonly current: number
  readonly isOpen: boolean
  /** The element that gets keyboard focus back when the terminal is hidden. */
  readonly opener: Element | null
  /** Whether a shell takes the keyboard focus when it is shown. False while a lesson types into it. */
  readonly takesFocus: boolean
  /**
   * Opens a new shell in a container. Without an argument, it selects the first shell on the user's
   * computer, or starts one if there is none.
   */
  open(target?: ShellContainer): void
  /** Starts another shell on the user's computer, and types `line` into it. */
  add(line?: string): void
  /**
   * Shows a shell, or a new one on the user's computer, and leaves the keyboard focus where it is.
   * Returns the id of its tab.
   */
  showWithoutFocus(id?: number): number
  /** Like `showWithoutFocus`, but a hidden terminal stays hidden. */
  selectWithoutShowing(id?: number): number
  /** Returns a tab's `line`, and removes it, so that it is typed only once. */
  takeLine(id: number): string | undefined
  select(id: number): void
  close(id: number): void
  hide(): void
  /** Hides or shows the terminal panel. Starts a shell if there is none. */
  toggle(): void
}

let lastTabId = 0

const currentOpener = (page: Page) =>
  uiStore(page.run).getState().menu?.opener ?? document.activeElement

function raiseWhenShown(store: Store<ShellState>, { page }: Session): void {
  store.subscribe(({ isOpen, current }, before) => {
    if (isOpen && (!before.isOpen || current !== before.current)) raisePanel(page, 'terminal')
  })
}

/** The shells in the terminal panel below the stage. */
export const shellStore = sessionStore<ShellState>((set, get, { page }) => {
  const show = (current: number, takesFocus = true) =>
    set({ current, takesFocus, isOpen: true, opener: currentOpener(page) })
  const addTab = (target?: ShellContainer, line?: string) => {
    lastTabId += 1
    const tab = { id: lastTabId, line, ...(target ? { target } : {}) }
    set({ tabs: [...get().tabs, tab] })
    return tab.id
  }
  return {
    tabs: [],
    current: 0,
    isOpen: false,
    opener: null,
    takesFocus: true,
    open: (target) => {
      const localTab = get().tabs.find((tab) => !tab.target)
      show(target || !localTab ? addTab(target) : localTab.id)
    },
    add: (line) => show(addTab(undefined, line)),
    showWithoutFocus: (id = addTab()) => {
      show(id, false)
      return id
    },
    selectWithoutShowing: (id = addTab()) => {
      set({ current: id, takesFocus: false })
      return id
    },
    takeLine: (id) => {
      const { tabs } = get()
      const line = tabs.find((tab) => tab.id === id)?.line
      if (line)
        set({ tabs: tabs.map((tab) => (tab.id === id ? { ...tab, line: undefined } : tab)) })
      return line
    },
    select: (current) => set({ current, takesFocus: true }),
    close: (id) => {
      const tabs = get().tabs.filter((tab) => tab.id !== id)
      const { current } = get()
      const next = current === id ? (tabs.at(-1)?.id ?? 0) : current
      set({ tabs, current: next, isOpen: tabs.length > 0 })
    },
    hide: () => set({ isOpen: false }),
    toggle: () => {
      const { isOpen, tabs, open } = get()
      if (isOpen) set({ isOpen: false })
      else if (tabs.length > 0) show(get().current)
      else open()
    },
  }
}, raiseWhenShown)
