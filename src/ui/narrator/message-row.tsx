import './narrator.css'
import { ArrowRight, Check, Crown, LoaderCircle, TriangleAlert, X } from 'lucide-react'
import type { MouseEvent } from 'react'
import { Button } from '../base/controls/button'
import { CloseButton } from '../base/controls/close-button'
import { withShortPodNames } from '../kinds/pod/names'
import { byUrgency, type NarratorMessage, offersStore } from '../session/view/offer'
import { NamedText } from './named-text'

const SIGNS = {
  plain: { Icon: ArrowRight, color: 'text-grey' },
  good: { Icon: Check, color: 'text-green' },
  warn: { Icon: TriangleAlert, color: 'text-amber' },
  bad: { Icon: X, color: 'text-red' },
  leader: { Icon: Crown, color: 'text-amber' },
  busy: { Icon: LoaderCircle, color: 'text-blue' },
}

interface Props {
  readonly message: NarratorMessage
}

export function MessageSign({ message: { tone, sign = tone } }: Props) {
  const { Icon, color } = SIGNS[sign]
  return (
    <span className={`message-sign ${color}`}>
      <Icon size={15} strokeWidth={2.5} aria-hidden />
    </span>
  )
}

export function MessageText({ message }: Props) {
  const { id, rank, tone, text, detail, problem, outcome } = message
  const second = problem && { ...problem, id: `${id}-problem`, rank }
  return (
    <span data-testid={id} data-tone={tone} data-outcome={outcome}>
      <b className="font-semibold">
        <NamedText text={withShortPodNames(text)} />
      </b>
      {detail && (
        <span className="text-muted">
          {' '}
          <NamedText text={withShortPodNames(detail)} />
        </span>
      )}
      {second && <ProblemMessage message={second} />}
    </span>
  )
}

/** A message that follows another, with a sign of its own. */
export function ProblemMessage({ message }: Props) {
  return (
    <span className="message-problem">
      {' '}
      <MessageSign message={message} />
      <MessageText message={message} />
    </span>
  )
}

export function MessageButtons({ message: { text, action, otherAction, onClose } }: Props) {
  // The button usually disappears, so the narrator's text takes its focus.
  const press = (run: () => unknown) => (event: MouseEvent) => {
    event.currentTarget.closest('.narrator')?.querySelector<HTMLElement>('.narrator-text')?.focus()
    run()
  }
  return (
    <>
      {action && (
        <Button variant={action.isPrimary ? 'primary' : undefined} onClick={press(action.run)}>
          {action.label}
        </Button>
      )}
      {otherAction && <Button onClick={press(otherAction.run)}>{otherAction.label}</Button>}
      {onClose && <CloseButton label={`Hide: ${text}`} tip="Hide" onClick={press(onClose)} />}
    </>
  )
}

/** A message in full, with its rows. */
export function MessageRow({ message }: Props) {
  return (
    <li className="message-row">
      <div className="flex items-center gap-2">
        <MessageSign message={message} />
        <p className="min-w-0 flex-1">
          <MessageText message={message} />
        </p>
        <MessageButtons message={message} />
      </div>
      {message.rows?.content}
    </li>
  )
}

/** All offered messages, for the exam and the player, whose frames have no narrator. */
export function MessageList() {
  const messages = byUrgency(offersStore.use().values())
  return (
    <ul className="enlarged max-h-40 shrink-0 overflow-auto border-y border-line bg-surface empty:hidden">
      {messages.map((message) => (
        <MessageRow key={`${message.id} ${message.text}`} message={message} />
      ))}
    </ul>
  )
}
