import { ChevronDown, CircleCheck, CircleX, FileDiff, Info, Minus } from 'lucide-react'
import { Suspense, useEffect, useEffectEvent, useState } from 'react'
import { Button } from '../../base/controls/button'
import { CloseButton } from '../../base/controls/close-button'
import { ManualLink } from '../../base/controls/manual-link'
import { escapeDirectionControls } from '../../base/direction-controls'
import { lazyComponent } from '../../base/loading/lazy-component'
import { ForbiddenHelp } from '../../commands/access/forbidden-help'
import { CorrectionButton } from '../../commands/correction-button'
import { usePage, useSession } from '../../session/owners/contexts'
import { hidesExplanations, spoilersStore } from '../../session/teaching/spoilers'
import { showDetails } from '../../session/view/ui-state'
import { correctionOf } from '../edits/correction'
import { activeTab, tabsStore } from '../tabs/tabs'
import { type EditorMessage, type FileRange, needsAttention, UNFOLDED_OBJECTS_MAX } from './message'

const RecreateButton = lazyComponent(() => import('./recreate-button'))

interface Props {
  readonly messages: readonly EditorMessage[]
  /** The height of the editor's panel, in pixels. Undefined until it has been laid out. */
  readonly panelHeight: number | undefined
  onGoTo(range: FileRange): void
  onDismiss(): void
  /** Creates a missing namespace, and applies again. Undefined if the page offers no remedies. */
  readonly onCreateNamespace?: ((name: string) => void) | undefined
  /** Deletes the object at an API path, and applies again. */
  onRecreate(path: string): void
  /** Opens the dry run's diff. Undefined if there are no differences to show. */
  onDifferences?(): void
}

const SHOWN_MAX = 100
/** How long results without an error, a warning or differences are shown. */
const FADE_AFTER_MS = 10_000
/** The number of plain results that need no summary above them. */
const UNSUMMARIZED_MAX = 3
/** In a shorter panel, as with the terminal open, the summary stands for the objects that succeeded. */
const ROOMY_HEIGHT_PX = 400
const ICONS = { good: CircleCheck, plain: Minus, bad: CircleX, note: Info }
const TONES = { good: 'text-green', plain: 'text-muted', bad: 'text-red', note: 'text-muted' }

/**
 * Lists the results of an editor action, object by object. Errors link to their line in the
 * manifest. Plain results fade, unless the pointer or the focus is on them.
 */
export function MessageList({
  messages,
  panelHeight,
  onDismiss,
  onDifferences,
  ...actions
}: Props) {
  const [choice, setOpen] = useState<boolean>()
  const applied = messages.filter(({ outcome }) =>
    /^(created|configured|unchanged)$/.test(outcome ?? ''),
  )
  const isShort = panelHeight !== undefined && panelHeight < ROOMY_HEIGHT_PX
  const remarks = messages.filter((message) => !message.outcome || needsAttention([message]))
  const isBrief = isShort && messages.length - remarks.length > 1
  const isOpenAtFirst = isBrief
    ? remarks.length > 0
    : applied.length <= UNFOLDED_OBJECTS_MAX || messages.some(({ tone }) => tone === 'bad')
  const open = choice ?? isOpenAtFirst
  const listed = isBrief && isOpenAtFirst && choice === undefined ? remarks : messages
  const [isHeld, setIsHeld] = useState(false)
  const fades = !needsAttention(messages) && !onDifferences
  const dismiss = useEffectEvent(onDismiss)
  useEffect(() => {
    if (!fades || isHeld || messages.length === 0) return
    const timer = setTimeout(dismiss, FADE_AFTER_MS)
    return () => clearTimeout(timer)
  }, [fades, isHeld, messages])
  if (messages.length === 0) return null
  const hasSummary = !fades || isBrief || messages.length > UNSUMMARIZED_MAX
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the handlers only postpone the fading
    <div
      className={`flex shrink-0 flex-col border-t border-line ${isShort && !choice ? 'max-h-[30%]' : 'max-h-[40%]'}`}
      onPointerEnter={() => setIsHeld(true)}
      onPointerLeave={() => setIsHeld(false)}
      onFocus={() => setIsHeld(true)}
      onBlur={() => setIsHeld(false)}
    >
      <div
        className="flex h-8 shrink-0 items-center gap-1 pr-1 pl-3 text-xs text-muted"
        hidden={!hasSummary}
      >
        <span className="truncate" data-testid="outcome">
          {summarizeMessages(messages)}
        </span>
        <span className="ml-auto flex shrink-0 items-center">
          {onDifferences && (
            <Button
              className="mr-1 h-6 px-2 text-xs"
              onClick={onDifferences}
              data-testid="show-differences"
            >
              <FileDiff size={13} aria-hidden /> Differences
            </Button>
          )}
          <button
            type="button"
            className="btn btn-quiet size-6 px-0"
            aria-expanded={open}
            aria-label="Messages"
            title={open ? 'Hide messages' : 'Show messages'}
            onClick={() => setOpen(!open)}
          >
            <ChevronDown size={14} aria-hidden className={open ? '' : 'rotate-180'} />
          </button>
          <CloseButton label="Clear messages" onClick={onDismiss} />
        </span>
      </div>
      <ul
        className="min-h-0 overflow-auto px-3 py-1 text-[13px]"
        hidden={!open && hasSummary}
        data-testid="messages"
        aria-label="Outcome"
      >
        {listed.slice(0, SHOWN_MAX).map((message, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the list is always replaced as a whole
          <MessageItem key={index} message={message} {...actions} />
        ))}
        {listed.length > SHOWN_MAX && (
          <li className="text-muted">{listed.length - SHOWN_MAX} more</li>
        )}
      </ul>
    </div>
  )
}

interface ItemProps extends Pick<Props, 'onGoTo' | 'onCreateNamespace' | 'onRecreate'> {
  readonly message: EditorMessage
}

function MessageItem({ message, onGoTo, onCreateNamespace, onRecreate }: ItemProps) {
  const page = usePage()
  const { tone, range, subject, immutablePath } = message
  const text = escapeDirectionControls(message.text)
  const [, missingNamespace] = /namespaces "([a-z0-9-]+)" not found/.exec(text) ?? []
  const Icon = ICONS[tone]
  return (
    <li className={`flex items-start gap-2 py-0.5 ${TONES[tone]}`} data-tone={tone}>
      <Icon size={14} aria-hidden className="mt-1 shrink-0" />
      <div className="min-w-0 break-words whitespace-pre-line">
        {subject ? (
          <button
            type="button"
            className="rounded text-left wrap-anywhere underline-offset-2 hover:underline"
            title="Show details"
            onClick={() => showDetails(page, subject)}
          >
            {text}
          </button>
        ) : (
          text
        )}
        {range && (
          <>
            {' '}
            <button
              type="button"
              className="link wrap-anywhere"
              title={range.file}
              onClick={() => onGoTo(range)}
            >
              {range.file && `${range.file.split('/').at(-1)}, `}line {range.startLine}
            </button>
          </>
        )}
        {message.outcome === 'not simulated' && (
          <p>
            <ManualLink topic="settings" />
          </p>
        )}
        {message.typo && <SpellingButton message={message} />}
        <ForbiddenHelp message={text} />
        <Suspense>
          {immutablePath && <RecreateButton path={immutablePath} onRecreate={onRecreate} />}
        </Suspense>
        {missingNamespace && onCreateNamespace && (
          <Button
            className="mt-1 flex h-7 px-2 text-xs"
            onClick={() => onCreateNamespace(missingNamespace)}
          >
            Create namespace and apply
          </Button>
        )}
      </div>
    </li>
  )
}

function SpellingButton({ message: { typo, range } }: { readonly message: EditorMessage }) {
  const session = useSession()
  const tab = tabsStore.use(activeTab)
  const isHidden = spoilersStore.use(hidesExplanations)
  if (!typo || !range || isHidden || (range.file ?? tab.name) !== tab.name) return null
  return (
    <CorrectionButton correction={correctionOf(session, tab, { ...typo, line: range.startLine })} />
  )
}

/** Counts messages by outcome, for example `2 created, 1 refused`. */
export function summarizeMessages(messages: readonly EditorMessage[]): string {
  const counts = new Map<string, number>()
  for (const { outcome, count = 1 } of messages)
    if (outcome) counts.set(outcome, (counts.get(outcome) ?? 0) + count)
  const text = [...counts].map(([outcome, count]) => `${count} ${outcome}`).join(', ')
  return text === '' ? 'Not applied' : text
}
