import { groupBy } from '#engine/std/group-by'
import { type AppMap, type CardRole, carriesRequests, type MapCard } from './map'

export type Pair = readonly [string, string]
export type Neighbors = (id: string) => readonly string[]

const ROOT_ORDER: readonly CardRole[] = [
  'visitors',
  'user',
  'entry',
  'service',
  'workload',
  'attachment',
]

export function successorsIn(pairs: readonly Pair[]): Neighbors {
  const byStart = groupBy(pairs, ([from]) => from)
  return (id) => byStart.get(id)?.map(([, to]) => to) ?? []
}

export function neighborsIn(pairs: readonly Pair[]): Neighbors {
  return successorsIn([...pairs, ...pairs.map(([from, to]): Pair => [to, from])])
}

export const endsOf = ({ from, to }: { from: string; to: string }): Pair => [from, to]

/**
 * Sorts the cards in the direction of requests, such as Ingress, Service, workload, database. Connected cards are
 * adjacent, and ties keep the input's order.
 */
export function orderCards({ cards, links, calls }: AppMap): readonly MapCard[] {
  const directed = links.filter((link) => carriesRequests(link) || link.type === 'owner')
  const pairs = [...calls, ...directed.map(endsOf)]
  const targets = new Set(pairs.map(([, to]) => to))
  const rank = ({ id, role }: MapCard) =>
    ROOT_ORDER.indexOf(role) + (targets.has(id) ? ROOT_ORDER.length : 0)
  const roots = cards.toSorted((a, b) => rank(a) - rank(b)).map(({ id }) => id)
  const sorted = traverse(roots, successorsIn(pairs)).flat()
  const position = new Map(sorted.map((id, index) => [id, index]))
  const byId = new Map(cards.map((card) => [card.id, card]))
  return traverse(sorted, neighborsIn([...calls, ...links.map(endsOf)]))
    .flatMap((component) => component.sort((a, b) => position.get(a)! - position.get(b)!))
    .flatMap((id) => byId.get(id) ?? [])
}

/** Returns, for each root, the ids that no earlier root reaches, in reverse postorder. */
export function traverse(roots: readonly string[], next: Neighbors): string[][] {
  const visited = new Set<string>()
  const visit = (id: string, postorder: string[]) => {
    if (visited.has(id)) return postorder
    visited.add(id)
    for (const other of next(id).toReversed()) visit(other, postorder)
    postorder.push(id)
    return postorder
  }
  return roots.map((root) => visit(root, []).reverse())
}
