// Decides whether an app is large enough for the layout with one row per workload, and loads that layout's row list.
import { controllerOf, type KubeObject, keyOf } from '#engine/api/object'
import { isSystemNamespace } from '../../kinds/objects/system-namespaces'
import { useSession } from '../../session/owners/contexts'
import { perSession } from '../../session/owners/stores'
import { type Derived, derive, deriveAsIs } from '../../session/sources/derive'
import { useDerived } from '../../session/sources/hooks'
import { LazySource } from '../../session/sources/lazy-module'
import { editorLinkOf, incomingOf } from '../../session/work/editor-link'
import type { StageViews } from '../stage-model'
import { chainTables } from '../workloads/workload-chains'
import { LASTING_KINDS, type StageRow } from './row'

const ROWS_WORKLOADS_MIN = 3

/** The code that orders the rows loads lazily, because it needs the app's graph, which a small app doesn't load. */
const rowList = new LazySource(() => import('./row-list'))
/** The row list of each `StageViews`, kept here so that the rows keep their order while the stage is unmounted. */
const sources = new WeakMap<StageViews, Derived<readonly StageRow[]>>()

function isLarge(objects: readonly KubeObject[]): boolean {
  const own = objects.filter(
    (one) =>
      LASTING_KINDS.test(one.kind ?? '') &&
      !isSystemNamespace(one.metadata.namespace) &&
      controllerOf(one)?.kind !== 'Deployment',
  )
  return new Set(own.map((one) => one.kind + keyOf(one))).size >= ROWS_WORKLOADS_MIN
}

/** Whether the user has enough workloads for rows, or is applying that many. */
export const isLargeAppOf = perSession((session) => {
  const tables = [...chainTables(session.cluster).workloads, session.cluster.replicaSets]
  const incoming = incomingOf(session)
  return derive([...tables, incoming], () =>
    isLarge([...tables.flatMap<KubeObject>((table) => table.all()), ...incoming.get()]),
  )
})

/** Returns the workload rows. Undefined if `isWanted` is false, and until their code has loaded. */
export function useRows(views: StageViews, isWanted: boolean): readonly StageRow[] | undefined {
  const session = useSession()
  const { drafts } = editorLinkOf(session)
  const module = useDerived(
    () =>
      deriveAsIs([rowList, drafts], () =>
        isWanted || isLarge(drafts.get().map(({ object }) => object)) ? rowList.get() : undefined,
      ),
    [isWanted, drafts],
  )
  return useDerived<readonly StageRow[] | undefined>(() => {
    if (!module || !isWanted) return derive([], () => undefined)
    const source = sources.get(views) ?? module.rowsSource(session, views)
    sources.set(views, source)
    return source
  }, [session, views, module, isWanted])
}
