import type { CaptionTone } from '#engine/lab/explanations/caption'
import type { ActivityItem } from '../kinds/activity/item'

const PRIORITY: { readonly [tone in CaptionTone]: number } = {
  bad: 4,
  leader: 3,
  warn: 2,
  good: 1,
  plain: 0,
}

/**
 * Combines activity items into one screen reader announcement. The most important items appear in
 * full, the latest winning ties, and the rest are only counted. The user's own actions are left
 * out, because their results were already announced.
 */
export function digest(items: readonly ActivityItem[], maxItems: number): string {
  const byId = new Map(items.map((item) => [item.id, item]))
  const all = [...byId.values()].filter(({ source }) => source !== 'you')
  const selected = all
    .toReversed()
    .sort((a, b) => PRIORITY[b.tone] - PRIORITY[a.tone])
    .slice(0, maxItems)
  const sentences = all.filter((item) => selected.includes(item)).map(({ text }) => text)
  const rest = all.length - selected.length
  if (rest > 0) sentences.push(rest === 1 ? 'One more change.' : `${rest} more changes.`)
  return sentences.join(' ')
}
