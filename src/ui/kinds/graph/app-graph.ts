// Builds the graph. References are resolved twice: among the live objects, and among the objects as
// they would be after Apply. What only the second pass finds is a draft.

import type { NetworkPolicy } from '#engine/api/generated/networking-v1'
import type { KubeObject } from '#engine/api/object'
import { storedRevision } from '#engine/lab/inspections/helm-release'
import { compareText } from '#engine/std/go-text'
import { groupBy } from '#engine/std/group-by'
import { childAt } from '#engine/std/plain-object'
import type { CallOrigin } from '../../session/owners/features'
import { type Draft, lineOf, type OddLine } from '../../session/work/editor-link'
import { isSystemNamespace } from '../objects/system-namespaces'
import { callLabel, callLinks, changeOf, type searchCalls, standInsOf } from './calls'
import type { AppGraph, GraphEdge, GraphNode } from './graph'
import { defaultAccountLinks, type GraphLink, type LinkScope, linksOf } from './links'
import { idOf, nodeId } from './node-id'
import { nestNodes, nodeOf, roleOf } from './nodes'
import { type GraphEntry, GraphIndex } from './object-index'
import { plannedIndex } from './planned-objects'
import { fenceText } from './policy-text'
import { assignReleases } from './releases'
import { isUserObject } from './user-objects'

export interface GraphOptions {
  readonly drafts?: readonly Draft[]
  readonly oddLines?: readonly OddLine[]
  /** The objects of a running Apply. A reference that waits for one of them isn't broken. */
  readonly incoming?: readonly KubeObject[]
  /** Whether to add the cluster's own workloads and Services, with what they refer to. */
  readonly showSystem?: boolean
  /** The IDs of objects that get a node even if they belong to the system. */
  readonly focused?: readonly string[]
  readonly hidesLooseEnds?: boolean
  /** Whether `objects` has every object of a type in a namespace. The default is true. */
  readonly isLoaded?: LinkScope['isLoaded']
  /** Finds a workload's calls. Undefined if the cluster's stand-ins make none. */
  readonly searchCalls?: typeof searchCalls | undefined
  /** Whether unknown images run as stand-ins. On a real cluster, they run their own programs. */
  readonly isSimulated?: boolean
}

/** The most loose ends that get a near match, because each search visits every candidate. */
const NEAR_MATCHES_MAX = 30

const byId = (a: { id: string }, b: { id: string }) => compareText(a.id, b.id)

export function appGraph(objects: readonly KubeObject[], options: GraphOptions = {}): AppGraph {
  const { drafts = [], showSystem = false, isSimulated = true, isLoaded = () => true } = options
  const draftsById = new Map(drafts.map((draft) => [idOf(draft.object), draft]))
  const live = new GraphIndex(objects)
  const manifests = drafts.map(({ object }) => object)
  const planned = drafts.length > 0 ? plannedIndex(objects, manifests) : live
  const entries = [...planned.entries.values()].filter(
    (entry) =>
      draftsById.has(entry.id) || isShown(entry, showSystem) || options.focused?.includes(entry.id),
  )
  const shown = new Set(entries.map(({ id }) => id))
  const liveLinks = resolve({ index: live, shown, isLoaded }, options)
  const custom = entries.filter(({ id, type }) => type.includes('.') && !live.entries.has(id))
  const operated = new Set(custom.map(({ namespace }) => namespace))
  const plannedLinks =
    planned === live ? liveLinks : resolve({ index: planned, shown, operated, isLoaded }, options)
  if (options.incoming?.length) {
    const remaining =
      options.incoming.length === drafts.length
        ? plannedLinks
        : resolve({ index: plannedIndex(objects, options.incoming), shown, isLoaded }, options)
    for (const [id, { absence, target }] of liveLinks) {
      // A selector's link gets another ID once it matches a workload.
      const connects = remaining.has(id) ? !remaining.get(id)?.absence : target.type === ''
      if (absence === 'missing' && connects) liveLinks.delete(id)
    }
  }

  const ends: End[] = [
    ...entries.map((target) => ({ target })),
    ...liveLinks.values(),
    ...plannedLinks.values(),
  ]
  const nodes = new Map<string, GraphNode>()
  for (const end of ends) {
    const id = nodeId(end.target)
    // One required reference makes an object missing, even if the others are optional.
    if (nodes.has(id) && end.absence !== 'missing') continue
    const [current, future] = [live.entries.get(id), planned.entries.get(id)]
    const entry = current?.object ? current : future
    const presence = entry === current ? 'live' : 'draft'
    const node = entry?.object ? nodeOf(entry, presence) : absentNode(end, options)
    const isStandIn = isSimulated && standInsOf(entry?.object).length > 0
    nodes.set(id, isStandIn ? { ...node, isStandIn } : node)
  }
  nestNodes(nodes, live)

  const edges = edgesOf(liveLinks, plannedLinks, draftsById)
    .map((edge) => blameOddLine(edge, options))
    .sort(byId)
  assignReleases(nodes, edges, { index: live, isLoaded })
  return { nodes: [...nodes.values()].sort(byId), edges }
}

/** A correct reference is broken by its odd target, and mustn't be corrected to match that. */
function blameOddLine(edge: GraphEdge, { oddLines = [] }: GraphOptions): GraphEdge {
  const { problem } = edge
  const odd = oddLines.find(({ correctLines }) => correctLines.includes(problem?.line ?? 0))
  if (!problem || !odd) return edge
  const text = `${problem.text} Line ${odd.edit.line} has ${odd.value} instead of ${odd.expected}.`
  return { ...edge, problem: { ...problem, text, line: undefined, nearMatch: undefined } }
}

export type ObservedCall = readonly [workload: string, service: string, host?: string | undefined]

/** Adds an edge for each observed call whose ends have nodes, unless the graph already has it. */
export function withCalls(graph: AppGraph, calls: readonly ObservedCall[]): AppGraph {
  const ids = new Set(graph.nodes.map(({ id }) => id))
  const known = new Set(graph.edges.map(({ id }) => id))
  const added = calls
    .filter(([from, to]) => ids.has(from) && ids.has(to) && !known.has(`${from} calls ${to}`))
    .map(
      ([from, to, host]): GraphEdge => ({
        id: `${from} calls ${to}`,
        from,
        to,
        relation: 'calls',
        label: '',
        isDraft: false,
        host,
      }),
    )
  return added.length === 0 ? graph : { ...graph, edges: [...graph.edges, ...added].sort(byId) }
}

function isShown(entry: GraphEntry, showSystem: boolean): boolean {
  const { object, namespace } = entry
  // A release's frame stands for the Secrets with its revisions.
  if (object && storedRevision(object)) return false
  if (showSystem && !['attachment', 'other'].includes(roleOf(entry))) return true
  return object ? isUserObject(object) : !isSystemNamespace(namespace)
}

type End = Pick<GraphLink, 'target' | 'absence' | 'mistake'>

/** Returns the node of a reference's target or, if `absence` is undefined, of some pods' owner. */
function absentNode({ target, absence, mistake }: End, options: GraphOptions): GraphNode {
  const { isLoaded = () => true, isSimulated = true } = options
  const presence = absence ?? (isLoaded(target.type, target.namespace) ? 'optional' : 'unchecked')
  const node = nodeOf(target, presence)
  if (presence === 'external') return { ...node, note: 'not an object' }
  if (target.type === 'Host')
    return { ...node, note: isSimulated ? 'not simulated' : 'not checked' }
  return {
    ...node,
    note: node.note ?? mistake?.brief ?? (absence ? 'optional, not found' : 'deleted'),
  }
}

type LinksById = ReadonlyMap<string, GraphLink>

/** Returns one link for each source, relation and target, by the ID of its edge. */
function resolve(
  scope: LinkScope,
  { hidesLooseEnds, searchCalls: search }: GraphOptions,
): Map<string, GraphLink> {
  const { index, shown } = scope
  const sources = [...shown].flatMap((id) => index.entries.get(id) ?? [])
  const found = sources.flatMap((source) => [
    ...linksOf(source, scope),
    ...(search ? callLinks(source, scope, search) : []),
  ])
  found.push(...defaultAccountLinks(sources, found))
  const links = hidesLooseEnds
    ? found.flatMap(({ mistake: _, ...link }): GraphLink[] =>
        link.absence === 'missing' ? [] : [link],
      )
    : found
  const fences = groupBy(
    links.filter(({ relation, absence }) => relation === 'isolates' && !absence),
    ({ target }) => nodeId(target),
  )
  const fenceTexts = new Map<GraphLink, string>()
  for (const [id, group] of fences) {
    const policies = group.map(({ source }) => source.object as NetworkPolicy)
    const text = fenceText(index.entries.get(id)!, policies, index)
    for (const link of group) fenceTexts.set(link, text)
  }
  const groups = groupBy(
    links,
    ({ source, relation, target }) => `${source.id} ${relation} ${nodeId(target)}`,
  )
  return new Map(
    [...groups].map(([id, group]) => {
      const link = group.find(({ mistake }) => mistake) ?? group[0]!
      if (link.call) return [id, link]
      const labels = new Set(group.flatMap(({ label }) => label || []))
      return [id, { ...link, label: fenceTexts.get(link) ?? [...labels].join(', ') }]
    }),
  )
}

function edgesOf(
  live: LinksById,
  planned: LinksById,
  drafts: ReadonlyMap<string, Draft>,
): GraphEdge[] {
  let searches = 0
  const originLine = ({ id, path }: CallOrigin) => lineOf(drafts.get(id), path)
  const fromSource = groupBy([...planned.values()], ({ source, relation }) => source.id + relation)
  const callFields = ({ call, origin }: GraphLink, written: GraphLink | undefined) =>
    call && {
      call,
      label: callLabel(call),
      origin: origin && { ...origin, line: originLine(origin) },
      afterApply: changeOf(call, written?.call),
    }
  /** `written` is the same link in the editor's text. Undefined if the text doesn't have it. */
  const edgeOf = (id: string, link: GraphLink, written: GraphLink | undefined): GraphEdge => {
    const { source, target, relation, label = '', mistake } = link
    const [from, to] = [source.id, nodeId(target)]
    const isDraft = !live.has(id)
    const edge = {
      id,
      from,
      to,
      relation,
      label,
      isDraft,
      ...callFields(link, isDraft ? link : planned.get(id)),
    }
    // A route names its Gateway, but requests pass the other way.
    if (!mistake) return target.type === 'Gateway' ? { ...edge, from: to, to: from } : edge
    const { brief, text, path } = mistake
    // A selector isn't at fault if it is the same in the editor, and matches a workload there.
    const selectorOf = (one: GraphLink) =>
      JSON.stringify(path.reduce<unknown>(childAt, one.source.object))
    const match = (target.type === '' ? fromSource.get(from + relation) : undefined)?.find(
      (one) => drafts.has(nodeId(one.target)) && selectorOf(one) === selectorOf(link),
    )?.target
    const isUnapplied = link.absence && drafts.has(to)
    searches += 1
    const problem = {
      brief: match ? `${match.type} not applied` : isUnapplied ? 'Not applied' : brief,
      text: match
        ? `${text} It selects ${match.type} ${match.name} once the manifest is applied.`
        : text,
      path,
      misspelled: mistake.misspelled,
      nearMatch:
        match || isUnapplied || searches > NEAR_MATCHES_MAX ? undefined : mistake.suggest?.(),
      line:
        written?.mistake && originLine(written.origin ?? { id: from, path: written.mistake.path }),
      subject: { kind: 'graph', key: to } as const,
    }
    return { ...edge, problem }
  }
  const hasSameMistake = (id: string) =>
    live.get(id)?.mistake?.brief === planned.get(id)?.mistake?.brief
  const edges = [...live].map(([id, link]) =>
    edgeOf(id, link, hasSameMistake(id) ? planned.get(id) : undefined),
  )
  for (const [id, link] of planned) {
    if (!live.has(id)) edges.push(edgeOf(id, link, link))
    else if (link.mistake && !hasSameMistake(id)) edges.push(edgeOf(`${id} draft`, link, link))
  }
  return edges
}
