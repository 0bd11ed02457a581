// The teacher's second window, for what the projector must not show. It has no cluster or connection.
import '../../base/theme/theme.css'
import { useState } from 'react'
import { createRoot } from 'react-dom/client'
import { create } from 'zustand'
import type { TeacherView } from '#teaching/live-class/teacher-client'
import { Button } from '../../base/controls/button'
import { Toggle } from '../../base/controls/toggle'
import { openPrivateChannel } from './private-channel'
import { RecordView } from './record/record-view'
import { RoomSummary } from './room-summary'
import { StudentTable } from './student-table'

const useScreen = create<{
  readonly view?: TeacherView | undefined
  readonly error?: string | undefined
}>(() => ({}))

const send = openPrivateChannel((message) => {
  // A reloaded projector, or one whose other private screen has closed, must keep hiding the room.
  const isNew = message.type === 'view' && !useScreen.getState().view
  if (isNew || message.type === 'closed') send({ type: 'opened' })
  if (message.type === 'view') useScreen.setState({ view: message.view })
  if (message.type === 'done') useScreen.setState({ error: message.error })
})

function PrivateScreen() {
  const { view, error } = useScreen()
  // A new window may open on the projector.
  const [showsNames, setShowsNames] = useState(false)
  return (
    <main className="grid h-full grid-cols-[minmax(0,1fr)] auto-rows-max gap-3 overflow-auto bg-surface p-4 text-sm">
      <div className="flex flex-wrap items-center gap-x-5 gap-y-2">
        <h1 className="text-lg font-semibold">Private screen</h1>
        <Toggle isOn={showsNames} onChange={setShowsNames}>
          Show names
        </Toggle>
        <p className="flex-1 text-muted">Keep this window off the projector.</p>
        <Button onClick={() => location.replace('./')}>Teach in this window</Button>
      </div>
      <p role="status" className="text-red empty:hidden">
        {view?.status === 'connected'
          ? error
          : "No window of this browser is connected to the class. Check the projector's window."}
      </p>
      {view?.info && (
        <>
          <RoomSummary room={view.room} />
          <StudentTable
            room={view.room}
            showsNames={showsNames}
            onAction={(action, student) => send({ type: 'action', action, student })}
          />
          <h2 className="text-lg font-semibold">The record</h2>
          <RecordView classId={view.info.classId} showsNames={showsNames} />
        </>
      )}
    </main>
  )
}

export function renderPrivateScreen(root: HTMLElement): void {
  document.title = 'Private screen · Kubarium'
  send({ type: 'opened' })
  addEventListener('pagehide', () => send({ type: 'closed' }))
  createRoot(root).render(<PrivateScreen />)
}
