import type { ResourceQuota } from '#engine/api/generated/core-v1'
import { compareQuantity, parseQuantity, quantityMilliValue } from '#engine/api/machinery/quantity'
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

/** Returns the resource of which the largest share is used. Undefined if the quota has no limits. */
export function tightestUsage({ spec, status }: ResourceQuota) {
  const usage = Object.entries(status?.hard ?? spec?.hard ?? {}).map(([name, hard]) => {
    const used = status?.used?.[name] ?? '0'
    const share = isReached(used, hard) ? 1 : milliValueOf(used) / milliValueOf(hard)
    return { text: `${name} ${used} of ${hard}`, share, isBan: milliValueOf(hard) === 0 }
  })
  // A limit of 0 is always reached, and would hide the limits that change.
  return usage.sort((a, b) => Number(a.isBan) - Number(b.isBan) || b.share - a.share)[0]
}

function milliValueOf(amount: string | number): number {
  const parsed = parseQuantity(amount)
  return parsed.ok ? quantityMilliValue(parsed.quantity) : 0
}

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
