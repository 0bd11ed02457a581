import './transfer.css'
import { useState } from 'react'
import type { CopyNote } from '#engine/import-export/copy/plan'

/** How many of a note's subjects are shown until the user asks for the rest. */
const SHOWN_SUBJECTS_MAX = 4

interface Props {
  readonly title: string
  readonly notes: readonly CopyNote[]
  readonly testId: string
}

/** A titled list of notes, each with its subjects. Renders nothing if there are no notes. */
export function NoteList({ title, notes, testId }: Props) {
  if (notes.length === 0) return null
  return (
    <section data-testid={testId}>
      <h3 className="mb-1 font-semibold">{title}</h3>
      <ul className="grid list-disc gap-1.5 pl-5 wrap-anywhere">
        {notes.map(({ text, subjects }) => (
          <li key={text}>
            {text}
            {subjects.length > 0 && <Subjects subjects={subjects} />}
          </li>
        ))}
      </ul>
    </section>
  )
}

function Subjects({ subjects }: Pick<CopyNote, 'subjects'>) {
  const [isExpanded, setExpanded] = useState(false)
  const hidden = subjects.length - SHOWN_SUBJECTS_MAX
  return (
    <p className="text-muted">
      <span className="font-mono text-xs">
        {(isExpanded ? subjects : subjects.slice(0, SHOWN_SUBJECTS_MAX)).join(', ')}
      </span>{' '}
      {hidden > 0 && (
        <button
          type="button"
          className="link text-[13px] whitespace-nowrap"
          aria-expanded={isExpanded}
          onClick={() => setExpanded(!isExpanded)}
        >
          {isExpanded ? 'Hide' : `Show ${hidden} more`}
        </button>
      )}
    </p>
  )
}
