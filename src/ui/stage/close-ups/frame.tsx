import {
  ArrowLeftRight,
  Cloud,
  Columns2,
  Database,
  FileCog,
  HardDrive,
  Pencil,
  RefreshCw,
  Scale,
  ShieldCheck,
  Split,
  Tags,
} from 'lucide-react'
import {
  type RefObject,
  Suspense,
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react'
import type { CloseUp } from '#engine/lab/lessons/stage-direction'
import { jsonEqual } from '#engine/std/json-equal'
import { CloseButton } from '../../base/controls/close-button'
import { IconButton } from '../../base/controls/icon-button'
import { ErrorBoundary } from '../../base/loading/error-boundary'
import { centre } from '../../base/rect'
import { closeUpOpenerStore } from '../../commands/close-up-actions'
import { Cube } from '../../marks/pod-cube'
import { usePage, useSession } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import {
  directionStore,
  keepCloseUp,
  OPENED_COMPONENTS,
  openCloseUp,
} from '../../session/view/direction-state'
import { editorLinkOf } from '../../session/work/editor-link'
import { subjectId } from '../surface/surface-geometry'
import { CloseUpBody, type CloseUpProps } from './bodies'
import { Cone, findCard } from './cone'
import { FrameContext, type FrameLook } from './parts'

const PodIcon = () => <Cube look="ready" size={16} />

const TITLES = {
  pod: { title: 'Pod', Icon: PodIcon },
  'api-server': { title: 'API server', Icon: ShieldCheck },
  etcd: { title: 'etcd', Icon: Database },
  controller: { title: 'Controller', Icon: RefreshCw },
  cloud: { title: 'Cloud controller manager', Icon: Cloud },
  scheduler: { title: 'Scheduler', Icon: Scale },
  service: { title: 'Service', Icon: Split },
  configuration: { title: 'Configuration', Icon: FileCog },
  claim: { title: 'Claim', Icon: HardDrive },
  labels: { title: 'Labels', Icon: Tags },
}

/** The close-ups that are about the whole cluster, so that two of them would be the same. */
const SINGLE_KINDS: readonly CloseUp['kind'][] = ['api-server', 'etcd', 'cloud']

const chipsOf = (component: string) => `.component[data-name="${component}"]`
const selectorOf = (id: string) => `[data-subject=${JSON.stringify(id)}]`

/** Returns the CSS selectors of the stage's cards that a close-up may point at, the best one first. */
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

interface Props extends CloseUpProps {
  readonly place: 'open' | 'beside'
  /** Whether a narrow band shows the other frame instead. */
  readonly isBehind: boolean
  /** Shows the other frame in a narrow band. Undefined if there is none. */
  readonly turn: (() => void) | undefined
}

/** A close-up with its title line, its buttons, and the cone to its card. */
export function CloseUpFrame({ closeUp, place, isBehind, turn }: Props) {
  const page = usePage()
  const { kind } = closeUp
  const frame = useRef<HTMLElement>(null)
  const [slot, setSlot] = useState<HTMLElement | null>(null)
  const [look, setLook] = useState<FrameLook>({})
  const context = useMemo(() => {
    const replace = (next: CloseUp) => (place === 'open' ? openCloseUp : keepCloseUp)(page, next)
    return { slot, setLook, replace }
  }, [place, slot])
  const selectors = useMemo(() => cardSelectors(closeUp, look), [closeUp, look])
  const kept = directionStore.use(({ shown }) => shown.beside)
  const edited = useValue(editorLinkOf(useSession()).editedCloseUps)
  useOpening(frame, closeUp)
  const close = () => {
    if (place === 'open') openCloseUp(page, turn && kept)
    keepCloseUp(page, undefined)
  }
  const { title, Icon } = TITLES[kind]
  return (
    <div
      className="close-up-place"
      data-hue={look.hue || undefined}
      data-behind={isBehind || undefined}
    >
      <Cone
        frame={frame}
        selectors={selectors}
        peers={kind === 'etcd' ? chipsOf('etcd') : undefined}
      />
      <section
        ref={frame}
        className="card close-up enlarged"
        aria-label={`Close-up: ${title}`}
        tabIndex={-1}
        data-testid="close-up"
        data-kind={kind}
        data-cards={look.cardIds?.join(' ')}
        data-off={look.isOff || undefined}
        onKeyDown={(event) => {
          if (event.key !== 'Escape') return
          event.stopPropagation()
          close()
        }}
      >
        <div className="close-up-head cu-line">
          <Icon aria-hidden />
          <h2>{look.title ?? title}</h2>
          <div ref={setSlot} className="close-up-slot cu-line" />
          {edited.some((one) => jsonEqual(one, closeUp)) && (
            <span className="cu-tag flex-none" data-tone="accent" role="status">
              <Pencil aria-hidden />
              Edit not applied
            </span>
          )}
          {turn && (
            <IconButton
              className="btn-quiet close-up-turn"
              icon={ArrowLeftRight}
              label="Show the other close-up"
              onClick={turn}
            />
          )}
          {!turn && !SINGLE_KINDS.includes(kind) && (
            <IconButton
              className="btn-quiet"
              icon={Columns2}
              label="Compare"
              tip="Keep this beside the next close-up of its kind"
              pressed={kept !== undefined}
              onClick={() => keepCloseUp(page, kept ? undefined : closeUp)}
            />
          )}
          <CloseButton
            className="close-up-close"
            label="Close the close-up"
            keys="Esc"
            onClick={close}
          />
        </div>
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it */}
        <div className="close-up-body" tabIndex={0} data-page-keys>
          <FrameContext value={context}>
            <ErrorBoundary what="The close-up">
              <Suspense>
                <CloseUpBody closeUp={closeUp} />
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
