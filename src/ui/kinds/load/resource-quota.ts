import type { ResourceQuota } from '../../../api/generated/core-v1'
import { compareQuantity, parseQuantity } from '../../../api/machinery/quantity'
import { formatList } from '../../base/words'
import { limitRow } from '../cluster/comparison'
import type { Kind } from '../kind'

export const resourceQuota = {
  status(quota) {
    const { hard = {}, used = {} } = quota.status ?? {}
    const names = Object.keys(hard)
    const full = names.filter((name) => isReached(used[name], hard[name]))
    if (full.length > 0) {
      const sentence = `Used up: ${formatList(full)}. Requests for more are rejected.`
      return { tone: 'amber', word: 'Used up', sentence }
    }
    const limits = names.length === 1 ? 'Its limit is' : `None of its ${names.length} limits is`
    return {
      tone: 'green',
      word: 'Within limits',
      sentence: `${limits} ${names.length === 1 ? 'not ' : ''}reached.`,
    }
  },
  comparison: ({ status }) =>
    Object.entries(status?.hard ?? {}).map(([name, hard]) =>
      limitRow(name, `up to ${hard}`, String(status?.used?.[name] ?? 0)),
    ),
} satisfies Kind<ResourceQuota>

type Amount = string | number | undefined

/**
 * Returns whether usage has reached a quota's hard limit. Usage can exceed a limit that was lowered
 * later.
 */
function isReached(used: Amount, hard: Amount): boolean {
  if (used === undefined || hard === undefined) return false
  const [a, b] = [parseQuantity(used), parseQuantity(hard)]
  return a.ok && b.ok && compareQuantity(a.quantity, b.quantity) >= 0
}
