import { Eye, X } from 'lucide-react'
import { Suspense, useCallback, useEffect, useRef, useState } from 'react'
import { tinykeys } from 'tinykeys'
import { lazyWithRetry } from '../base/lazy-with-retry'
import { isInOverlay } from '../base/shortcut-handler'
import { awaitedIn, saveAwaited, useAwaited } from './awaited/awaited'
import { AwaitedFooter, AwaitedNote } from './awaited/awaited-note'
import { HintText } from './examples/hint-text'
import './editor.css'
import { EditorFooter } from './editor-footer'
import { EditorTools } from './editor-tools'
import { EditorView } from './editor-view'
import { useYamlWorkerStatus } from './monaco/checks'
import { DriftNote } from './notes/drift-note'
import { useNotes } from './notes/use-notes'
import { type EditorAction, useEditorRequests } from './requests'
import { DeleteDialog } from './run/delete-dialog'
import { MessageList } from './run/message-list'
import type { Preview } from './run/submit'
import type { Busy } from './run/use-exclusive-run'
import { useRuns } from './run/use-runs'
import { TAB_PANEL_ID, TabStrip, tabElementId } from './tabs/tab-strip'
import { activeTab, exampleHintOf, useTabs } from './tabs/tabs'
import { documentsTouched, selectedSpan } from './text/documents'
import type { TextEditor } from './text/text-editor'
import { textKind } from './text/text-kind'

const Gallery = lazyWithRetry(() => import('./examples/gallery'))
const Differences = lazyWithRetry(() => import('./diff/differences'))

const SELECTION_DEBOUNCE_MS = 150

/**
 * The manifest editor panel, where the user edits, dry-runs, applies and deletes manifests. Results
 * are listed below the text and link to their lines.
 */
export default function EditorPanel() {
  const editor = useRef<TextEditor>(undefined)
  const [previews, setPreviews] = useState<readonly Preview[]>()
  const [checked, setChecked] = useState(true)
  const runs = useRuns(editor, setPreviews)
  const active = useTabs((state) => state.active)
  const awaited = useAwaited((state) => state.awaited.find(({ tab }) => tab === active))
  const kind = useTabs((state) => textKind(activeTab(state)))
  const { galleryOpen, setGallery, request, enqueue, take } = useEditorRequests()
  const { selected, updateSelection } = useSelection(editor)
  const objects = useNotes(editor, runs.client)

  const apply = useCallback(() => enqueue('apply'), [enqueue])
  const handleRequest = () => {
    if (!editor.current) return
    const action = take()
    if (action === 'format') runs.format()
    else if (action === 'focus') focusLine(editor.current, awaitedIn(active)?.line)
    else if (action === 'apply' && awaited) saveAwaited(awaited.tab)
    else if (action === 'apply-and-follow') runs.start('apply', { follow: true })
    else if (action) runs.start(action)
  }
  useEffect(() => useEditorRequests.subscribe(handleRequest))
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      if (isInOverlay(event.target) || isOtherTextArea(event.target)) return
      event.preventDefault()
      event.stopPropagation()
      apply()
    }
    // Listen in the capture phase, or a focused button would treat Enter as a click.
    return tinykeys(window, { '$mod+Enter': onKey }, { capture: true })
  }, [apply])

  const outcome = runs.outcomes[active]
  const focusText = () => requestAnimationFrame(() => editor.current?.focus())
  const hasDifferences = outcome?.previews.some(
    ({ verb, result }) => result && verb !== 'unchanged',
  )
  return (
    <section
      className="editor-panel flex h-full flex-col bg-surface"
      aria-label="Manifest"
      data-testid="manifest"
    >
      <EditorTools onFormat={() => enqueue('format')} />
      <TabStrip onEnter={focusText} />
      <div
        role="tabpanel"
        id={TAB_PANEL_ID}
        aria-labelledby={tabElementId(active)}
        className="flex min-h-0 flex-1 flex-col"
      >
        <TabNotes
          id={active}
          checked={checked || kind !== 'manifest' || editor.current?.plain === true}
        />
        {awaited ? (
          <AwaitedNote key={awaited.tab} awaited={awaited} />
        ) : (
          <DriftNote objects={objects} />
        )}
        <EditorView
          editor={editor}
          onApply={apply}
          onFormat={() => enqueue('format')}
          onSelect={updateSelection}
          onReady={handleRequest}
          onChecked={setChecked}
        />
      </div>
      <MessageList
        messages={outcome?.messages ?? []}
        onGoTo={(range) => editor.current?.goTo(range)}
        onDismiss={() => runs.dismiss(active)}
        onDifferences={hasDifferences ? () => setPreviews(outcome?.previews) : undefined}
      />
      {awaited ? (
        <AwaitedFooter {...awaited} />
      ) : (
        <EditorFooter
          busy={runs.busy ?? queuedAsBusy(request)}
          selected={selected}
          kind={kind}
          onStart={enqueue}
          onCancel={() => {
            take()
            runs.cancel()
          }}
        />
      )}
      {runs.deletion && (
        <DeleteDialog
          targets={runs.deletion.targets}
          onConfirm={runs.confirmDeletion}
          onDone={runs.cancelDeletion}
        />
      )}
      <Suspense>
        {galleryOpen && <Gallery onDone={() => setGallery(false)} onOpened={focusText} />}
        {previews && (
          <Differences
            previews={previews}
            client={runs.client}
            onApply={() => {
              setPreviews(undefined)
              apply()
            }}
            onDone={() => setPreviews(undefined)}
          />
        )}
      </Suspense>
    </section>
  )
}

function focusLine(editor: TextEditor, line: number | undefined): void {
  if (line) editor.goTo({ startLine: line, startColumn: 1, endLine: line, endColumn: 1 })
  else editor.focus()
}

/**
 * Reports a queued action as busy, so that pressing Apply before the editor has loaded gives
 * feedback.
 */
function queuedAsBusy(request: EditorAction | undefined): Busy | undefined {
  if (!request || request === 'focus' || request === 'format') return undefined
  return { action: request === 'apply-and-follow' ? 'apply' : request, done: 0, total: 0 }
}

/**
 * Tracks a label such as `2 of 5 documents`, which is undefined unless the selection covers some
 * YAML documents but not all.
 */
function useSelection(editor: React.RefObject<TextEditor | undefined>) {
  const [selected, setSelected] = useState<string>()
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined)
  useEffect(() => () => clearTimeout(timer.current), [])
  const updateSelection = useCallback(() => {
    clearTimeout(timer.current)
    timer.current = setTimeout(() => {
      const span = editor.current?.selection()
      const text = span ? (editor.current?.text() ?? '') : ''
      const partialSpan = selectedSpan(text, span)
      if (!partialSpan) {
        setSelected(undefined)
        return
      }
      const { touched, total } = documentsTouched(text, partialSpan)
      setSelected(`${touched} of ${total} documents`)
    }, SELECTION_DEBOUNCE_MS)
  }, [editor])
  return { selected, updateSelection }
}

/**
 * Banners above the text: the example's hint, and warnings if the tab is not validated or not
 * persisted.
 */
function TabNotes({ id, checked }: { readonly id: string; readonly checked: boolean }) {
  const hint = useTabs((state) => {
    const tab = state.tabs.find((candidate) => candidate.id === id)
    return tab && exampleHintOf(tab)
  })
  const unkept = useTabs((state) => state.unpersisted.includes(id))
  const failed = useYamlWorkerStatus((state) => state.failed)
  const { dismissHint } = useTabs.getState()
  return (
    <>
      {hint && (
        <p
          className="flex shrink-0 items-start gap-2 border-b border-line py-1.5 pr-1 pl-3 text-xs text-muted [@media(max-height:480px)]:hidden"
          data-testid="example-hint"
        >
          <Eye size={14} aria-hidden className="mt-0.5 shrink-0" />
          <span className="min-w-0 flex-1">
            <HintText text={hint} />
          </span>
          <button
            type="button"
            className="icon-btn size-5 shrink-0"
            aria-label="Dismiss hint"
            title="Dismiss hint"
            onClick={() => dismissHint(id)}
          >
            <X size={13} aria-hidden />
          </button>
        </p>
      )}
      {failed && (
        <p
          role="status"
          className="shrink-0 border-b border-line bg-amber-soft px-3 py-1.5 text-xs text-amber"
        >
          Autocomplete and inline errors are unavailable. Reload the page to try again. Your
          manifests are saved.
        </p>
      )}
      {!checked && (
        <p className="shrink-0 border-b border-line px-3 py-1.5 text-xs text-muted">
          This text is too large to check as you type. Dry run and Apply still check it.
        </p>
      )}
      {unkept && (
        <p
          role="status"
          className="shrink-0 border-b border-line bg-amber-soft px-3 py-1.5 text-xs text-amber"
        >
          This tab won't survive a reload because browser storage is full or blocked. Close some
          tabs or save the text elsewhere.
        </p>
      )}
    </>
  )
}

/**
 * Whether the target is a text area outside the editor that handles Ctrl/Cmd+Enter itself, like the
 * inspector's YAML editor.
 */
function isOtherTextArea(target: EventTarget | null): boolean {
  return target instanceof HTMLTextAreaElement && !target.closest('.monaco-editor, .plain-editor')
}
