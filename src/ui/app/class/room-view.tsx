// The teacher's controls around the list of students.

import { ClipboardCheck, MapPin, QrCode, Vote, Zap } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import type { Student } from '#teaching/live-class/state'
import { Button } from '../../base/controls/button'
import { Toggle } from '../../base/controls/toggle'
import { usePage } from '../../session/owners/contexts'
import { rewindStore } from '../../session/runs/rewind'
import { leaveExample } from '../../session/teaching/open-example'
import { lessonStore, phaseOf } from '../../session/teaching/open-lesson'
import { presenterStore } from '../../session/view/presenter-mode'
import { openDialog } from '../../session/view/ui-state'
import { allowBreaking } from './breaking'
import type { RowAction } from './private-channel'
import { actOnStudent, openPrivateScreen, privateScreenStore } from './projector'
import { QuestionForm } from './question-form'
import { RoomSummary } from './room-summary'
import { StudentTable } from './student-table'
import { exitClass, teacherOf, useTeacher } from './teacher'
import { teachingStore } from './teaching'

/** Runs one request to students at a time. It ends when the dialog closes. */
function useRequest() {
  const [status, setStatus] = useState<{ readonly text?: string; readonly isError?: boolean }>({})
  const running = useRef<AbortController>(undefined)
  useEffect(() => () => running.current?.abort(), [])
  const start = async (
    text: string,
    send: (signal: AbortSignal) => Promise<string | undefined>,
  ) => {
    running.current?.abort()
    running.current = new AbortController()
    const { signal } = running.current
    setStatus({ text })
    const error = await send(signal)
    if (!signal.aborted) setStatus({ text: error, isError: true })
  }
  const cancel = () => {
    running.current?.abort()
    setStatus({})
  }
  return { ...status, start, cancel }
}

export function RoomView({
  onInvite,
  onBring,
  onRecord,
}: {
  onInvite(): void
  onBring(): void
  onRecord(): void
}) {
  const page = usePage()
  const room = useTeacher((view) => view.room)
  const showsNames = teachingStore.use((state) => state.showsNames === true)
  const hasQuestion = lessonStore.use(({ open }) => open && phaseOf(open) === 'question')
  const isForeign = rewindStore.use((state) => state.isForeign)
  const [isWriting, setIsWriting] = useState(false)
  const hasPrivateScreen = privateScreenStore.use((state) => state.isOpen)
  const request = useRequest()
  const client = teacherOf(page)
  const closeAnd = (action: () => unknown) => () => {
    openDialog(page, undefined)
    action()
  }
  const act = (action: RowAction, student: Student) =>
    request.start(action === 'openCluster' ? 'Fetching the cluster…' : '', (signal) =>
      actOnStudent(page, { action, student }, signal),
    )
  if (isWriting) return <QuestionForm onBack={() => setIsWriting(false)} />
  return (
    <>
      <div className="flex flex-wrap gap-1.5">
        <Button icon={QrCode} autoFocus onClick={onInvite}>
          Show address
        </Button>
        <Button icon={MapPin} disabled={isForeign} onClick={onBring}>
          Bring everyone here…
        </Button>
        <Button
          icon={Vote}
          disabled={!hasQuestion}
          title={hasQuestion ? undefined : 'Open a step that has a question first'}
          onClick={closeAnd(() => presenterStore(page).setState({ on: true }))}
        >
          Ask
        </Button>
        <Button onClick={() => setIsWriting(true)}>Ask your own…</Button>
        <Button
          icon={Zap}
          disabled={isForeign}
          onClick={closeAnd(() => allowBreaking(leaveExample(page)))}
        >
          Let the class break it
        </Button>
        <Button icon={ClipboardCheck} disabled={hasPrivateScreen} onClick={onRecord}>
          Show record
        </Button>
        <Button onClick={openPrivateScreen}>Open private screen</Button>
      </div>
      <RoomSummary room={room} />
      <p role="status" className={`empty:hidden ${request.isError ? 'text-red' : 'text-muted'}`}>
        {request.text}
        {request.text && !request.isError && (
          <Button className="ml-2" onClick={request.cancel}>
            Cancel
          </Button>
        )}
      </p>
      {hasPrivateScreen ? (
        <p className="py-6 text-muted">The students and the record are on your private screen.</p>
      ) : (
        <StudentTable room={room} showsNames={showsNames} onAction={act} />
      )}
      <div className="flex flex-wrap items-center gap-x-5 gap-y-2">
        <Toggle
          isOn={showsNames}
          onChange={(on) => teachingStore(page).setState({ showsNames: on })}
        >
          Show names
        </Toggle>
        <Toggle isOn={room.isClosed} onChange={(isClosed) => client.setPolicy({ isClosed })}>
          Close to newcomers
        </Toggle>
        {room.removed.length > 0 && (
          <Button variant="quiet" onClick={() => client.setPolicy({ removed: [] })}>
            Allow {room.removed.length} removed again
          </Button>
        )}
        <span className="flex-1 text-right text-[13px] text-muted">Self-reported</span>
        <Button
          variant="quiet"
          title="End this meeting, and keep the list of students and the record"
          onClick={() => exitClass(page)}
        >
          Exit class
        </Button>
      </div>
    </>
  )
}
