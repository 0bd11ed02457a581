import './column-heads.css'
import { useStoreApi } from '@xyflow/react'
import { useEffect, useRef } from 'react'
import type { Rect } from '../../base/rect'

export interface ColumnHead {
  readonly title: string
  readonly subtitle?: string
  readonly rect: Rect
}

/** The height of the column headers, in pixels. Must match column-heads.css. */
const HEIGHT = 30
/**
 * The minimum font size of the column headers in screen pixels, which keeps them readable at any
 * zoom.
 */
const TEXT_MIN = 10

/** The column headers of an arrangement. They stay at the top while the stage scrolls. */
export function ColumnHeads({ heads }: { readonly heads: readonly ColumnHead[] }) {
  const row = useRef<HTMLDivElement>(null)
  const store = useStoreApi()
  useEffect(() => {
    let appliedSize = 0
    const syncTransform = () => {
      const [x, , zoom] = store.getState().transform
      const { current } = row
      if (!current) return
      const minSize = Math.ceil(TEXT_MIN / zoom)
      if (minSize !== appliedSize) current.style.setProperty('--head-text', `${minSize}px`)
      appliedSize = minSize
      current.style.transform = `translateX(${x}px) scale(${zoom})`
      current.parentElement!.style.height = `${HEIGHT * zoom}px`
    }
    syncTransform()
    return store.subscribe(syncTransform)
  }, [store])
  const last = heads.at(-1)?.rect
  return (
    <div className="column-heads">
      <div ref={row} style={{ width: last && last.x + last.width }}>
        {heads.map(({ title, subtitle, rect }) => (
          <p key={title} style={{ left: rect.x, width: rect.width }}>
            <b>{title}</b>
            {subtitle && ` · ${subtitle}`}
          </p>
        ))}
      </div>
    </div>
  )
}
