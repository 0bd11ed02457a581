import './owner-card.css'
import { memo } from 'react'
import type { Rect } from '../../base/rect'
import { KindIcon } from '../../marks/kind-icon'
import { ToneIcon, toneTextClass } from '../../marks/tone-icon'
import { StageItem } from '../stage-item'
import { sameRect } from '../surface/culling'
import type { OwnerCard } from './owner-cards'

interface Props {
  readonly card: OwnerCard
  readonly rect: Rect
  /** True for the root of a tree, whose larger card also shows labeled replica counts. */
  readonly root: boolean
}

/**
 * The card of an owner, such as a Deployment or ReplicaSet. Shows its name, its counts from spec
 * and status, and what its controller is doing.
 */
export const OwnerCardView = memo(
  function OwnerCardView({ card, rect, root }: Props) {
    const style = {
      transform: `translate(${rect.x}px, ${rect.y}px)`,
      width: rect.width,
      height: rect.height,
    }
    const { subject, kind, name, namespace, numbers, statusText } = card
    const numbersText = numbers.map(([label, value]) => `${label} ${value}`).join(', ')
    const shared = {
      style,
      className: 'owner-card',
      'data-testid': 'owner-card',
      'data-kind': kind,
      'data-name': name,
      'data-namespace': namespace,
      'data-doing': statusText,
      'data-tone': card.tone,
    }
    const body = root ? <RootBody card={card} /> : <MiddleBody card={card} />
    if (!subject) return <div {...shared}>{body}</div>
    return (
      <StageItem
        {...shared}
        subject={subject}
        aria-description={`${kind} ${name}: ${statusText}. ${numbersText}`}
        title={`${kind} ${namespace ? `${namespace}/` : ''}${name}: ${statusText}\n${numbersText}`}
      >
        {body}
      </StageItem>
    )
  },
  (a, b) => a.card === b.card && a.root === b.root && sameRect(a.rect, b.rect),
)

function OwnerStatus({ card }: { readonly card: OwnerCard }) {
  return (
    <p className={`owner-doing api-truth ${toneTextClass[card.tone]}`}>
      <ToneIcon tone={card.tone} size={13} />
      <span className="truncate">{card.statusText}</span>
    </p>
  )
}

function RootBody({ card }: { readonly card: OwnerCard }) {
  const shownNamespace = card.namespace === '' || card.namespace === 'default' ? '' : card.namespace
  return (
    <>
      <p className="owner-head">
        <KindIcon name={card.icon} size={15} />
        <b className="truncate">{card.name}</b>
        <span className="owner-kind">{card.kind}</span>
      </p>
      <p className="owner-sub">
        {[shownNamespace, card.subtitle].filter((part) => part).join(' · ')}
      </p>
      <dl className="owner-numbers">
        {card.numbers.map(([label, value]) => (
          <div key={label}>
            <dt>{label}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <OwnerStatus card={card} />
    </>
  )
}

function MiddleBody({ card }: { readonly card: OwnerCard }) {
  return (
    <>
      <p className="owner-head">
        <KindIcon name={card.icon} size={14} />
        <b className="truncate">{card.name}</b>
        {card.revision !== undefined && (
          <span className="owner-kind" title={`Revision ${card.revision}`}>
            v{card.revision}
          </span>
        )}
      </p>
      <p className="owner-sub truncate">{card.subtitle}</p>
      <OwnerStatus card={card} />
    </>
  )
}
