import { useMemo } from 'react'
import { positionOf } from '../../surface/placement'
import { roomFor } from '../card-parts'
import type { AppLayout } from '../layout/map'
import { placeTags } from './place-tags'
import { rulePartsStore } from './rule-state'

const FONT_SIZE = 12
const PADDING = 12

/** The labels on the cards and wires of the highlighted rule. Screen readers get the text from the cards and wires. */
export default function RuleTags({ layout }: { readonly layout: AppLayout }) {
  const { parts } = rulePartsStore.use()
  const places = useMemo(() => {
    const tags = Object.entries(parts).flatMap(([id, { label }]) =>
      label ? { id, width: roomFor(label, 600, FONT_SIZE) + PADDING } : [],
    )
    return placeTags(tags, layout)
  }, [parts, layout])
  return [...places].map(([id, rect]) => {
    const { label, isMarked, isBlocked } = parts[id]!
    return (
      <p key={id} className="app-tag" style={positionOf(rect)} aria-hidden>
        <span
          data-testid="app-tag"
          data-marked={isMarked || undefined}
          data-blocked={isBlocked || undefined}
        >
          {label}
        </span>
      </p>
    )
  })
}
