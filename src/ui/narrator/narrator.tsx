import { ChevronDown, ChevronUp } from 'lucide-react'
import { useEffect, useLayoutEffect, useRef, useState } from 'react'
import { Button } from '../base/controls/button'
import { escapeDirectionControls } from '../base/direction-controls'
import { useWindowWidth } from '../base/window-width'
import { showOnStage } from '../commands/go-to'
import { NoticeText } from '../commands/notice-line'
import { isShownBelow } from '../commands/notice-rule'
import { withShortPodNames } from '../kinds/pod/names'
import { Spotlight } from '../marks/spotlight'
import { usePage } from '../session/owners/contexts'
import { spoilersStore } from '../session/teaching/spoilers'
import { byUrgency, type NarratorMessage, offersStore } from '../session/view/offer'
import { presenterStore } from '../session/view/presenter-mode'
import { messageListStore } from './message-list-state'
import { MessageButtons, MessageRow, MessageSign, MessageText, ProblemMessage } from './message-row'
import { shortenedForms } from './shortened-forms'

/**
 * Shows the most urgent message, a notice or a prompt below it, and a button that lists the rest.
 * Its height is fixed.
 */
export function Narrator() {
  const page = usePage()
  const { first, second, buttons, others } = placesOf(useMessages())
  const { text, shown, isDense, isCut } = useFitted(first, second)
  // Beside More and Undo, the line has room for one button of a message.
  const isCrowded = others.length > 0 || isCut || !!first?.more || !!first?.rows
  const listedButtons = (message: NarratorMessage): NarratorMessage =>
    message.id === buttons?.id ? splitButtons(message, isCrowded).listed : message
  const hasOwnButtons = (message: NarratorMessage) => hasButtons(listedButtons(message))
  const continued = [first, second]
    .filter((message) => message !== undefined)
    .filter((message) => isCut || message.more || message.rows || hasOwnButtons(message))
  const count = others.length + (first?.rows?.count ?? 0) + (second?.rows?.count ?? 0)
  const hasList = count > 0 || continued.length > 0
  const isOpen = messageListStore.use((state) => state.isOpen) && hasList
  useEffect(() => void (hasList || messageListStore(page).setState({ isOpen: false })), [hasList])
  const Chevron = isOpen ? ChevronDown : ChevronUp
  return (
    <section className="narrator" aria-label="Narrator" data-testid="narrator">
      <div
        ref={text}
        tabIndex={-1}
        data-dense={isDense || undefined}
        className="narrator-text outline-none"
      >
        {shown && <MessageSign message={shown} />}
        {shown && shown.id !== 'notice' && <Sentence message={shown} />}
        {second && second.id !== 'notice' && <ProblemMessage message={second} />}
        <NoticeText
          isHidden={![first?.id, second?.id].includes('notice')}
          isPlain={first?.id === 'notice'}
        />
      </div>
      <div className="narrator-buttons">
        {buttons && <MessageButtons message={splitButtons(buttons, isCrowded).inLine} />}
        {hasList && (
          <Button
            variant="quiet"
            className="gap-0.5 px-1.5 text-muted"
            aria-expanded={isOpen}
            data-testid="more-messages"
            onClick={() => messageListStore(page).setState({ isOpen: !isOpen })}
          >
            {count > 0 ? `${count} more` : 'More'} <Chevron size={14} aria-hidden />
          </Button>
        )}
      </div>
      {isOpen && first && (
        <ul
          // biome-ignore lint/a11y/noNoninteractiveTabindex: a long list must scroll by keyboard
          tabIndex={0}
          className="message-list floating"
          aria-label="Messages"
          data-testid="message-list"
        >
          {continued.map((message) => (
            <li key={message.id} className="message-row">
              {isCut && (
                <MessageText message={{ ...message, id: 'full-text', outcome: undefined }} />
              )}
              {message.more && (
                <p data-testid="account" className="text-muted">
                  {escapeDirectionControls(withShortPodNames(message.more))}
                </p>
              )}
              <MessageButtons message={listedButtons(message)} />
              {message.rows?.content}
            </li>
          ))}
          {others.map((message, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: two drains have the same id
            <MessageRow key={`${message.id} ${index}`} message={message} />
          ))}
        </ul>
      )}
    </section>
  )
}

const hasButtons = (message: NarratorMessage | undefined) =>
  !!(message?.action ?? message?.otherAction ?? message?.onClose)

/** Divides a message's buttons between the line and the list. A crowded line gets only the first. */
function splitButtons(message: NarratorMessage, isCrowded: boolean) {
  const { action, otherAction, onClose } = message
  const none = { ...message, action: undefined, otherAction: undefined, onClose: undefined }
  const main = otherAction ?? action
  if (!main || !(isCrowded || (otherAction && onClose))) return { inLine: message, listed: none }
  return {
    inLine: { ...none, action: main },
    listed: { ...none, action: otherAction && action, onClose },
  }
}

/** Sorts messages into the line and the list. The line has room for the `buttons` of one. */
function placesOf([first, ...rest]: readonly NarratorMessage[]) {
  const second = first && rest.find((message) => isShownBelow(first, message))
  const listed = rest.filter((message) => message !== second)
  const canBorrow = !(first?.action ?? first?.onClose) && !second?.action?.isPrimary
  const lender = listed.find(({ lendsAction, action }) => canBorrow && lendsAction && action)
  const own = lender && first ? { ...first, action: lender.action } : first
  const buttons = second?.action?.isPrimary || !hasButtons(own) ? second : own
  const others = listed.filter((message) => !canBorrow || !message.lendsAction || message.rows)
  return { first, second, buttons, others }
}

/** Tries a message's fittings until one has room. `isCut` unless all of it is shown. */
function useFitted(message: NarratorMessage | undefined, second: NarratorMessage | undefined) {
  const text = useRef<HTMLDivElement>(null)
  const isPresenting = presenterStore.use((state) => state.on)
  const { size } = offersStore.use()
  // Measuring forces a layout, so a countdown's new digits don't repeat it.
  const length = [message, message?.problem, second].map(
    (one) => `${one?.text}${one?.detail}`.length,
  )
  const button = message?.otherAction ?? message?.action
  const room = [length, useWindowWidth(), isPresenting, size, button?.label].join()
  const [cut, setCut] = useState({ room, count: 0 })
  const count = cut.room === room ? cut.count : 0
  // The second try has the whole message again, in a phone's smaller type.
  const forms = message ? [message, ...shortenedForms(message)] : []
  useLayoutEffect(() => {
    const element = text.current!
    const shorten = () => {
      const overflows = element.scrollHeight > element.clientHeight + 2
      if (overflows && count < forms.length - 1) setCut({ room, count: count + 1 })
    }
    shorten()
    // Presenter mode enlarges the text only after this effect.
    const observer = new ResizeObserver(shorten)
    observer.observe(element)
    return () => observer.disconnect()
  }, [room, count, forms.length])
  const shown = forms[count] ?? forms.at(-1)
  return { text, shown, isDense: count > 0, isCut: shown !== message }
}

/** In presenter mode, a click highlights the message's subjects on the stage, until the next click. */
function Sentence({ message }: { readonly message: NarratorMessage }) {
  const page = usePage()
  const { subjects = [] } = message
  const [lit, setLit] = useState<NarratorMessage['subjects']>()
  const isPresenting = presenterStore.use((state) => state.on)
  if (!isPresenting || !subjects[0]) return <MessageText message={message} />
  const isLit = lit === subjects
  const toggle = () => {
    setLit(isLit ? undefined : subjects)
    if (!isLit) showOnStage(page, subjects[0]!)
  }
  return (
    <button type="button" title="Show on the stage" aria-pressed={isLit} onClick={toggle}>
      <MessageText message={message} />
      {isLit && <Spotlight subjects={subjects} />}
    </button>
  )
}

/** The most urgent first. A brief narrator keeps only the headline of the cluster's status. */
function useMessages(): readonly NarratorMessage[] {
  const all = byUrgency(offersStore.use().values())
  if (!spoilersStore.use(({ isBrief }) => isBrief)) return all
  return all
    .filter(({ id }) => id !== 'further')
    .map((message) => (message.id === 'status' ? { ...message, detail: undefined } : message))
}
