import { type ReactNode, type RefObject, useEffect, useRef, useState } from 'react'
import { userInputStore } from '../session/engine/auto-state'
import { useIsEngineLoaded } from '../session/engine/engine-loaded'
import { loadScheduleOf } from '../session/engine/load-schedule'
import { usePage } from '../session/owners/contexts'
import type { Page } from '../session/owners/page'
import { useTypeScale } from '../session/view/presenter-mode'
import { useTheme } from '../session/view/theme'
import { viewStore } from '../session/view/view-settings'
import { fullEditorStore, scheduleFullEditor } from './full-editor'
import { shownEditorStore } from './shown-editor'
import { directoryOf } from './tabs/tab-storage'
import { activeTab, tabsStore } from './tabs/tabs'
import { createPlainEditor } from './text/plain-editor'
import { repairPastes } from './text/repair-pastes'
import type { EditorState, TextEditor } from './text/text-editor'

interface Props {
  readonly editor: RefObject<TextEditor | undefined>
  /** Whether the editor is shown, or an action waits for it. Monaco doesn't load before that. */
  readonly isNeeded: boolean
  /** What lies above the text. */
  readonly children?: ReactNode
  onApply(): void
  onFormat(): void
  onSelect(): void
  /** Called once Monaco has taken over, or has failed to start. */
  onReady(): void
  /** Reports whether the active tab is validated against the schema as the user types. */
  onChecked(checked: boolean): void
}

const PERSIST_DELAY_MS = 400

/**
 * Hosts the text editor for the active tab: a plain textarea at once, and Monaco when it has loaded.
 * Edits reach the tab store immediately and browser storage shortly after.
 */
export function EditorView({ editor, isNeeded, children, ...callbacks }: Props) {
  const page = usePage()
  const container = useRef<HTMLDivElement>(null)
  const statusBar = useRef<HTMLDivElement>(null)
  const handlers = useRef(callbacks)
  useEffect(() => {
    handlers.current = callbacks
  })
  const isEngineLoaded = useIsEngineLoaded()
  const { full, failure } = fullEditorStore.use()
  const isReady = full !== undefined || failure !== undefined
  const handover = useRef<EditorState>(undefined)
  const [{ persistNow, persistSoon, cancel }] = useState(() => createPersister(page, editor))
  const active = tabsStore.use((state) => state.active)
  const shownTabId = useRef(active)
  /** The text after the editor's latest own edit. */
  const editedText = useRef<string>(undefined)
  /** Set while the editor takes over its tab's text, which is no edit. */
  const isFollowing = useRef(false)
  const order = tabsStore.use((state) => state.tabs.map(({ id }) => id).join(' '))
  const awaitsVim = viewStore.use((state) => state.vimKeys) && !isReady
  const theme = useTheme()
  const typeScale = useTypeScale()

  useEffect(() => {
    if (isNeeded && isEngineLoaded) void scheduleFullEditor(page)
  }, [isNeeded, isEngineLoaded])
  useEffect(() => {
    addEventListener('pagehide', persistNow)
    return () => {
      cancel()
      persistNow()
      removeEventListener('pagehide', persistNow)
    }
  }, [cancel, persistNow])
  useEffect(() => {
    const element = container.current
    if (!element || !statusBar.current) return
    const tab = activeTab(tabsStore(page).getState())
    shownTabId.current = tab.id
    if (handover.current?.tab !== tab.id) handover.current = undefined
    const created = (full?.create ?? createPlainEditor)({
      container: element,
      statusBar: statusBar.current,
      tab: { ...tab, text: (full && handover.current?.firstText) ?? tab.text },
      onApply: () => handlers.current.onApply(),
      onFormat: () => handlers.current.onFormat(),
      onSelect: () => handlers.current.onSelect(),
      onChange: (id, text) => {
        if (!isFollowing.current) {
          editedText.current = text
          tabsStore(page).getState().edit(id, { text })
          persistSoon(id)
        }
        if (editor.current) handlers.current.onChecked(editor.current.isChecked())
      },
    })
    editor.current = created
    shownEditorStore(page).setState({ shown: { editor: created, tab: tab.id } })
    const stopRepairing = repairPastes(page, element, created)
    handlers.current.onChecked(created.isChecked())
    return () => {
      handover.current = created.handOver?.()
      stopRepairing()
      editor.current = undefined
      shownEditorStore(page).setState({ shown: undefined })
      created.dispose()
    }
  }, [full, editor, persistSoon])
  useEffect(() => {
    const current = editor.current
    if (!current || shownTabId.current === active) return
    const { edit, persist } = tabsStore(page).getState()
    edit(shownTabId.current, { cursor: current.cursor() })
    persist(shownTabId.current)
    shownTabId.current = active
    current.show(activeTab(tabsStore(page).getState()))
    shownEditorStore(page).setState({ shown: { editor: current, tab: active } })
    handlers.current.onChecked(current.isChecked())
    handlers.current.onSelect()
  }, [active, editor])
  // A command may change the shown tab's text. Its language changes when it is renamed, or turns out
  // to be a chart's file.
  useEffect(() => {
    return tabsStore(page).subscribe((state, before) => {
      const [tab, old] = [activeTab(state), activeTab(before)]
      if (tab.id !== old.id || tab.id !== shownTabId.current) return
      const isWritten = tab.text !== old.text && tab.text !== editedText.current
      if (!isWritten && tab.name === old.name && directoryOf(tab) === directoryOf(old)) return
      editedText.current = undefined
      isFollowing.current = true
      editor.current?.show(tab)
      isFollowing.current = false
    })
  }, [editor])
  useEffect(() => full?.disposeModelsExcept(order.split(' ')), [full, order])
  useEffect(() => {
    if (full) editor.current?.setTypeScale(typeScale)
  }, [full, editor, typeScale])
  useEffect(() => full?.setTheme(theme), [full, theme])
  // The scroll position depends on the type scale, so this effect comes after that one.
  useEffect(() => {
    if (full && handover.current) editor.current?.takeOver?.(handover.current)
  }, [full, editor])
  useEffect(() => editor.current?.setReadOnly?.(awaitsVim), [editor, awaitsVim])
  useEffect(() => {
    if (isReady) handlers.current.onReady()
  }, [isReady])
  return (
    <div
      className="relative flex min-h-0 flex-1 flex-col"
      data-testid="editor"
      data-state={isReady ? 'ready' : 'loading'}
      data-mode={failure === undefined ? 'full' : 'plain'}
      onFocusCapture={() => loadScheduleOf(page).hurry('editor')}
      onKeyDownCapture={({ ctrlKey, metaKey }) => {
        if (!ctrlKey && !metaKey) userInputStore(page).setState({ typedAtMs: performance.now() })
      }}
    >
      {failure !== undefined && (
        <p role="alert" className="border-b border-line bg-amber-soft px-3 py-2 text-xs text-amber">
          The full editor couldn't load ({failure}). You can still edit, apply and delete. Reload
          the page to try again.
        </p>
      )}
      <div className="relative min-h-0 flex-1">
        <div ref={container} translate="no" className="editor-text absolute inset-0" />
        {children}
      </div>
      {awaitsVim && <p className="vim-status">Read-only until Vim keys have loaded.</p>}
      <div
        ref={statusBar}
        translate="no"
        className="vim-status"
        aria-live="polite"
        data-testid="vim-status"
      />
    </div>
  )
}

/**
 * Returns functions that persist the active tab to browser storage, either immediately (with its
 * cursor) or shortly after an edit.
 */
function createPersister(page: Page, editor: RefObject<TextEditor | undefined>) {
  let timer: ReturnType<typeof setTimeout> | undefined
  let changedTabId = ''
  return {
    cancel: () => clearTimeout(timer),
    /**
     * Throttled rather than debounced, so that the tab is also persisted during continuous typing.
     */
    persistSoon(tab: string) {
      changedTabId = tab
      timer ??= setTimeout(() => {
        timer = undefined
        tabsStore(page).getState().persist(changedTabId)
      }, PERSIST_DELAY_MS)
    },
    persistNow() {
      const { active, edit, persist } = tabsStore(page).getState()
      const cursor = editor.current?.cursor()
      if (cursor) edit(active, { cursor })
      persist(active)
    },
  }
}
