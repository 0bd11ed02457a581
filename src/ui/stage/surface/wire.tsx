import './wire.css'
import type { KeyboardEvent } from 'react'
import { isEmbedded } from '../../base/modes/embedded'
import { callEdgeId } from '../../kinds/graph/relation-subject'
import { usePage } from '../../session/owners/contexts'
import type { Subject } from '../../session/subject'
import { openMenu, select } from '../../session/view/ui-state'

interface HitProps {
  readonly path: string
  readonly subject: Subject
  readonly title?: string
}

/**
 * A wide, invisible copy of a wire that serves as its click target. Render it in one `g` with the
 * wire, so that the hover style applies.
 */
export function WireHit({ path, subject, title }: HitProps) {
  const page = usePage()
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the items at its ends offer keyboard access
    <path
      d={path}
      className="wire-hit"
      data-wire={subject.key}
      onClick={(event) => {
        event.stopPropagation()
        select(page, subject)
      }}
      onContextMenu={(event) => {
        if (isEmbedded || !callEdgeId(subject.key)) return
        event.preventDefault()
        event.stopPropagation()
        openMenu(page, { subject, x: event.clientX, y: event.clientY, opener: null })
      }}
      onKeyDown={(event: KeyboardEvent) => {
        if (event.key === 'Enter') select(page, subject)
      }}
    >
      {title && <title>{title}</title>}
    </path>
  )
}
