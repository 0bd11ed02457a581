// Small components that the inspector's panels share.

import { Ellipsis } from 'lucide-react'
import { Fragment, type MouseEvent, type ReactNode, useState } from 'react'
import { Button } from '../base/controls/button'
import { clockText, microsOf } from '../base/time'
import { actionsFor, type ObjectAction } from '../commands/actions'
import { closeUpActions } from '../commands/close-up-actions'
import { storyActions } from '../commands/story-actions'
import { usePage, useSession } from '../session/owners/contexts'
import type { Subject } from '../session/subject'
import { hiddenReason, spoilersStore } from '../session/teaching/spoilers'
import { openMenu, select } from '../session/view/ui-state'
import { FoldedSection, useIsFolded } from './folded'

/** A box that summarizes a subject's status in one sentence, colored by `tone`. */
export function StatusSummary({
  tone,
  word,
  subject,
  isObserved = false,
  children,
}: {
  tone: string
  word?: ReactNode
  /** The subject for the box's Explain and close-up buttons. Undefined for no buttons. */
  subject?: Subject
  /** Whether the sentence is a real client's output, which stays while explanations are hidden. */
  isObserved?: boolean
  children: ReactNode
}) {
  const reason = spoilersStore.use(hiddenReason)
  return (
    <div className={`mb-3 rounded-xl px-3 py-2.5 text-[13px] ${tone}`} data-testid="verdict">
      {word && <p className="mb-0.5 flex items-center gap-1.5 font-semibold">{word}</p>}
      <p className="wrap-anywhere">{isObserved ? children : (reason ?? children)}</p>
      {subject && <LookButtons subject={subject} />}
    </div>
  )
}

function LookButtons({ subject }: { readonly subject: Subject }) {
  const session = useSession()
  const actions = [...storyActions(session, subject), ...closeUpActions(session, subject)]
  if (actions.length === 0) return null
  return (
    <div className="mt-2 flex flex-wrap gap-1.5">
      {actions.map((action) => (
        <ActionButton key={action.id} action={action} />
      ))}
    </div>
  )
}

export function Section({
  title,
  aside,
  children,
}: {
  readonly title: string
  /** Content shown at the right end of the section's heading, such as a button. */
  readonly aside?: ReactNode
  readonly children: ReactNode
}) {
  if (useIsFolded()) return <FoldedSection title={title}>{children}</FoldedSection>
  return (
    <section className="mt-4" aria-label={title}>
      <div className="mb-1.5 flex items-baseline justify-between gap-2">
        <h3 className="text-[13px] font-semibold text-muted">{title}</h3>
        {aside}
      </div>
      {children}
    </section>
  )
}

export type Fact = readonly [label: string, value: ReactNode]

export function Facts({ facts }: { readonly facts: readonly Fact[] }) {
  return (
    <dl className="grid grid-cols-[minmax(84px,auto)_1fr] gap-x-3 gap-y-1 text-[13px]">
      {facts.map(([label, value]) => (
        <div key={label} className="contents">
          <dt className="text-muted">{label}</dt>
          <dd className="min-w-0 font-medium wrap-anywhere tabular-nums">{value}</dd>
        </div>
      ))}
    </dl>
  )
}

/** Renders a long name so that it wraps after punctuation rather than mid-word. */
export function Breakable({ text }: { readonly text: string }) {
  const parts = text.split(/(?<=[/.:=\-@])/).map((part, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the parts are never reordered
    <Fragment key={index}>
      {index > 0 && <wbr />}
      {part}
    </Fragment>
  ))
  return text.includes(' ') ? parts : <span translate="no">{parts}</span>
}

export function Hint({ children }: { readonly children: ReactNode }) {
  return <p className="text-[13px] text-muted">{children}</p>
}

/** A link that opens another subject in the inspector. */
export function SubjectLink({ subject, children }: { subject: Subject; children: ReactNode }) {
  const page = usePage()
  return (
    <button
      type="button"
      className="link min-w-0 wrap-anywhere"
      onClick={() => select(page, subject)}
    >
      {children}
    </button>
  )
}

/** A list that shows only its first few items, with a "Show all" button for the rest. */
export function ExpandableList<T>({
  items,
  first = 6,
  what,
  className = 'space-y-1',
  children,
}: {
  readonly items: readonly T[]
  readonly first?: number
  /** The plural noun for the "Show all" button, such as `events`. */
  readonly what: string
  readonly className?: string
  children(item: T, index: number): ReactNode
}) {
  const [isExpanded, setIsExpanded] = useState(false)
  const shown = isExpanded ? items : items.slice(0, first)
  return (
    <>
      <ul className={`text-[13px] ${className}`}>{shown.map(children)}</ul>
      {items.length > first && (
        <button
          type="button"
          className="link mt-1.5 text-[13px]"
          aria-expanded={isExpanded}
          onClick={() => setIsExpanded(!isExpanded)}
        >
          {isExpanded ? 'Show less' : `Show all ${items.length} ${what}`}
        </button>
      )}
    </>
  )
}

/** Buttons for a subject's primary actions, and a button that opens the menu of all its actions. */
export function Actions({
  subject,
  except,
}: {
  readonly subject: Subject
  /**
   * The id of an action to omit from the buttons, because the inspector panel offers it elsewhere.
   */
  readonly except?: string
}) {
  const page = usePage()
  const session = useSession()
  const actions = actionsFor(session, subject).filter(
    ({ section, owner }) => section !== 'look' && !owner,
  )
  if (actions.length === 0) return null
  const primary = actions.filter(
    ({ primary, children, id }) => primary && !children && id !== except,
  )
  const hasOthers = actions.some(({ primary, children }) => !primary || children)
  const openActionMenu = (event: MouseEvent<HTMLButtonElement>) => {
    const opener = event.currentTarget
    const { left, bottom } = opener.getBoundingClientRect()
    openMenu(page, { subject, x: left, y: bottom, opener })
  }
  return (
    <div className="flex flex-wrap gap-1.5" data-testid="actions">
      {primary.map((action) => (
        <ActionButton key={action.id} action={action} />
      ))}
      {hasOthers && (
        <Button
          icon={Ellipsis}
          className={primary.length > 0 ? 'px-2' : ''}
          aria-haspopup="menu"
          aria-label={primary.length > 0 ? 'More actions' : undefined}
          title={primary.length > 0 ? 'More actions' : undefined}
          onClick={openActionMenu}
          data-action="more"
        >
          {primary.length > 0 ? '' : 'Actions'}
        </Button>
      )}
    </div>
  )
}

function ActionButton({ action }: { readonly action: ObjectAction }) {
  return (
    <Button
      className={action.danger ? 'btn-danger' : ''}
      disabled={action.disabled !== undefined}
      title={action.disabled}
      onClick={action.run}
      data-action={action.id}
    >
      <action.icon size={14} aria-hidden />
      {action.label}
    </Button>
  )
}

/**
 * Formats an API timestamp as virtual clock time, such as `00:07:42`. Returns an empty string if
 * the timestamp is missing.
 */
export function timeText(timestamp: string | undefined, epochMs: number): string {
  const micros = microsOf(timestamp, epochMs)
  return micros === undefined ? '' : clockText(micros, 0)
}
