import type { Point, Rect } from '../../base/rect'
import { isLongName } from '../../kinds/machine/names'
import { isFaultless } from '../../kinds/machine/state'
import type { Palette } from '../../session/view/palette'
import { type ComponentSlots, masterSlots } from '../layout/component-slots'
import { SPACING } from '../layout/sizes'
import type { MachineSummary } from './machine-summaries'
import type { OverviewScene } from './overview-scene'
import { isVisible, type PaintTarget, paintBox, toScreen } from './paint-target'
import { paintNameAndCount, paintText } from './paint-text'

const BORDER_DASHES: { readonly [physical: string]: readonly number[] } = {
  off: [4, 3],
  booting: [4, 3],
  'cut-off': [1.5, 3],
}

/** The status icons, as SVG paths around 0,0 with a radius of 1. */
const ICONS = {
  crown: 'M-1,.7 V-.6 L-.45,0 L0,-.9 L.45,0 L1,-.6 V.7 Z',
  ring: 'M.8,0 A.8,.8 0 0 1 -.8,0 A.8,.8 0 0 1 .8,0',

  warning: 'M0,-.8 V.2 M0,.6 V.8',
  cross: 'M-.6,-.6 L.6,.6 M.6,-.6 L-.6,.6',
}

/** Paints a machine's card on the overview canvas, without its pods. */
export function paintMachine(target: PaintTarget, scene: OverviewScene, id: string): void {
  const { palette, view } = target
  const { layout, summaries, grids } = scene
  const rect = layout.machines.get(id)
  const summary = summaries.get(id)
  if (!rect || !summary) return
  const at = toScreen(view, rect)
  if (!isVisible(view, at)) return
  const { physical } = summary.view
  const isMaster = scene.model.masters.includes(id)
  paintBox(target, at, {
    radius: Math.min(12, at.height / 5),
    fill: physical === 'off' ? palette.dead : palette.surface,
    stroke: borderOf(summary, palette),
    lineWidth: physical === 'on' || physical === 'unknown' ? 1 : 1.5,
    dash: BORDER_DASHES[physical],
  })
  const zoom = view.zoom * (isMaster ? layout.magnification : 1)

  if (summary.view.barriers.length > 0) paintBarrier(target, at)
  const height = (isMaster ? SPACING[layout.density].head : Math.min(44, grids.head)) * zoom
  const mark = height * 0.36
  const hasStatus = physical !== 'unknown' || summary.view.ready !== 'missing'
  const hasMark = hasStatus && height >= 10
  const bounds = {
    x: at.x + 8 * zoom,
    y: at.y,
    width: at.width - 16 * zoom - (hasMark ? 2.4 * mark : 0),
    height,
  }
  const { label } = summary.view
  const shrinks = isLongName(label)
  paintText(target, label, bounds, { color: palette.ink, weight: 600, shrinks, keepsEnd: true })
  const middle = { x: at.x + at.width - 8 * zoom - mark, y: at.y + height / 2 }
  if (hasMark) paintMachineIcon(target, summary, { ...middle, radius: mark })
  else if (hasStatus) paintMachineStripe(target, summary, at)
  if (isMaster)
    paintComponents(
      { ...target, view: { ...view, x: at.x, y: at.y, zoom } },
      summary,
      masterSlots(layout, id),
    )
}

const BARRIER = { width: 4, dash: [5, 3] }

function paintBarrier({ ctx, palette }: PaintTarget, { x, y, width }: Rect): void {
  ctx.save()
  ctx.strokeStyle = palette.amber
  ctx.lineWidth = BARRIER.width
  ctx.setLineDash(BARRIER.dash)
  ctx.stroke(new Path2D(`M${x},${y} h${width}`))
  ctx.restore()
}

function borderOf({ view }: MachineSummary, palette: Palette): string {
  if (view.physical === 'off') return palette.red
  if (view.disagreement || view.physical === 'cut-off') return palette.amber
  const isHealthy = view.ready === 'True' || view.ready === 'missing' || view.isJoining
  return isHealthy ? palette.line : palette.red
}

/**
 * Returns whether the machine's Node is Ready, or the machine is an etcd machine, which never has a
 * Node.
 */
function isNodeHealthy({ role, view }: MachineSummary): boolean {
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
 * Paints a machine's status icon: a crown for the etcd leader, a cross if it isn't Ready, a dashed
 * ring while joining, a solid ring if off, and an exclamation mark if the API and the machine
 * disagree or a component isn't ready. Any other machine is healthy, and gets no icon.
 */
function paintMachineIcon(
  { ctx, palette }: PaintTarget,
  summary: MachineSummary,
  { x, y, radius }: Point & { readonly radius: number },
): void {
  const { view, leads, components } = summary
  const hasWarning = view.disagreement || components.some(({ state }) => state !== 'running')
  const isOff = view.physical === 'off'
  const hasRing = isOff || view.isJoining
  if (!leads && !hasRing && !hasWarning && isNodeHealthy(summary)) return
  const icon = leads ? 'crown' : hasRing ? 'ring' : hasWarning ? 'warning' : 'cross'
  const path = new Path2D()
  path.addPath(new Path2D(ICONS[icon]), { a: radius, d: radius, e: x, f: y })
  if (leads) {
    ctx.fillStyle = palette.amber
    ctx.fill(path)
    return
  }
  ctx.strokeStyle = troubleColor(summary, palette)
  ctx.lineWidth = Math.max(1.2, radius * 0.28)
  ctx.setLineDash(view.isJoining ? [radius * 0.5, radius * 0.35] : [])
  ctx.stroke(path)
  ctx.setLineDash([])
}

/**
 * Paints a colored stripe along the top edge of a machine that is too small for a status icon. Only
 * machines with a problem and the etcd leader get one.
 */
function paintMachineStripe(
  { ctx, palette }: PaintTarget,
  summary: MachineSummary,
  at: Rect,
): void {
  const { view, leads } = summary
  const fine = isNodeHealthy(summary) && isFaultless(view)
  if (fine && !leads) return
  ctx.fillStyle = leads ? palette.amber : troubleColor(summary, palette)
  ctx.fillRect(at.x, at.y, at.width, Math.max(2, at.height * 0.08))
}

/** Paints a master's components as on its card. The target's origin is the card's corner. */
function paintComponents(
  target: PaintTarget,
  summary: MachineSummary,
  slots: ComponentSlots,
): void {
  const { ctx, palette, view } = target
  const colors = {
    running: palette.green,
    starting: palette.amber,
    down: palette.grey,
    unknown: palette.grey,
  }
  for (const { name, label, state, standby, lapsed, deposed } of summary.components) {
    const slot = slots.get(name)
    if (!slot) continue
    const at = toScreen(view, slot)
    const r = at.height / 5
    const isWorking = state === 'running' && !standby && !lapsed && !deposed
    ctx.beginPath()
    ctx.arc(at.x + r, at.y + at.height / 2, r, 0, Math.PI * 2)
    ctx.lineWidth = 1.2
    ctx.strokeStyle = ctx.fillStyle =
      state === 'running' && (lapsed || deposed) ? palette.amber : colors[state]
    if (isWorking) ctx.fill()
    ctx.stroke()
    const word = state === 'running' ? '' : state === 'starting' ? 'not ready' : state
    const bounds = {
      x: at.x + 3 * r,
      y: at.y - r,
      width: at.width - 3 * r,
      height: at.height + 2 * r,
    }
    const color = isWorking ? palette.ink : state === 'starting' ? palette.amber : palette.muted
    paintNameAndCount(target, [label, word], { bounds, color })
  }
}
