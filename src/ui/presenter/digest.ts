import type { CaptionTone } from '../kinds/activity/caption'
import type { ActivityItem } from '../kinds/activity/item'

const WEIGHT: { readonly [tone in CaptionTone]: number } = {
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
export function digest(items: readonly ActivityItem[], most: number): string {
  const byId = new Map(items.map((item) => [item.id, item]))
  const all = [...byId.values()].filter(({ source }) => source !== 'you')
  const told = all
    .toReversed()
    .sort((a, b) => WEIGHT[b.tone] - WEIGHT[a.tone])
    .slice(0, most)
  const sentences = all.filter((one) => told.includes(one)).map(({ text }) => text)
  const rest = all.length - told.length
  if (rest > 0) sentences.push(rest === 1 ? 'One more change.' : `${rest} more changes.`)
  return sentences.join(' ')
}
