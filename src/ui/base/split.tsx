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
  /** Whether the panel takes no room. Its content stays mounted. Only for the left panel. */
  readonly hidden?: boolean
  /** Called when the user has finished resizing the panel, so that the width can be saved. */
  onResizeEnd?(width: number): unknown
}

interface Props {
  readonly left?: SidePanel | false
  readonly right?: SidePanel | false
  /** The center content, which takes the remaining width. */
  readonly children: ReactNode
}

/** The minimum width of the center content, in pixels. */
const CENTER_WIDTH_MIN = 320
const ARROW_KEY_STEP = 16

/**
 * Center content between two optional side panels. The panels keep their widths when the window is
 * resized, as long as the center keeps its minimum. Separators move by dragging or with the arrow
 * keys.
 */
export function Split({ left, right, children }: Props) {
  const [userWidths, setUserWidths] = useState<{ readonly [id: string]: number }>({})
  const widthOf = (panel: SidePanel) => userWidths[panel.sizeKey ?? panel.id] ?? panel.width
  const resize = (panel: SidePanel, width: number) => {
    setUserWidths((old) => ({ ...old, [panel.sizeKey ?? panel.id]: width }))
  }
  const columns = [`minmax(${CENTER_WIDTH_MIN}px, 1fr)`]
  const available = `100% - ${CENTER_WIDTH_MIN + 2}px`
  if (left && !left.hidden) {
    const other = right ? widthOf(right) : 0
    columns.unshift(`clamp(${left.min}px, ${widthOf(left)}px, ${available} - ${other}px)`, '1px')
  }
  // For content that reaches below the left panel. It is right if the split fills the window.
  const leftWidth = left ? columns[0]?.replace('100%', '100vw') : undefined
  if (right) {
    const other = left ? left.min : 0
    columns.push('1px', `clamp(${right.min}px, ${widthOf(right)}px, ${available} - ${other}px)`)
  }
  return (
    <div
      className="split"
      style={{ gridTemplateColumns: columns.join(' '), '--left-width': leftWidth } as CSSProperties}
    >
      {left && (
        <>
          <div id={left.id} className="relative min-w-0 overflow-hidden" hidden={left.hidden}>
            {left.content}
          </div>
          {!left.hidden && (
            <Separator panel={left} width={widthOf(left)} sign={1} onResize={resize} />
          )}
        </>
      )}
      <div className="split-center">{children}</div>
      {right && (
        <>
          <Separator panel={right} width={widthOf(right)} sign={-1} onResize={resize} />
          <div id={right.id} className="relative min-w-0 overflow-hidden">
            {right.content}
          </div>
        </>
      )}
    </div>
  )
}

interface SeparatorProps {
  readonly panel: SidePanel
  readonly width: number
  /**
   * 1 if the panel grows when the separator moves right, -1 if it grows when the separator moves
   * left.
   */
  readonly sign: 1 | -1
  onResize(panel: SidePanel, width: number): void
}

const WIDTH_MAX = 4000

function Separator({ panel, width, sign, onResize }: SeparatorProps) {
  const drag = useRef<{ readonly x: number; readonly width: number }>(undefined)
  const { label, min, onResizeEnd } = panel
  const resize = (next: number) => {
    const clamped = Math.round(Math.max(min, Math.min(next, WIDTH_MAX)))
    onResize(panel, clamped)
    return clamped
  }
  const renderedWidth = (element: Element) => {
    const side = sign > 0 ? element.previousElementSibling : element.nextElementSibling
    return side?.getBoundingClientRect().width ?? width
  }
  const onPointerDown = (event: PointerEvent<HTMLElement>) => {
    event.currentTarget.setPointerCapture(event.pointerId)
    drag.current = { x: event.clientX, width: renderedWidth(event.currentTarget) }
  }
  const onPointerMove = (event: PointerEvent<HTMLElement>) => {
    const from = drag.current
    if (from) resize(from.width + sign * (event.clientX - from.x))
  }
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    const step =
      event.key === 'ArrowRight' ? ARROW_KEY_STEP : event.key === 'ArrowLeft' ? -ARROW_KEY_STEP : 0
    if (step === 0) return
    event.preventDefault()
    event.stopPropagation()
    const resized = resize(renderedWidth(event.currentTarget) + sign * step)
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
