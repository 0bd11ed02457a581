// Mounts the cards of a large cluster incrementally, and only near the viewport, so that no frame
// takes long.
import { type ReactFlowState, useStoreApi } from '@xyflow/react'
import { useEffect, useMemo, useRef, useState } from 'react'
import type { Rect } from '../../base/rect'
import { usePage } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import { runStore } from '../../session/owners/stores'
import { typeScale } from '../../session/view/presenter-mode'
import { useStageContext } from '../stage-context'
import type { StageModel } from '../stage-model'
import { detailFactorOf, useDetailFactor, zoomLevelOf } from '../surface/zoom-level'

/**
 * The parts of the stage that are mounted as DOM elements: base parts, machines, each machine's
 * pods, and Services. Maps a part's id to its detail factor (how many times smaller its content is
 * drawn).
 */
export type MountedParts = ReadonlyMap<string, number>

/**
 * Returns the part id of a machine's pods. They mount separately from the machine's card, so that
 * no single frame has to create both.
 */
export function podsPartId(machine: string): string {
  return `pods:${machine}`
}

/** The parts of the stage that mount before any machine's card, one per frame. */
const BASE_PARTS = ['entrance', 'workloads', 'waiting', 'wires'] as const
const MOUNTED_BASE_PARTS: MountedParts = new Map(BASE_PARTS.map((part) => [part, 1]))

/** The progress of mounting cards, which decides whether the overview canvas is still needed. */
interface MountProgress {
  /**
   * True once all `BASE_PARTS` of the stage are mounted. Until then the overview canvas stays on
   * top.
   */
  readonly hasBaseParts: boolean
  /** True if every card in the viewport is mounted, so that the canvas underneath is not needed. */
  readonly complete: boolean
  /**
   * True if the card layer can be removed at once at the overview zoom level, because no cards are
   * waiting to be unmounted gradually.
   */
  readonly canUnmount: boolean
}

const FULLY_MOUNTED: MountProgress = { hasBaseParts: true, complete: true, canUnmount: true }

/** The store that publishes how much of the overview canvas is covered by mounted cards. */
export const mountProgressStore = runStore<MountProgress>(() => FULLY_MOUNTED)
export const useMountProgress = mountProgressStore.use

interface MountState extends MountProgress {
  readonly mounted: MountedParts
}

/**
 * With at most this many machines, and at most this many Services, Ingresses and Gateways, all
 * cards stay mounted.
 */
const MOUNT_ALL_MAX = 12
/** The number of parts mounted per frame, kept low so that no frame takes long. */
const MOUNTS_PER_FRAME = 1
/** The number of parts unmounted per frame after zooming out to the overview. */
const UNMOUNTS_PER_FRAME = 6
const IDLE_MS = 140
const SERVICE_PREFIX = 'service:'

/**
 * Returns the keys of all cards in the Service row: cluster DNS, Services, Ingresses and Gateways.
 */
const serviceRowKeys = ({ dns, services, gates }: StageModel) => [dns, ...services, ...gates]

/**
 * Cards within this distance of the viewport, as a fraction of its size, are mounted in advance.
 */
const MOUNT_MARGIN = 0.15
/** Cards beyond this distance from the viewport, as a fraction of its size, are unmounted. */
const UNMOUNT_MARGIN = 0.35
const NOTHING_MOUNTED: MountState = {
  mounted: new Map(),
  hasBaseParts: false,
  complete: false,
  canUnmount: true,
}

/** Returns whether the cluster is small enough to keep all cards mounted. */
export function mountsAllCards({
  clients,
  balancers,
  masters,
  etcd,
  workers,
  services,
  gates,
}: StageModel): boolean {
  const smallCards = clients.length + balancers.length + etcd.length
  const machines = smallCards + masters.length + workers.length
  return machines <= MOUNT_ALL_MAX && services.length + gates.length <= MOUNT_ALL_MAX
}

/**
 * Returns the parts of the stage that should be mounted. The set does not change while the viewport
 * moves. Once the viewport is idle, visible cards are added one by one from the center outward, and
 * the overview canvas stands in for the rest.
 */
export function useMountedParts(): MountedParts {
  const page = usePage()
  const { model } = useStageContext()
  const mountsAll = mountsAllCards(model)
  const detail = useDetailFactor()
  const all = useMemo(() => {
    const mounted = new Map(MOUNTED_BASE_PARTS)
    for (const id of model.masters) mounted.set(id, 1).set(podsPartId(id), 1)
    for (const id of model.etcd) mounted.set(id, 1)
    for (const id of model.workers) mounted.set(id, detail).set(podsPartId(id), detail)
    for (const key of serviceRowKeys(model)) mounted.set(`${SERVICE_PREFIX}${key}`, detail)
    return { mounted, ...FULLY_MOUNTED }
  }, [model, detail])
  const incremental = useIncrementalMount(!mountsAll)
  const { mounted, hasBaseParts, complete, canUnmount } = mountsAll ? all : incremental
  useEffect(
    () => mountProgressStore(page.run).setState({ hasBaseParts, complete, canUnmount }),
    [hasBaseParts, complete, canUnmount],
  )
  return mounted
}

function useIncrementalMount(enabled: boolean): MountState {
  const page = usePage()
  const store = useStoreApi()
  const { layout, model } = useStageContext()
  const [state, setState] = useState<MountState>(NOTHING_MOUNTED)
  const mountedRef = useRef<MountedParts>(NOTHING_MOUNTED.mounted)
  useEffect(() => {
    if (!enabled) return
    const rects = new Map<string, Rect>()
    for (const id of [...model.masters, ...model.workers]) {
      const rect = layout.machines.get(id)!
      rects.set(id, rect).set(podsPartId(id), rect)
    }
    for (const id of model.etcd) rects.set(id, layout.machines.get(id)!)
    for (const [key, rect] of layout.services) rects.set(`${SERVICE_PREFIX}${key}`, rect)
    const masters = new Set([...model.etcd, ...model.masters.flatMap((id) => [id, podsPartId(id)])])
    let mounted = mountedRef.current
    let frame = 0
    let timer: ReturnType<typeof setTimeout> | undefined
    let publishedComplete: boolean | undefined
    const publish = (next: MountedParts, complete: boolean) => {
      mounted = next
      publishedComplete = complete
      mountedRef.current = next
      setState({
        mounted: next,
        hasBaseParts: !missingPart(next),
        complete,
        canUnmount: next.size === 0,
      })
    }
    const setComplete = (complete: boolean) => {
      if (publishedComplete !== complete) publish(mounted, complete)
    }
    const onFrame = () => {
      frame = 0
      const state = store.getState()
      if (zoomLevelOf(state.transform[2], undefined) === 'overview') {
        if (mounted.size === 0) return
        publish(new Map([...mounted].slice(UNMOUNTS_PER_FRAME)), false)
        frame = requestAnimationFrame(onFrame)
        return
      }
      const next = nextMountedParts(page, mounted, rects, masters, state)
      if (!next) {
        setComplete(true)
        return
      }
      publish(next, covers(next, rects, state))
      frame = requestAnimationFrame(onFrame)
    }
    const start = () => {
      timer = undefined
      if (frame === 0) frame = requestAnimationFrame(onFrame)
    }
    let { transform, width, height } = store.getState()
    const unsubscribe = store.subscribe((now) => {
      if (now.transform === transform && now.width === width && now.height === height) return
      ;({ transform, width, height } = now)
      cancelAnimationFrame(frame)
      frame = 0
      setComplete(covers(mounted, rects, now))
      clearTimeout(timer)
      timer = setTimeout(start, IDLE_MS)
    })
    start()
    return () => {
      unsubscribe()
      clearTimeout(timer)
      cancelAnimationFrame(frame)
    }
  }, [enabled, store, layout, model])
  return state
}

/**
 * Returns the parts of the stage to have mounted in the next frame. Undefined if nothing is left to
 * mount or unmount.
 */
function nextMountedParts(
  page: Page,
  mounted: MountedParts,
  rects: ReadonlyMap<string, Rect>,
  masters: ReadonlySet<string>,
  { transform, width, height }: ReactFlowState,
): MountedParts | undefined {
  const part = missingPart(mounted)
  if (part) return new Map(mounted).set(part, 1)
  const detail = detailFactorOf(transform[2], typeScale(page))
  const view = visibleRect({ transform, width, height })
  const pending: { readonly id: string; readonly detail: number; readonly away: number }[] = []
  const next = new Map(MOUNTED_BASE_PARTS)
  const hasFewServices = countServices(rects) <= MOUNT_ALL_MAX
  let dropped = false
  for (const [id, rect] of rects) {
    // Wires lead to Services from all over the stage, so a small number of Services always stay
    // mounted.
    const away = hasFewServices && id.startsWith(SERVICE_PREFIX) ? 0 : distanceOutside(view, rect)
    const before = mounted.get(id)
    const desiredDetail = masters.has(id) ? 1 : detail
    if (before !== undefined && away <= UNMOUNT_MARGIN) next.set(id, before)
    else if (before !== undefined) dropped = true
    if (away <= MOUNT_MARGIN && before !== desiredDetail) {
      pending.push({ id, detail: desiredDetail, away: centerDistance(view, rect) })
    }
  }
  if (pending.length === 0) return dropped ? next : undefined
  pending.sort((a, b) => a.away - b.away)
  for (const { id, detail } of pending.slice(0, MOUNTS_PER_FRAME)) next.set(id, detail)
  return next
}

function missingPart(mounted: MountedParts): string | undefined {
  return BASE_PARTS.find((part) => !mounted.has(part))
}

function countServices(rects: ReadonlyMap<string, Rect>): number {
  let count = 0
  for (const id of rects.keys()) if (id.startsWith(SERVICE_PREFIX)) count += 1
  return count
}

type FlowViewport = Pick<ReactFlowState, 'transform' | 'width' | 'height'>

/** Returns the visible part of the stage, in stage pixels. */
function visibleRect({ transform: [x, y, zoom], width, height }: FlowViewport): Rect {
  return { x: -x / zoom, y: -y / zoom, width: width / zoom, height: height / zoom }
}

/** Returns whether every part that intersects the viewport is mounted. */
function covers(
  mounted: MountedParts,
  rects: ReadonlyMap<string, Rect>,
  viewport: FlowViewport,
): boolean {
  const view = visibleRect(viewport)
  for (const [id, rect] of rects)
    if (!mounted.has(id) && distanceOutside(view, rect) === 0) return false
  return true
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

function centerDistance(view: Rect, rect: Rect): number {
  const dx = rect.x + rect.width / 2 - view.x - view.width / 2
  const dy = rect.y + rect.height / 2 - view.y - view.height / 2
  return Math.hypot(dx, dy)
}
