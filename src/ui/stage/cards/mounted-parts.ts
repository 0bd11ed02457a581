// Mounts the cards of a large cluster one per frame, and only near the viewport, so that no frame
// takes long.
import { useReactFlowStoreApi } from '@xyflow/react'
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react'
import { centre, distance, overlaps, type Rect } from '../../base/rect'
import { usePage } from '../../session/owners/contexts'
import { runStore } from '../../session/owners/stores'
import { type StageContextValue, useStageContext } from '../stage-context'
import { visibleRect } from '../surface/viewport'
import { useDetailFactor } from '../surface/zoom-level'

/**
 * The machines, with their pods, and the cards of the Service row that are mounted as DOM elements.
 * Maps a machine's id or a card's key to its detail factor (how many times smaller its content is drawn).
 */
export type MountedParts = ReadonlyMap<string, number>

/** `complete` is true if every card in the viewport is mounted, so that the overview canvas needn't paint any. */
export const mountProgressStore = runStore<{ readonly complete: boolean }>(() => ({
  complete: true,
}))

/**
 * With at most this many machines, and at most this many Services, Ingresses and Gateways, all
 * cards stay mounted.
 */
const MOUNT_ALL_MAX = 12
const IDLE_MS = 140
/** Cards within this distance of the viewport, as a fraction of its size, are mounted in advance. */
const MOUNT_MARGIN = 0.15
/** Cards beyond this distance from the viewport, as a fraction of its size, are unmounted. */
const UNMOUNT_MARGIN = 0.35

interface Part {
  readonly id: string
  readonly rect: Rect
  readonly detail: number
  /** Whether the card stays mounted while it is out of view. */
  readonly isPinned?: boolean
}

/** Returns whether the cluster is small enough to keep all cards mounted. */
export function mountsAllCards({ model, layout }: Omit<StageContextValue, 'views'>): boolean {
  if (layout.rows) return true
  const { clients, balancers, masters, etcd, workers, services, entryPoints } = model
  const machines = [clients, balancers, masters, etcd, workers].flat().length
  return machines <= MOUNT_ALL_MAX && services.length + entryPoints.length <= MOUNT_ALL_MAX
}

/**
 * Returns the parts of the stage that should be mounted. The set does not change while the viewport
 * moves. Once the viewport is idle, visible cards are added one by one from the center outward, and
 * the overview canvas stands in for the rest.
 */
export function useMountedParts(): MountedParts {
  const { run } = usePage()
  const stage = useStageContext()
  const detail = useDetailFactor()
  const parts = useMemo(() => partsOf(stage, detail), [stage, detail])
  const mountsAll = mountsAllCards(stage)
  const all = useMemo(() => new Map(parts.map(({ id, detail }) => [id, detail])), [parts])
  const incremental = useIncrementalMount(mountsAll ? undefined : parts)
  const complete = mountsAll || incremental.complete
  useLayoutEffect(() => mountProgressStore(run).setState({ complete }), [run, complete])
  return mountsAll ? all : incremental.mounted
}

function partsOf(
  { model, layout: { machines, services } }: StageContextValue,
  workerDetail: number,
): readonly Part[] {
  const machineParts = (ids: readonly string[], detail: number) =>
    ids.map((id) => ({ id, rect: machines.get(id)!, detail }))
  // Wires lead to Services from all over the stage, so a small number of Services stay mounted.
  const isPinned = services.size <= MOUNT_ALL_MAX
  return [
    ...machineParts([...model.masters, ...model.etcd], 1),
    ...machineParts(model.workers, workerDetail),
    ...[...services].map(([id, rect]) => ({ id, rect, detail: 1, isPinned })),
  ]
}

/** Does nothing while `parts` is undefined. */
function useIncrementalMount(parts: readonly Part[] | undefined) {
  const store = useReactFlowStoreApi().viewportStore
  const [mounted, setMounted] = useState<MountedParts>(new Map())
  const [complete, setComplete] = useState(false)
  const latest = useRef(mounted)
  useEffect(() => {
    if (!parts) return
    let frame = 0
    let timer: ReturnType<typeof setTimeout> | undefined
    const checkCoverage = () => {
      const view = visibleRect(store.getState())
      const isCovered = ({ id, rect }: Part) => latest.current.has(id) || !overlaps(view, rect)
      setComplete(parts.every(isCovered))
    }
    const mountNext = () => {
      const next = nextMountedParts(latest.current, parts, visibleRect(store.getState()))
      if (next) {
        latest.current = next
        setMounted(next)
        frame = requestAnimationFrame(mountNext)
      }
      checkCoverage()
    }
    const unsubscribe = store.subscribe(({ transform, width, height }, before) => {
      if (transform === before.transform && width === before.width && height === before.height)
        return
      cancelAnimationFrame(frame)
      clearTimeout(timer)
      timer = setTimeout(mountNext, IDLE_MS)
      checkCoverage()
    })
    frame = requestAnimationFrame(mountNext)
    return () => {
      unsubscribe()
      clearTimeout(timer)
      cancelAnimationFrame(frame)
    }
  }, [store, parts])
  return { mounted, complete }
}

/**
 * Drops the parts that are far from the viewport, and adds or updates the one nearest to its center.
 * Undefined if nothing is left to do.
 */
function nextMountedParts(
  mounted: MountedParts,
  parts: readonly Part[],
  view: Rect,
): MountedParts | undefined {
  const within = (margin: number) =>
    parts.filter(({ rect, isPinned }) => isPinned || distanceOutside(view, rect) <= margin)
  const kept = within(UNMOUNT_MARGIN).filter(({ id }) => mounted.has(id))
  const next = new Map(kept.map(({ id }) => [id, mounted.get(id)!]))
  const offCenter = ({ rect }: Part) => distance(centre(rect), centre(view))
  const [nearest] = within(MOUNT_MARGIN)
    .filter((part) => mounted.get(part.id) !== part.detail)
    .sort((a, b) => offCenter(a) - offCenter(b))
  if (nearest) return next.set(nearest.id, nearest.detail)
  return next.size < mounted.size ? next : undefined
}

/**
 * Returns how far `rect` lies outside `view`, as a fraction of the view's size. 0 if `rect` is
 * visible.
 */
function distanceOutside(view: Rect, rect: Rect): number {
  const dx = Math.max(view.x - rect.x - rect.width, rect.x - view.x - view.width, 0) / view.width
  const dy = Math.max(view.y - rect.y - rect.height, rect.y - view.y - view.height, 0) / view.height
  return Math.max(dx, dy)
}
