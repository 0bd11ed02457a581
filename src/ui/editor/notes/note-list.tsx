import './notes.css'
import { Check, CircleHelp, Clock, History, Pencil, TriangleAlert, X } from 'lucide-react'
import { type KeyboardEvent, useId, useLayoutEffect } from 'react'
import { createPortal } from 'react-dom'
import { escapeDirectionControls } from '../../base/direction-controls'
import { CorrectionButton } from '../../commands/correction-button'
import type { Correction, Draft } from '../../session/work/editor-link'
import type { NoteSurface } from '../text/text-editor'
import { isProblem, type LineNote, NOTE_TYPES } from './line-notes'

interface Props {
  /** Undefined for the textarea, below which the notes are listed instead. */
  readonly surface: NoteSurface | undefined
  /** The text that the lines of `notes` and `drafts` refer to. */
  readonly text: string
  readonly notes: readonly LineNote[]
  readonly drafts: readonly Draft[]
  readonly corrections?: readonly Correction[]
}

const STATE_ICONS = { ok: Check, waiting: Clock, stuck: X, unknown: CircleHelp, edited: Pencil }
const TYPE_ICONS: { readonly [type: string]: typeof X } = {
  refusal: X,
  drift: History,
  warning: TriangleAlert,
}

const STATE_TONES: { readonly [state in LineNote['state']]?: string } = {
  ok: 'green',
  waiting: 'amber',
  edited: 'accent',
  stuck: 'red',
}

export function noteTone({ state, type }: Pick<LineNote, 'state' | 'type'>): string {
  if (type === 'refusal') return 'red'
  const tone = STATE_TONES[state] ?? 'grey'
  return type === 'warning' && ['green', 'grey'].includes(tone) ? 'amber' : tone
}

export function NoteIcon({ state, type }: Pick<LineNote, 'state' | 'type'>) {
  const Icon = TYPE_ICONS[type] ?? STATE_ICONS[state]
  return <Icon size="1em" strokeWidth={2.5} aria-hidden />
}

/** The notes beside a text, and the titles of its folded objects. The list is one stop of Tab. */
export function NoteList({ surface, text, notes, drafts, corrections = [] }: Props) {
  useLayoutEffect(() => surface?.anchor(text))
  const entry = notes.find(isProblem) ?? notes[0]
  const list = entry && (
    <ul
      className="line-notes"
      aria-label="Notes on lines. Use the arrow keys."
      onKeyDown={moveFocus}
    >
      {notes.map((note) => (
        <Note
          key={note.line}
          note={note}
          isEntry={note === entry}
          correction={corrections.find(({ line }) => line === note.line)}
        />
      ))}
    </ul>
  )
  if (!surface) return list
  const titles = drafts.map(
    ({ object, lines }) =>
      lines &&
      lines.last > lines.first && (
        // A screen reader and the keyboard have the text itself, and Monaco's keys for folding.
        <div key={lines.first} className="fold-title" data-line={lines.first} aria-hidden>
          <span>{object.kind}</span> {object.metadata.name}
        </div>
      ),
  )
  return createPortal(
    <>
      {titles}
      {list}
    </>,
    surface.element,
  )
}

function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const item = (event.target as Element).closest('li')
  if (event.key === 'Escape' && item && !item.dataset.closed) item.dataset.closed = 'true'
  else if (event.key === 'ArrowUp') item?.previousElementSibling?.querySelector('button')?.focus()
  else if (event.key === 'ArrowDown') item?.nextElementSibling?.querySelector('button')?.focus()
  else return
  event.preventDefault()
  event.stopPropagation()
}

interface NoteProps {
  readonly note: LineNote
  readonly isEntry: boolean
  readonly correction: Correction | undefined
}

function Note({ note, isEntry, correction }: NoteProps) {
  const { line, type, state, message, command } = note
  const text = escapeDirectionControls(note.text)
  const detail = note.detail && escapeDirectionControls(note.detail)
  const id = useId()
  return (
    <li
      data-line={line}
      data-rank={NOTE_TYPES.indexOf(type)}
      data-problem={isProblem(note) || undefined}
      onBlur={({ currentTarget }) => currentTarget.removeAttribute('data-closed')}
    >
      <button
        type="button"
        className="chip toned line-note"
        tabIndex={isEntry ? 0 : -1}
        aria-label={`Line ${line}: ${text}`}
        aria-describedby={id}
        data-testid="line-note"
        data-line={line}
        data-state={state}
        data-type={type}
        data-tone={noteTone(note)}
        // Safari doesn't focus a button that is pressed.
        onClick={({ currentTarget }) => currentTarget.focus()}
      >
        <NoteIcon {...note} />
        <span>{text}</span>
      </button>
      <div id={id} className="floating note-detail" tabIndex={-1}>
        <b>{type === 'edit' && detail ? `On Apply: ${text}` : text}</b>
        {detail && <p>{detail}</p>}
        {message && !detail?.includes(message) && <q translate="no">{message}</q>}
        {command && <code translate="no">{command}</code>}
        <CorrectionButton correction={correction} />
      </div>
    </li>
  )
}
