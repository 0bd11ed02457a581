// Each Helm release gets a horizontal band of the map, so that its frame encloses no other card.
import { groupBy } from '#engine/std/group-by'
import type { Rect } from '../../../base/rect'
import { boundsOf, inflate } from '../../../base/rect'
import type { RoleColumn } from './columns'
import type { MapCard, MapLink, Placement } from './map'

const PADDING = 12
const HEADING = 20
export const BAND_GAP = 12

/** Returns the padding above and below some cards for a Helm release's frame. It is 0 if none is in a release. */
export function bandInsets(cards: readonly MapCard[]): { top: number; bottom: number } {
  const isFramed = cards.some(({ release }) => release)
  return isFramed ? { top: HEADING + PADDING, bottom: PADDING } : { top: 0, bottom: 0 }
}

/** Divides the cards into one band for each release, and a last one for the other cards. */
export function splitIntoBands(
  cards: readonly MapCard[],
  links: readonly MapLink[],
  columns: readonly RoleColumn[],
): readonly (readonly MapCard[])[] {
  const byRelease = groupBy(cards, ({ release }) => release)
  const keys = [...byRelease.keys()].sort()
  const bands = keys.map((key) => byRelease.get(key)!)
  const visitors = cards.find(({ role }) => role === 'visitors')
  const target = links.find(({ from }) => from === visitors?.id)?.to
  const visited = bands.find((band) => band.some(({ id }) => id === target))
  if (!visitors || !visited?.[0]?.release) return bands
  // Visitors is beside the release that it leads to if its column is free there, or else above it.
  const { roles } = columns[0]!
  const fitsBeside = roles.includes('visitors') && !visited.some(({ role }) => roles.includes(role))
  const shared = fitsBeside ? [[visitors, ...visited]] : [[visitors], visited]
  return bands
    .flatMap((band) => (band === visited ? shared : [band.filter((card) => card !== visitors)]))
    .filter((band) => band.length > 0)
}

/** Returns the frame around each release, by the id of one of its cards. */
export function releaseFrames(
  { cards, fences }: Placement,
  all: readonly MapCard[],
): ReadonlyMap<string, Rect> {
  const frames = new Map<string, Rect>()
  for (const [release, members] of groupBy(all, ({ release }) => release)) {
    if (release === undefined) continue
    const corners = members.flatMap(({ id }) => {
      const card = cards.get(id)!
      const { y, height } = fences.get(id) ?? card
      return [card, { x: card.x + card.width, y: y + height }]
    })
    const frame = inflate(boundsOf(corners), PADDING)
    frames.set(members[0]!.id, { ...frame, y: frame.y - HEADING, height: frame.height + HEADING })
  }
  return frames
}
