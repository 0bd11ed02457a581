// Turns the app's graph into the cards and links that the view lays out and draws.

import type { Relation } from '#engine/explain/references/reference'
import type { Entrance } from '#engine/lab/entrances/entrances'
import { groupBy } from '#engine/std/group-by'
import { shortenEnd } from '#engine/std/shorten'
import type { AppGraph, GraphEdge, GraphNode, GraphProblem } from '../../kinds/graph/graph'
import { releaseKey } from '../../kinds/graph/releases'
import { accessRoles } from './access-roles'
import type { Group } from './groups'
import type { AppMap, CardRole, MapCard, MapLink } from './layout/map'
import { endsOf } from './layout/order'

export const VISITORS = 'visitors'
const NOTE_LENGTH_MAX = 18
/** More wires than this would be unreadable, and slow to lay out and to draw. */
export const CALLS_MAX = 120

export interface ObjectCard extends MapCard {
  readonly node: GraphNode
  /** The object's name, plus its namespace if the map has several and the card is in no namespace's frame. */
  readonly title: string
  /** How workloads use the object, such as `as files`. Empty if they don't. */
  readonly usage: string
  /** The first broken reference to the object. Undefined if there is none. */
  readonly problem: GraphProblem | undefined
  /** The Services and other objects that are drawn as icons on this card. Undefined unless the map is compact. */
  readonly folded?: {
    readonly services: readonly FoldedObject[]
    readonly marks: readonly FoldedObject[]
  }
}

/** An object that a compact map draws as an icon on a workload's card, instead of giving it a card. */
export interface FoldedObject {
  readonly card: ObjectCard
  /** The object's relations that get no wire, because both of their ends are on this card. */
  readonly links: readonly AppLink[]
  /** An object that several workloads share has an icon on each. This is true only for the first of those icons. */
  readonly isFirst: boolean
}

/** A relation between the cards `from` and `to`. In a compact map, `source` and `target` may be icons on them. */
export interface AppLink extends MapLink {
  /** Undefined for a link from Visitors. */
  readonly source: GraphNode | undefined
  readonly target: GraphNode
  /** Undefined for a link from Visitors or from an owner. */
  readonly edge?: GraphEdge
}

export interface DrawnMap extends AppMap {
  readonly objects: ReadonlyMap<string, ObjectCard>
  readonly links: readonly AppLink[]
  /** The number of calls beyond `CALLS_MAX`, which have no link. */
  readonly omittedCalls: number
  readonly isCompact: boolean
}

interface MapOptions {
  readonly groups: readonly Group[]
  /** The namespaces that have a frame. Undefined means none. */
  readonly namespaces?: readonly string[]
  /** The calls that were observed earlier. */
  readonly pastCalls: AppMap['calls']
  /** The entrances that the Visitors card has wires to. Undefined if the map has no Visitors card. */
  readonly visited: readonly Pick<Entrance, 'id' | 'isBalanced'>[] | undefined
}

const LINK_TYPES: { readonly [relation in Relation]?: MapLink['type'] } = {
  routes: 'flow',
  selects: 'flow',
  calls: 'call',
  isolates: 'fence',
}

/** The kinds whose name and detail rarely fit on one line. */
const WORDY_KINDS = /Autoscaler|Budget|Policy|Role|Account/

const POD_SHARES: { readonly [kind: string]: number } = { Deployment: 1, CronJob: 0.4, Pod: 0.2 }
const DEFAULT_POD_SHARE = 0.5

/** Whether a node is an object in the cluster or the editor, and not just a reference's target. */
export const isDefined = ({ presence }: GraphNode) => presence === 'live' || presence === 'draft'

/** Builds the map of `nodes`. Edges that lead to other nodes are left out. */
export function appMap(
  graph: Pick<AppGraph, 'nodes' | 'edges'>,
  { groups, namespaces = [], pastCalls, visited }: MapOptions,
): DrawnMap {
  const { nodes, edges, omittedCalls } = limitCalls(graph)
  const byId = new Map(nodes.map((node) => [node.id, node]))
  const link = (from: string, to: string, type: MapLink['type'], edge?: GraphEdge): AppLink[] => {
    const [source, target] = [byId.get(from), byId.get(to)]
    if (!target || from === to || (!source && from !== VISITORS)) return []
    const id = edge?.id ?? `${from}>${to}`
    const isFenceless = type === 'fence' && !isDefined(target)
    const isPlanned = edge?.isDraft && source?.presence === 'live' && target.presence === 'live'
    const isCrossing =
      type === 'call' && namespaces.length > 0 && source?.namespace !== target.namespace
    const name = isCrossing ? (edge?.call?.host ?? edge?.host) : undefined
    const label = type === 'owner' ? 'owned' : edge && shortNote(name ?? routeNote(edge, edges))
    const change = isPlanned ? 'connects' : edge?.afterApply
    const note = change ? `${change} after Apply` : label
    return [{ id, from, to, type: isFenceless ? 'reference' : type, source, target, edge, note }]
  }
  const visits = (visited ?? []).flatMap(({ id, isBalanced }) =>
    link(VISITORS, id, 'flow').map((one) =>
      isBalanced ? { ...one, note: 'via any worker' } : one,
    ),
  )
  const forward = [
    ...visits,
    // The order of the links breaks ties in the layout, where `/` should be above `/api`.
    ...edges
      .toSorted((a, b) => a.label.length - b.label.length)
      .flatMap((e) => link(e.from, e.to, LINK_TYPES[e.relation] ?? 'reference', e)),
    ...nodes.flatMap(({ id, owner }) => (owner ? link(owner, id, 'owner') : [])),
  ]
  const access = accessRoles(forward, namespaces)
  // Users are in the first column, left of their bindings, so those links are reversed to run from left to right.
  const links = forward.map((one) =>
    access.get(one.to) === 'user' ? { ...one, from: one.to, to: one.from } : one,
  )
  const objects = objectCards(nodes, links, { framed: namespaces, access })
  return {
    cards: [
      ...groups.flatMap(({ id, isFrame }): MapCard[] => (isFrame ? [] : [{ id, role: 'group' }])),
      ...(visited && nodes.length > 0 ? [{ id: VISITORS, role: 'visitors' } as const] : []),
      ...objects,
    ],
    objects: new Map(objects.map((card) => [card.id, card])),
    links,
    calls: [
      ...pastCalls.filter((pair) => pair.every((id) => byId.has(id))).slice(0, CALLS_MAX),
      ...links.filter(({ type }) => type === 'call').map(endsOf),
    ],
    namespaces,
    omittedCalls,
    isCompact: false,
  }
}

/** Keeps `CALLS_MAX` of the calls among the nodes: the broken ones, then the first of each caller. */
function limitCalls({ nodes, edges }: Pick<AppGraph, 'nodes' | 'edges'>) {
  const ids = new Set(nodes.map(({ id }) => id))
  const calls = edges.filter((e) => e.relation === 'calls' && ids.has(e.from) && ids.has(e.to))
  if (calls.length <= CALLS_MAX) return { nodes, edges, omittedCalls: 0 }
  const ranked = [...groupBy(calls, ({ from }) => from).values()]
    .flatMap((own) => own.map((edge, index) => ({ edge, rank: edge.problem ? -1 : index })))
    .sort((a, b) => a.rank - b.rank)
  const kept = [
    ...edges.filter(({ relation }) => relation !== 'calls'),
    ...ranked.slice(0, CALLS_MAX).map(({ edge }) => edge),
  ]
  const targets = new Set(kept.map(({ to }) => to))
  const called = new Set(calls.map(({ to }) => to))
  return {
    nodes: nodes.filter((node) => isDefined(node) || targets.has(node.id) || !called.has(node.id)),
    edges: kept,
    omittedCalls: calls.length - CALLS_MAX,
  }
}

function objectCards(
  nodes: readonly GraphNode[],
  links: readonly AppLink[],
  { framed, access }: { framed: readonly string[]; access: ReadonlyMap<string, CardRole> },
): ObjectCard[] {
  const incoming = groupBy(links, ({ to }) => to)
  const owners = new Set(nodes.map(({ owner }) => owner))
  const namespaces = new Set(nodes.map(({ namespace }) => namespace).filter(Boolean))
  return nodes.map((node) => {
    const { id, kind, name, namespace } = node
    const inbound = incoming.get(id) ?? []
    const uses = inbound.flatMap(({ edge }) => (edge?.relation === 'uses' && edge.label) || [])
    const problem = inbound.find(({ edge }) => edge?.problem)?.edge?.problem
    // A workload that is deleted or not loaded may still have pods.
    const hasPods = node.role === 'workload' && kind !== '' && node.presence !== 'missing'
    // A Host is only a name in its caller's configuration.
    const frame = kind !== 'Host' && framed.includes(namespace) ? namespace : undefined
    const isAmbiguous = framed.length > 0 ? !framed.includes(namespace) : namespaces.size > 1
    const isQualified = isAmbiguous && kind && namespace && namespace !== 'default'
    const isOwner = node.role === 'other' && owners.has(id)
    return {
      id,
      node,
      role: isOwner ? 'workload' : (access.get(id) ?? roleOf(node, inbound)),
      namespace: frame,
      podShare: hasPods ? (POD_SHARES[kind] ?? DEFAULT_POD_SHARE) : undefined,
      hasThirdLine: problem !== undefined || isWordy(node),
      release: node.release && `${frame ?? ''} ${releaseKey(node.release)}`,
      title: isQualified ? `${name} · ${namespace}` : name,
      usage: [...new Set(uses)].join(', '),
      problem,
    }
  })
}

function isWordy({ kind, role, presence, note = '' }: GraphNode): boolean {
  // The note of an entry or a route lists its hosts or its listeners.
  const hasList = (role === 'entry' || role === 'route') && note.includes(', ')
  return hasList || presence === 'optional' || WORDY_KINDS.test(kind)
}

function roleOf({ role }: GraphNode, inbound: readonly AppLink[]): CardRole {
  if (role === 'service' || role === 'workload') return role
  // A certificate's Secret stays beside its Ingress, so that its line needn't cross the map.
  const servesEntry = inbound.length > 0 && inbound.every(({ source }) => source?.role === 'entry')
  return role === 'entry' || role === 'route' || servesEntry ? 'entry' : 'attachment'
}

/** Returns the host or path that distinguishes a route from others of the same object. Undefined if there are none. */
function routeNote({ relation, from, label }: GraphEdge, edges: readonly GraphEdge[]) {
  if (relation !== 'routes') return undefined
  const routes = edges.filter((edge) => edge.relation === relation && edge.from === from)
  if (routes.length < 2) return undefined
  const host = label.split('/')[0]!
  const isHostShared = routes.every((edge) => edge.label.startsWith(`${host}/`))
  return isHostShared ? label.replaceAll(`${host}/`, '/') : label
}

function shortNote(text: string | undefined): string | undefined {
  return text && text.length > NOTE_LENGTH_MAX ? shortenEnd(text, NOTE_LENGTH_MAX - 1) : text
}
