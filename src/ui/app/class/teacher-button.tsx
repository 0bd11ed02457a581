import { Hand, Users } from 'lucide-react'
import { conditionOf, onlineIn } from '#teaching/live-class/room'
import { Button } from '../../base/controls/button'
import { formatCount } from '../../base/words'
import { usePage } from '../../session/owners/contexts'
import { openDialog } from '../../session/view/ui-state'
import { useTeacher } from './teacher'

export default function TeacherButton() {
  const page = usePage()
  const isConnected = useTeacher(({ status }) => status === 'connected')
  const count = useTeacher(({ room }) => onlineIn(room).length)
  const askingCount = useTeacher(
    ({ room }) => room.students.filter((one) => conditionOf(one) === 'needsHelp').length,
  )
  return (
    <Button
      icon={Users}
      className="class-button"
      data-testid="class-button"
      onClick={() => openDialog(page, 'class')}
    >
      {isConnected ? formatCount(count, 'student') : 'Class'}
      {isConnected && askingCount > 0 && (
        <span className="chip tone-amber">
          <Hand size={12} aria-hidden /> {askingCount}
          <span className="sr-only">asking for help</span>
        </span>
      )}
    </Button>
  )
}
