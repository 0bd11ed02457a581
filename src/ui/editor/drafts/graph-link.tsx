import { useEffect, useLayoutEffect, useMemo, useState } from 'react'
import { findLine } from '#engine/lab/lessons/shown-line'
import { jsonEqual } from '#engine/std/json-equal'
import { CorrectionButton } from '../../commands/correction-button'
import { ManifestClient } from '../../commands/manifest/manifest-client'
import { idOf } from '../../kinds/graph/node-id'
import { callEdgeId } from '../../kinds/graph/relation-subject'
import { graphOf } from '../../kinds/graph/source'
import { useAutoPause } from '../../session/engine/auto-state'
import { reflectOtherKinds } from '../../session/objects/other-kinds'
import { useSession } from '../../session/owners/contexts'
import type { Session } from '../../session/owners/session'
import { derive } from '../../session/sources/derive'
import { useDerived, useValue } from '../../session/sources/hooks'
import type { Subject } from '../../session/subject'
import { sameSubject } from '../../session/subject'
import { hidesExplanations, spoilersStore } from '../../session/teaching/spoilers'
import { directionStore } from '../../session/view/direction-state'
import { uiStore } from '../../session/view/ui-state'
import { type Draft, editorLinkOf, type OddLine } from '../../session/work/editor-link'
import { chartsStore } from '../chart/charts'
import { correctionOf } from '../edits/correction'
import { isFirstText } from '../examples/first'
import { useMatchingFields } from '../matching-fields/use-matching-fields'
import { LiveManifest } from '../notes/live-manifest'
import { findOddLines, isReplica } from '../repair/odd-lines'
import { RepairBar } from '../repair/repair-bar'
import { NO_REVIEW, type TextReview } from '../repair/review'
import { kubectlNamespace } from '../run/kubectl-namespace'
import { useShownEditor } from '../shown-editor'
import { directoryOf, type Tab } from '../tabs/tab-storage'
import { activeTab, tabsStore } from '../tabs/tabs'
import type { LineSpan } from '../text/text-editor'
import { textKind } from '../text/text-kind'
import { autoPauseLine } from './auto-pause-line'
import { directoryDrafts } from './directory-drafts'
import { readDrafts } from './read-drafts'

const DEBOUNCE_MS = 300

/** The tabs of a chart or an app share their drafts. */
const subjectOf = (tab: Tab): string => directoryOf(tab) ?? tab.id

/** Publishes the active tab's drafts, and shows their notes and the selection in the text. */
export default function GraphLink({
  hasNotes,
  isInFront,
  isFirstExample,
}: {
  /** False while Monaco loads, so that the notes don't appear below the text first. */
  readonly hasNotes: boolean
  readonly isInFront: boolean
  readonly isFirstExample: boolean
}) {
  const session = useSession()
  const editor = useShownEditor()
  const subject = tabsStore.use((state) => subjectOf(activeTab(state)))
  const selection = uiStore.use((state) => state.selection)
  const drafts = useValue(editorLinkOf(session).drafts)
  const [readSubject, setReadSubject] = useState<string>()
  const [review, setReview] = useState(NO_REVIEW)
  const broken = useMemo(() => review.documents.filter(({ isBroken }) => isBroken), [review])
  const oddLines = useOddLines(drafts, review)
  const source = useAutoPause()?.source
  const taught = useTaughtLine(drafts)
  const lit = (source && autoPauseLine(source, drafts, session.cluster)) ?? taught
  useMatchingFields(editor, drafts)
  useEffect(
    () =>
      publishDrafts(session, subject, (found) => {
        setReadSubject(found && subject)
        setReview(found ?? NO_REVIEW)
      }),
    [session, subject],
  )
  useEffect(() => {
    if (!editor || drafts.length === 0) return
    // A reference counts as broken only once its target's kind is listed.
    if (!isFirstExample) reflectOtherKinds(session)
    editor.markLines({ looseEnds: [], lit, selected: selection && linesOf(session, selection) })
    return () => editor.markLines({ looseEnds: [] })
  }, [session, editor, drafts, isFirstExample, selection, lit])
  useEffect(() => {
    if (!taught) return
    editor?.surface?.unfold({ first: taught, last: taught })
    editor?.reveal({ first: taught, last: taught })
  }, [editor, taught])
  const hasDrafts = drafts.length > 0
  useEffect(() => {
    const lines = hasDrafts && selection && linesOf(session, selection)
    if (lines) editor?.surface?.unfold(lines)
    if (lines && isInFront) editor?.reveal(lines)
  }, [session, editor, selection, hasDrafts, isInFront])
  return (
    <>
      {hasNotes && editor && readSubject === subject && (
        <LiveManifest editor={editor} unit={subject} broken={broken} oddLines={oddLines} />
      )}
      {editor && <RepairBar editor={editor} review={review} oddLines={oddLines} />}
      {broken.length === 0 && <Corrections oddLines={oddLines} />}
    </>
  )
}

/** Finds and publishes the active tab's odd lines. A broken document may hide what they refer to. */
function useOddLines(
  drafts: readonly Draft[],
  { text, documents }: TextReview,
): readonly OddLine[] {
  const session = useSession()
  const { oddLines } = editorLinkOf(session)
  const live = useDerived(() => {
    const { objects } = graphOf(session)
    return derive([objects], () => objects.get().filter((one) => !isReplica(one)))
  }, [session])
  const isHidden = spoilersStore.use(hidesExplanations)
  const isRead = drafts.some((draft) => draft.text === text)
  const isOff = isHidden || !isRead || documents.some(({ isBroken }) => isBroken)
  const found = useMemo(() => (isOff ? [] : findOddLines(drafts, live)), [isOff, drafts, live])
  // Each change builds the graph again, so an equal result isn't published.
  useLayoutEffect(() => {
    if (!jsonEqual(oddLines.get(), found)) oddLines.set(found)
  }, [oddLines, found])
  useLayoutEffect(() => () => oddLines.set([]), [oddLines])
  return useValue(oddLines)
}

/** The line of the active tab that the lesson's step shows. Undefined if it shows none. */
function useTaughtLine(drafts: readonly Draft[]): number | undefined {
  const name = tabsStore.use((state) => activeTab(state).name)
  const shown = directionStore.use(({ shown }) =>
    shown.lines?.findLast(({ file }) => file === name),
  )
  const text = drafts.find((draft) => draft.text)?.text
  return shown && text ? findLine(text, shown.search) : undefined
}

/** Publishes the edits for the graph's near matches, and offers the first below the text. */
function Corrections({ oddLines }: { readonly oddLines: readonly OddLine[] }) {
  const session = useSession()
  const { edges } = useValue(graphOf(session).declared)
  const tab = tabsStore.use(activeTab)
  const corrections = useMemo(
    () =>
      edges.flatMap(({ problem }) => {
        const { line, misspelled: wrong, nearMatch: right } = problem ?? {}
        return (line && wrong && right && correctionOf(session, tab, { line, wrong, right })) || []
      }),
    [session, edges, tab],
  )
  useEffect(() => {
    editorLinkOf(session).corrections.set(corrections)
    return () => editorLinkOf(session).corrections.set([])
  }, [session, corrections])
  const [first] = corrections
  // `RepairBar` offers the edit of an odd line.
  if (!first || oddLines.some(({ edit }) => edit.line === first.changedLine)) return null
  return (
    <p className="flex items-center justify-between gap-2 border-t border-line px-3 py-1 text-xs text-red">
      Line {first.changedLine} has {first.wrong}. Did you mean {first.right}?
      <CorrectionButton correction={first} className="max-w-1/2!" />
    </p>
  )
}

/** Reads a tab now, and after each edit or change of namespace. The result withdraws its drafts. */
function publishDrafts(
  session: Session,
  subject: string,
  onRead: (review?: TextReview) => void,
): () => void {
  const { page } = session
  const { drafts } = editorLinkOf(session)
  // Apply has its own client, because `locate` refers to the text that a client parsed last.
  const client = new ManifestClient()
  let timer: ReturnType<typeof setTimeout> | undefined
  let reads = Promise.resolve()
  let isOpen = true
  let namespace = kubectlNamespace(session)
  /** Each edited tab's latest drafts, so that a syntax error doesn't remove its objects from the app. */
  const latest = new Map<string, { readonly text: string; readonly drafts: readonly Draft[] }>()
  const readText = async (text: string, isActive: boolean) => {
    const options = { client, defaultNamespace: namespace }
    const { active } = tabsStore(page).getState()
    const last = isActive
      ? latest.get(active)
      : [...latest.values()].find((one) => one.text === text)
    const found = await readDrafts(text, { ...options, previous: last?.drafts ?? [] })
    if (isActive) latest.set(active, { text, drafts: found })
    return found
  }
  let readDirectory = directoryDrafts(session, readText)
  const read = async () => {
    const current = activeTab(tabsStore(page).getState())
    if (!isOpen || subjectOf(current) !== subject) return
    const { text } = current
    const isManifest = textKind(current) === 'manifest'
    const found = (await readDirectory(current)) ?? (isManifest ? await readText(text, true) : [])
    const documents = isManifest && !isFirstText(text) ? await client.review(text) : []
    if (!isOpen || activeTab(tabsStore(page).getState()).text !== text) return
    drafts.set(found)
    onRead({ text, documents })
  }
  const enqueue = () => {
    // The schema's chunk can fail to load. The next edit retries it.
    reads = reads.then(read).catch((error) => console.warn('Reading the drafts failed.', error))
  }
  enqueue()
  const schedule = () => {
    clearTimeout(timer)
    timer = setTimeout(enqueue, DEBOUNCE_MS)
  }
  const subscriptions = [
    tabsStore(page).subscribe((state, before) => {
      if (activeTab(state).text !== activeTab(before).text) schedule()
    }),
    chartsStore(page.run).subscribe(
      (state, before) => state.charts !== before.charts && schedule(),
    ),
    session.lab.subscribe(() => {
      const before = namespace
      namespace = kubectlNamespace(session)
      if (namespace === before) return
      // The reader has cached the other files' drafts with the old namespace.
      readDirectory = directoryDrafts(session, readText)
      schedule()
    }),
    // Helm stores its releases in Secrets.
    session.cluster.secrets.subscribe(
      () => activeTab(tabsStore(page).getState()).chart && schedule(),
    ),
  ]
  return () => {
    isOpen = false
    for (const unsubscribe of subscriptions) unsubscribe()
    clearTimeout(timer)
    onRead()
    drafts.set([])
    void reads.then(() => client.close())
  }
}

/** Returns a loose end's line, or an object's document. Undefined if the active tab has neither. */
function linesOf(session: Session, subject: Subject): LineSpan | undefined {
  const { declared, workloadOfPod } = graphOf(session)
  const { nodes, edges } = declared.get()
  const call = callEdgeId(subject.key)
  const line = call
    ? edges.find(({ id }) => id === call)?.origin?.line
    : edges.find(({ problem }) => problem?.line && sameSubject(problem.subject, subject))?.problem
        ?.line
  if (line) return { first: line, last: line }
  const id =
    subject.kind === 'pod'
      ? workloadOfPod(subject.key)
      : nodes.find((node) => sameSubject(node.subject, subject))?.id
  return editorLinkOf(session)
    .drafts.get()
    .find(({ object }) => idOf(object) === id)?.lines
}
