import { Eye } from 'lucide-react'
import { Suspense, useCallback, useEffect, useRef, useState } from 'react'
import { useElementSize } from '../base/controls/element-size'
import { lazyComponent } from '../base/loading/lazy-component'
import { kubectl } from '../commands/kubectl'
import { useCapability } from '../session/capabilities'
import { useIsEngineLoaded } from '../session/engine/engine-loaded'
import { loadScheduleOf, useScheduled } from '../session/engine/load-schedule'
import { usePage, useSession } from '../session/owners/contexts'
import { lessonTabStore } from '../session/teaching/lesson-tab'
import { useHasWorkshop } from '../session/teaching/open-workshop'
import { hidesExplanations, spoilersStore } from '../session/teaching/spoilers'
import { panelOrderStore, scriptTabStore } from '../session/view/panel-order'
import { uiStore } from '../session/view/ui-state'
import { useIsAddOffered } from '../session/work/add-menu'
import { editorLinkOf } from '../session/work/editor-link'
import { useHasRemedies } from '../session/work/has-remedies'
import { appOf, chartsStore } from './chart/charts'
import { CommandEditFooter, CommandEditNote } from './command-edits/command-edit-note'
import { commandEditIn, commandEditStore, saveCommandEdit } from './command-edits/command-edits'
import { EditorFooter } from './editor-footer'
import { EditorView } from './editor-view'
import { isFirstText } from './examples/first'
import { HintText } from './examples/hint-text'
import { yamlWorkerStatusStore } from './monaco/checks'
import { useNotes } from './notes/use-notes'
import { type EditorAction, editorRequestsStore, isApplyingStore } from './requests'
import { useApplyFailure } from './run/apply-failure'
import type { FileRange } from './run/message'
import { MessageList } from './run/message-list'
import type { Preview } from './run/submit'
import type { Busy } from './run/use-exclusive-run'
import { outcomeKeyOf } from './run/use-outcomes'
import { useRuns } from './run/use-runs'
import { TAB_PANEL_ID } from './tabs/tab-strip'
import { activeTab, exampleHintOf, tabElementId, tabsStore } from './tabs/tabs'
import { documentsTouched, selectedSpan } from './text/documents'
import type { TextEditor } from './text/text-editor'
import { textKind } from './text/text-kind'

const Differences = lazyComponent(() => import('./diff/differences'))
const ChartTree = lazyComponent(() => import('./chart/chart-tree'))
const ChartPanel = lazyComponent(() => import('./chart/chart-panel'))
const ControllerStatus = lazyComponent(() => import('./controller/controller-status'))
const EmptyTab = lazyComponent(() => import('./add/empty-tab'))
const GraphLink = lazyComponent(() => import('./drafts/graph-link'))

const SELECTION_DEBOUNCE_MS = 150

/**
 * The manifest editor panel, where the user edits, dry-runs, applies and deletes manifests. Results
 * are listed below the text and link to their lines.
 */
export function EditorPanel({ isInFront }: { readonly isInFront: boolean }) {
  const page = usePage()
  const editor = useRef<TextEditor>(undefined)
  const panel = useRef<HTMLElement>(null)
  const panelSize = useElementSize(panel)
  const [previews, setPreviews] = useState<readonly Preview[]>()
  const [checked, setChecked] = useState(true)
  const runs = useRuns(editor, setPreviews)
  const active = tabsStore.use((state) => state.active)
  const commandEdit = commandEditStore.use((state) => state.edits.find(({ tab }) => tab === active))
  const kind = tabsStore.use((state) => textKind(activeTab(state)))
  const isController = useCapability('xray') && kind === 'script' && !commandEdit
  const hasLongLines = isController || kind === 'lesson'
  useEffect(() => scriptTabStore(page).setState({ isShown: hasLongLines }), [hasLongLines])
  const chart = tabsStore.use((state) => activeTab(state).chart)
  const appDirectory = tabsStore.use((state) => activeTab(state).app)
  const app = chartsStore.use((state) => appOf(state, appDirectory))
  const isAddOffered = useIsAddOffered()
  const isEmpty = tabsStore.use((state) => activeTab(state).text === '') && isAddOffered
  const outcomeKey = tabsStore.use((state) => outcomeKeyOf(activeTab(state)))
  const hasCharts = chartsStore.use(({ charts = [] }) => charts.length > 0)
  const { request, enqueue, take } = editorRequestsStore.use()
  const { selected, updateSelection } = useSelection(editor)
  useNotes(runs.client)
  const session = useSession()
  const { cursorLine } = editorLinkOf(session)
  const [isReady, setIsReady] = useState(false)
  const publishCursor = () => cursorLine.set(editor.current?.cursor().line)

  const apply = useCallback(() => enqueue('apply'), [enqueue])
  // Wait for the next frame, because the editor may still be behind another tab.
  const focusText = (line?: number) =>
    requestAnimationFrame(() => editor.current && focusLine(editor.current, line))
  const isEngineLoaded = useIsEngineLoaded()
  const handleRequest = () => {
    const { request: action } = editorRequestsStore(page).getState()
    const canStart = action === 'focus' || (action === 'format' ? isReady : isEngineLoaded)
    if (!editor.current || !canStart || !take()) return
    if (action === 'format') runs.format()
    else if (action === 'focus') focusText(commandEditIn(page, active)?.line)
    else if (action === 'apply' && commandEdit) saveCommandEdit(page, commandEdit.tab)
    else if (action === 'apply-and-follow') runs.start('apply', { follow: true })
    else if (action) runs.start(action)
  }
  useEffect(() => editorRequestsStore(page).subscribe(handleRequest))
  useEffect(() => {
    // Keys that the user types before the next frame must reach the editor too.
    if (request === 'focus') editor.current?.focus()
    handleRequest()
  })
  const needsMonaco = request === 'format' || (isInFront && (isController || chart !== undefined))
  useEffect(() => {
    if (needsMonaco) loadScheduleOf(page).hurry('editor')
  }, [needsMonaco])
  // What an early Apply needs loads beside the engine: the parser, and the demo's removal.
  const awaitsEngine = request === 'apply' && !isEngineLoaded
  useEffect(() => {
    if (!awaitsEngine) return
    void runs.client.parse('')
    void editorLinkOf(session).makeRoom.get()?.([])
  }, [awaitsEngine, runs.client, session])
  const busy = runs.busy ?? queuedAsBusy(request)
  const isApplying = busy?.action === 'apply'
  useEffect(() => {
    if (!isApplying) return
    isApplyingStore(page).setState({ isApplying })
    return () => {
      // The user now waits for the pods.
      loadScheduleOf(page).noteInput()
      isApplyingStore(page).setState({ isApplying: false })
    }
  }, [isApplying])
  const isFirstExample = tabsStore.use((state) => isFirstText(activeTab(state).text))
  const hasGraphLink = useHasGraphLink({ isFirstExample, isReady, isBusy: busy !== undefined })
  const isLinked = useIsLinked(isInFront) && hasGraphLink

  const goTo = async (range: FileRange) => {
    if (!range.file) return editor.current?.goTo(range)
    const { openChartFile } = await import('./chart/chart-tabs')
    const { charts = [] } = chartsStore(page.run).getState()
    if (await openChartFile(session, charts, range.file))
      requestAnimationFrame(() => editor.current?.goTo(range))
  }
  useApplyFailure(runs, editor, goTo)

  const hasRemedies = useHasRemedies()
  const createNamespace = async (name: string) => {
    const exists = session.cluster.namespaces.get(name) !== undefined
    if (exists || (await kubectl(session, ['create', 'namespace', name]))) runs.start('apply')
  }

  const outcome = runs.outcomes.get(outcomeKey)
  const hasDifferences = outcome?.previews?.some(
    ({ verb, result }) => result && verb !== 'unchanged',
  )
  return (
    <section
      ref={panel}
      className="flex h-full flex-col bg-surface"
      aria-label="Manifest"
      data-testid="manifest"
    >
      <Suspense>{hasCharts && !commandEdit && <ChartTree />}</Suspense>
      <div
        role="tabpanel"
        id={TAB_PANEL_ID}
        aria-labelledby={tabElementId(active)}
        className="flex min-h-0 flex-1 flex-col"
        onFocus={publishCursor}
        onBlur={() => cursorLine.set(undefined)}
      >
        {/* Only the first note shows, which is the most urgent. */}
        <div className="flex-none *:not-first:hidden">
          {commandEdit && <CommandEditNote key={commandEdit.tab} commandEdit={commandEdit} />}
          <TabWarnings checked={checked || kind !== 'manifest' || editor.current?.plain === true} />
          <ExampleHint />
        </div>
        <EditorView
          editor={editor}
          isNeeded={isInFront || request !== undefined}
          onApply={apply}
          onFormat={() => enqueue('format')}
          onSelect={() => {
            updateSelection()
            if (cursorLine.get() !== undefined) publishCursor()
          }}
          onReady={() => setIsReady(true)}
          onChecked={setChecked}
        >
          <Suspense>{isEmpty && kind === 'manifest' && !commandEdit && <EmptyTab />}</Suspense>
        </EditorView>
      </div>
      <Suspense>
        {isLinked && !isController && (
          <GraphLink isFirstExample={isFirstExample} hasNotes={isReady} isInFront={isInFront} />
        )}
      </Suspense>
      <MessageList
        panelHeight={panelSize?.height}
        messages={outcome?.messages ?? []}
        onGoTo={goTo}
        onDismiss={() => runs.dismiss(outcomeKey)}
        onCreateNamespace={hasRemedies ? createNamespace : undefined}
        onRecreate={(path) => runs.start('apply', { recreate: path })}
        onDifferences={hasDifferences ? () => setPreviews(outcome?.previews) : undefined}
      />
      <Suspense>
        {isController && isReady && isInFront && <ControllerStatus key={active} editor={editor} />}
        {chart && isReady && (
          <ChartPanel
            key={chart}
            chart={chart}
            editor={editor}
            isCommandEdit={commandEdit !== undefined}
          />
        )}
      </Suspense>
      {commandEdit && <CommandEditFooter {...commandEdit} />}
      {!commandEdit && !chart && (
        <EditorFooter
          busy={busy}
          selected={selected}
          kind={app ? 'manifest' : kind}
          app={app}
          isUntouched={isFirstExample}
          onStart={enqueue}
          onOpenLesson={runs.openLesson}
          onCancel={() => {
            take()
            runs.cancel()
          }}
        />
      )}
      <Suspense>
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

/**
 * Whether `GraphLink` has loaded. The user's own text or a selection hurries it, but the first example
 * has no mistakes to mark, and a text that is being applied needs no outlines.
 */
function useHasGraphLink({
  isFirstExample,
  isReady,
  isBusy,
}: Record<'isFirstExample' | 'isReady' | 'isBusy', boolean>): boolean {
  const page = usePage()
  const active = tabsStore.use((state) => state.active)
  const hasSelection = uiStore.use((state) => Boolean(state.selection))
  const isNeeded = useIsEngineLoaded() && (hasSelection || !isFirstExample)
  // biome-ignore lint/correctness/useExhaustiveDependencies: the end of an Apply doesn't hurry it
  useEffect(() => {
    if (isNeeded && (isReady || !isBusy)) loadScheduleOf(page).hurry('drafts')
  }, [isNeeded, isReady, active, hasSelection])
  return useScheduled('drafts', GraphLink)
}

/**
 * Whether the editor shares its drafts with the graph. Details and Explain cover the editor without
 * changing the picture.
 */
function useIsLinked(isInFront: boolean): boolean {
  const hasLesson = lessonTabStore.use((state) => state.isOpen)
  const hasWorkshop = useHasWorkshop()
  const isAboveLesson = panelOrderStore.use(
    ({ order }) => order.indexOf('manifest') > order.indexOf('lesson'),
  )
  return isInFront || !(hasLesson || hasWorkshop) || isAboveLesson
}

function focusLine(editor: TextEditor, line: number | undefined): void {
  if (line) editor.goTo({ startLine: line, startColumn: 1, endLine: line, endColumn: 1 })
  else editor.focus()
}

/**
 * Reports a queued action as busy, so that pressing Apply before the engine has loaded gives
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

/** The hint that says what to watch in an example. */
function ExampleHint() {
  const hint = tabsStore.use((state) => exampleHintOf(activeTab(state)))
  const isHidden = spoilersStore.use(hidesExplanations)
  if (!hint || isHidden) return null
  return (
    <p
      className="flex items-start gap-2 border-b border-line px-3 py-1.5 text-xs text-muted presenter:hidden [@media(max-height:480px)]:hidden"
      data-testid="example-hint"
    >
      <Eye size={14} aria-hidden className="mt-0.5 shrink-0" />
      <span className="min-w-0 flex-1">
        <HintText text={hint} />
      </span>
    </p>
  )
}

/** The warnings that a tab is not validated, the most serious first. */
function TabWarnings({ checked }: { readonly checked: boolean }) {
  const failed = yamlWorkerStatusStore.use((state) => state.failed)
  return (
    <>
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
    </>
  )
}
