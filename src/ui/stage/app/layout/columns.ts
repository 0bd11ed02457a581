import type { CardRole, MapColumn } from './map'

/** The space beside the outer columns, which wires may use. */
export const MARGIN = 16

type Range = readonly [min: number, max: number]

interface ColumnSpec {
  readonly roles: readonly CardRole[]
  readonly width: Range
  /** The width of the gutter on the column's left. */
  readonly gutter: Range
}

const ENTRIES: ColumnSpec = {
  roles: ['visitors', 'user', 'entry'],
  width: [144, 180],
  gutter: [0, 0],
}
const SERVICES: ColumnSpec = { roles: ['service'], width: [136, 200], gutter: [26, 60] }
const WORKLOADS: ColumnSpec = { roles: ['workload'], width: [246, 470], gutter: [40, 96] }
const ATTACHMENTS: ColumnSpec = { roles: ['attachment'], width: [132, 240], gutter: [22, 72] }

/** The sets of columns, widest first. A narrower one stacks more roles in a column. */
const PLANS: readonly (readonly ColumnSpec[])[] = [
  [ENTRIES, SERVICES, WORKLOADS, ATTACHMENTS],
  [
    { ...SERVICES, roles: ['visitors', 'user', 'entry', 'service'], width: [144, 200] },
    { ...WORKLOADS, width: [246, 440] },
    ATTACHMENTS,
  ],
  [
    {
      ...WORKLOADS,
      roles: ['visitors', 'user', 'entry', 'service', 'workload'],
      width: [210, 440],
    },
    ATTACHMENTS,
  ],
]

/** Replaces `PLANS[1]` if the map has routes such as HTTPRoutes, which shouldn't share a column with their Services. */
const ROUTES_APART: readonly ColumnSpec[] = [
  ENTRIES,
  { ...WORKLOADS, roles: ['service', 'workload'], width: [246, 440], gutter: [40, 200] },
  ATTACHMENTS,
]

export interface RoleColumn extends MapColumn {
  readonly roles: readonly CardRole[]
}

export const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0)
export const clamp = (value: number, min: number, max: number): number =>
  Math.max(min, Math.min(max, value))

/** Returns the columns for the given roles, centered in `width`. */
export function planColumns(
  roles: ReadonlySet<CardRole>,
  width: number,
  hasRoutes = false,
): readonly RoleColumn[] {
  const room = width - 2 * MARGIN
  const total = (specs: readonly ColumnSpec[], end: 0 | 1) =>
    sum(specs.map((spec, index) => spec.width[end] + (index > 0 ? spec.gutter[end] : 0)))
  const all = hasRoutes ? PLANS.with(1, ROUTES_APART) : PLANS
  const plans = all.map((plan) => plan.filter((spec) => spec.roles.some((r) => roles.has(r))))
  const specs = plans.find((plan) => total(plan, 0) <= room) ?? plans.at(-1)!
  const growth = Math.min(1, (room - total(specs, 0)) / (total(specs, 1) - total(specs, 0)))
  const grow = ([min, max]: Range) => Math.floor(min + (max - min) * growth)
  let right = MARGIN + Math.max(0, Math.floor((room - total(specs, 1)) / 2))
  return specs.map((spec, index) => {
    const x = right + (index > 0 ? grow(spec.gutter) : 0)
    right = x + grow(spec.width)
    return { roles: spec.roles, x, width: right - x }
  })
}

interface StackItem {
  /** The preferred top edge. */
  readonly y: number
  /** The item's height, with the gap below it. */
  readonly pitch: number
}

/**
 * Returns the top edges of a column's items: in order, without overlap, between 0 and `height`, and
 * as near to the preferred ones as possible. This is the pool-adjacent-violators algorithm.
 */
export function stack(items: readonly StackItem[], height: number): readonly number[] {
  const pools: { shift: number; count: number }[] = []
  let total = 0
  const offsets = items.map(({ y, pitch }) => {
    let pool = { shift: y - total, count: 1 }
    while (pools.length > 0 && pools.at(-1)!.shift > pool.shift) {
      const above = pools.pop()!
      const count = above.count + pool.count
      pool = { shift: (above.shift * above.count + pool.shift * pool.count) / count, count }
    }
    pools.push(pool)
    total += pitch
    return total - pitch
  })
  return pools
    .flatMap(({ shift, count }) => Array<number>(count).fill(clamp(shift, 0, height - total)))
    .map((shift, index) => Math.round(shift) + offsets[index]!)
}
