import { type RefObject, useEffect, useRef, useState } from 'react'
import { userInputStore } from '../session/engine/auto-state'
import { useIsEngineLoaded } from '../session/engine/engine-loaded'
import { usePage } from '../session/owners/contexts'
import type { Page } from '../session/owners/page'
import { useTypeScale } from '../session/view/presenter-mode'
import { type Theme, useTheme } from '../session/view/theme'
import { requestEditorAction } from './editor-commands'
import { editorRequestsStore } from './requests'
import { shownEditorStore } from './shown-editor'
import { directoryOf } from './tabs/tab-storage'
import { activeTab, tabsStore } from './tabs/tabs'
import { InterimText } from './text/interim-text'
import { createPlainEditor } from './text/plain-editor'
import { repairPastes } from './text/repair-pastes'
import type { TextEditor, TextEditorOptions } from './text/text-editor'

interface Props {
  readonly editor: RefObject<TextEditor | undefined>
  /** Whether the editor is shown, or an action waits for it. Monaco doesn't load before that. */
  readonly isNeeded: boolean
  onApply(): void
  onFormat(): void
  onSelect(): void
  /** Called once the text editor has been created and can handle queued actions. */
  onReady(): void
  /** Reports whether the active tab is validated against the schema as the user types. */
  onChecked(checked: boolean): void
}

const PERSIST_DELAY_MS = 400

interface EditorModule {
  create(options: TextEditorOptions): TextEditor
  setTheme(theme: Theme): void
  disposeModelsExcept(ids: readonly string[]): void
}

const plainModule: EditorModule = {
  create: createPlainEditor,
  setTheme: () => {},
  disposeModelsExcept: () => {},
}

/**
 * Hosts the text editor for the active tab: Monaco, loaded lazily, or a plain textarea if Monaco
 * fails to start. Edits reach the tab store immediately and browser storage shortly after.
 */
export function EditorView({ editor, isNeeded, ...callbacks }: Props) {
  const page = usePage()
  const container = useRef<HTMLDivElement>(null)
  const statusBar = useRef<HTMLDivElement>(null)
  const handlers = useRef(callbacks)
  useEffect(() => {
    handlers.current = callbacks
  })
  const isEngineLoaded = useIsEngineLoaded()
  const [loaded, setLoaded] = useState<EditorModule>()
  const [failure, setFailure] = useState<string>()
  const active = tabsStore.use((state) => state.active)
  const shownTabId = useRef(active)
  const order = tabsStore.use((state) => state.tabs.map(({ id }) => id).join(' '))
  const awaitsFocus = editorRequestsStore.use((state) => state.request === 'focus')
  const theme = useTheme()
  const typeScale = useTypeScale()

  useEffect(() => {
    if (loaded || !isNeeded || !isEngineLoaded) return
    let isCurrent = true
    loadEditor(page).then(
      (module) => isCurrent && setLoaded(module),
      (error: unknown) => {
        if (!isCurrent) return
        setFailure(error instanceof Error ? error.message : String(error))
        setLoaded(plainModule)
      },
    )
    return () => {
      isCurrent = false
    }
  }, [loaded, isNeeded, isEngineLoaded])
  useEffect(() => {
    const element = container.current
    if (!loaded || !element || !statusBar.current) return
    const { persistNow, persistSoon, cancel } = createPersister(page, editor)
    const tab = activeTab(tabsStore(page).getState())
    shownTabId.current = tab.id
    const created = loaded.create({
      container: element,
      statusBar: statusBar.current,
      tab,
      onApply: () => handlers.current.onApply(),
      onFormat: () => handlers.current.onFormat(),
      onSelect: () => handlers.current.onSelect(),
      onChange: (id, text) => {
        tabsStore(page).getState().edit(id, { text })
        persistSoon(id)
        if (editor.current) handlers.current.onChecked(editor.current.isChecked())
      },
    })
    editor.current = created
    shownEditorStore(page).setState({ shown: { editor: created, tab: tab.id } })
    const stopRepairing = repairPastes(page, element, created)
    handlers.current.onChecked(created.isChecked())
    handlers.current.onReady()
    addEventListener('pagehide', persistNow)
    return () => {
      cancel()
      persistNow()
      stopRepairing()
      removeEventListener('pagehide', persistNow)
      editor.current = undefined
      shownEditorStore(page).setState({ shown: undefined })
      created.dispose()
    }
  }, [loaded, editor])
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
  // A tab's language changes when it is renamed, or turns out to be a chart's file.
  useEffect(() => {
    return tabsStore(page).subscribe((state, before) => {
      const [tab, old] = [activeTab(state), activeTab(before)]
      const isShown = tab.id === old.id && tab.id === shownTabId.current
      if (isShown && (tab.name !== old.name || directoryOf(tab) !== directoryOf(old)))
        editor.current?.show(tab)
    })
  }, [editor])
  useEffect(() => loaded?.disposeModelsExcept(order.split(' ')), [loaded, order])
  useEffect(() => {
    if (loaded) editor.current?.setTypeScale(typeScale)
  }, [loaded, editor, typeScale])
  useEffect(() => loaded?.setTheme(theme), [loaded, theme])
  return (
    <div
      className="relative flex min-h-0 flex-1 flex-col"
      data-testid="editor"
      data-state={loaded ? 'ready' : 'loading'}
      data-mode={failure === undefined ? 'full' : 'plain'}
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
        {!loaded && (awaitsFocus ? <InterimText key={active} /> : <TextPreview />)}
      </div>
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

const PREVIEW_CHARACTERS_MAX = 4_000

/** The start of the active tab's text, in the place where Monaco will draw it. A click makes it editable. */
function TextPreview() {
  const page = usePage()
  const text = tabsStore.use((state) => activeTab(state).text.slice(0, PREVIEW_CHARACTERS_MAX))
  return (
    <pre
      onPointerUp={() => requestEditorAction(page, 'focus')}
      className="absolute inset-0 cursor-text overflow-hidden pt-2.5 pl-13 font-mono text-[13px] leading-5 text-muted"
    >
      {text}
    </pre>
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

async function loadEditor(page: Page): Promise<EditorModule> {
  const [{ createManifestEditor, setEditorTheme }, { disposeModelsExcept }, { prepareMonaco }] =
    await Promise.all([
      import('./monaco/manifest-editor'),
      import('./monaco/models'),
      import('./monaco/monaco'),
    ])
  await prepareMonaco(page)
  return {
    create: (options) => createManifestEditor(page, options),
    setTheme: setEditorTheme,
    disposeModelsExcept,
  }
}
