import type { Node, Pod, Taint, Toleration } from '../generated/core-v1'

/**
 * Evaluates the operators `Lt` and `Gt`: whether the taint's value is less or greater than the
 * toleration's.
 */
function matchesNumerically(toleration: Toleration, taint: Taint): boolean {
  const [limit, value] = [toleration.value ?? '', taint.value ?? '']
  if (!/^-?\d+$/.test(limit) || !/^-?\d+$/.test(value)) return false
  const difference = BigInt(value) - BigInt(limit)
  return toleration.operator === 'Lt' ? difference < 0n : difference > 0n
}

/**
 * core/v1's `ToleratesTaint`. An empty key with `Exists` matches every key, and an empty effect
 * matches every effect.
 */
export function tolerates(toleration: Toleration, taint: Taint): boolean {
  if (toleration.effect && toleration.effect !== taint.effect) return false
  if (toleration.key && toleration.key !== taint.key) return false
  switch (toleration.operator || 'Equal') {
    case 'Exists':
      return true
    case 'Equal':
      return !!toleration.key && (toleration.value ?? '') === (taint.value ?? '')
    case 'Lt':
    case 'Gt':
      return matchesNumerically(toleration, taint)
    default:
      return false
  }
}

export function noExecuteTaints(node: Node | undefined): readonly Taint[] {
  return (node?.spec?.taints ?? []).filter(({ effect }) => effect === 'NoExecute')
}

/**
 * Returns the shortest `tolerationSeconds` for the taints: zero if one isn't tolerated, and infinity
 * if all are tolerated forever. Upstream's `getMinTolerationTime`.
 */
export function toleratedSeconds(
  taints: readonly Taint[],
  tolerations: readonly Toleration[] = [],
): number {
  const durations = taints.map((taint) => {
    const toleration = tolerations.find((candidate) => tolerates(candidate, taint))
    return toleration ? (toleration.tolerationSeconds ?? Number.POSITIVE_INFINITY) : 0
  })
  return Math.max(0, Math.min(...durations))
}

/** Returns the NoSchedule and NoExecute taints of a node that a pod doesn't tolerate. */
export function untoleratedTaints(node: Node, { spec }: Pod): readonly Taint[] {
  return (node.spec?.taints ?? []).filter(
    (taint) =>
      taint.effect !== 'PreferNoSchedule' &&
      !spec.tolerations?.some((one) => tolerates(one, taint)),
  )
}

export const taintText = ({ key, value, effect }: Taint): string =>
  `${key}${value ? `=${value}` : ''}:${effect}`
