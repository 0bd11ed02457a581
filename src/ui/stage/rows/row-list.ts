// Lists an app's workload rows in order: first the workload that visitors reach, and then those that it calls.

import type { Service } from '#engine/api/generated/core-v1'
import { keyOf, splitKey } from '#engine/api/object'
import { nameScore } from '#engine/lab/entrances/main-entrance'
import { groupBy } from '#engine/std/group-by'
import type { GraphEdge, GraphNode } from '../../kinds/graph/graph'
import { idOf } from '../../kinds/graph/node-id'
import { graphOf } from '../../kinds/graph/source'
import { isSystemNamespace } from '../../kinds/objects/system-namespaces'
import { pathOf } from '../../session/objects/object-path'
import type { Session } from '../../session/owners/session'
import { type Derived, derive } from '../../session/sources/derive'
import { incomingOf } from '../../session/work/editor-link'
import { type Pair, successorsIn, traverse } from '../app/layout/order'
import type { StageViews } from '../stage-model'
import { barePodsIn, isProxyNamespace, LASTING_KINDS, rowIdOf, type StageRow } from './row'
import { chainsByRow } from './row-chips'
import { frameRows } from './row-frames'
import { rowScrollStore } from './row-view'

export interface AppOutline {
  /** The ids of all workloads, and of the short-lived ones among them, such as Jobs and bare pods. */
  readonly workloads: readonly string[]
  readonly transient: readonly string[]
  readonly services: readonly { readonly key: string; readonly isExposed: boolean }[]
  /** The paths of the Ingresses and Gateways. */
  readonly entries: readonly string[]
  /** From each Service's id to the workloads that it selects. */
  readonly selections: readonly Pair[]
  /** Pairs of ids along which requests flow: from a Service to its workloads, and from a caller to what it calls. */
  readonly links: readonly Pair[]
  readonly autoscaled: readonly string[]
  /** True if each Ingress and Gateway belongs in the frame of its namespace. */
  readonly hasFrames?: boolean
  readonly replicas: { readonly [id: string]: number | undefined }
}

/** The sort score for being exposed or having no caller. It outweighs any score for a front-end-like Service name. */
const EXPOSED_SCORE = 100
const PATH_NAMESPACE = /^\/.*\/namespaces\/([^/]+)\//
const serviceId = (key: string) => `Service ${key}`
const nameOf = (id: string) => splitKey(id.slice(id.indexOf(' ') + 1))
const isProxy = (id: string) => isProxyNamespace(nameOf(id).namespace)

/** Sorts the ids of workloads and Services. The result doesn't depend on the order of creation. */
function sortIds({ workloads, services, links, selections }: AppOutline): readonly string[] {
  const called = new Set(links.map(([, to]) => to))
  const scoreOf = ({ key, isExposed }: AppOutline['services'][number]) =>
    EXPOSED_SCORE * (isExposed ? 2 : Number(!called.has(serviceId(key)))) +
    nameScore(splitKey(key).name)
  const entrances = services.toSorted((a, b) => scoreOf(b) - scoreOf(a) || (a.key < b.key ? -1 : 1))
  const roots = [...entrances.map(({ key }) => serviceId(key)), ...workloads.toSorted()]
  const selected = successorsIn(selections)
  // The workloads of one Service are neighbors, so that its card can span them.
  const ids = traverse(roots, successorsIn(links.toSorted())).flat()
  return [...new Set(ids.flatMap((id) => [id, ...selected(id)]))]
}

export function listRows(app: AppOutline): readonly StageRow[] {
  const { workloads, transient, services, selections, entries } = app
  const selectors = successorsIn(selections.map(([from, to]) => [to, from]))
  const selecting = new Set(workloads.flatMap(selectors))
  const lone = services.map(({ key }) => serviceId(key)).filter((id) => !selecting.has(id))
  const rank = (id: string) =>
    transient.includes(id) ? 2 : isProxy(id) ? -1 : Number(isSystemNamespace(nameOf(id).namespace))
  const sorted = sortIds(app)
    .filter((id) => workloads.includes(id) || lone.includes(id))
    .sort((a, b) => rank(a) - rank(b))
  const grouped = groupBy(sorted, (id) => `${rank(id)} ${nameOf(id).namespace}`)
  const unplaced = new Set(services.map(({ key }) => key))
  const rows = [...grouped.values()].flat().map((id): StageRow => {
    const isLone = lone.includes(id)
    const keys = (isLone ? [id] : selectors(id)).map((one) => one.slice(serviceId('').length))
    return {
      id,
      kind: isLone ? '' : id.split(' ')[0]!,
      ...nameOf(id),
      sharedCards: keys.filter((key) => !unplaced.has(key)),
      cards: keys.sort().filter((key) => unplaced.delete(key)),
      isTransient: transient.includes(id),
      replicas: app.replicas[id],
      hasAutoscaler: app.autoscaled.includes(id),
    }
  })
  const namespaceOf = (key: string) => (app.hasFrames && PATH_NAMESPACE.exec(key)?.[1]) || ''
  const entryRows = [...groupBy(entries, namespaceOf)].map(
    ([namespace, cards]): StageRow => ({ id: cards[0]!, kind: '', namespace, name: '', cards }),
  )
  // Without namespace frames, an Ingress or Gateway shares the row of its controller's pods.
  const [[first, ...rest], [unframed, ...framed]] = [rows, entryRows]
  return first && isProxy(first.id) && unframed?.namespace === ''
    ? [{ ...first, cards: [...unframed.cards, ...first.cards] }, ...framed, ...rest]
    : [...entryRows, ...rows]
}

const rowIdOfNode = ({ kind, namespace, name }: GraphNode) =>
  kind === 'Pod' ? barePodsIn(namespace) : `${kind} ${namespace}/${name}`

/** Derives the rows of the live objects, and of those that the editor is applying. */
export function rowsSource(session: Session, views: StageViews): Derived<readonly StageRow[]> {
  const { cluster } = session
  const [{ declared }, incoming] = [graphOf(session), incomingOf(session)]
  const hosts = derive([views.podIndex, cluster.jobs], () => {
    const pods = [...views.podIndex.get().locations.values()].flatMap(({ pods }) => pods)
    return [...new Set(pods.map(({ pod }) => rowIdOf(pod, cluster.jobs)))].sort()
  })
  const replicas = derive([views.chains], () => {
    const chips = [...chainsByRow(views.chains.get())].filter(([id]) => !id.startsWith('DaemonSet'))
    return Object.fromEntries(chips.map(([id, { root }]) => [id, root.replicas?.wanted]))
  })
  // A deleted workload's links are kept, so that the rows of the workloads that it called don't move.
  const links = new Map<string, Pair>()
  const listed = derive<readonly StageRow[]>(
    [declared, incoming, hosts, replicas, views.model, views.frames],
    (before = []) => {
      const [graph, model] = [declared.get(), views.model.get()]
      const planned = new Map(incoming.get().map((object) => [idOf(object), object]))
      const present = graph.nodes.filter(
        ({ id, presence }) => presence === 'live' || planned.has(id),
      )
      const nodes = new Map(present.map((node) => [node.id, node]))
      const pairsOf = (matches: (edge: GraphEdge, from: GraphNode, to: GraphNode) => boolean) =>
        graph.edges.flatMap((edge): Pair[] => {
          const [from, to] = [nodes.get(edge.from), nodes.get(edge.to)]
          const exists = from && to && (!edge.isDraft || planned.size > 0)
          return exists && matches(edge, from, to) ? [[rowIdOfNode(from), rowIdOfNode(to)]] : []
        })
      const selections = pairsOf((_, from, to) => from.role === 'service' && to.role === 'workload')
      for (const pair of [...selections, ...pairsOf(({ relation }) => relation === 'calls')])
        links.set(pair.join(), pair)
      const routed = pairsOf((_, { role }) => role === 'entry' || role === 'route').flat()
      const withRole = (role: string) => present.filter((node) => node.role === role)
      const own = withRole('workload').map(rowIdOfNode)
      const workloads = [...new Set([...own, ...hosts.get()])]
      const isLasting = (id: string) =>
        (own.includes(id) || isProxy(id)) && LASTING_KINDS.test(id.split(' ')[0]!)
      const wasLasting = (id: string) => before.some((row) => row.id === id && !row.isTransient)
      const plannedWith = (role: string) =>
        withRole(role).flatMap(({ id }) => planned.get(id) ?? [])
      const keys = plannedWith('service').map(keyOf)
      const services = [...new Set([...model.services, ...keys])].map((key) => {
        const { spec } = (planned.get(serviceId(key)) as Service) ?? cluster.services.get(key) ?? {}
        const isPublic = spec?.type === 'NodePort' || spec?.type === 'LoadBalancer'
        return { key, isExposed: isPublic || routed.includes(serviceId(key)) }
      })
      const paths = new Set([
        ...model.entryPoints,
        ...plannedWith('entry').map((one) => pathOf(one)),
      ])
      return listRows({
        workloads,
        transient: workloads.filter((id) => !isLasting(id) && !wasLasting(id)),
        services,
        entries: [...paths],
        selections,
        hasFrames: views.frames.get().length > 0,
        replicas: replicas.get(),
        links: [...links.values()],
        autoscaled: pairsOf((_, { kind }) => kind === 'HorizontalPodAutoscaler').flat(),
      })
    },
  )
  const scroll = rowScrollStore(session.page.run)
  return derive([listed, views.frames, scroll], () =>
    frameRows(listed.get(), { namespaces: views.frames.get(), isOpen: scroll.getState().isOpen }),
  )
}
