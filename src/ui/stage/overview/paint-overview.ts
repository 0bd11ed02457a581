import { overlaps, type Rect } from '../../base/rect'
import { nameParts } from '../../kinds/pod/names'
import { hueColors, type Palette } from '../../session/view/palette'
import type { PlacedDisks } from '../layout/disk-row'
import { entranceWire, etcdWire } from '../layout/wires'
import { LANE_HEAD } from '../layout/worker-area'
import { type LocationPods, type StagePod, WAITING } from '../pods/pod-index'
import type { MachineSummary } from './machine-summaries'
import { LABELED_MIN, type OverviewScene, WAITING_LABEL_HEIGHT } from './overview-scene'
import { type PaintedCell, paintCells } from './paint-cells'
import { paintMachine } from './paint-machine'
import { isVisible, type PaintTarget, paintBox, toScreen } from './paint-target'
import { paintNameAndCount, paintText } from './paint-text'

/** A narrower disk has no label, because only the number in its name would fit. */
const DISK_LABEL_WIDTH_MIN = 52
const CLIENT_LABEL_WIDTH_MIN = 70
const DASHED = [4, 3]

/**
 * Paints everything in view, in screen pixels. A placeholder canvas gets only the machines and
 * their pods.
 */
export function paintOverview(
  target: PaintTarget,
  scene: OverviewScene,
  isPlaceholder = false,
): void {
  const { ctx, palette, view } = target
  ctx.fillStyle = palette.page
  ctx.fillRect(0, 0, view.width, view.height)
  if (!isPlaceholder) {
    paintPlanes(target, scene)
    paintLanes(target, scene)
    paintEntrance(target, scene)
    paintProvider(target, scene)
    paintChips(target, scene)
    paintWaiting(target, scene)
    paintServices(target, scene)
    paintDisks(target, scene)
  }
  const machines = [...scene.model.masters, ...scene.model.etcd, ...scene.model.workers]
  for (const id of machines) paintMachine(target, scene, id)
  paintPods(target, scene, isPlaceholder ? machines : [...machines, WAITING])
}

/**
 * Repaints the given machines on the overview canvas. Unless `isPlaceholder` is set, also repaints
 * the workload row and the Service row.
 */
export function repaintOverview(
  target: PaintTarget,
  scene: OverviewScene,
  locations: ReadonlySet<string>,
  isPlaceholder = false,
): void {
  const { layout } = scene
  for (const location of locations) {
    const rect = layout.machines.get(location)
    if (!rect) continue
    erase(target, scene, rect)
    paintMachine(target, scene, location)
  }
  if (isPlaceholder) {
    paintPods(
      target,
      scene,
      [...locations].filter((location) => location !== WAITING),
    )
    return
  }
  const chips = [...layout.chips.values()].map(({ rect }) => rect)
  for (const rect of [...chips, layout.moreChips, layout.waiting, ...layout.services.values()]) {
    if (rect) erase(target, scene, rect)
  }
  paintChips(target, scene)
  paintWaiting(target, scene)
  paintServices(target, scene)
  paintPods(target, scene, new Set([...locations, WAITING]))
}

const planeColor = ({ planes }: OverviewScene, palette: Palette): string =>
  planes.control.isDown ? palette.redSoft : palette.plane

/** Covers a card and its border with the color behind it. */
function erase({ ctx, palette, view }: PaintTarget, scene: OverviewScene, card: Rect): void {
  const { x, y, width, height } = toScreen(view, card)
  ctx.fillStyle = overlaps(scene.layout.control, card)
    ? planeColor(scene, palette)
    : palette.cluster
  ctx.fillRect(x - 1, y - 1, width + 2, height + 2)
}

function paintPlanes(target: PaintTarget, scene: OverviewScene): void {
  const { palette, view } = target
  const { edge, control, controlLabel } = scene.layout
  if (edge) paintBox(target, toScreen(view, edge), { radius: 12, fill: palette.cluster })
  if (control.height === 0) return
  paintBox(target, toScreen(view, control), { radius: 12, fill: planeColor(scene, palette) })
  const { name, isDown } = scene.planes.control
  const style = { color: isDown ? palette.red : palette.ink, weight: 600, shrinks: true }
  paintText(target, name, inset(toScreen(view, controlLabel), 4), style)
}

function paintLanes(target: PaintTarget, { layout }: OverviewScene): void {
  const { palette, view } = target
  for (const { zone, rect } of layout.lanes) {
    const at = toScreen(view, rect)
    if (!isVisible(view, at)) continue

    const height = LANE_HEAD * layout.magnification * view.zoom
    // Two extra pixels keep the name large enough to be painted when 50 Nodes fill a small stage.
    const bounds = { x: at.x + 6, y: at.y, width: at.width - 12, height: height + 2 }
    paintText(target, zone === '' ? 'no zone' : `zone ${zone}`, bounds, { color: palette.muted })
  }
}

/**
 * Returns a key that lists which clients, load balancers, masters and etcd machines are serving.
 * The wires between them are only painted in a full repaint, so a changed key requires one.
 */
export function servingKey({ model, summaries }: OverviewScene): string {
  const ids = [...model.clients, ...model.balancers, ...model.masters, ...model.etcd]
  return ids.filter((id) => isServing(summaries.get(id))).join()
}

/**
 * Returns whether a machine can serve requests: it is on and, if it is a master, its API server is
 * running.
 */
function isServing(summary: MachineSummary | undefined): boolean {
  return (
    summary?.view.physical === 'on' &&
    (summary.role !== 'master' || summary.components[0]?.state === 'running')
  )
}

function paintEntrance(target: PaintTarget, scene: OverviewScene): void {
  const { ctx, palette, view } = target
  const { model, layout, summaries } = scene
  ctx.lineWidth = 1.25
  const connect = (from: string, to: string, route: typeof entranceWire) => {
    const [start, end] = [layout.machines.get(from), layout.machines.get(to)]
    if (!start || !end) return
    const serves = isServing(summaries.get(from)) && isServing(summaries.get(to))
    ctx.strokeStyle = serves ? palette.wire : palette.lineStrong
    ctx.setLineDash(serves ? [] : [4, 4])
    ctx.beginPath()
    for (const { x, y } of route(layout, start, end)) {
      ctx.lineTo(x * view.zoom + view.x, y * view.zoom + view.y)
    }
    ctx.stroke()
  }
  for (const balancer of model.balancers) {
    for (const id of model.clients) connect(balancer, id, () => layout.clientWire)
    for (const id of model.masters) connect(balancer, id, entranceWire)
  }
  for (const master of model.masters) {
    for (const member of model.etcd) connect(master, member, etcdWire)
  }
  ctx.setLineDash([])
  for (const id of [...model.clients, ...model.balancers]) {
    const rect = layout.machines.get(id)
    if (!rect) continue
    const at = toScreen(view, rect)
    const isOn = layout.components !== undefined || isServing(summaries.get(id))
    const outline = isOn ? { stroke: palette.line } : { stroke: palette.lineStrong, dash: DASHED }
    paintBox(target, at, { radius: 10 * view.zoom, fill: palette.surface, ...outline })
    const client = at.width < CLIENT_LABEL_WIDTH_MIN ? 'You' : 'You, kubectl'
    const name = model.balancers.includes(id) ? 'API load balancer' : client
    paintText(target, name, inset(at, 6), {
      color: isOn ? palette.ink : palette.muted,
      align: 'center',
      shrinks: true,
      weight: 600,
    })
  }
}

/** Paints the cloud provider's card and the card that represents a hosted or real control plane. */
function paintProvider(target: PaintTarget, { layout, controlPlaneText }: OverviewScene): void {
  const { palette, view } = target
  const cards = [
    [layout.provider, 'cloud'],
    [layout.curtain, 'control plane'],
    [layout.components && layout.apiEndpoint, `The control plane ${controlPlaneText}`],
  ] as const
  for (const [rect, name] of cards) {
    if (!rect) continue
    const at = toScreen(view, rect)
    paintBox(target, at, { radius: 10 * view.zoom, fill: palette.surface, stroke: palette.line })
    paintText(target, name, inset(at, 6), { color: palette.ink, align: 'center', weight: 600 })
  }
}

function inset({ x, y, width, height }: Rect, side: number): Rect {
  return { x: x + side, y, width: width - 2 * side, height }
}

function paintChips(target: PaintTarget, scene: OverviewScene): void {
  const { palette, view } = target
  const { chips, moreChips } = scene.layout
  const paintChip = (rect: Rect): Rect => {
    const at = toScreen(view, rect)
    paintBox(target, at, { radius: 6, fill: palette.surface, stroke: palette.line })
    return at
  }
  for (const [id, { label, rect }] of chips) {
    const { name = label, count = '', hue } = scene.progress[id] ?? {}
    const style = {
      bounds: inset(paintChip(rect), 5),
      color: hueColors(palette, hue).strong,
      weight: 600,
    }
    paintNameAndCount(target, [name, count], style)
  }
  if (moreChips) {
    const style = { color: palette.ink, align: 'center', shrinks: true } as const
    paintText(target, `+${scene.hiddenChains}`, paintChip(moreChips), style)
  }
}

/** Erases the `previous` disks and paints the current ones. A disk with a problem is filled amber or red. */
export function paintDisks(
  target: PaintTarget,
  scene: OverviewScene,
  previous?: PlacedDisks,
): void {
  const { palette, view } = target
  for (const { rect } of previous?.values() ?? []) erase(target, scene, rect)
  for (const card of scene.disks.values()) {
    const at = toScreen(view, card.rect)
    if (!isVisible(view, at)) continue
    const { name, tone, isAttached } = card.disks[0]!
    const problem = tone === 'amber' || tone === 'red' ? palette[tone] : undefined
    paintBox(target, at, {
      radius: at.height / 7,
      fill: problem ?? palette.greySoft,
      stroke: problem ?? palette.lineStrong,
      dash: isAttached || tone === 'green' ? [] : DASHED,
    })
    if (!card.button && at.width < DISK_LABEL_WIDTH_MIN) continue
    const style = { color: problem ? palette.surface : palette.muted, shrinks: true }
    paintText(target, card.button ? `+${card.disks.length}` : name, inset(at, at.height / 5), style)
  }
}

function paintWaiting(target: PaintTarget, scene: OverviewScene): void {
  const { palette, view } = target
  const { waiting, magnification } = scene.layout
  const count = scene.cells.podIndex.locations.get(WAITING)?.pods.length ?? 0
  const line = toScreen(view, { ...waiting, height: WAITING_LABEL_HEIGHT * magnification })
  const isCounted = scene.cells.locations.get(WAITING)?.stacked
  const style = { color: count > 0 ? palette.amber : palette.muted, shrinks: true }
  // The left column has room only for the first words, such as "No pods yet".
  if (count === 0) paintText(target, scene.emptyText.replace(/[.,] .*/, ''), inset(line, 4), style)
  else if (isCounted) paintText(target, `${count} Pending`, inset(line, 4), style)
}

function paintServices(target: PaintTarget, scene: OverviewScene): void {
  const { palette, view } = target
  for (const [key, rect] of scene.layout.services) {
    const at = toScreen(view, rect)
    if (!isVisible(view, at)) continue
    const { ready = 0, total = 0, isUnknown } = scene.services.get(key) ?? {}
    const isEntryPoint = key.startsWith('/')
    const outline =
      ready > 0 ? { stroke: palette.line } : { stroke: palette.lineStrong, dash: DASHED }
    paintBox(target, at, {
      radius: at.height / (isEntryPoint ? 4 : 2),
      fill: palette.surface,
      ...outline,
    })
    const bounds = inset(at, at.height * 0.4)
    const name = key === scene.model.dns ? 'DNS' : key.slice(key.lastIndexOf('/') + 1)
    const none = isEntryPoint ? 'no address' : 'no endpoints'
    const share =
      ready === 0 && (isEntryPoint || total === 0) ? none : isEntryPoint ? '' : `${ready}/${total}`
    const style = { bounds, color: palette.ink, weight: 600 }
    paintNameAndCount(target, [name, isUnknown ? '' : share], style)
  }
}

/** Returns a pod's possible labels, from its full name to ever shorter ones. A rollout prefixes the revision. */
function namesOf({ pod, revision }: StagePod): readonly string[] {
  const { head, tail } = nameParts(pod)
  const cut = Array.from(head, (_, n) => `${head.slice(0, head.length - n)}…${tail.slice(1)}`)
  const names = [head + tail, ...cut, `…${tail.slice(1) || head}`]
  return revision ? [...names.map((name) => `${revision.text} ${name}`), revision.text] : names
}

const NO_PODS: Pick<LocationPods, 'pods' | 'slots'> = { pods: [], slots: [] }

function paintPods(target: PaintTarget, scene: OverviewScene, locations: Iterable<string>): void {
  const { ctx, palette, view } = target
  const { layout, cells, grids } = scene
  const { x, y, zoom } = view
  const painted: PaintedCell[] = []
  let smallest = Number.POSITIVE_INFINITY
  for (const location of locations) {
    const { pods, slots } = cells.podIndex.locations.get(location) ?? NO_PODS
    const card = location === WAITING ? layout.waiting : layout.machines.get(location)
    if (!card || !isVisible(view, toScreen(view, card))) continue
    for (const [index, pod] of pods.entries()) {
      const rect = grids.rectOf(pod, slots[index]!)
      if (!rect) continue
      const width = Math.max(1, rect.width * zoom)
      const height = Math.max(1, rect.height * zoom)
      smallest = Math.min(smallest, height)
      const at = { x: rect.x * zoom + x, y: rect.y * zoom + y, width, height }
      painted.push({ pod, rect: at, names: height < LABELED_MIN ? undefined : namesOf(pod) })
    }
  }
  paintCells(ctx, palette, { cells: painted, size: smallest })
}
