// The listeners that load with the first picture. They keep the user's input for code that loads later.
import { isInOverlay, isTextInput } from '../../base/input/shortcut-handler'
import { paletteStore } from '../../palette/palette-state'
import { supports } from '../../session/capabilities'
import { perPage } from '../../session/owners/stores'
import { lessonTabStore } from '../../session/teaching/lesson-tab'
import { isSetAside, leaveExample } from '../../session/teaching/open-example'
import { viewStore } from '../../session/view/view-settings'
import { queueInput } from '../../session/work/input-queue'
import { toggleTerminal } from '../panels'

/** Starts the listeners, once for each page. Returns the function that unbinds the keys. */
export const captureInput = perPage((page) => {
  const isForPage = (event: Event) =>
    !isTextInput(event.target) &&
    !isInOverlay(event.target) &&
    lessonTabStore(page).getState().examView !== 'screen'
  const onPaste = (event: ClipboardEvent) => {
    const text = event.clipboardData?.getData('text/plain')
    if (text && isForPage(event)) queueInput(leaveExample(page), { text })
  }
  const onDrag = (event: DragEvent) => {
    if (!event.dataTransfer?.types.includes('Files')) return
    // Otherwise the browser would navigate to the file.
    event.preventDefault()
    if (event.type !== 'drop') return
    // The browser clears `dataTransfer` when the event ends.
    queueInput(leaveExample(page), {
      entries: [...event.dataTransfer.items].flatMap((item) => item.webkitGetAsEntry?.() ?? []),
      files: [...event.dataTransfer.files],
    })
  }
  // Only the shortcuts that follow a paste, or that text follows.
  const onKey = (event: KeyboardEvent) => {
    if (event.shiftKey || event.altKey || !isForPage(event) || isSetAside(page)) return
    if (event.ctrlKey || event.metaKey) {
      if (event.key === 'Enter') queueInput(page, 'apply')
      else if (event.code === 'KeyK') paletteStore(page).getState().toggle()
      else return
    } else if (
      event.code === 'Backquote' &&
      viewStore(page).getState().singleKeys &&
      supports(page.shown, 'terminal')
    )
      toggleTerminal(page)
    else return
    event.preventDefault()
  }
  const options = { capture: true, signal: page.ended }
  // A file or a paste ends an example, and goes to the user's own page.
  if (page === page.home) {
    addEventListener('paste', onPaste, options)
    addEventListener('dragover', onDrag, options)
    addEventListener('drop', onDrag, options)
  }
  addEventListener('keydown', onKey, options)
  return () => removeEventListener('keydown', onKey, options)
})
