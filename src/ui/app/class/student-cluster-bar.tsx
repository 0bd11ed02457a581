import { Undo2 } from 'lucide-react'
import { useState } from 'react'
import { labelOf } from '#teaching/live-class/room'
import { Button } from '../../base/controls/button'
import { clockText } from '../../base/time'
import { returnToPresent } from '../../lessons/lesson-actions'
import { usePage } from '../../session/owners/contexts'
import { studentClusterStore } from './student-cluster'
import { useTeacher } from './teacher'
import { teachingStore } from './teaching'

/** The most of a student's commands, and of files, that are listed. The latest commands are kept. */
const ITEMS_SHOWN_MAX = 200

/** The controls of a student's cluster, beside the clock. */
export default function StudentClusterBar() {
  const page = usePage()
  const { student, commands = [], shared } = studentClusterStore.use()
  const showsNames = teachingStore.use((state) => state.showsNames)
  const [showsWork, setShowsWork] = useState(false)
  const label = useTeacher(({ room }) => student && labelOf(room, student, showsNames))
  if (!student) return null
  return (
    <div className="moment-bar" data-testid="student-cluster">
      <p role="status" className="min-w-40 flex-1">
        <b>
          A copy of <bdi>{label}</bdi>'s cluster.
        </b>{' '}
        Your own is paused.
      </p>
      <Button aria-expanded={showsWork} onClick={() => setShowsWork(!showsWork)}>
        {showsWork ? 'Hide' : 'Show'} work
      </Button>
      <Button icon={Undo2} onClick={() => returnToPresent(page)}>
        Return to my cluster
      </Button>
      {showsWork && (
        <ol
          // biome-ignore lint/a11y/noNoninteractiveTabindex: the arrow keys scroll the focused list
          tabIndex={0}
          aria-label="Task, commands and files"
          translate="no"
          className="message-list message-row font-mono text-ink"
        >
          <li className="mb-2 font-sans whitespace-pre-wrap empty:hidden">{shared?.note}</li>
          {commands.length === 0 && <li className="font-sans text-muted">No commands</li>}
          {commands.slice(-ITEMS_SHOWN_MAX).map(({ at, line }, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the list never changes order
            <li key={index} className="wrap-anywhere">
              <span className="text-muted">{clockText(at, 0)}</span> {line}
            </li>
          ))}
          {shared?.texts.slice(0, ITEMS_SHOWN_MAX).map(({ name, text }) => (
            <li key={name} className="mt-2 whitespace-pre-wrap">
              <b className="block">{name}</b>
              {text}
            </li>
          ))}
        </ol>
      )}
    </div>
  )
}
