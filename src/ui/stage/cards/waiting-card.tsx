import './waiting.css'
import type { CSSProperties } from 'react'
import { memo } from 'react'
import { keyOf } from '#engine/api/object'
import type { Rect } from '../../base/rect'
import { pixelWidth } from '../../base/text-width'
import { waitingReasons } from '../../kinds/pod/waiting'
import { Explanation } from '../../marks/explanation'
import { useSession } from '../../session/owners/contexts'
import { derive } from '../../session/sources/derive'
import { useDerived, useValue } from '../../session/sources/hooks'
import { uiStore } from '../../session/view/ui-state'
import { useEmptyText } from '../empty-text'
import { isWaitingLine } from '../layout/cell-grid'
import { WAITING } from '../pods/pod-index'
import { useCells, useStageContext } from '../stage-context'

/** These must match waiting.css. */
const LINE_HEIGHT = 15
const GAP = 4
/** A narrower reason would have a word or two in each line. */
const REASON_WIDTH_MIN = 90
/** Wrapped words fill about this share of their lines. */
const FILLED_SHARE = 0.8

/** The area for pods that have no node. It shows why one of them is Pending, or that there are no pods. */
export const WaitingCard = memo(function WaitingCard() {
  const { views, layout } = useStageContext()
  const { waiting, magnification: m } = layout
  const { length } = useValue(views.waiting)
  const emptyText = useEmptyText()
  const rects =
    useCells()
      .locations.get(WAITING)
      ?.cells.map(({ rect }) => rect) ?? []
  const after = (end: (rect: Rect) => number) =>
    Math.max(0, ...rects.map((rect) => end(rect) / m + GAP))
  const left = isWaitingLine(layout) ? after(({ x, width }) => x + width - waiting.x) : 0
  const top = isWaitingLine(layout) ? 0 : after(({ y, height }) => y + height - waiting.y)
  const lines = Math.floor((waiting.height / m - top) / LINE_HEIGHT)
  const hasRoom = lines > 0 && waiting.width / m - left >= REASON_WIDTH_MIN
  return (
    <div
      className="waiting"
      data-testid="waiting"
      data-count={length}
      data-state={length > 0 ? 'waiting' : 'empty'}
      data-line={isWaitingLine(layout) || undefined}
      style={{ paddingLeft: left, paddingTop: top, '--lines': lines } as CSSProperties}
    >
      {length > 0 && <span className="sr-only">{length} Pending</span>}
      {length === 0 && <p className="waiting-text">{emptyText}</p>}
      {length > 0 && hasRoom && (
        <Explanation>
          <Reason room={lines * (waiting.width / m - left) * FILLED_SHARE} />
        </Explanation>
      )}
    </div>
  )
})

/** Why a pod is Pending. If the text is wider than `room`, all lines together, `0/3 nodes are available` is cut. */
function Reason({ room }: { readonly room: number }) {
  const { cluster } = useSession()
  const { views } = useStageContext()
  const selected = uiStore.use((state) =>
    state.selection?.kind === 'pod' ? state.selection.key : undefined,
  )
  const { text, full } = useDerived(
    () =>
      derive([cluster.pods, views.waiting, views.podIndex], () => {
        const pods = views.waiting.get().flatMap((key) => cluster.pods.get(key) ?? [])
        const index = views.podIndex.get()
        return waitingReasons(pods, selected, (pod) => index.pod(keyOf(pod))?.view.sentence ?? '')
      }),
    [cluster, views, selected],
  )
  return (
    <p className="waiting-text text-amber" title={full} data-testid="waiting-reason">
      {pixelWidth(text) > room ? text.replace(/\d+\/\d+ nodes are available: /, '') : text}
    </p>
  )
}
