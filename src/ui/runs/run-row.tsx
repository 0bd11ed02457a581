import { Pencil } from 'lucide-react'
import { useState } from 'react'
import { describeSize } from '#engine/lab/spec/listed-nodes'
import { Button } from '../base/controls/button'
import { DeleteButton, type Deletion } from '../base/controls/delete-button'
import { clockText } from '../base/time'
import type { ListedRun } from '../session/runs/storage'

interface Props {
  readonly run: ListedRun
  /** The reason that the run can't be opened or deleted at the moment. Undefined if it can be. */
  readonly note?: string | undefined
  onName(name: string): void
  readonly onOpen?: (() => void) | undefined
  readonly deletion?: Deletion | undefined
}

/** One stored run in the Runs dialog, with buttons to name, open and delete it. */
export function RunRow({ run, note, onName, onOpen, deletion }: Props) {
  const { spec, workers = spec.workers, time, savedAtMs, name, workshop } = run
  /**
   * The state of the form that names a run. In `done`, the focus returns to the button that opened
   * the form.
   */
  const [naming, setNaming] = useState<'not yet' | 'now' | 'done'>('not yet')
  const savedAt = new Date(savedAtMs).toLocaleString([], {
    dateStyle: 'medium',
    timeStyle: 'short',
  })
  const size = describeSize({ ...spec, workers })
  const title = name ?? workshop?.title ?? savedAt
  const details = [title === savedAt ? '' : savedAt, size, clockText(time, 0), note ?? '']
  const rename = (next: string | undefined) => {
    setNaming('done')
    if (next !== undefined) onName(next.trim())
  }
  return (
    <li className="flex min-h-10 items-center gap-2" data-testid="kept-run">
      {naming === 'now' ? (
        <NameForm name={name} onDone={rename} />
      ) : (
        <>
          <div className="min-w-0 flex-1">
            <p className="truncate font-medium">{title}</p>
            <p className="truncate text-[13px] text-muted">{details.filter(Boolean).join(' · ')}</p>
          </div>
          {!deletion?.isConfirming && (
            <>
              <Button
                icon={Pencil}
                aria-label={`${verbFor(name)} the run ${title}`}
                // Restores the focus after the name form closes.
                autoFocus={naming === 'done'}
                onClick={() => setNaming('now')}
              >
                {verbFor(name)}
              </Button>
              {onOpen && (
                <Button aria-label={`Open the run ${title}`} onClick={onOpen}>
                  Open
                </Button>
              )}
            </>
          )}
          {deletion && <DeleteButton subject={`the run ${title}`} {...deletion} />}
        </>
      )}
    </li>
  )
}

function verbFor(name: string | undefined): string {
  return name === undefined ? 'Name' : 'Rename'
}

interface NameFormProps {
  readonly name: string | undefined
  /** Called with the run's new name, or with undefined if the user canceled. */
  onDone(name: string | undefined): void
}

function NameForm({ name, onDone }: NameFormProps) {
  const [text, setText] = useState(name ?? '')
  return (
    <form
      className="flex flex-1 gap-2"
      onSubmit={(event) => {
        event.preventDefault()
        onDone(text)
      }}
      onKeyDown={(event) => {
        if (event.key !== 'Escape') return
        // Escape cancels the renaming only, and must not also close the Runs dialog.
        event.stopPropagation()
        onDone(undefined)
      }}
    >
      <input
        className="h-8 min-w-0 flex-1 field"
        aria-label="Name of the run"
        placeholder="Example: Lesson 3, before the rollout"
        maxLength={80}
        // biome-ignore lint/a11y/noAutofocus: the user has just opened this form
        autoFocus
        value={text}
        onChange={(event) => setText(event.target.value)}
      />
      <Button type="submit" variant="primary">
        {verbFor(name)}
      </Button>
    </form>
  )
}
