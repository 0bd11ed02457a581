import type { TextRange } from '#manifest/parse/parse-manifest'
import type { LineMarks, LineSpan, TextMark } from '../text/text-editor'
import { monaco } from './monaco'

type Model = monaco.editor.ITextModel

const OWNER = 'kubarium'

interface TabMarks {
  readonly errors: readonly { readonly id: string; readonly mark: TextMark }[]
  readonly notes: readonly string[]
}

const marksOf = new WeakMap<Model, TabMarks>()

const noMarks: TabMarks = { errors: [], notes: [] }

/**
 * Replaces a model's error markers. Each error also gets a decoration that tracks its range through
 * edits, for the markers and for `currentRange`.
 */
export function markErrors(model: Model, errors: readonly TextMark[]): void {
  const before = marksOf.get(model) ?? noMarks
  const ids = model.deltaDecorations(
    before.errors.map(({ id }) => id),
    errors.map(({ range }) => ({
      range: monacoRange(range),
      options: { description: 'server error', stickiness: NEVER_GROWS },
    })),
  )
  marksOf.set(model, {
    ...before,
    errors: errors.map((mark, index) => ({ id: ids[index]!, mark })),
  })
  showErrors(model)
}

/** Removes the errors on edited lines, since the edit may have fixed them. */
export function dropErrors(model: Model, changed: readonly monaco.IRange[]): void {
  const marks = marksOf.get(model)
  if (!marks || marks.errors.length === 0) return
  const remaining = marks.errors.filter(({ id }) => {
    const current = model.getDecorationRange(id)
    return current && !changed.some((range) => touches(current.startLineNumber, range))
  })
  if (remaining.length === marks.errors.length) return
  marksOf.set(model, { ...marks, errors: remaining })
  showErrors(model)
}

function touches(line: number, { startLineNumber, endLineNumber }: monaco.IRange): boolean {
  return line >= startLineNumber && line <= endLineNumber
}

function showErrors(model: Model): void {
  const { errors } = marksOf.get(model) ?? noMarks
  const markers = errors.flatMap(({ id, mark }) => {
    const range = model.getDecorationRange(id)
    if (!range) return []
    const { message } = mark
    const source = model.getLanguageId() === 'yaml' ? 'Kubernetes' : undefined
    return [{ ...range, message, severity: monaco.MarkerSeverity.Error, source }]
  })
  monaco.editor.setModelMarkers(model, OWNER, markers)
}

/**
 * Underlines fields that have a note, such as those that are stored but not simulated. The note
 * appears on hover.
 */
export function markNotes(model: Model, notes: readonly TextMark[]): void {
  const before = marksOf.get(model) ?? noMarks
  const ids = model.deltaDecorations(
    [...before.notes],
    notes.map(({ range, message }) => ({
      range: monacoRange(range),
      options: {
        description: 'not simulated',
        inlineClassName: 'stored-only',
        hoverMessage: { value: message },
        stickiness: NEVER_GROWS,
      },
    })),
  )
  marksOf.set(model, { ...before, notes: ids })
}

export const trackedError = (model: Model, range: TextRange) =>
  marksOf.get(model)?.errors.find(({ mark }) => mark.range === range)

/** Returns where an error's range is after the edits made since it was marked. */
export function currentRange(model: Model, range: TextRange): monaco.IRange {
  const tracked = trackedError(model, range)
  return (
    (tracked && model.getDecorationRange(tracked.id)) ?? model.validateRange(monacoRange(range))
  )
}

const NEVER_GROWS = monaco.editor.TrackedRangeStickiness.NeverGrowsWhenTypingAtEdges

function monacoRange({ startLine, startColumn, endLine, endColumn }: TextRange): monaco.IRange {
  return {
    startLineNumber: startLine,
    startColumn,
    endLineNumber: endLine,
    endColumn,
  }
}

export function lineDecorations({
  looseEnds,
  lit,
  selected,
}: LineMarks): monaco.editor.IModelDeltaDecoration[] {
  const decorate = ({ first, last }: LineSpan, options: monaco.editor.IModelDecorationOptions) => ({
    range: new monaco.Range(first, 1, last, Number.MAX_SAFE_INTEGER),
    options: { ...options, isWholeLine: true, stickiness: NEVER_GROWS },
  })
  const marks = looseEnds.map(({ line, message }) => {
    // A hover is Markdown, and the message has the user's names.
    const hoverMessage = { value: message.replace(/[!-/:-@[-`{-~]/g, '\\$&') }
    return decorate({ first: line, last: line }, { className: 'loose-end-line', hoverMessage })
  })
  if (lit) marks.push(decorate({ first: lit, last: lit }, { className: 'beat-line' }))
  return selected
    ? [...marks, decorate(selected, { linesDecorationsClassName: 'selected-lines' })]
    : marks
}
