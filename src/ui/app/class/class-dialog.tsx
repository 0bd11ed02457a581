import { useEffect, useState } from 'react'
import { onlineIn } from '#teaching/live-class/room'
import { Button } from '../../base/controls/button'
import { DialogFrame } from '../../base/controls/dialog-frame'
import { usePage } from '../../session/owners/contexts'
import { openDialog } from '../../session/view/ui-state'
import { BringView } from './bring-view'
import { ConnectionOffer } from './connection-offer'
import { InviteView } from './invite-view'
import { privateScreenStore } from './projector'
import { RecordView } from './record/record-view'
import { RoomView } from './room-view'
import { teacherOf, useTeacher } from './teacher'
import { teachingStore } from './teaching'

const TITLES = {
  invite: 'Join the class',
  room: 'The class',
  bring: 'Bring everyone here',
  record: 'The record',
}

export function ClassDialog() {
  const page = usePage()
  const info = useTeacher((view) => view.info)
  const [view, setView] = useState<keyof typeof TITLES>(() => {
    const hasStudents = onlineIn(teacherOf(page).store.getState().room).length > 0
    return hasStudents && teachingStore(page).getState().hasInvited ? 'room' : 'invite'
  })
  useEffect(() => teachingStore(page).setState({ hasInvited: true }), [])
  const showsNames = teachingStore.use((state) => state.showsNames === true)
  const showRoom = () => setView('room')
  if (privateScreenStore.use((state) => state.isOpen) && view === 'record') showRoom()
  return (
    <DialogFrame
      title={TITLES[view]}
      wide={view === 'bring' || 'full'}
      onClose={() => openDialog(page, undefined)}
    >
      <div className="grid grid-cols-[minmax(0,1fr)] gap-3 text-sm" data-testid="class">
        <ConnectionOffer isInDialog />
        {info && view === 'invite' && <InviteView info={info} onDone={showRoom} />}
        {info && view === 'room' && (
          <RoomView
            onInvite={() => setView('invite')}
            onBring={() => setView('bring')}
            onRecord={() => setView('record')}
          />
        )}
        {info && view === 'bring' && (
          <BringView classId={info.classId} showsNames={showsNames} onBack={showRoom} />
        )}
        {info && view === 'record' && (
          <>
            <RecordView classId={info.classId} showsNames={showsNames} />
            <Button autoFocus className="justify-self-start" onClick={showRoom}>
              Back
            </Button>
          </>
        )}
      </div>
    </DialogFrame>
  )
}
