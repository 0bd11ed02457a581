import type { LinkMessage } from '#engine/lab/inspections/inspection'
import type { Palette } from '../../session/view/palette'
import { pointAt } from '../layout/polyline'
import type { StageContextValue } from '../stage-context'
import type { Dot, DotFrame } from '../surface/dot-canvas'
import type { DrawnMessage } from './in-flight-messages'
import { messageKindStyle } from './kinds'
import { messagePath } from './message-path'

/** In screen pixels, so that a message is also visible in the overview. */
const RADIUS = 6
const CROSS = 'M-1,-1 L1,1 M1,-1 L-1,1'

export interface MessageDot extends Dot {
  readonly message: LinkMessage
}

interface Scene {
  readonly stage: Pick<StageContextValue, 'model' | 'layout'>
  readonly palette: Palette
  readonly zoom: number
}

/** Returns a dot for each message on the stage, and one trail for each link and kind of message. */
export function messageDots(messages: readonly DrawnMessage[], { stage, palette, zoom }: Scene) {
  const dots: MessageDot[] = []
  const trails = new Map<string, NonNullable<DotFrame['trails']>[number]>()
  for (const { message, progress, lostMs } of messages) {
    const { from, to, kind } = message
    const path = messagePath(stage, from, to)
    if (!path) continue
    const { shape, isHollow, color: token } = messageKindStyle(kind)
    const [{ points }, color] = [path, palette[token]]
    const link = [from, to].sort().join(' ') + kind
    if (!path.isOnWire && !trails.has(link)) trails.set(link, { points, color })
    const { x, y, angle } = pointAt(points, progress)
    const look =
      lostMs > 0
        ? { shape: CROSS, color: palette.red, isHollow: true }
        : { shape, color, isHollow, angle: kind === 'api' ? angle : 0 }
    dots.push({ message, x, y, radius: RADIUS / zoom, ...look })
  }
  return { dots, trails: [...trails.values()] }
}
