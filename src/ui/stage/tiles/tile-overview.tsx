import './tiles.css'
import {
  type ReactNode,
  type Ref,
  type RefObject,
  useEffect,
  useImperativeHandle,
  useMemo,
  useRef,
  useState,
} from 'react'
import { stageCommands } from '../../session/stage-commands'
import { sameSubject, useUi } from '../../session/ui-state'
import type { PaintedStage } from '../surface/painted-stage'
import { useRoving } from '../surface/roving-focus'
import { type FrameSize, subjectId } from '../surface/surface-geometry'
import { useZoomLevel } from '../surface/zoom-level'
import { type Tile, TileView } from './tile'
import { tileGrid, tileRect } from './tile-grid'

interface Props {
  readonly ref: Ref<PaintedStage>
  readonly frameSize: FrameSize
  readonly tiles: readonly Tile[]
  /** The summary line above the tiles. */
  readonly summary: ReactNode
}

/**
 * The overview of the ownership and traffic arrangements. When zoomed out, it replaces their cards
 * with readable tiles.
 */
export function TileOverview(props: Props) {
  const { tiles } = props
  const isOverview = useZoomLevel() === 'overview'
  const previousTiles = useRef<readonly Tile[]>(undefined)
  useEffect(() => {
    const before = previousTiles.current
    previousTiles.current = isOverview ? tiles : undefined
    const { selection } = useUi.getState()
    if (isOverview || !before || !selection) return
    // After zooming in from the tiles, reveal the item whose tile was selected.
    const hadTile = before.some(({ subject }) => sameSubject(subject, selection))
    if (hadTile) stageCommands.reveal(selection)
  }, [isOverview, tiles])
  return isOverview && tiles.length > 0 ? <TileList {...props} /> : null
}

/**
 * The step in which the scroll position is tracked, in pixels. Tiles up to two steps outside the
 * viewport are rendered in advance.
 */
const SCROLL_STEP = 300
/** The margin between a focused tile and the viewport's edge, in pixels. */
const EDGE = 50
/** The height of the summary line. Must match `tiles.css`. */
const SUMMARY_HEIGHT = 28

function TileList({ ref, frameSize, tiles, summary }: Props) {
  const frame = useRef<HTMLDivElement>(null)
  const [top, setTop] = useState(0)
  const focusedId = useRoving((state) => state.at)
  const grid = useMemo(() => tileGrid(tiles.length, frameSize), [tiles.length, frameSize])
  const entries = useMemo(
    () =>
      tiles.map((tile, index) => {
        const id = tile.subject ? subjectId(tile.subject) : tile.id
        return { tile, id, rect: tileRect(grid, index, frameSize.typeScale) }
      }),
    [tiles, grid, frameSize.typeScale],
  )
  useImperativeHandle(
    ref,
    (): PaintedStage => ({
      isShown: true,
      scrollsItself: true,
      rects: () =>
        new Map(entries.flatMap(({ tile, id, rect }) => (tile.subject ? [[id, rect]] : []))),
      focus(id) {
        const rect = entries.find((entry) => entry.id === id)?.rect
        if (!rect || !frame.current) return
        const { scrollTop, clientHeight } = frame.current
        const end = rect.y + rect.height + EDGE
        if (rect.y - EDGE < scrollTop) frame.current.scrollTop = rect.y - EDGE
        else if (end > scrollTop + clientHeight) frame.current.scrollTop = end - clientHeight
        // A tile far outside the viewport is not mounted. Make it the tab stop, so that it mounts
        // and can be focused in the next frame.
        useRoving.getState().moveTo(id)
        requestAnimationFrame(() => {
          const tile = frame.current?.querySelector<HTMLElement>(
            `[data-subject="${CSS.escape(id)}"]`,
          )
          tile?.focus({ preventScroll: true })
        })
      },
      click: () => useUi.getState().select(undefined),
      menu: () => {},
      move: () => {},
      leave: () => {},
    }),
    [entries],
  )
  useWheelZoom(frame)
  const isNear = (y: number) =>
    y > top - 2 * SCROLL_STEP && y < top + frameSize.height + 2 * SCROLL_STEP
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: a background click clears the selection
    // biome-ignore lint/a11y/useKeyWithClickEvents: Escape also clears the selection
    <div
      ref={frame}
      className="tiles"
      data-testid="tiles"
      data-count={tiles.length}
      data-dense={grid.isDense}
      onScroll={({ currentTarget }) =>
        setTop(Math.floor(currentTarget.scrollTop / SCROLL_STEP) * SCROLL_STEP)
      }
      onClick={() => useUi.getState().select(undefined)}
    >
      <p className="tiles-sum">{summary}</p>
      <div style={{ height: grid.length - SUMMARY_HEIGHT * frameSize.typeScale }} />
      {entries.map(({ tile, id, rect }) =>
        isNear(rect.y) || id === focusedId ? (
          <TileView key={id} tile={tile} rect={rect} isDense={grid.isDense} />
        ) : null,
      )}
    </div>
  )
}

/** Zooms in on a pinch gesture or Ctrl+wheel over the tiles, as on the rest of the stage. */
function useWheelZoom(frame: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const element = frame.current
    const onWheel = (event: WheelEvent) => {
      if (!event.ctrlKey && !event.metaKey) return
      event.preventDefault()
      if (event.deltaY < 0) stageCommands.zoomIn()
    }
    element?.addEventListener('wheel', onWheel, { passive: false })
    return () => element?.removeEventListener('wheel', onWheel)
  }, [frame])
}
