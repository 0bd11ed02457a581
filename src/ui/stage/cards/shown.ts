// Mounts the cards of a large cluster incrementally, and only near the viewport, so that no frame
// takes long.
import { type ReactFlowState, useStoreApi } from '@xyflow/react'
import { useEffect, useMemo, useRef, useState } from 'react'
import type { Rect } from '../../base/rect'
import { sessionStore } from '../../base/stores'
import { usePlaces } from '../stage-context'
import type { StageModel } from '../stage-model'
import { detailOf, levelOf, useDetail } from '../surface/zoom-level'

/**
 * The parts of the stage that are mounted as DOM elements: base parts, machines, each machine's
 * pods, and Services. Maps a part's id to its detail factor (how many times smaller its content is
 * drawn).
 */
export type Shown = ReadonlyMap<string, number>

/**
 * Returns the part id of a machine's pods. They mount separately from the machine's card, so that
 * no single frame has to create both.
 */
export function podsOf(machine: string): string {
  return `pods:${machine}`
}

/** The parts that mount before any machine, one per frame. */
const PARTS = ['entrance', 'workloads', 'waiting', 'wires'] as const
const ALL_PARTS: Shown = new Map(PARTS.map((part) => [part, 1]))

/** The progress of mounting cards, which decides whether the overview canvas is still needed. */
interface Cover {
  /** True once all base parts are mounted. Until then the overview canvas stays on top. */
  readonly begun: boolean
  /** True if every card in the viewport is mounted, so that the canvas underneath is not needed. */
  readonly complete: boolean
  /**
   * True if the card layer can be removed at once at the overview zoom level, because no cards are
   * waiting to be unmounted gradually.
   */
  readonly gone: boolean
}

const ALL: Cover = { begun: true, complete: true, gone: true }

/** The store that publishes how much of the overview canvas is covered by mounted cards. */
export const useCover = sessionStore<Cover>(() => ALL)

interface ShownState extends Cover {
  readonly shown: Shown
}

/**
 * With at most this many machines, and at most this many Services, Ingresses and Gateways, all
 * cards stay mounted.
 */
const ALL_MAX = 12
/** The number of parts mounted per frame, kept low so that no frame takes long. */
const BATCH = 1
/** The number of parts unmounted per frame after zooming out to the overview. */
const BATCH_GONE = 6
const STILL_MS = 140
const SERVICE = 'service:'

/**
 * Returns the keys of all cards in the Service row: cluster DNS, Services, Ingresses and Gateways.
 */
const doorsOf = ({ dns, services, gates }: StageModel) => [dns, ...services, ...gates]

/**
 * Cards within this distance of the viewport, as a fraction of its size, are mounted in advance.
 */
const MARGIN = 0.15
/** Cards beyond this distance from the viewport, as a fraction of its size, are unmounted. */
const KEEP = 0.35
const NOTHING: ShownState = { shown: new Map(), begun: false, complete: false, gone: true }

/** Returns whether the cluster is small enough to keep all cards mounted. */
export function areAllThere({
  clients,
  balancers,
  masters,
  etcd,
  workers,
  services,
  gates,
}: StageModel): boolean {
  const lone = clients.length + balancers.length + etcd.length
  const machines = lone + masters.length + workers.length
  return machines <= ALL_MAX && services.length + gates.length <= ALL_MAX
}

/**
 * Returns the parts of the stage that should be mounted. The set does not change while the viewport
 * moves. Once the viewport is idle, visible cards are added one by one from the center outward, and
 * the overview canvas stands in for the rest.
 */
export function useShown(): Shown {
  const { model } = usePlaces()
  const few = areAllThere(model)
  const detail = useDetail()
  const all = useMemo(() => {
    const shown = new Map(ALL_PARTS)
    for (const id of model.masters) shown.set(id, 1).set(podsOf(id), 1)
    for (const id of model.etcd) shown.set(id, 1)
    for (const id of model.workers) shown.set(id, detail).set(podsOf(id), detail)
    for (const key of doorsOf(model)) shown.set(`${SERVICE}${key}`, detail)
    return { shown, ...ALL }
  }, [model, detail])
  const some = useShownSlowly(!few)
  const { shown, begun, complete, gone } = few ? all : some
  useEffect(() => useCover.setState({ begun, complete, gone }), [begun, complete, gone])
  return shown
}

function useShownSlowly(enabled: boolean): ShownState {
  const store = useStoreApi()
  const { layout, model } = usePlaces()
  const [state, setState] = useState<ShownState>(NOTHING)
  const kept = useRef<Shown>(NOTHING.shown)
  useEffect(() => {
    if (!enabled) return
    const rects = new Map<string, Rect>()
    for (const id of [...model.masters, ...model.workers]) {
      const rect = layout.machines.get(id)!
      rects.set(id, rect).set(podsOf(id), rect)
    }
    for (const id of model.etcd) rects.set(id, layout.machines.get(id)!)
    for (const [key, rect] of layout.services) rects.set(`${SERVICE}${key}`, rect)
    const masters = new Set([...model.etcd, ...model.masters.flatMap((id) => [id, podsOf(id)])])
    let shown = kept.current
    let frame = 0
    let timer: ReturnType<typeof setTimeout> | undefined
    let told: boolean | undefined
    const tell = (next: Shown, complete: boolean) => {
      shown = next
      told = complete
      kept.current = next
      setState({ shown: next, begun: !missingPart(next), complete, gone: next.size === 0 })
    }
    const mark = (complete: boolean) => {
      if (told !== complete) tell(shown, complete)
    }
    const work = () => {
      frame = 0
      const state = store.getState()
      if (levelOf(state.transform[2], undefined) === 'overview') {
        if (shown.size === 0) return
        tell(new Map([...shown].slice(BATCH_GONE)), false)
        frame = requestAnimationFrame(work)
        return
      }
      const next = step(shown, rects, masters, state)
      if (!next) {
        mark(true)
        return
      }
      tell(next, covers(next, rects, state))
      frame = requestAnimationFrame(work)
    }
    const start = () => {
      timer = undefined
      if (frame === 0) frame = requestAnimationFrame(work)
    }
    let { transform, width, height } = store.getState()
    const unsubscribe = store.subscribe((now) => {
      if (now.transform === transform && now.width === width && now.height === height) return
      ;({ transform, width, height } = now)
      cancelAnimationFrame(frame)
      frame = 0
      mark(covers(shown, rects, now))
      clearTimeout(timer)
      timer = setTimeout(start, STILL_MS)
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

/** Returns the mounted parts after one more frame of work. Undefined if no work is left. */
function step(
  shown: Shown,
  rects: ReadonlyMap<string, Rect>,
  masters: ReadonlySet<string>,
  { transform, width, height }: ReactFlowState,
): Shown | undefined {
  const part = missingPart(shown)
  if (part) return new Map(shown).set(part, 1)
  const detail = detailOf(transform[2])
  const view = viewOf({ transform, width, height })
  const wanted: { readonly id: string; readonly detail: number; readonly away: number }[] = []
  const next = new Map(ALL_PARTS)
  const few = servicesOf(rects) <= ALL_MAX
  let dropped = false
  for (const [id, rect] of rects) {
    // Wires lead to Services from all over the stage, so a small number of Services always stay
    // mounted.
    const away = few && id.startsWith(SERVICE) ? 0 : awayFrom(view, rect)
    const before = shown.get(id)
    const wished = masters.has(id) ? 1 : detail
    if (before !== undefined && away <= KEEP) next.set(id, before)
    else if (before !== undefined) dropped = true
    if (away <= MARGIN && before !== wished) {
      wanted.push({ id, detail: wished, away: distance(view, rect) })
    }
  }
  if (wanted.length === 0) return dropped ? next : undefined
  wanted.sort((a, b) => a.away - b.away)
  for (const { id, detail } of wanted.slice(0, BATCH)) next.set(id, detail)
  return next
}

function missingPart(shown: Shown): string | undefined {
  return PARTS.find((part) => !shown.has(part))
}

function servicesOf(rects: ReadonlyMap<string, Rect>): number {
  let count = 0
  for (const id of rects.keys()) if (id.startsWith(SERVICE)) count += 1
  return count
}

type Window = Pick<ReactFlowState, 'transform' | 'width' | 'height'>

/** Returns the visible part of the stage, in stage pixels. */
function viewOf({ transform: [x, y, zoom], width, height }: Window): Rect {
  return { x: -x / zoom, y: -y / zoom, width: width / zoom, height: height / zoom }
}

/** Returns whether every part that intersects the viewport is mounted. */
function covers(shown: Shown, rects: ReadonlyMap<string, Rect>, window: Window): boolean {
  const view = viewOf(window)
  for (const [id, rect] of rects) if (!shown.has(id) && awayFrom(view, rect) === 0) return false
  return true
}

/**
 * Returns how far `rect` lies outside `view`, as a fraction of the view's size. 0 if `rect` is
 * visible.
 */
function awayFrom(view: Rect, rect: Rect): number {
  const dx = Math.max(view.x - rect.x - rect.width, rect.x - view.x - view.width, 0) / view.width
  const dy = Math.max(view.y - rect.y - rect.height, rect.y - view.y - view.height, 0) / view.height
  return Math.max(dx, dy)
}

function distance(view: Rect, rect: Rect): number {
  const dx = rect.x + rect.width / 2 - view.x - view.width / 2
  const dy = rect.y + rect.height / 2 - view.y - view.height / 2
  return Math.hypot(dx, dy)
}
