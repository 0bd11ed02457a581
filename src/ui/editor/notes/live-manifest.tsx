// The active tab's notes, its folded objects, and the objects that were removed from its text.
import { useEffect, useEffectEvent, useMemo, useRef, useState } from 'react'
import { behaviorAnnotation, parseBehavior } from '#engine/lab/calls/behavior'
import type { ReviewedDocument } from '#manifest/protocol'
import { behaviorOf } from '../../kinds/graph/behavior-edit'
import { annotationErrors } from '../../kinds/graph/call-edit'
import { annotationPath } from '../../kinds/graph/calls'
import { type AppGraph, problemText } from '../../kinds/graph/graph'
import { idOf } from '../../kinds/graph/node-id'
import { graphOf } from '../../kinds/graph/source'
import { Spotlight } from '../../marks/spotlight'
import { subjectOf } from '../../session/objects/object-path'
import { useSession } from '../../session/owners/contexts'
import { runStore } from '../../session/owners/stores'
import { useValue } from '../../session/sources/hooks'
import { applyFailureStore } from '../../session/work/apply-failure'
import { type Draft, editorLinkOf, lineOf, type OddLine } from '../../session/work/editor-link'
import { UNFOLDED_OBJECTS_MAX } from '../run/message'
import type { NoteSurface, TextEditor } from '../text/text-editor'
import { LeftObjects } from './left-objects'
import { blameOddLines, isProblem, type LineNote, oddLineNote } from './line-notes'
import { NoteList } from './note-list'
import { SignList } from './sign-list'
import { notedDiagnosisOf, useLineNotes, usePredictions } from './use-line-notes'

const WARNINGS_MAX = 3

interface Props {
  readonly editor: TextEditor
  /** The id of the tab, or the directory of its app. */
  readonly unit: string
  readonly broken: readonly ReviewedDocument[]
  readonly oddLines: readonly OddLine[]
}

export function LiveManifest({ editor, unit, broken, oddLines }: Props) {
  const session = useSession()
  const link = editorLinkOf(session)
  const [drafts, corrections] = [useValue(link.drafts), useValue(link.corrections)]
  const graph = useValue(graphOf(session).declared)
  const predictions = usePredictions(drafts)
  const mistakes = useMemo(
    () => [...mistakesOf(graph, drafts), ...oddLines.map(oddLineNote)],
    [graph, drafts, oddLines],
  )
  // A broken document may define what its neighbors refer to, and its own notes follow from its slip.
  const isInDoubt = ({ line, type }: LineNote) =>
    broken.some(({ lines }) => type === 'mistake' || (lines.first <= line && line <= lines.last))
  const all = useLineNotes(drafts, predictions, mistakes).filter((note) => !isInDoubt(note))
  const notes = blameOddLines(all, oddLines)
  const { surface } = editor
  useFolding(editor, drafts, notes)
  const text = drafts.find((draft) => draft.text)?.text ?? ''
  return (
    <>
      {/* The first correction has its button below the text. */}
      <NoteList
        surface={surface}
        text={text}
        notes={notes}
        drafts={drafts}
        corrections={corrections.slice(1)}
      />
      {surface && <SignList surface={surface} text={text} drafts={drafts} />}
      <LeftObjects unit={unit} predictions={predictions} />
      {surface && <PointedObject surface={surface} drafts={drafts} />}
    </>
  )
}

/** Returns the notes on broken references and on Kubarium's own annotations, which need no Apply. */
function mistakesOf({ edges }: AppGraph, drafts: readonly Draft[]): readonly LineNote[] {
  const references = edges.flatMap(({ problem }): LineNote[] =>
    problem?.line
      ? [
          {
            line: problem.line,
            type: 'mistake',
            state: 'stuck',
            text: problem.brief,
            detail: problemText(problem),
          },
        ]
      : [],
  )
  const annotations = drafts.flatMap((draft) => {
    const { object } = draft
    const found = [
      [annotationPath(object), annotationErrors(object)],
      [annotationPath(object, behaviorAnnotation), parseBehavior(behaviorOf(object) ?? '').errors],
    ] as const
    return found.flatMap(([path, errors]): LineNote[] => {
      const [line, detail] = [lineOf(draft, path), errors.slice(0, WARNINGS_MAX).join(' ')]
      return line && detail
        ? [{ line, type: 'warning', state: 'unknown', text: "can't be read", detail }]
        : []
    })
  })
  return [...references, ...annotations]
}

const draftAt = (drafts: readonly Draft[], line: number) =>
  drafts.find(({ lines }) => lines && lines.first <= line && line <= lines.last)

/** The objects of the texts that have been folded in this run. */
const foldedStore = runStore(() => ({ ids: new Set<string>() }))

/** Folds a long text at its first Apply, and opens each object when it breaks. */
function useFolding(
  editor: TextEditor,
  drafts: readonly Draft[],
  notes: readonly LineNote[],
): void {
  const session = useSession()
  const isApplying = useValue(editorLinkOf(session).applying).length > 0
  const broken = notes.filter(isProblem).flatMap(({ line }) => draftAt(drafts, line) ?? [])
  const appliedText = useRef<string>(undefined)
  useEffect(() => {
    if (isApplying) appliedText.current = editor.text()
  }, [editor, isApplying])
  const showProblem = useEffectEvent(() => {
    // After a refused Apply, the other problems may only follow from the refused object's absence.
    const { failure } = applyFailureStore(session).getState()
    const line = failure ? failure.line : notes.find(isProblem)?.line
    // A refused Apply gives the editor the focus, but the user may not have typed since.
    const isUntouched = failure && editor.text() === appliedText.current
    const isEditing = editorLinkOf(session).cursorLine.get() !== undefined && !isUntouched
    if (line && !isEditing) editor.reveal({ first: line, last: line })
  })
  const opened = useRef<readonly string[]>([])
  useEffect(() => {
    const fresh = broken.filter(({ object }) => !opened.current.includes(idOf(object)))
    for (const { lines } of fresh) editor.surface?.unfold(lines!)
    // Monaco unfolds asynchronously.
    if (fresh[0] && !opened.current[0]) requestAnimationFrame(() => showProblem())
    opened.current = broken.map(({ object }) => idOf(object))
  })
  const fold = useEffectEvent((own: readonly Draft[]) => {
    const { ids } = foldedStore(session.page.run).getState()
    const isFirst = own.filter(({ object }) => !ids.has(idOf(object))).length > UNFOLDED_OBJECTS_MAX
    if (!isFirst || !notedDiagnosisOf(session).get() || editor.selection()) return
    for (const { object } of own) ids.add(idOf(object))
    // Opening and pasting leave the cursor at either end.
    const { line } = editor.cursor()
    const edited = line > 1 && line < own.at(-1)!.lines!.last && draftAt(own, line)
    const lines = own
      .filter((draft) => draft !== edited && !broken.includes(draft))
      .flatMap(({ lines }) => (lines!.last > lines!.first ? lines!.first : []))
    editor.surface?.fold(editor.text().startsWith('#') ? [1, ...lines] : lines)
  })
  useEffect(() => {
    if (isApplying) fold(drafts.filter(({ lines }) => lines))
  }, [isApplying, drafts])
  useEffect(() => (isApplying ? () => showProblem() : undefined), [isApplying])
}

/** Outlines the object under the pointer on the stage. */
function PointedObject({ surface, drafts }: { surface: NoteSurface; drafts: readonly Draft[] }) {
  const [pointed, setPointed] = useState<Draft>()
  useEffect(() => surface.onPoint((line) => setPointed(draftAt(drafts, line))), [surface, drafts])
  return <Spotlight subjects={pointed ? [subjectOf(pointed.object)] : []} width={2} />
}
