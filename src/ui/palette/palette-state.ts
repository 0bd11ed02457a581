import { pageStore } from '../base/stores'

interface PaletteState {
  readonly open: boolean
  toggle(): void
  close(): void
}

/** Buffers the keys that the user types while the palette's code is loading on first use. */
let typeAhead = ''

function bufferKey(event: KeyboardEvent): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return
  if (event.key === 'Escape') usePalette.getState().close()
  else if (event.key === 'Backspace') typeAhead = typeAhead.slice(0, -1)
  else if (event.key.length === 1) typeAhead += event.key
  else return
  event.preventDefault()
  event.stopImmediatePropagation()
}

function setBuffering(on: boolean): void {
  typeAhead = ''
  if (on) addEventListener('keydown', bufferKey, true)
  else removeEventListener('keydown', bufferKey, true)
}

export const usePalette = pageStore<PaletteState>((set, get) => ({
  open: false,
  toggle: () => {
    setBuffering(!get().open)
    set(({ open }) => ({ open: !open }))
  },
  close: () => {
    setBuffering(false)
    set({ open: false })
  },
}))

/**
 * Returns the buffered keys and stops buffering, so that the palette's input receives further keys.
 */
export function takeTypeAhead(): string {
  const buffered = typeAhead
  setBuffering(false)
  return buffered
}
