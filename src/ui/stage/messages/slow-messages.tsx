import { useReactFlow } from '@xyflow/react'
import { type RefObject, useEffect, useMemo, useRef, useState } from 'react'
import type { LinkMessage, MessageKind } from '#engine/lab/inspections/inspection'
import { distance, type Point } from '../../base/rect'
import { clockText } from '../../base/time'
import { useSession } from '../../session/owners/contexts'
import { usePalette } from '../../session/view/palette'
import { useStageContext } from '../stage-context'
import { DotCanvas, type DotFrame } from '../surface/dot-canvas'
import { prefersReducedMotion } from '../surface/reduced-motion'
import { InFlightMessages } from './in-flight-messages'
import { type MessageDot, messageDots } from './message-dots'
import { MessageLegend } from './message-legend'
import { isMessageDrawn } from './message-path'
import { virtualClock } from './virtual-clock'

const LATEST_COUNT = 5
/** The pointer is on a message within this many of its radii. */
const HIT_RADII = 2.5

export default function SlowMessages() {
  const session = useSession()
  const stage = useStageContext()
  const palette = usePalette()
  const now = useMemo(() => virtualClock(session), [session])
  const [inFlight] = useState(() => new InFlightMessages())
  const [hidden, setHidden] = useState<readonly MessageKind[]>([])
  const [seen, setSeen] = useState({ count: 0, latest: [] as readonly LinkMessage[] })
  useEffect(() => {
    return session.engine.lab.subscribeMessages((messages) => {
      inFlight.add(
        messages.filter((message) => isMessageDrawn(stage.model, message)),
        now(),
      )
      setSeen(({ count, latest }) => ({
        count: count + messages.length,
        latest: [...latest, ...messages].slice(-LATEST_COUNT),
      }))
    })
  }, [session, stage.model, inFlight, now])
  const layer = useRef<HTMLDivElement>(null)
  const painted = useRef<readonly MessageDot[]>([])
  const nextFrame = (elapsedMs: number, zoom: number): DotFrame => {
    inFlight.advance(now(), elapsedMs, prefersReducedMotion())
    const shown = inFlight.messages.filter(({ message }) => !hidden.includes(message.kind))
    const frame = messageDots(shown, { stage, palette, zoom })
    painted.current = frame.dots
    layer.current?.setAttribute('data-count', String(frame.dots.length))
    const isAtRest = session.lab.get()?.speed === 0 && inFlight.isAtRest(now())
    return { ...frame, isMoving: inFlight.messages.length > 0 && !isAtRest }
  }
  const toggle = (kind: MessageKind) =>
    setHidden(hidden.includes(kind) ? hidden.filter((one) => one !== kind) : [...hidden, kind])
  const tooltip = useTooltip(layer, painted)
  return (
    <div ref={layer} className="stage-layer" data-testid="moving-messages" data-seen={seen.count}>
      <DotCanvas nextFrame={nextFrame} />
      {tooltip && (
        <div
          className="floating overview-tip"
          style={{ left: tooltip.x, top: tooltip.y }}
          aria-hidden
        >
          {describeMessage(tooltip.message)}
        </div>
      )}
      <MessageLegend hidden={hidden} onToggle={toggle} latest={seen.latest.map(describeMessage)} />
    </div>
  )
}

function describeMessage({ label, from, to, sentAt, arrivesAt, lost }: LinkMessage): string {
  const latency = `${Math.round((arrivesAt - sentAt) / 10) / 100} ms`
  const end = lost ? 'lost on the way' : `takes ${latency}`
  return `${label}: ${from} → ${to}, sent ${clockText(sentAt, 3)}, ${end}`
}

/** Returns the message under the pointer, and the pointer's position on the layer. */
function useTooltip(
  layer: RefObject<HTMLElement | null>,
  painted: RefObject<readonly MessageDot[]>,
) {
  const { screenToFlowPosition } = useReactFlow()
  const [tooltip, setTooltip] = useState<Point & { readonly message: LinkMessage }>()
  useEffect(() => {
    const stage = layer.current!.closest<HTMLElement>('.stage')!
    const onMove = (pointer: MouseEvent) => {
      const { left, top } = stage.getBoundingClientRect()
      const at = screenToFlowPosition({ x: pointer.x, y: pointer.y })
      const dot = painted.current.find((dot) => distance(dot, at) <= HIT_RADII * dot.radius)
      setTooltip(dot && { x: pointer.x - left, y: pointer.y - top, message: dot.message })
    }
    stage.addEventListener('mousemove', onMove)
    return () => stage.removeEventListener('mousemove', onMove)
  }, [layer, painted, screenToFlowPosition])
  return tooltip
}
