// The graph of a session's cluster and editor.

import type { Pod } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { type KubeObject, keyOf } from '#engine/api/object'
import { supports } from '../../session/capabilities'
import type { ClusterStore } from '../../session/objects/cluster-store'
import { accessKeyOf, accessTo, isComplete } from '../../session/objects/kind-access'
import { typedKeyOf } from '../../session/objects/object-path'
import { BUILT_IN_RESOURCES, reflectOtherKinds } from '../../session/objects/other-kinds'
import { ObjectTable } from '../../session/objects/table'
import type { Session } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import { type Derived, derive, deriveAsIs } from '../../session/sources/derive'
import { hidesExplanations, spoilersOf, spoilersStore } from '../../session/teaching/spoilers'
import { uiStore } from '../../session/view/ui-state'
import { viewStore } from '../../session/view/view-settings'
import { editorLinkOf, incomingOf } from '../../session/work/editor-link'
import { focusOf } from '../cluster/focus'
import { offMachinesOf } from '../pod/off'
import { appGraph, type ObservedCall, withCalls } from './app-graph'
import { CallSearches } from './call-searches'
import { expiredJobsOf } from './expired-jobs'
import type { AppGraph } from './graph'
import { idOf, nodeId } from './node-id'
import { type RowsByWorkload, workloadRows } from './rows'
import { structureOf } from './structure'
import { hostOf, type ObjectsByUid } from './workloads'

export interface GraphSource {
  /** Subscribing to it lists the kinds that the page doesn't watch otherwise. */
  readonly graph: Derived<AppGraph>
  /** The same as `graph`, but subscribing to it lists nothing. */
  readonly observed: Derived<AppGraph>
  /** The graph without observed calls. Subscribing to it lists nothing. */
  readonly declared: Derived<AppGraph>
  /** The IDs of the nodes that show the objects in focus, and those that the focus names. */
  readonly focused: Derived<{ readonly [set in 'all' | 'named']: readonly string[] }>
  /** The live objects that the graph is built from. Their statuses are stale. */
  readonly objects: Derived<readonly KubeObject[]>
  readonly rows: Derived<RowsByWorkload>
  /** The ID of the object under the editor's cursor. Undefined if there is none. */
  readonly cursorNode: Derived<string | undefined>
  /** Returns the ID of a pod's node. Undefined if the pod is deleted and has no counted requests. */
  workloadOfPod(key: string): string | undefined
  /** Tracks the live object of a node or a row. Its value is undefined while there is none. */
  objectOf(id: string): Derived<KubeObject | undefined>
}

export const graphOf = perSession((session): GraphSource => {
  const { page, cluster } = session
  const view = viewStore(page)
  const showSystem = deriveAsIs([view], () => view.getState().showSystem)
  const { drafts, oddLines, cursorLine } = editorLinkOf(session)
  const { nodes: _nodes, events: _events, volumeAttachments: _attachments, ...rest } = cluster
  const tables = Object.values<unknown>(rest).filter(
    (table): table is ObjectTable => table instanceof ObjectTable,
  )
  const structures = tables.map(structureOf)
  const objects = deriveAsIs(structures, () => structures.flatMap((one) => [...one.get().values()]))
  const byUid = deriveAsIs(
    [objects],
    () => new Map(objects.get().map((object) => [object.metadata.uid, object])),
  )
  const readers = deriveAsIs([objects], () => {
    const entries = tables.flatMap((table, index) =>
      [...structures[index]!.get().values()].map((object) => {
        const read = () => table.get(keyOf(object)) ?? table.get(typedKeyOf(object))
        return [idOf(object), read] as const
      }),
    )
    return new Map(entries)
  })
  const focus = focusOf(session)
  const focused = derive([focus, byUid], () => {
    const hostsOf = (ids: readonly string[]) => {
      const live = ids.flatMap(
        (id) =>
          (id.startsWith('Pod ')
            ? cluster.pods.get(id.slice('Pod '.length))
            : readers.get().get(id)?.()) ?? [],
      )
      return [...new Set(live.map((object) => nodeId(hostOf(object, byUid.get()))))].sort()
    }
    const { objects = {} } = focus.get() ?? {}
    const ids = Object.keys(objects)
    return { all: hostsOf(ids), named: hostsOf(ids.filter((id) => objects[id] === 'named')) }
  })
  const isSimulated = supports(session, 'xray')
  const searches = new CallSearches()
  const expired = expiredJobsOf(session)
  const declared = derive(
    [
      objects,
      focused,
      drafts,
      oddLines,
      incomingOf(session),
      expired,
      searches,
      showSystem,
      spoilersStore(page),
      cluster.access,
      cluster.listedKinds,
    ],
    () =>
      appGraph(objects.get(), {
        drafts: drafts.get().filter(({ object }) => !expired.get().includes(idOf(object))),
        oddLines: oddLines.get(),
        incoming: incomingOf(session).get(),
        showSystem: showSystem.get(),
        focused: focused.get().all,
        hidesLooseEnds: hidesExplanations(spoilersOf(page)),
        searchCalls: !isSimulated || session.spec.calls ? searches.begin() : undefined,
        isSimulated,
        isLoaded: (type, namespace) => isLoaded(cluster, type, namespace),
      }),
  )
  const workloadOfLivePod = (key: string) => {
    const pod = cluster.pods.get(key)
    return pod && nodeId(hostOf(pod, byUid.get()))
  }
  const { calls, workloads } = callsOf(session, workloadOfLivePod)
  const graph = derive([declared, calls], () => withCalls(declared.get(), calls.get()))
  return {
    graph: {
      get: graph.get,
      get version() {
        return graph.version
      },
      subscribe(listener) {
        reflectOtherKinds(session)
        return graph.subscribe(listener)
      },
    },
    observed: graph,
    declared,
    focused,
    objects,
    rows: rowsOf(session, byUid),
    cursorNode: derive([drafts, cursorLine], () => {
      const line = cursorLine.get() ?? 0
      const draft = drafts
        .get()
        .find(({ lines }) => lines && lines.first <= line && line <= lines.last)
      return draft && idOf(draft.object)
    }),
    workloadOfPod: (key) => workloadOfLivePod(key) ?? workloads.get().get(key),
    objectOf: (id) => deriveAsIs(tables, () => readers.get().get(id)?.()),
  }
})

function rowsOf(session: Session, byUid: Derived<ObjectsByUid>): Derived<RowsByWorkload> {
  const { pods } = session.cluster
  const [ui, off] = [uiStore(session.page.run), offMachinesOf(session)]
  const selected = derive([ui], () => ui.getState().selection?.key)
  const isNotable = (pod: Pod) =>
    keyOf(pod) === selected.get() ||
    off.get().includes(pod.spec?.nodeName ?? '') ||
    !(isReady(pod) || pod.status?.phase === 'Succeeded')
  return derive([pods, byUid, selected, off], (previous) =>
    workloadRows(pods.all(), byUid.get(), { previous, isNotable }),
  )
}

function isLoaded({ access, listedKinds }: ClusterStore, type: string, namespace: string): boolean {
  const [kind = '', ...group] = type.split('.')
  const resource = BUILT_IN_RESOURCES.get(type) ?? { kind, group: group.join('.') }
  return (
    listedKinds.get().includes(accessKeyOf(resource)) &&
    isComplete(accessTo(access.get(), resource), namespace)
  )
}

/** Derives the workloads of the pods in the request counts, and the Services that they call. */
function callsOf({ lab, cluster }: Session, workloadOf: GraphSource['workloadOfPod']) {
  const requests = deriveAsIs([lab], () => lab.get()?.requests)
  const podOf = (caller: string) => (caller.startsWith('pod/') ? caller.slice('pod/'.length) : '')
  // A count outlives its pods, so their workloads are carried over.
  const workloads = deriveAsIs<ReadonlyMap<string, string | undefined>>(
    [requests, cluster.pods],
    (previous) => {
      const keys = requests.get()?.flatMap(({ route }) => [podOf(route.caller), route.pod ?? ''])
      return new Map([...new Set(keys)].map((key) => [key, workloadOf(key) ?? previous?.get(key)]))
    },
  )
  const calls = derive([workloads], () => {
    const pairs = new Map<string, ObservedCall>()
    for (const { route } of requests.get() ?? []) {
      const from = workloads.get().get(podOf(route.caller))
      // A leg through an Ingress or a route belongs to its `routes` edge.
      if (!from || !route.service || route.gate) continue
      pairs.set(`${from} ${route.service}`, [from, `Service ${route.service}`, route.host])
    }
    return [...pairs.values()].sort()
  })
  return { calls, workloads }
}
