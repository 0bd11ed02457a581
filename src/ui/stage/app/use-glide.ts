import { useEffect, useRef, useState } from 'react'
import { prefersReducedMotion } from '../surface/reduced-motion'
import { blendLayouts } from './layout/blend'
import type { AppLayout } from './layout/map'

const GLIDE_MS = 240
/** A larger map changes at once, because it can't be redrawn in every frame. */
const GLIDING_CARDS_MAX = 120

/** Returns the layout to draw in this frame, which eases toward `target` whenever that changes. */
export function useGlide(target: AppLayout): AppLayout {
  const [frame, setFrame] = useState({ target, layout: target })
  const drawn = useRef(target)
  const isInstant = target.cards.size > GLIDING_CARDS_MAX || prefersReducedMotion()
  useEffect(() => {
    const from = drawn.current
    const startMs = performance.now()
    let request = 0
    const step = () => {
      const left = isInstant || from === target ? 0 : 1 - (performance.now() - startMs) / GLIDE_MS
      drawn.current = left > 0 ? blendLayouts(from, target, 1 - left ** 2) : target
      setFrame({ target, layout: drawn.current })
      if (left > 0) request = requestAnimationFrame(step)
    }
    step()
    return () => cancelAnimationFrame(request)
  }, [target, isInstant])
  if (isInstant) return target
  return frame.target === target ? frame.layout : blendLayouts(frame.layout, target, 0)
}
