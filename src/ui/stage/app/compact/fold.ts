// Makes a map compact: Services, ConfigMaps, claims and the like become icons on the cards of their workloads.
import { groupBy } from '#engine/std/group-by'
import {
  type AppLink,
  type DrawnMap,
  type FoldedObject,
  isDefined,
  type ObjectCard,
} from '../app-map'
import { endsOf, neighborsIn, type Pair } from '../layout/order'
import { hasPods } from '../layout/place-cards'
import { widthFor } from './card-layout'

/** A card's left end has room for this many Services. Further Services get ordinary icons, as ConfigMaps do. */
const SERVICES_MAX = 2
const WIDTH_MAX = 240
const VISITORS_WIDTH = 144
/** For a card without pods: the width of its padding and icon, and its least width without and with an error text. */
const SMALL_CARD = { chrome: 42, width: 150, brokenWidth: 170 }

export interface FoldOptions {
  /** The ids of the objects that keep their cards. */
  readonly kept: readonly string[]
  titleWidth(title: string): number
}

export function foldMap(map: DrawnMap, { kept, titleWidth }: FoldOptions): DrawnMap {
  const hosts = hostsOf(map, kept)
  const cardOf = (id: string) => hosts.get(id)?.[0] ?? id
  const isInner = ({ from, to }: Pick<AppLink, 'from' | 'to'>) =>
    (hosts.get(from) ?? [from]).some((id) => (hosts.get(to) ?? [to]).includes(id))
  const inner = groupBy(map.links.filter(isInner), ({ from, to }) => (hosts.has(to) ? to : from))
  const allMarks = [...hosts].flatMap(([id, all]) =>
    all.map((host, index) => {
      const isOn = (end: string) => end === id || end === host || (index === 0 && hosts.has(end))
      const links = inner.get(id)?.filter(({ from, to }) => isOn(from) && isOn(to)) ?? []
      return { host, mark: { card: map.objects.get(id)!, links, isFirst: index === 0 } }
    }),
  )
  const marksByHost = groupBy(allMarks, ({ host }) => host)
  const objects = [...map.objects.values()]
    .filter(({ id }) => !hosts.has(id))
    .map((card): ObjectCard => {
      const all: readonly FoldedObject[] = marksByHost.get(card.id)?.map(({ mark }) => mark) ?? []
      const services = all.filter(isService).slice(0, SERVICES_MAX)
      const marks = all.filter((mark) => !services.includes(mark))
      const least = card.problem ? SMALL_CARD.brokenWidth : SMALL_CARD.width
      const width = hasPods(card)
        ? widthFor(titleWidth(card.title), services.length > 0)
        : Math.max(least, Math.ceil(titleWidth(card.title)) + SMALL_CARD.chrome)
      return { ...card, width: Math.min(WIDTH_MAX, width), folded: { services, marks } }
    })
  const others = map.cards.filter(({ id }) => !map.objects.has(id))
  return {
    ...map,
    isCompact: true,
    cards: [...others.map((card) => ({ ...card, width: VISITORS_WIDTH })), ...objects],
    objects: new Map(objects.map((card) => [card.id, card])),
    links: map.links
      .filter((link) => !isInner(link))
      .map((link) => ({
        ...link,
        from: cardOf(link.from),
        to: cardOf(link.to),
        type: link.type === 'fence' ? 'reference' : link.type,
      })),
    calls: map.calls
      .filter(([from, to]) => !isInner({ from, to }))
      .map(([from, to]): Pair => [cardOf(from), cardOf(to)]),
  }
}

const isService = ({ card: { node } }: FoldedObject) => node.role === 'service' && isDefined(node)

/** Maps each object that becomes an icon to the workloads that show it. Both ends of a broken reference keep cards. */
function hostsOf({ objects, links }: DrawnMap, kept: readonly string[]) {
  // A binding for an RBAC user or group keeps its card, or the user's wire would seem to lead to the workload.
  const isKept = ({ edge, target }: AppLink) => edge?.problem || target.presence === 'external'
  const unfolded = new Set([...kept, ...links.filter(isKept).flatMap(endsOf)])
  const isHost = (id: string) => objects.has(id) && hasPods(objects.get(id)!)
  const outgoing = groupBy(links, ({ from }) => from)
  const neighbors = neighborsIn(links.map(endsOf))
  const hosts = new Map<string, readonly string[]>()
  const attachments = new Set<string>()
  for (const { id, role, node } of objects.values()) {
    if (unfolded.has(id) || isHost(id)) continue
    const [only, ...others] = outgoing.get(id) ?? []
    // A host name that isn't simulated becomes an icon on each workload that calls it.
    const isUnknownHost = node.presence === 'optional' && neighbors(id).every(isHost)
    if (role === 'attachment' || isUnknownHost) attachments.add(id)
    else if (role === 'service' && only && others.length === 0 && isHost(only.to)) {
      hosts.set(id, [only.to])
    }
  }
  const reached = new Map<string, readonly string[]>()
  for (const id of attachments) {
    const users = [...new Set(neighbors(id).filter(isHost))]
    if (users.length > 0) reached.set(id, users)
  }
  // A binding and its Role become icons on the same cards as their ServiceAccount, if they are in its namespace frame.
  for (const [id, users] of reached) {
    for (const next of neighbors(id)) {
      const isBeside = objects.get(next)?.namespace === objects.get(id)!.namespace
      if (isBeside && attachments.has(next) && !reached.has(next)) reached.set(next, users)
    }
  }
  return new Map([...hosts, ...reached])
}
