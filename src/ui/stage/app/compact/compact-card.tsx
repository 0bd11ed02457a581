import './compact.css'
import { useMemo } from 'react'
import type { Rect } from '../../../base/rect'
import { formatCount } from '../../../base/words'
import type { CardState } from '../../../kinds/graph/card-state'
import { SOCKETS_MAX } from '../../../kinds/workloads/sockets'
import { KindIcon } from '../../../marks/kind-icon'
import { toneTextClass } from '../../../marks/tone-icon'
import { usePage } from '../../../session/owners/contexts'
import { sameSubject } from '../../../session/subject'
import { select, uiStore } from '../../../session/view/ui-state'
import { StageButton, StageItem } from '../../stage-item'
import { positionOf } from '../../surface/placement'
import { SOCKET_PITCH_MIN, SocketRow } from '../../workloads/socket-row'
import type { FoldedObject, ObjectCard } from '../app-map'
import { linkAttributes } from '../app-wire'
import { CardTitle, kindLabel, roomFor, useCardAttributes } from '../card-parts'
import type { Size } from '../layout/map'
import { useDetail } from '../small-card'
import { useWorkload } from '../use-workload'
import { AppPod } from '../workload-card'
import { StandInMark, WorkloadFrame } from '../workload-frame'
import { cardItems, repeatedMarkId } from './card-items'

/** A workload's compact card: its Services at the left end, its pods as tiles, and icons for the objects it uses. */
export function CompactCard({ card, slot }: { readonly card: ObjectCard; readonly slot: Size }) {
  const { node } = card
  const { replicas, rows, trouble, onlyPod, label, ...workload } = useWorkload(card)
  const state: CardState =
    onlyPod?.state === 'off' ? { text: `${onlyPod.node} off`, tone: 'red' } : workload.state
  const items = useMemo(() => cardItems(card, rows, slot), [card, rows, slot])
  const { services, marks, pods, layout } = items
  const kind = kindLabel(node)
  const isCalm = state.tone === 'green' || state.tone === 'grey'
  const fits = (text = '') =>
    text !== '' && roomFor(text, isCalm ? 400 : 600, 12) <= layout.state.width
  // A single ready pod shows its node in place of a count. A warning or an error is always shown, even over the icons.
  const text = isCalm
    ? [state.tone === 'green' ? onlyPod?.node : '', state.text].find(fits)
    : state.text
  const wanted = replicas?.wanted ?? 0
  const hasSockets =
    state.isCount &&
    wanted > 1 &&
    wanted <= Math.min(SOCKETS_MAX, (layout.state.width - 6) / SOCKET_PITCH_MIN)
  const coversMarks = !hasSockets && !isCalm && !layout.kind && !fits(text)
  const stateRect = coversMarks
    ? { ...layout.state, width: slot.width - 4 - layout.state.x }
    : layout.state
  const draw = (all: readonly FoldedObject[], rects: readonly Rect[]) =>
    all.map((mark, i) => (
      <FoldedMark key={mark.card.id} host={card.id} mark={mark} rect={rects[i]!} />
    ))
  const drawn = draw(marks, layout.marks)
  return (
    <WorkloadFrame
      hasBadge
      node={node}
      label={label}
      trouble={trouble}
      hasPodItem={pods.length > 0}
      className="app-compact"
    >
      <div className="app-services">{draw(services, layout.services)}</div>
      {layout.kind && (
        <p className="app-text app-detail" style={positionOf(layout.kind)}>
          {roomFor(kind, 400, 12) <= layout.kind.width ? kind : <KindIcon kind={node.kind} />}
        </p>
      )}{' '}
      <p className="app-text" style={positionOf(layout.name)} title={label}>
        <CardTitle card={card} width={layout.name.width} hasKind={false} />
      </p>{' '}
      {pods.map((key, index) => (
        <div key={key} className="app-item" style={positionOf(layout.tiles[index]!)}>
          <AppPod podKey={key} width={layout.tiles[index]!.width} />
        </div>
      ))}
      <p
        className={`app-text ${isCalm ? 'text-muted' : `font-semibold ${toneTextClass[state.tone]}`}`}
        style={positionOf(stateRect)}
      >
        {hasSockets ? <SocketRow replicas={replicas!} width={stateRect.width} height={16} /> : text}
      </p>{' '}
      <div className="app-marks" data-covered={coversMarks || undefined}>
        {drawn.slice(0, layout.shownMarks)}
        {layout.standIn && <StandInMark style={positionOf(layout.standIn)} />}
        {layout.more && (
          <div className="app-more">
            <MoreButton count={marks.length - layout.shownMarks} rect={layout.more} />
            <div>{drawn.slice(layout.shownMarks)}</div>
          </div>
        )}
      </div>
    </WorkloadFrame>
  )
}

/** Opens the list of icons that don't fit, by taking the focus. The arrow keys go straight into the list. */
function MoreButton({ count, rect }: { readonly count: number; readonly rect: Rect }) {
  return (
    <button
      type="button"
      tabIndex={-1}
      style={positionOf(rect)}
      title={`Show ${formatCount(count, 'more object')}`}
      onClick={(event) => {
        event.stopPropagation()
        event.currentTarget.focus()
      }}
    >
      +{count}
    </button>
  )
}

interface MarkProps {
  readonly host: string
  readonly mark: FoldedObject
  readonly rect: Rect
}

/** An object's icon, which opens to its name and detail while it is selected or focused. */
function FoldedMark({ host, mark, rect }: MarkProps) {
  const page = usePage()
  const { node, title } = mark.card
  const { subject, ...attributes } = useCardAttributes(node)
  const { detail, warning } = useDetail(mark.card)
  const isSelected = uiStore.use(({ selection }) => sameSubject(selection, subject))
  const props = {
    ...attributes,
    className: 'app-item app-mark',
    style: positionOf(rect),
    title: [`${node.kind} ${title}`, detail].filter(Boolean).join('\n'),
    'data-tone': warning && 'amber',
  }
  const content = (
    <>
      <KindIcon kind={node.kind} />
      <span className="floating app-mark-label">
        <b translate="no">{title}</b> {[kindLabel(node), detail].filter(Boolean).join(', ')}
      </span>
      {mark.links.map((link) => (
        <span key={link.id} {...linkAttributes(link)} />
      ))}
    </>
  )
  // Keyboard navigation needs exactly one `StageItem` for each object, so a shared object's other icons are buttons.
  return mark.isFirst ? (
    <StageItem {...props} subject={subject}>
      {content}
    </StageItem>
  ) : (
    <StageButton
      {...props}
      id={repeatedMarkId(host, mark)}
      aria-pressed={isSelected}
      onClick={(event) => {
        event.stopPropagation()
        select(page, subject)
      }}
    >
      {content}
    </StageButton>
  )
}
