import './student-table.css'
import { Check, Hand, type LucideIcon, TriangleAlert, WifiOff } from 'lucide-react'
import { memo, useCallback, useRef, useState } from 'react'
import {
  byUrgency,
  conditionOf,
  labelOf,
  type Room,
  type RoomCondition,
} from '#teaching/live-class/room'
import type { Student, StudentPlace } from '#teaching/live-class/state'
import { Button } from '../../base/controls/button'
import type { RowAction } from './private-channel'

const BADGES: { readonly [condition in RoomCondition]?: readonly [string, string, LucideIcon] } = {
  needsHelp: ['Needs help', 'tone-red', Hand],
  stuck: ['Stuck', 'tone-amber', TriangleAlert],
  offline: ['Offline', 'tone-grey', WifiOff],
}

const placeText = ({ lesson, step, stepCount }: StudentPlace): string =>
  stepCount > 1 ? `Step ${step + 1} · ${lesson.title}` : lesson.title

function goalsText({ phase, goalsMet, goalCount }: StudentPlace): string {
  if (phase === 'rules') return 'Not started'
  if (phase === 'question') return 'Predicting'
  return phase === 'doing' && goalCount > 0 ? `${goalsMet} of ${goalCount}` : ''
}

const hintsText = ({ hints, isSolutionShown }: StudentPlace): string =>
  isSolutionShown ? 'Solution' : String(hints)

const timeText = ({ seconds }: StudentPlace): string =>
  seconds < 60 ? '< 1 min' : `${Math.floor(seconds / 60)} min`

interface Props {
  readonly room: Room
  readonly showsNames: boolean
  onAction(action: RowAction, student: Student): void
}

/** One row for each student, with those who need the teacher first. */
export function StudentTable({ room, showsNames, onAction }: Props) {
  // A row renders only when its student changes, so its callback must keep its identity.
  const latestOnAction = useRef(onAction)
  latestOnAction.current = onAction
  const act = useCallback<Props['onAction']>((...args) => latestOnAction.current(...args), [])
  if (room.students.length === 0)
    return <p className="py-6 text-muted">No student has joined yet.</p>
  return (
    <div className="class-table">
      <table className="data-table">
        <thead>
          <tr>
            {['Student', 'Lesson', 'Goals', 'Hints', 'On step'].map((heading) => (
              <th key={heading}>{heading}</th>
            ))}
            <th>
              <span className="sr-only">Actions</span>
            </th>
          </tr>
        </thead>
        <tbody>
          {byUrgency(room).map((student) => (
            <Row
              key={student.id}
              student={student}
              label={labelOf(room, student, showsNames)}
              onAction={act}
            />
          ))}
        </tbody>
      </table>
    </div>
  )
}

const Row = memo(function Row(
  props: Omit<Props, 'room' | 'showsNames'> & { readonly student: Student; readonly label: string },
) {
  const { student, label, onAction } = props
  const { place, hasCluster } = student.state
  const [isRemoving, setIsRemoving] = useState(false)
  const condition = conditionOf(student)
  const [word, tone, Icon] = BADGES[condition] ?? []
  const remove = () => onAction('remove', student)
  return (
    <tr data-testid="student" data-condition={condition}>
      <th scope="row">
        <span className="flex items-center gap-2">
          <bdi className="truncate">{label}</bdi>
          {Icon && (
            <span className={`chip ${tone}`}>
              <Icon size={12} aria-hidden /> {word}
            </span>
          )}
        </span>
      </th>
      <td title={place?.mistake?.holds ? place.mistake.text : undefined}>
        {place ? (
          <bdi>{placeText(place)}</bdi>
        ) : (
          <span className="text-muted">{hasCluster ? 'No lesson' : 'Votes only'}</span>
        )}
      </td>
      <td>
        {place && goalsText(place)}
        {place?.phase === 'done' && (
          <span className="flex items-center gap-1 text-green">
            <Check size={14} aria-hidden /> Done
          </span>
        )}
      </td>
      <td>{place && hintsText(place)}</td>
      <td>{place && timeText(place)}</td>
      <td className="text-right">
        {condition === 'needsHelp' && (
          <Button
            aria-label={`Clear help for ${label}`}
            onClick={() => onAction('endHelp', student)}
          >
            Clear help
          </Button>
        )}{' '}
        {hasCluster && student.isOnline && (
          <Button
            aria-label={`Open cluster of ${label}`}
            onClick={() => onAction('openCluster', student)}
          >
            Open cluster
          </Button>
        )}{' '}
        <Button
          variant={isRemoving ? 'danger' : 'quiet'}
          aria-label={`${isRemoving ? 'Confirm removal of' : 'Remove'} ${label}`}
          onClick={isRemoving ? remove : () => setIsRemoving(true)}
          onBlur={() => setIsRemoving(false)}
        >
          {isRemoving ? 'Confirm' : 'Remove'}
        </Button>
      </td>
    </tr>
  )
})
