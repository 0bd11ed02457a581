import { useStoreApi } from '@xyflow/react'
import { type RefObject, useEffect, useRef, useState } from 'react'
import type { LinkMessage, MessageKind } from '../../../lab/inspection'
import { usePalette } from '../../base/theme/palette'
import { clockText } from '../../base/time'
import { useSession } from '../../session/session'
import { useStageContext } from '../stage-context'
import { MessageLegend } from './message-legend'
import { MessageRenderer } from './message-renderer'
import { useSlowMode } from './slow-mode'
import { virtualClock } from './virtual-clock'

const LATEST_COUNT = 5

export default function SlowMessages() {
  const frame = useRef<HTMLDivElement>(null)
  const canvas = useRef<HTMLCanvasElement>(null)
  const [hidden, setHidden] = useState<ReadonlySet<MessageKind>>(new Set())
  const [latest, setLatest] = useState<readonly LinkMessage[]>([])
  const legend = useSlowMode((state) => state.on)
  const tooltip = useMessageAnimation({ frame, canvas, hidden, setLatest })
  return (
    <div ref={frame} className="message-layer" data-testid="moving-messages">
      <canvas ref={canvas} aria-hidden />
      {tooltip && (
        <div className="overview-tip" style={{ left: tooltip.x, top: tooltip.y }} aria-hidden>
          {describeMessage(tooltip.message)}
        </div>
      )}
      {legend && (
        <MessageLegend
          hidden={hidden}
          onToggle={(kind) =>
            setHidden((before) => {
              const next = new Set(before)
              if (!next.delete(kind)) next.add(kind)
              return next
            })
          }
          latest={latest.map(describeMessage)}
        />
      )}
    </div>
  )
}

function describeMessage({ label, from, to, sentAt, arrivesAt, lost }: LinkMessage): string {
  const latency = `${Math.round((arrivesAt - sentAt) / 10) / 100} ms`
  const end = lost ? 'lost on the way' : `takes ${latency}`
  return `${label}: ${from} → ${to}, sent ${clockText(sentAt, 3)}, ${end}`
}

interface MessageAnimationOptions {
  readonly frame: RefObject<HTMLDivElement | null>
  readonly canvas: RefObject<HTMLCanvasElement | null>
  readonly hidden: ReadonlySet<MessageKind>
  setLatest(messages: readonly LinkMessage[]): void
}

interface Tooltip {
  readonly x: number
  readonly y: number
  readonly message: LinkMessage
}

/**
 * Runs the message animation, and returns the tooltip for the message under the pointer, if any.
 */
function useMessageAnimation({
  frame,
  canvas,
  hidden,
  setLatest,
}: MessageAnimationOptions): Tooltip | undefined {
  const session = useSession()
  const store = useStoreApi()
  const palette = usePalette()
  const stage = useStageContext()
  const rendererRef = useRef<MessageRenderer>(undefined)
  const [tooltip, setTooltip] = useState<Tooltip>()
  useEffect(() => {
    const host = frame.current!
    const renderer = new MessageRenderer({
      canvas: canvas.current!,
      view: store.getState,
      now: virtualClock(session),
      isPaused: () => session.lab.get()?.speed === 0,
      onDrawn: (count) => {
        host.dataset.count = String(count)
      },
    })
    rendererRef.current = renderer
    let recent: LinkMessage[] = []
    const unsubscribe = session.engine.lab.subscribeMessages((messages) => {
      if (!useSlowMode.getState().on) return
      renderer.add(messages)
      recent = [...recent, ...messages].slice(-LATEST_COUNT)
      setLatest(recent)
      host.dataset.seen = String(Number(host.dataset.seen ?? 0) + messages.length)
    })
    const unsubscribeViewport = store.subscribe(() => renderer.redraw())
    const unsubscribeLab = session.lab.subscribe(() => renderer.redraw())
    const onMove = (event: MouseEvent) => {
      const box = host.getBoundingClientRect()
      const at = { x: event.clientX - box.left, y: event.clientY - box.top }
      const message = renderer.messageAt(at)
      setTooltip(message && { ...at, message })
    }
    const stage = host.closest<HTMLElement>('.stage')
    stage?.addEventListener('mousemove', onMove)
    return () => {
      unsubscribe()
      unsubscribeViewport()
      unsubscribeLab()
      stage?.removeEventListener('mousemove', onMove)
      renderer.stop()
    }
  }, [session, store, frame, canvas, setLatest])
  useEffect(() => {
    if (rendererRef.current) rendererRef.current.options = { palette, stage, hidden }
  })
  return tooltip
}
