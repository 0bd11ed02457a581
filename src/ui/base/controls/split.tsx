import {
  type CSSProperties,
  type KeyboardEvent,
  type PointerEvent,
  type ReactNode,
  useRef,
  useState,
} from 'react'

export interface SidePanel {
  readonly id: string
  /** Distinguishes the widths of a panel that has one for each kind of content. */
  readonly sizeKey?: string
  /** The accessible name of the panel's separator: `Manifest width`. */
  readonly label: string
  /** The panel's width in pixels until the user moves the separator. */
  readonly width: number
  readonly min: number
  readonly content: ReactNode
  /** Whether the panel takes no room. Its content stays mounted. */
  readonly hidden?: boolean
  /** Called when the user has finished resizing the panel, so that the width can be saved. */
  onResizeEnd?(width: number): unknown
}

interface Props {
  readonly left: SidePanel | false
  /** The center content, which takes the remaining width. */
  readonly children: ReactNode
}

/** The minimum width of the center content, in pixels. */
const CENTER_WIDTH_MIN = 320
const ARROW_KEY_STEP = 16

/**
 * Center content beside an optional side panel. The panel keeps its width when the window is resized,
 * as long as the center keeps its minimum. The separator moves by dragging or with the arrow keys.
 */
export function Split({ left, children }: Props) {
  const [userWidths, setUserWidths] = useState<{ readonly [id: string]: number }>({})
  const key = left ? (left.sizeKey ?? left.id) : ''
  const width = left ? (userWidths[key] ?? left.width) : 0
  const isShown = left && !left.hidden
  const column = (full: string) =>
    isShown ? `clamp(${left.min}px, ${width}px, ${full} - ${CENTER_WIDTH_MIN + 2}px)` : undefined
  const style = {
    gridTemplateColumns: `${isShown ? `${column('100%')} 1px` : ''} minmax(${CENTER_WIDTH_MIN}px, 1fr)`,
    // For content that reaches below the left panel. It is right if the split fills the window.
    '--left-width': column('100vw'),
  }
  const resize = (next: number) => setUserWidths((old) => ({ ...old, [key]: next }))
  return (
    <div className="split" style={style as CSSProperties}>
      {left && (
        <div id={left.id} className="relative min-w-0 overflow-hidden" hidden={left.hidden}>
          {left.content}
        </div>
      )}
      {isShown && <Separator panel={left} width={width} onResize={resize} />}
      <div className="split-center">{children}</div>
    </div>
  )
}

interface SeparatorProps {
  readonly panel: SidePanel
  readonly width: number
  onResize(width: number): void
}

const WIDTH_MAX = 4000

function Separator({ panel, width, onResize }: SeparatorProps) {
  const drag = useRef<{ readonly x: number; readonly width: number }>(undefined)
  const { label, min, onResizeEnd } = panel
  const resize = (next: number) => {
    const clamped = Math.round(Math.max(min, Math.min(next, WIDTH_MAX)))
    onResize(clamped)
    return clamped
  }
  const renderedWidth = (element: Element) =>
    element.previousElementSibling?.getBoundingClientRect().width ?? width
  const onPointerDown = (event: PointerEvent<HTMLElement>) => {
    event.currentTarget.setPointerCapture(event.pointerId)
    drag.current = { x: event.clientX, width: renderedWidth(event.currentTarget) }
  }
  const onPointerMove = (event: PointerEvent<HTMLElement>) => {
    const from = drag.current
    if (from) resize(from.width + event.clientX - from.x)
  }
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    const step =
      event.key === 'ArrowRight' ? ARROW_KEY_STEP : event.key === 'ArrowLeft' ? -ARROW_KEY_STEP : 0
    if (step === 0) return
    event.preventDefault()
    event.stopPropagation()
    const resized = resize(renderedWidth(event.currentTarget) + step)
    onResizeEnd?.(resized)
  }
  const endDrag = () => {
    if (drag.current) onResizeEnd?.(width)
    drag.current = undefined
  }
  return (
    // biome-ignore lint/a11y/useSemanticElements: an hr cannot be a draggable separator
    <div
      role="separator"
      tabIndex={0}
      aria-orientation="vertical"
      aria-label={label}
      aria-valuenow={width}
      aria-valuemin={min}
      aria-valuemax={WIDTH_MAX}
      className="split-separator"
      onPointerDown={onPointerDown}
      onPointerMove={onPointerMove}
      onPointerUp={endDrag}
      onPointerCancel={endDrag}
      onKeyDown={onKeyDown}
    />
  )
}
