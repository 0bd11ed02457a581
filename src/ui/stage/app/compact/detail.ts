import type { DrawnMap } from '../app-map'
import type { MapCard, Size } from '../layout/map'
import { hasPods, placeCards } from '../layout/place-cards'

const SMALL_WORKLOADS_MAX = 4
/** More workloads than this never fit in full detail. */
const DETAILED_WORKLOADS_MAX = 24
/** Up to this many bare pods are ignored in choosing the layout, because a pod from `kubectl run` is soon gone. */
const PASSING_PODS_MAX = 2
/** In a narrower frame, a small app scrolls and keeps its detail. */
const PHONE_WIDTH_MAX = 600

/** Whether to use the compact layout. This depends on the manifests and the stage's size, not on pods or requests. */
export function needsCompact(map: DrawnMap, frame: Size, hasFocus: boolean): boolean {
  const isBarePod = ({ id }: MapCard) => map.objects.get(id)?.node.kind === 'Pod'
  const hasFewBarePods = map.cards.filter(isBarePod).length <= PASSING_PODS_MAX
  const lasting = map.cards.filter((card) => !(hasFewBarePods && isBarePod(card)))
  const workloads = lasting.filter(hasPods)
  if (workloads.length > DETAILED_WORKLOADS_MAX) return true
  const isSmall = workloads.length <= SMALL_WORKLOADS_MAX
  // Only the detailed picture keeps the frames of several releases apart.
  const hasReleases = new Set(workloads.flatMap(({ release }) => release ?? [])).size > 1
  // Scrolling would hide that there is another namespace.
  const hasFrames = new Set(workloads.map(({ namespace }) => namespace)).size > 1
  const mayScroll =
    workloads.length < 2 || hasFocus || hasReleases || frame.width <= PHONE_WIDTH_MAX
  if (isSmall && mayScroll && !hasFrames) return false
  const ids = new Set(lasting.map(({ id }) => id))
  const links = map.links.filter(
    ({ from, to, type, edge }) => ids.has(from) && ids.has(to) && (type !== 'call' || edge?.call),
  )
  // The detailed layout has all workloads in one column, where this many calls between them would be unreadable.
  const calls = links.filter(({ type }) => type === 'call')
  if (!isSmall && calls.length >= SMALL_WORKLOADS_MAX) return true
  const { cards, height, shelf } = placeCards({ ...map, cards: lasting, links, calls: [] }, frame)
  const rects = workloads.map(({ id }) => cards.get(id)!)
  const bottom = Math.max(shelf?.y ?? height, ...rects.map((rect) => rect.y + rect.height))
  return bottom > frame.height
}
