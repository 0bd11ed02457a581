import { pageStore } from '../base/stores'

interface PaletteState {
  readonly open: boolean
  toggle(): void
  close(): void
}

/** Buffers the keys that the user types while the palette's code is loading on first use. */
let typed = ''

function keep(event: KeyboardEvent): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return
  if (event.key === 'Escape') usePalette.getState().close()
  else if (event.key === 'Backspace') typed = typed.slice(0, -1)
  else if (event.key.length === 1) typed += event.key
  else return
  event.preventDefault()
  event.stopImmediatePropagation()
}

function listen(on: boolean): void {
  typed = ''
  if (on) addEventListener('keydown', keep, true)
  else removeEventListener('keydown', keep, true)
}

export const usePalette = pageStore<PaletteState>((set, get) => ({
  open: false,
  toggle: () => {
    listen(!get().open)
    set(({ open }) => ({ open: !open }))
  },
  close: () => {
    listen(false)
    set({ open: false })
  },
}))

/**
 * Returns the buffered keys and stops buffering, so that the palette's input receives further keys.
 */
export function takeTyped(): string {
  const taken = typed
  listen(false)
  return taken
}
