import { Check, FileCode, Hourglass, Play, Pointer, Square } from 'lucide-react'
import type { LessonFile, Move, Script, Text } from '#teaching/lessons/format/lesson'
import { Button } from '../base/controls/button'
import { small } from '../base/window-width'
import { usePage } from '../session/owners/contexts'
import { lessonStore } from '../session/teaching/open-lesson'
import { runScript } from './lesson-actions'
import { openFile } from './lesson-files'
import { Listing } from './lesson-text'
import { scriptQueueStore, stopScripts } from './script-queue'
import { ScriptTranscript } from './script-transcript'
import { LISTED_LINES_MAX, lineCountOf } from './step-work'

interface Props {
  readonly move: Move
  /** The text that contains the move. A script needs the files that precede it there. */
  readonly section: Text
}

/** A script with its Run button, or a file with the button that shows its tab. */
export function MoveBlock({ move, section }: Props) {
  const isSmall = small.use()
  if (move.type === 'file') return <FileBlock file={move} />
  // The step's result shows the command.
  if (move.isGesture) return <RunButton script={move} section={section} />
  return (
    <div className="lesson-block">
      {isSmall ? <ScriptTranscript script={move} /> : <Listing text={move.text} />}
      <div className="flex justify-end px-2 pb-2">
        <RunButton script={move} section={section} />
      </div>
    </div>
  )
}

const runButtons = {
  new: { icon: Play, label: 'Run in terminal', className: 'btn-primary' },
  queued: { icon: Hourglass, label: 'Queued', className: 'text-muted' },
  running: { icon: Square, label: 'Stop command', className: '' },
  finished: { icon: Check, label: 'Run again', className: '' },
}
const gestureButton = { icon: Pointer, label: 'Do it for me', className: 'btn-quiet' }

function RunButton({ script, section }: { readonly script: Script; readonly section: Text }) {
  const page = usePage()
  const state = scriptQueueStore.use(({ moves, finished }) => {
    if (moves.includes(script)) return moves[0] === script ? 'running' : 'queued'
    return finished.includes(script) ? 'finished' : 'new'
  })
  const look = script.isGesture && state === 'new' ? gestureButton : runButtons[state]
  const { icon: Icon, label, className } = look
  return (
    <Button
      className={className}
      aria-label={`${label}: ${script.text.split('\n')[0]}`}
      aria-disabled={state === 'queued'}
      data-testid="lesson-run"
      data-state={state}
      data-gesture={script.isGesture}
      onClick={({ detail: clickCount }) => {
        // The second click of a double click would stop what the first one started.
        if (clickCount > 1 || state === 'queued') return
        if (state === 'running') stopScripts(page)
        else void runScript(page, script, section)
      }}
    >
      <Icon size={13} aria-hidden /> {label}
    </Button>
  )
}

export function FileBlock({ file }: { readonly file: LessonFile }) {
  const page = usePage()
  const lineCount = lineCountOf(file.text)
  const isListed = lineCount <= LISTED_LINES_MAX
  const hasListing = isListed && file.text.trim() !== ''
  const hasTab = lessonStore.use(({ open }) => open?.openedFiles.includes(file.line))
  return (
    <div className="lesson-block" data-only-opens={hasTab && !hasListing}>
      <div className="flex items-center gap-1.5 py-1.5 pr-2 pl-2.5 text-[13px]">
        <FileCode size={14} aria-hidden className="shrink-0 text-muted" />
        <span className="min-w-0 flex-1 font-medium">
          {file.name}{' '}
          {!isListed && <span className="font-normal text-muted">{lineCount} lines</span>}
        </span>
        <Button
          aria-label={`Open ${file.name}`}
          data-testid="lesson-file"
          onClick={() => openFile(page, file) && page.editor.showFile(file.name)}
        >
          Open
        </Button>
      </div>
      {hasListing && (
        <div className="border-t border-line">
          <Listing text={file.text} />
        </div>
      )}
    </div>
  )
}
