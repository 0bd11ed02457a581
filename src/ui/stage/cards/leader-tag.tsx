import { type CSSProperties, useLayoutEffect, useRef } from 'react'
import { type ComponentId, componentSubject } from '../../kinds/machine/component-catalog'
import type { LeaderMark } from '../../kinds/machine/leader-mark'
import { useSession } from '../../session/owners/contexts'
import type { TagPosition } from '../layout/component-slots'
import { prefersReducedMotion } from '../surface/reduced-motion'
import { subjectId } from '../surface/surface-geometry'

interface Props {
  readonly id: ComponentId
  readonly mark: LeaderMark | undefined
  readonly place: TagPosition | undefined
}

/** The tag on a component's chip. A Lease travels from its last holder to the new one. */
export function LeaderTag({ id, mark, place }: Props) {
  const session = useSession()
  const tag = useRef<HTMLSpanElement>(null)
  const { type, from, leftPercent = 0 } = mark ?? {}
  const previous = useRef({ session, from })
  useLayoutEffect(() => {
    const isTaken = previous.current.session === session && previous.current.from !== from
    previous.current = { session, from }
    if (isTaken && from && tag.current && id !== 'etcd') travel(tag.current, from, id)
  }, [session, from, id])
  const text = place === 'brief' ? mark?.brief : mark?.text
  if (!place || !text) return null
  const style = { '--left': `${leftPercent}%` } as CSSProperties
  return (
    <span ref={tag} className="leader-tag" style={style} data-type={type} data-place={place}>
      {text}
    </span>
  )
}

function travel(tag: HTMLElement, machine: string, id: ComponentId): void {
  const selector = `[data-subject="${subjectId(componentSubject(machine, id))}"]`
  const from = tag.closest('.surface')?.querySelector(selector)?.getBoundingClientRect()
  if (!from?.width || prefersReducedMotion()) return
  const chip = tag.parentElement!
  const to = chip.getBoundingClientRect()
  const zoom = to.width / chip.offsetWidth
  const translate = `${(from.x - to.x) / zoom}px ${(from.y - to.y) / zoom}px`
  const timing = { duration: 900, easing: 'ease-in-out' }
  tag.animate([{ translate, offset: 0 }], timing)
  // Each card is a stacking context, so the tag would pass behind the later ones.
  tag.closest('.stage-card')?.animate({ zIndex: [5, 5] }, timing)
}
