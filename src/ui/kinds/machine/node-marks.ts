import type { Node } from '#engine/api/generated/core-v1'

export interface NodeMark {
  readonly text: string
  readonly title: string
}

/** The strongest comes first. */
const BARRIER_TYPES = ['NoExecute', 'cordoned', 'NoSchedule', 'PreferNoSchedule'] as const
export type BarrierType = (typeof BARRIER_TYPES)[number]

/** A cordon or a taint, which keeps pods off a Node. */
export interface Barrier {
  readonly type: BarrierType
  /** `Cordoned`, or `Taint gpu=true:NoSchedule`. */
  readonly name: string
  /** The forms of its status line, the longest first. */
  readonly texts: readonly string[]
}

const ROLE_PREFIX = 'node-role.kubernetes.io/'

const pair = (key: string, value = '') => (value ? `${key}=${value}` : key)

/** Returns a Node's cordon and the taints that the user gave it, the strongest first. */
export function barriersOf(node: Node | undefined): readonly Barrier[] {
  const { taints = [], unschedulable } = node?.spec ?? {}
  const barriers = taints
    .filter(({ key }) => !key.includes('kubernetes.io/'))
    .map(({ key, value, effect }): Barrier => {
      const taint = `${pair(key, value)}:${effect}`
      const texts = [taint, `${key}:${effect}`, effect]
      return { type: effect as BarrierType, name: `Taint ${taint}`, texts }
    })
  if (unschedulable)
    barriers.push({
      type: 'cordoned',
      name: 'Cordoned',
      texts: ['Gets no new pods', 'No new pods'],
    })
  return barriers.sort((a, b) => BARRIER_TYPES.indexOf(a.type) - BARRIER_TYPES.indexOf(b.type))
}

/**
 * Returns the labels that the user gave a Node. Those with a prefix are left out, because components
 * and providers set them. `hasRoleTaints` adds the taint of a master.
 */
export function nodeMarks(
  node: Node | undefined,
  { hasRoleTaints = false } = {},
): readonly NodeMark[] {
  const taints = (node?.spec?.taints ?? []).filter(
    ({ key }) => hasRoleTaints && key.startsWith(ROLE_PREFIX),
  )
  const labels = Object.entries(node?.metadata.labels ?? {}).filter(([key]) => !key.includes('/'))
  return [
    ...taints.map(({ key, value, effect }) => ({
      text: `taint ${key.replace(ROLE_PREFIX, '')}`,
      title: `Taint ${pair(key, value)}:${effect}`,
    })),
    ...labels.map(([key, value]) => ({
      text: pair(key, value),
      title: `Label ${pair(key, value)}`,
    })),
  ]
}
