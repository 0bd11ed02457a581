import { pageStore } from '../session/owners/stores'

interface PaletteState {
  readonly open: boolean
  toggle(): void
  close(): void
  /** Returns the buffered keys and stops buffering, so that the palette's input receives further keys. */
  takeTypeAhead(): string
}

export const paletteStore = pageStore<PaletteState>((set, get) => {
  /** Buffers the keys that the user types while the palette's code is loading on first use. */
  let typeAhead = ''
  const bufferKey = (event: KeyboardEvent) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return
    if (event.key === 'Escape') setOpen(false)
    else if (event.key === 'Backspace') typeAhead = typeAhead.slice(0, -1)
    else if (event.key.length === 1) typeAhead += event.key
    else return
    event.preventDefault()
    event.stopImmediatePropagation()
  }
  const takeTypeAhead = () => {
    const buffered = typeAhead
    typeAhead = ''
    removeEventListener('keydown', bufferKey, true)
    return buffered
  }
  const setOpen = (open: boolean) => {
    takeTypeAhead()
    if (open) addEventListener('keydown', bufferKey, true)
    set({ open })
  }
  return {
    open: false,
    toggle: () => setOpen(!get().open),
    close: () => setOpen(false),
    takeTypeAhead,
  }
})
