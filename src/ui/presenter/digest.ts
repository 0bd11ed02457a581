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
 * Several sentences as one announcement: the weightiest in full, of equal ones the latest, the rest
 * as a number. What the person did is left out: its outcome was told when it came.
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
