import { activityOf } from '../kinds/activity/activity-of'
import { diagnosisOf } from '../kinds/cluster/diagnosis'
import { viewsOf } from '../kinds/cluster/views'
import { graphOf } from '../kinds/graph/source'
import { disksOf } from '../kinds/storage/disks'
import './tables.css'
import { useCallback, useMemo } from 'react'
import { Tab, TabList, TabPanel, Tabs } from 'react-aria-components/Tabs'
import { customKindOf } from '../session/objects/lazy-reflectors'
import { nodeMetricsOf, usePodSamples } from '../session/objects/metrics'
import { NOT_LOADED, type Sample } from '../session/objects/metrics-query'
import { useSession } from '../session/owners/contexts'
import type { Session } from '../session/owners/session'
import { type DataSource, derive } from '../session/sources/derive'
import { useAll, useValue } from '../session/sources/hooks'
import { spoilersStore } from '../session/teaching/spoilers'
import { useMastersHidden } from '../session/view/curtain-state'
import { filterStore } from '../session/view/filter-state'
import { viewStore } from '../session/view/view-settings'
import { TABLE_KINDS } from './blind-spots'
import { ClusterTree } from './cluster-tree'
import { columnsOf, type TableName } from './columns'
import { CustomTable } from './custom-table'
import { DataTable } from './data-table'
import { HistoryTable } from './history-table'
import { rowsOf, type TableOptions } from './rows'
import { type TablesTab, tablesStore, treeStore } from './tables-state'
import { treeOf } from './tree-model'
import { useThrottled } from './use-throttled'

const TABS: readonly { readonly id: TablesTab; readonly title: string }[] = [
  { id: 'tree', title: 'Tree' },
  { id: 'machines', title: 'Machines' },
  { id: 'pods', title: 'Pods' },
  { id: 'services', title: 'Services' },
  { id: 'workloads', title: 'Workloads' },
  { id: 'relations', title: 'Relations' },
  { id: 'requests', title: 'Requests' },
  { id: 'history', title: 'Timeline' },
  { id: 'disks', title: 'Disks' },
  { id: 'custom', title: 'Custom resources' },
  { id: 'events', title: 'Events' },
]

/** The cluster as a tree and as tables: a text alternative to everything that the stage shows. */
export default function TablesView() {
  const tab = tablesStore.use((state) => state.tablesTab)
  const show = tablesStore.use((state) => state.show)
  const options = useTableOptions()
  const session = useSession()
  const definitions = useAll(session.cluster.definitions)
  const hasDisks = useValue(disksOf(session)).length > 0
  const kinds = useMemo(() => definitions.flatMap((one) => customKindOf(one) ?? []), [definitions])
  const hasTab: { readonly [id in TablesTab]?: boolean } = {
    custom: kinds.length > 0,
    disks: hasDisks,
    requests: !session.attachment,
    history: !session.attachment,
  }
  const tabs = TABS.filter(({ id }) => hasTab[id] ?? true)
  return (
    <section
      aria-label="Tree and tables"
      className="enlarged flex min-h-0 flex-1 flex-col bg-surface"
      data-testid="tables"
    >
      <Tabs
        selectedKey={tabs.some(({ id }) => id === tab) ? tab : 'tree'}
        onSelectionChange={(key) => show(key as TablesTab)}
        className="flex min-h-0 flex-1 flex-col"
      >
        <TabList aria-label="Tree or table" className="flex shrink-0 px-2.5 py-1">
          {tabs.map(({ id, title }) => (
            <Tab key={id} id={id} className="tab">
              {title}
            </Tab>
          ))}
        </TabList>
        {tabs.map(({ id }) => (
          <TabPanel key={id} id={id} className="flex min-h-0 flex-1 flex-col outline-none">
            {id === 'tree' && <TreePanel />}
            {id === 'custom' && <CustomTable kinds={kinds} options={options} />}
            {id === 'history' && <HistoryTable />}
            {id !== 'tree' && id !== 'custom' && id !== 'history' && <TablePanel table={id} />}
          </TabPanel>
        ))}
      </Tabs>
    </section>
  )
}

function TreePanel() {
  const session = useSession()
  const expanded = treeStore.use((state) => state.expanded)
  const options = useTableOptions()
  const branches = useThrottled(
    useMemo(() => treeSources(session), [session]),
    useCallback(() => treeOf(session, options, expanded), [session, options, expanded]),
  )
  return <ClusterTree branches={branches} />
}

function TablePanel({ table }: { readonly table: TableName }) {
  const session = useSession()
  const settings = useTableOptions()
  const samples = useSamples(table)
  const options = useMemo(() => ({ ...settings, samples }), [settings, samples])
  const hasUsage = samples !== undefined
  const columns = useMemo(() => columnsOf(session, table, hasUsage), [session, table, hasUsage])
  const rows = useThrottled(
    useMemo(() => [...tableSources(session, table), session.cluster.access], [session, table]),
    useCallback(() => rowsOf(session, table, options), [session, table, options]),
  )
  const title = TABS.find(({ id }) => id === table)?.title ?? ''
  // React Aria caches each row's cells, so other columns need a new table.
  return (
    <DataTable
      key={columns.length}
      table={table}
      label={title}
      columns={columns}
      rows={rows}
      kinds={TABLE_KINDS[table]}
    />
  )
}

/** Returns the metrics for a table's usage columns. Undefined if it can't have any. */
function useSamples(table: TableName): ReadonlyMap<string, Sample> | undefined {
  const session = useSession()
  const ofPods = usePodSamples(table === 'pods' ? undefined : [])
  const source = useMemo(
    () => (table === 'machines' ? nodeMetricsOf(session) : derive([], () => NOT_LOADED)),
    [session, table],
  )
  const { state, samples } = useValue(source)
  return state === 'ok' ? samples : ofPods
}

function useTableOptions(): TableOptions {
  const filter = filterStore.use()
  const showSystem = viewStore.use(({ showSystem }) => showSystem)
  const areMastersHidden = useMastersHidden(useSession())
  return useMemo(
    () => ({ filter, showSystem, areMastersHidden }),
    [filter, showSystem, areMastersHidden],
  )
}

function tableSources(session: Session, table: TableName): readonly DataSource[] {
  const { cluster, lab } = session
  const views = viewsOf(session)
  const diagnosis = diagnosisOf(session)
  const { deployments, statefulSets, daemonSets, replicaSets, jobs, cronJobs } = cluster
  switch (table) {
    case 'machines':
      return [lab, cluster.nodes, cluster.pods, spoilersStore(session.page)]
    case 'pods':
      return [cluster.pods, views.nodeReady]
    case 'services':
      return [cluster.services, views.endpoints, diagnosis]
    case 'workloads':
      return [deployments, statefulSets, daemonSets, replicaSets, jobs, cronJobs, diagnosis]
    case 'relations':
      return [graphOf(session).graph]
    case 'requests':
      return [lab, spoilersStore(session.page)]
    case 'disks':
      return [disksOf(session)]
    case 'events':
      return [activityOf(session), cluster.events]
  }
}

function treeSources(session: Session): readonly DataSource[] {
  const { cluster } = session
  const views = viewsOf(session)
  return [
    ...tableSources(session, 'machines'),
    ...tableSources(session, 'services'),
    ...tableSources(session, 'workloads'),
    cluster.access,
    cluster.namespaces,
    cluster.customObjects,
    views.holders,
    views.acting,
  ]
}
