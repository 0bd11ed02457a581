import type { Rect } from '../../base/rect'
import { FONT, widthOf } from '../../base/text-width'
import type { Palette } from '../../base/theme/palette'
import { LANE_HEAD } from '../layout/stage-layout'
import { entranceWire, etcdWire } from '../layout/wires'
import { type BoardPlace, type BoardPod, WAITING } from '../pods/pod-board'
import type { MachineSummary } from './machine-signs'
import { LABELED_MIN, type OverviewScene } from './overview-scene'
import { CellBatches, type CellLabel } from './paint-cells'

/**
 * The transform from stage pixels to screen pixels (`x`, `y`, `zoom`), and the size of the visible
 * area.
 */
export interface View {
  readonly x: number
  readonly y: number
  readonly zoom: number
  readonly width: number
  readonly height: number
}

const TEXT_MIN = 8.5
const TEXT_MAX = 13

export interface Brush {
  readonly ctx: CanvasRenderingContext2D
  readonly palette: Palette
  readonly view: View
}

/**
 * Paints everything in view, in screen pixels. A placeholder canvas gets only the machines and
 * their pods.
 */
export function paintOverview(brush: Brush, scene: OverviewScene, ground = false): void {
  const { ctx, palette, view } = brush
  ctx.fillStyle = palette.stage
  ctx.fillRect(0, 0, view.width, view.height)
  if (!ground) {
    paintLanes(brush, scene)
    paintEntrance(brush, scene)
    paintProvider(brush, scene)
    paintWaiting(brush, scene)
    paintServices(brush, scene)
  }
  const machines = [...scene.model.masters, ...scene.model.etcd, ...scene.model.workers]
  for (const id of machines) paintMachine(brush, scene, id)
  paintPods(brush, scene, ground ? machines : [...machines, WAITING])
}

/**
 * Repaints the given machines over their previous image. Unless the canvas is a placeholder, also
 * repaints the waiting area and the Service row.
 */
export function repaintOverview(
  brush: Brush,
  scene: OverviewScene,
  places: ReadonlySet<string>,
  ground = false,
): void {
  const { ctx, palette, view } = brush
  const { layout } = scene
  for (const place of places) {
    const rect = layout.machines.get(place)
    if (!rect) continue
    const { x, y, width, height } = toWindow(view, rect)
    ctx.fillStyle = palette.stage
    ctx.fillRect(x - 1, y - 1, width + 2, height + 2)
    paintMachine(brush, scene, place)
  }
  if (ground) {
    paintPods(
      brush,
      scene,
      [...places].filter((place) => place !== WAITING),
    )
    return
  }
  const { x, y, width, height } = toWindow(view, layout.waiting)
  ctx.fillStyle = palette.stage
  ctx.fillRect(x - 1, y - 1, width + 2, height + 2)
  paintWaiting(brush, scene)
  paintServices(brush, scene)
  paintPods(brush, scene, new Set([...places, WAITING]))
}

export function toWindow({ x, y, zoom }: View, rect: Rect): Rect {
  return {
    x: rect.x * zoom + x,
    y: rect.y * zoom + y,
    width: rect.width * zoom,
    height: rect.height * zoom,
  }
}

function isSeen(view: View, { x, y, width, height }: Rect): boolean {
  return x < view.width && y < view.height && x + width > 0 && y + height > 0
}

function box({ ctx }: Brush, { x, y, width, height }: Rect, radius: number): void {
  ctx.beginPath()
  if (radius < 2) ctx.rect(x, y, width, height)
  else ctx.roundRect(x, y, width, height, radius)
}

interface TextLook {
  readonly color: string
  readonly weight?: number
  readonly align?: CanvasTextAlign
  /** True to reduce the font size before truncating the text. */
  readonly shrinks?: boolean
}

/**
 * Paints one line of text, truncated to fit `bounds`, and returns its width. Paints nothing if the
 * text would be too small to read.
 */
function text(brush: Brush, words: string, room: Rect, look: TextLook): number {
  const { ctx } = brush
  const weight = look.weight ?? 500
  const most = Math.min(TEXT_MAX, room.height * 0.72)
  const fits = look.shrinks ? room.width / widthOf(words, weight) : most
  const size = Math.min(most, Math.max(TEXT_MIN, fits))
  if (size < TEXT_MIN || room.width < size) return 0
  const font = `${weight} ${size}px ${FONT}`
  if (ctx.font !== font) ctx.font = font
  ctx.fillStyle = look.color
  ctx.textBaseline = 'middle'
  ctx.textAlign = look.align ?? 'left'
  const shown = fitted(words, weight, room.width / size)
  const x = look.align === 'center' ? room.x + room.width / 2 : room.x
  ctx.fillText(shown, x, room.y + room.height / 2)
  return widthOf(shown, weight) * size
}

/**
 * Shortens text to `width`, in multiples of the font size. Keeps only the number if there is one,
 * as in `worker-17` or `3 pending`, since it is the most informative part.
 */
function fitted(words: string, weight: number, width: number): string {
  const whole = widthOf(words, weight)
  if (whole <= width) return words
  const number = /-(\d+)$|^(\d+) /.exec(words)
  if (number) return number[1] ?? number[2]!
  return `${words.slice(0, Math.max(1, Math.floor((words.length * width) / whole) - 1))}…`
}

function paintLanes(brush: Brush, { layout }: OverviewScene): void {
  const { ctx, palette, view } = brush
  for (const { zone, rect } of layout.lanes) {
    const at = toWindow(view, rect)
    if (!isSeen(view, at)) continue
    box(brush, at, 12 * view.zoom)
    ctx.strokeStyle = palette.line
    ctx.lineWidth = 1
    ctx.stroke()
    const room = { x: at.x + 6, y: at.y + 1, width: at.width - 12, height: LANE_HEAD * view.zoom }
    text(brush, `zone ${zone}`, room, { color: palette.muted })
  }
}

/**
 * Returns a key that lists which clients, load balancers, masters and etcd machines are serving.
 * The wires between them are only painted in a full repaint, so a changed key requires one.
 */
export function entranceOf({ model, signs }: OverviewScene): string {
  const ids = [...model.clients, ...model.balancers, ...model.masters, ...model.etcd]
  return ids.filter((id) => isOpen(signs.get(id))).join()
}

/**
 * Returns whether a machine can serve requests: it is on and, if it is a master, its API server is
 * running.
 */
function isOpen(sign: MachineSummary | undefined): boolean {
  return sign?.view.physical === 'on' && (sign.role !== 'master' || sign.running[0] === true)
}

function paintEntrance(brush: Brush, scene: OverviewScene): void {
  const { ctx, palette, view } = brush
  const { model, layout, signs } = scene
  ctx.lineWidth = 1.25
  const connect = (from: string, to: string, way: typeof entranceWire) => {
    const [start, end] = [layout.machines.get(from), layout.machines.get(to)]
    if (!start || !end) return
    const serves = isOpen(signs.get(from)) && isOpen(signs.get(to))
    ctx.strokeStyle = serves ? palette.wire : palette.lineStrong
    ctx.setLineDash(serves ? [] : [4, 4])
    ctx.beginPath()
    for (const { x, y } of way(layout, start, end)) {
      ctx.lineTo(x * view.zoom + view.x, y * view.zoom + view.y)
    }
    ctx.stroke()
  }
  for (const balancer of model.balancers) {
    for (const id of [...model.clients, ...model.masters]) connect(balancer, id, entranceWire)
  }
  for (const master of model.masters) {
    for (const member of model.etcd) connect(master, member, etcdWire)
  }
  ctx.setLineDash([])
  for (const id of [...model.clients, ...model.balancers]) {
    const rect = layout.machines.get(id)
    if (!rect) continue
    const at = toWindow(view, rect)
    box(brush, at, 10 * view.zoom)
    ctx.fillStyle = palette.surface
    ctx.fill()
    const isOn = isOpen(signs.get(id))
    ctx.strokeStyle = isOn ? palette.line : palette.lineStrong
    ctx.setLineDash(isOn ? [] : [4, 3])
    ctx.stroke()
    ctx.setLineDash([])
    const name = model.balancers.includes(id) ? 'load balancer' : 'client'
    text(brush, name, inset(at, 6), {
      color: isOn ? palette.ink : palette.muted,
      align: 'center',
      weight: 600,
    })
  }
}

/** Paints the cloud provider's card and the card that represents a hosted control plane. */
function paintProvider(brush: Brush, { layout }: OverviewScene): void {
  const { ctx, palette, view } = brush
  const { provider, curtain } = layout
  for (const [rect, name] of [[provider, 'cloud'] as const, [curtain, 'control plane'] as const]) {
    if (!rect) continue
    const at = toWindow(view, rect)
    box(brush, at, 10 * view.zoom)
    ctx.fillStyle = palette.surface
    ctx.fill()
    ctx.strokeStyle = palette.line
    ctx.stroke()
    text(brush, name, inset(at, 6), { color: palette.ink, align: 'center', weight: 600 })
  }
}

function inset({ x, y, width, height }: Rect, side: number): Rect {
  return { x: x + side, y, width: width - 2 * side, height }
}

function paintWaiting(brush: Brush, scene: OverviewScene): void {
  const { ctx, palette, view } = brush
  const { waiting, magnification, isWaitingFolded } = scene.layout
  if (isWaitingFolded) return
  const count = scene.cells.board.places.get(WAITING)?.pods.length ?? 0
  const at = toWindow(view, waiting)
  box(brush, at, 10 * view.zoom)
  if (count > 0) {
    ctx.fillStyle = palette.amberSoft
    ctx.fill()
  }
  ctx.strokeStyle = count > 0 ? palette.amber : palette.line
  ctx.setLineDash([4, 3])
  ctx.stroke()
  ctx.setLineDash([])
  const color = count > 0 ? palette.amber : palette.muted
  const words = count > 0 ? `${count} pending` : scene.emptyText
  const width =
    count > 0 ? scene.grids.waitingWords * magnification * view.zoom - 12 : at.width - 16
  const look = { color, weight: count > 0 ? 600 : 500, shrinks: true }
  text(brush, words, { ...at, x: at.x + 8, width }, look)
}

function paintServices(brush: Brush, scene: OverviewScene): void {
  const { ctx, palette, view } = brush
  for (const [key, rect] of scene.layout.services) {
    const at = toWindow(view, rect)
    if (!isSeen(view, at)) continue
    const { ready, total } = scene.services.get(key) ?? { ready: 0, total: 0 }
    box(brush, at, key.startsWith('/') ? at.height / 4 : at.height / 2)
    ctx.fillStyle = palette.surface
    ctx.fill()
    ctx.strokeStyle = ready > 0 ? palette.accent : palette.lineStrong
    ctx.setLineDash(ready > 0 ? [] : [3, 3])
    ctx.stroke()
    ctx.setLineDash([])
    const room = inset(at, at.height * 0.4)
    const isGate = key.startsWith('/')
    const name = key === scene.model.dns ? 'DNS' : key.slice(key.lastIndexOf('/') + 1)
    const used = text(brush, name, room, { color: palette.accent, weight: 600 })
    const rest = { ...room, x: room.x + used + 6, width: room.width - used - 6 }
    const none = isGate ? 'no address' : 'no endpoints'
    const share = ready === 0 && (isGate || total === 0) ? none : isGate ? '' : `${ready}/${total}`
    if (rest.width > 24) text(brush, share, rest, { color: palette.muted })
  }
}

function paintMachine(brush: Brush, scene: OverviewScene, id: string): void {
  const { ctx, palette, view } = brush
  const { layout, signs, grids } = scene
  const rect = layout.machines.get(id)
  const sign = signs.get(id)
  if (!rect || !sign) return
  const at = toWindow(view, rect)
  if (!isSeen(view, at)) return
  const { physical } = sign.view
  const isMaster = sign.role === 'master'
  box(brush, at, Math.min(12, 12 * view.zoom * layout.magnification))
  ctx.lineWidth = physical === 'on' ? 1 : 1.5
  if (physical !== 'off') {
    ctx.fillStyle = palette.surface
    ctx.fill()
  }
  ctx.strokeStyle = borderOf(sign, palette)
  if (physical === 'off' || physical === 'booting') ctx.setLineDash([4, 3])
  if (physical === 'cut-off') ctx.setLineDash([1.5, 3])
  ctx.stroke()
  ctx.setLineDash([])
  const zoom = view.zoom * (isMaster ? layout.magnification : 1)
  if (isMaster) {
    ctx.fillStyle = palette.accent
    ctx.fillRect(at.x + 4, at.y, at.width - 8, Math.max(1, 3 * zoom))
  }
  const height = (isMaster ? 44 : Math.min(44, grids.head)) * zoom
  const mark = height * 0.36
  const hasMark = height >= 10
  const room = {
    x: at.x + 8 * zoom,
    y: at.y,
    width: at.width - 16 * zoom - (hasMark ? 2.4 * mark : 0),
    height,
  }
  text(brush, id, room, { color: palette.ink, weight: 600 })
  const middle = { x: at.x + at.width - 8 * zoom - mark, y: at.y + height / 2 }
  if (hasMark) machineMark(brush, sign, middle.x, middle.y, mark)
  else machineStripe(brush, sign, at)
  if (isMaster) components(brush, sign, { ...at, y: at.y + height, height: 60 * zoom })
}

function borderOf({ view }: MachineSummary, palette: Palette): string {
  if (view.disagreement || view.physical === 'cut-off') return palette.amber
  if (view.physical === 'off') return palette.lineStrong
  const isCalm = view.ready === 'True' || view.ready === 'missing' || view.isJoining
  return isCalm ? palette.line : palette.red
}

/**
 * Returns whether the machine's Node is Ready, or the machine is an etcd machine, which never has a
 * Node.
 */
function hasNothingToSay({ role, view }: MachineSummary): boolean {
  return view.ready === 'True' || (role === 'etcd' && view.ready === 'missing')
}

/**
 * Returns the color of a machine's problem: amber if the API and the machine disagree, blue while
 * it joins, otherwise red.
 */
function troubleColor({ view }: MachineSummary, palette: Palette): string {
  if (view.disagreement) return palette.amber
  return view.isJoining ? palette.blue : palette.red
}

/**
 * Paints a machine's status icon: a crown for the etcd leader, a check if Ready, a cross if not, a
 * dashed ring while joining, a solid ring if off, and an exclamation mark if the API and the
 * machine disagree.
 */
function machineMark(brush: Brush, sign: MachineSummary, x: number, y: number, r: number): void {
  const { ctx, palette } = brush
  const { view, leads } = sign
  ctx.lineWidth = Math.max(1.2, r * 0.28)
  ctx.beginPath()
  if (leads) {
    ctx.fillStyle = palette.amber
    ctx.moveTo(x - r, y + r * 0.7)
    for (const [dx, dy] of CROWN) ctx.lineTo(x + dx * r, y + dy * r)
    ctx.closePath()
    ctx.fill()
    return
  }
  const trouble = troubleColor(sign, palette)
  const isOff = view.physical === 'off'
  const usual = isOff ? palette.grey : hasNothingToSay(sign) ? palette.green : trouble
  ctx.strokeStyle = view.disagreement ? trouble : usual
  ctx.setLineDash(view.isJoining ? [r * 0.5, r * 0.35] : [])
  if (isOff || view.isJoining) {
    ctx.arc(x, y, r * 0.8, 0, Math.PI * 2)
  } else if (hasNothingToSay(sign) && !view.disagreement) {
    ctx.moveTo(x - r * 0.8, y)
    ctx.lineTo(x - r * 0.2, y + r * 0.6)
    ctx.lineTo(x + r * 0.8, y - r * 0.6)
  } else if (view.disagreement) {
    ctx.moveTo(x, y - r * 0.8)
    ctx.lineTo(x, y + r * 0.2)
    ctx.moveTo(x, y + r * 0.6)
    ctx.lineTo(x, y + r * 0.8)
  } else {
    ctx.moveTo(x - r * 0.6, y - r * 0.6)
    ctx.lineTo(x + r * 0.6, y + r * 0.6)
    ctx.moveTo(x + r * 0.6, y - r * 0.6)
    ctx.lineTo(x - r * 0.6, y + r * 0.6)
  }
  ctx.stroke()
  ctx.setLineDash([])
}

const CROWN: readonly (readonly [number, number])[] = [
  [-1, -0.6],
  [-0.45, 0],
  [0, -0.9],
  [0.45, 0],
  [1, -0.6],
  [1, 0.7],
]

/**
 * Paints a colored stripe along the top edge of a machine that is too small for a status icon. Only
 * machines with a problem and the etcd leader get one.
 */
function machineStripe({ ctx, palette }: Brush, sign: MachineSummary, at: Rect): void {
  const { view, leads } = sign
  const fine = hasNothingToSay(sign) && view.physical === 'on' && !view.disagreement
  if (fine && !leads) return
  ctx.fillStyle = leads ? palette.amber : troubleColor(sign, palette)
  ctx.fillRect(at.x, at.y, at.width, Math.max(2, at.height * 0.08))
}

function components({ ctx, palette }: Brush, { running }: MachineSummary, at: Rect): void {
  const r = Math.min(5, at.height * 0.13)
  if (r < 1.2) return
  running.forEach((runs, index) => {
    const x = at.x + at.width * (0.16 + 0.22 * index)
    ctx.beginPath()
    ctx.arc(x, at.y + at.height * 0.35, r, 0, Math.PI * 2)
    ctx.lineWidth = 1.2
    ctx.strokeStyle = runs ? palette.green : palette.grey
    ctx.fillStyle = palette.green
    if (runs) ctx.fill()
    ctx.stroke()
  })
}

const labels = new Map<string, CellLabel>()

/** The revision while there are several, and whose pod it is. */
function labelOf({ ownerName, revision }: BoardPod): CellLabel {
  const id = revision ? `${revision.text} ${ownerName}` : ownerName
  let label = labels.get(id)
  if (!label) {
    label = { long: id, short: revision?.text ?? initialsOf(ownerName) }
    labels.set(id, label)
  }
  return label
}

/** Abbreviates a name: `sf` for `shop-front`, `a1` for `app-1`, `we` for `web`. */
function initialsOf(name: string): string {
  const parts = name.split(/[-.]/).filter((part) => part !== '')
  return parts.length > 1
    ? parts
        .map((part) => part[0])
        .join('')
        .slice(0, 3)
    : name.slice(0, 2)
}

const NOBODY: Pick<BoardPlace, 'pods' | 'slots'> = { pods: [], slots: [] }

function paintPods(brush: Brush, scene: OverviewScene, places: Iterable<string>): void {
  const { ctx, palette, view } = brush
  const { layout, cells, grids } = scene
  const { x, y, zoom } = view
  const batches = new CellBatches()
  let smallest = Number.POSITIVE_INFINITY
  for (const place of places) {
    const { pods, slots } = cells.board.places.get(place) ?? NOBODY
    const card = place === WAITING ? layout.waiting : layout.machines.get(place)
    if (!card || !isSeen(view, toWindow(view, card))) continue
    for (let i = 0; i < pods.length; i += 1) {
      const rect = grids.rectOf(pods[i]!, slots[i]!)
      if (!rect) continue
      const width = Math.max(1, rect.width * zoom)
      const height = Math.max(1, rect.height * zoom)
      smallest = Math.min(smallest, height)
      const at = { x: rect.x * zoom + x, y: rect.y * zoom + y, width, height }
      batches.add(pods[i]!, at, height < LABELED_MIN ? undefined : labelOf(pods[i]!))
    }
  }
  if (scene.stale) ctx.filter = 'grayscale(1)'
  batches.paint(ctx, palette, smallest)
  ctx.filter = 'none'
}
