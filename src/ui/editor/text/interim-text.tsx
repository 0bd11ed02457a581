import { useEffect, useRef } from 'react'
import { usePage } from '../../session/owners/contexts'
import { editorRequestsStore } from '../requests'
import { activeTab, tabsStore } from '../tabs/tabs'
import { createPlainEditor } from './plain-editor'
import { repairPastes } from './repair-pastes'

const INPUT_EVENTS = ['pointerdown', 'keydown']

/**
 * Holds the focus and takes the user's text while Monaco loads, which then continues at the same
 * cursor. If the user clicks or types elsewhere first, Monaco doesn't take the focus back.
 */
export function InterimText() {
  const page = usePage()
  const container = useRef<HTMLDivElement>(null)
  useEffect(() => {
    const { edit, persist } = tabsStore(page).getState()
    const tab = activeTab(tabsStore(page).getState())
    const editor = createPlainEditor({
      container: container.current!,
      tab,
      onChange(id, text) {
        edit(id, { text, cursor: editor.cursor() })
        persist(id)
      },
      onSelect: () => edit(tab.id, { cursor: editor.cursor() }),
    })
    const stopRepairing = repairPastes(page, container.current!, editor)
    editor.focus()
    // A menu or dialog that opened the file may return the focus to its opener in this frame.
    const frame = requestAnimationFrame(editor.focus)
    const cancelFocus = ({ target }: Event) => {
      const { request, take } = editorRequestsStore(page).getState()
      if (request === 'focus' && !container.current?.contains(target as Node)) take()
    }
    for (const type of INPUT_EVENTS) addEventListener(type, cancelFocus, true)
    return () => {
      cancelAnimationFrame(frame)
      for (const type of INPUT_EVENTS) removeEventListener(type, cancelFocus, true)
      stopRepairing()
      editor.dispose()
    }
  }, [])
  return <div ref={container} className="editor-text absolute inset-0" />
}
