import './close-up.css'
import { Box, Cloud, Database, RefreshCw, Scale, ShieldCheck, Split } from 'lucide-react'
import {
  type RefObject,
  Suspense,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import type { CloseUp } from '../../../lab/lessons/stage-direction'
import { CloseButton } from '../../base/controls/close-button'
import { ErrorBoundary } from '../../base/loading/error-boundary'
import { centre } from '../../base/rect'
import { closeUpOpenerStore } from '../../commands/close-up-actions'
import { usePage } from '../../session/owners/contexts'
import { OPENED_COMPONENTS, openCloseUp } from '../../session/view/direction-state'
import { subjectId } from '../surface/surface-geometry'
import { type CloseUpProps, closeUpBodies } from './bodies'
import { Cone, findCard } from './cone'
import { FrameContext, type FrameLook } from './parts'

const TITLES = {
  pod: { title: 'Pod', Icon: Box },
  'api-server': { title: 'API server', Icon: ShieldCheck },
  etcd: { title: 'etcd', Icon: Database },
  controller: { title: 'Controller', Icon: RefreshCw },
  cloud: { title: 'Cloud controller manager', Icon: Cloud },
  scheduler: { title: 'Scheduler', Icon: Scale },
  service: { title: 'Service', Icon: Split },
}

const chipsOf = (component: string) => `.component[data-name="${component}"]`
const selectorOf = (id: string) => `[data-subject=${JSON.stringify(id)}]`

/** Returns the selectors of the cards that can stand for a close-up, the best one first. */
function cardSelectors(
  { kind, machine }: CloseUp,
  { cardIds = [], isScript }: FrameLook,
): string[] {
  const component = OPENED_COMPONENTS[kind]
  if (!component || isScript) return cardIds.map(selectorOf)
  const chips = chipsOf(component)
  const own = machine ? [`component:${machine}/${component}`, `machine:${machine}`] : []
  return [
    ...[...cardIds, ...own].map(selectorOf),
    `${chips}[data-active="true"]`,
    `${chips}[data-state="running"]`,
    chips,
    selectorOf('button:curtain'),
  ]
}

/** The band of the stage that holds a close-up: its title line, Close, and the cone to its card. */
export default function CloseUpFrame({ closeUp }: CloseUpProps) {
  const page = usePage()
  const { kind } = closeUp
  const frame = useRef<HTMLElement>(null)
  const [slot, setSlot] = useState<HTMLElement | null>(null)
  const [look, setLook] = useState<FrameLook>({})
  const context = useMemo(() => ({ slot, setLook }), [slot])
  const selectors = useMemo(() => cardSelectors(closeUp, look), [closeUp, look])
  useOpening(frame, closeUp)
  const { title, Icon } = TITLES[kind]
  const Body = closeUpBodies[kind]
  return (
    <div
      className="close-up-band"
      data-side={kind in OPENED_COMPONENTS || kind === 'cloud' ? 'above' : 'below'}
      data-hue={look.hue || undefined}
    >
      <Cone
        frame={frame}
        selectors={selectors}
        peers={kind === 'etcd' ? chipsOf('etcd') : undefined}
      />
      <section
        ref={frame}
        className="close-up enlarged"
        aria-label={`Close-up: ${title}`}
        tabIndex={-1}
        data-testid="close-up"
        data-kind={kind}
        data-off={look.isOff || undefined}
        onKeyDown={(event) => {
          if (event.key !== 'Escape') return
          event.stopPropagation()
          openCloseUp(page, undefined)
        }}
      >
        <div className="close-up-head">
          <Icon aria-hidden />
          <h2>{look.title ?? title}</h2>
          <div ref={setSlot} className="close-up-slot" />
          <CloseButton
            className="close-up-close"
            label="Close the close-up"
            keys="Esc"
            onClick={() => openCloseUp(page, undefined)}
          />
        </div>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
        <div className="close-up-body" tabIndex={0} data-page-keys>
          <FrameContext value={context}>
            <ErrorBoundary what="The close-up">
              <Suspense>
                <Body closeUp={closeUp} />
              </Suspense>
            </ErrorBoundary>
          </FrameContext>
        </div>
      </section>
    </div>
  )
}

/**
 * Makes the frame grow from its card, and focuses it if the user opened it. If it closes with the
 * focus inside, the focus returns to the card.
 */
function useOpening(ref: RefObject<HTMLElement | null>, closeUp: CloseUp): void {
  const card = closeUpOpenerStore.use((opener) =>
    opener.closeUp === closeUp ? opener.card : undefined,
  )
  useEffect(() => {
    const frame = ref.current!
    const selectors = cardSelectors(closeUp, { cardIds: card && [subjectId(card)] })
    const stage = frame.closest('.arranged-stage')!
    const from = findCard(stage, selectors)?.getBoundingClientRect()
    const { x, width } = stage.getBoundingClientRect()
    if (from) frame.style.setProperty('--from-x', `${(100 * (centre(from).x - x)) / width}%`)
    if (card) frame.focus({ preventScroll: true })
  }, [ref, closeUp, card])
  useLayoutEffect(() => {
    const frame = ref.current!
    const stage = frame.closest('.arranged-stage')!
    return () => {
      if (!frame.contains(document.activeElement)) return
      const selectors = ['[data-opened][tabindex="0"]', '[data-opened]', '.stage [tabindex="0"]']
      findCard(stage, selectors)?.focus({ preventScroll: true })
    }
  }, [ref])
}
