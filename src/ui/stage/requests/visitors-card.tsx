import './visitors-card.css'
import { ChevronDown, Users } from 'lucide-react'
import type { CSSProperties } from 'react'
import { Suspense, useMemo, useRef, useState } from 'react'
import type { TrafficState } from '#engine/lab/state'
import { hasFailed } from '#engine/lab/traffic/browser'
import { Button } from '../../base/controls/button'
import { MenuButton } from '../../base/controls/menu-button'
import { lazyComponent } from '../../base/loading/lazy-component'
import { formatList } from '../../base/words'
import {
  nextVisit,
  shownStream,
  startVisitors,
  stopVisitors,
  visitorChoiceStore,
  visitorsMenu,
} from '../../commands/visitors'
import { sourceLabel } from '../../kinds/traffic/request-source'
import {
  addressText,
  enteredServices,
  isAtAnyWorker,
  servicesDownOf,
  visitorsOf,
  visitSummary,
} from '../../kinds/traffic/visitors'
import { useIsEngineLoaded } from '../../session/engine/engine-loaded'
import { useRun, useSession } from '../../session/owners/contexts'
import { deriveAsIs } from '../../session/sources/derive'
import { useLab, useValue } from '../../session/sources/hooks'
import { lessonTabStore } from '../../session/teaching/lesson-tab'
import { spoilersStore } from '../../session/teaching/spoilers'
import { isBrowserOpenOf } from '../../session/view/browser-state'
import { openDialog } from '../../session/view/ui-state'
import { offersWhatIf } from '../../session/work/what-if'
import { MoveButton, useGoneText } from './move-button'
import { useShowsRatesOnHover } from './pod-rate'
import { RateSlider } from './rate-slider'

const VisitorsNote = lazyComponent(() => import('../calls/visitors-note'))

const TONES = {
  waiting: 'grey',
  ok: 'green',
  slow: 'amber',
  partial: 'amber',
  failing: 'red',
  rejected: 'red',
} as const

interface Props {
  /** Where the opened card stands, relative to the closed one. By default it grows downward. */
  readonly openStyle?: CSSProperties | undefined
  /** Whether the slider also stands on the closed card, if that is wide enough. */
  readonly hasSlider?: boolean | undefined
}

/** The card of the app's simulated users. It shows how their visits end. A click reveals their address and rate. */
export function VisitorsCard({ openStyle, hasSlider }: Props) {
  const session = useSession()
  const { lab } = session
  useValue(useMemo(() => deriveAsIs([lab], () => lab.get()?.traffic), [lab]))
  useValue(visitorsOf(session))
  visitorChoiceStore.use()
  const allDown = useValue(servicesDownOf(session))
  const [preview, setPreview] = useState<number>()
  const [isPressed, setPressed] = useState(false)
  const head = useRef<HTMLButtonElement>(null)
  const pointing = useShowsRatesOnHover()
  const stream = shownStream(session)
  const visit = stream ?? nextVisit(session)
  const hasLoadFailed = useLab((state) => state?.browser?.loads.slice(-1).some(hasFailed), [])
  const isBrowserOpen = useValue(isBrowserOpenOf(session))
  // The note needs the app's graph, whose code would compete with the engine's download.
  const isEngineLoaded = useIsEngineLoaded()
  const goneText = useGoneText(stream)
  if (!visit) return null

  // If the Service that the visitors enter is down but no visit has failed yet, hold the note back until one does.
  const isAhead =
    allDown &&
    stream?.ended.failed === 0 &&
    enteredServices(lab.get(), stream.name).some((key) => allDown.includes(key))
  const down = isAhead ? undefined : allDown
  const summary = stream && visitSummary(stream, down !== undefined)
  const ownText = isBrowserOpen && (hasLoadFailed ? 'Load failed' : 'Only you')
  const perSecond = preview ?? visit.perSecond
  const explanation = explainVisit(visit)
  // Visitors whose address is gone need the button that moves them.
  const isOpen = isPressed || !!goneText
  const toggleStream = () => {
    // The Start button is about to unmount, so it would lose the focus, and no `pointerleave` would fire.
    if (!isOpen) head.current?.focus()
    pointing.onPointerLeave()
    void (stream ? stopVisitors : startVisitors)(session)
  }
  return (
    <div className="visitors-frame nopan" data-open={isOpen || undefined}>
      <fieldset
        {...pointing}
        className="card visitors"
        style={isOpen ? openStyle : undefined}
        aria-label="Visitors"
        title={explanation}
        aria-description={explanation}
        data-testid="visitors"
        data-noun="visitors"
        data-state={summary?.state ?? 'stopped'}
        onKeyDown={(event) => {
          if (event.key !== 'Escape' || !isPressed) return
          event.stopPropagation()
          setPressed(false)
          head.current?.focus()
        }}
      >
        <button
          ref={head}
          type="button"
          className="visitors-head"
          aria-expanded={isOpen}
          data-testid="visitors-open"
          onClick={() => setPressed(!isPressed)}
        >
          <Users size={15} aria-hidden />
          <span className="visitors-name">
            {visit.from === 'internet' ? 'Visitors' : 'From inside'}
          </span>{' '}
          <b className="visitors-result" data-tone={summary && TONES[summary.state]}>
            {goneText ?? summary?.share ?? ownText}
          </b>
          <ChevronDown size={15} aria-hidden />
        </button>
        {isOpen && <AddressMenu visit={visit} />}
        {(isOpen || hasSlider) && (
          <span className="visitors-rate">
            <RateSlider perSecond={perSecond} onPreview={setPreview} />
            <span>{perSecond}/s</span>
          </span>
        )}
        {isOpen && summary?.detail && <span className="text-muted">{summary.detail}</span>}
        {stream && goneText && <MoveButton stream={stream} />}
        <Suspense>
          {stream && isEngineLoaded && !goneText && (session.spec.calls || down) && (
            <VisitorsNote
              key={down?.join()}
              stream={stream.name}
              answered={stream.answered}
              down={down}
              allSucceed={summary?.state === 'partial'}
              isOpen={isOpen}
            />
          )}
        </Suspense>
        {isOpen && <WhatIfButton />}
        {(isOpen || !stream) && (
          <Button
            className={stream ? '' : 'btn-primary'}
            aria-label={stream ? 'Stop visitors' : 'Start visitors'}
            onClick={toggleStream}
            data-testid="visitors-toggle"
          >
            {stream ? 'Stop' : 'Start'}
          </Button>
        )}
      </fieldset>
    </div>
  )
}

type Visit = Pick<TrafficState, 'from' | 'url' | 'otherUrls'>

function AddressMenu({ visit: { url, otherUrls = [] } }: { readonly visit: Visit }) {
  const session = useSession()
  const others = (session.lab.get()?.traffic?.length ?? 0) - 1
  const address = `${addressText(url)}${others > 0 ? ` +${others}` : ''}`
  return (
    <MenuButton
      label={`${address}: change the address`}
      className="visitors-address"
      testId="visitors-menu"
      groups={() => visitorsMenu(session)}
    >
      <span className="truncate">{address}</span>
      {otherUrls[0] && <span>{1 + otherUrls.length} paths</span>}
      <ChevronDown size={13} aria-hidden />
    </MenuButton>
  )
}

function WhatIfButton() {
  const session = useSession()
  spoilersStore.use()
  lessonTabStore.use()
  const isRewind = useRun((run) => run.isRewind)
  if (isRewind || !offersWhatIf(session)) return null
  return (
    <Button
      title="Try every failure on copies of this cluster"
      onClick={() => openDialog(session.page, 'what-if')}
    >
      What if?
    </Button>
  )
}

function explainVisit({ from, url, otherUrls = [] }: Visit): string {
  const others = formatList(otherUrls.map(addressText))
  return [
    `From ${from === 'internet' ? 'the internet' : sourceLabel(from)} to ${url}`,
    isAtAnyWorker(url) &&
      'They use any worker that responds, like a load balancer with health checks.',
    otherUrls.length > 0 &&
      `Each visitor tries every feature, and also requests ${others}. The visit fails if one request fails.`,
  ]
    .filter(Boolean)
    .join('\n')
}
