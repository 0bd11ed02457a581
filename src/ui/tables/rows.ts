// The rows of the tables of machines, pods, Services, workloads, disks and events.

import type { Node, Pod, Service } from '#engine/api/generated/core-v1'
import { type KubeObject, keyOf } from '#engine/api/object'
import { ENDPOINTSLICES, NODES, PODS } from '#engine/api/resources'
import { POD_PRINTER } from '#engine/api/tables/pod'
import { balancerAddresses } from '#engine/lab/entrances/addresses'
import type { CaptionTone } from '#engine/lab/explanations/caption'
import { clockText, microsOf } from '../base/time'
import { activityOf } from '../kinds/activity/activity-of'
import { itemOfEvent } from '../kinds/activity/event-item'
import type { ActivityItem } from '../kinds/activity/item'
import { diagnosisOf, entryFor, stuckText } from '../kinds/cluster/diagnosis'
import { objectMatcher, podMatcher } from '../kinds/cluster/matcher'
import { shownMachineView } from '../kinds/cluster/symptoms'
import { viewsOf } from '../kinds/cluster/views'
import { podUseOf, type Resource, usageText } from '../kinds/load/usage'
import { capacityOf, cpuText, memoryText } from '../kinds/machine/capacity'
import { kubeletVersionOf } from '../kinds/machine/state'
import { isSystemNamespace } from '../kinds/objects/system-namespaces'
import { readyContainers } from '../kinds/pod/containers'
import { podIp } from '../kinds/pod/phase'
import { podView } from '../kinds/pod/state'
import { endpointsText, portsText } from '../kinds/service/endpoints'
import type { Mark } from '../marks/mark'
import { supports } from '../session/capabilities'
import { accessTo } from '../session/objects/kind-access'
import type { Sample } from '../session/objects/metrics-query'
import { subjectOf } from '../session/objects/object-path'
import type { Session } from '../session/owners/session'
import type { Subject } from '../session/subject'
import { spoilersOf } from '../session/teaching/spoilers'
import type { FilterValues } from '../session/view/filter-state'
import { blindSpotWord } from './blind-spots'
import { columnsOf, type TableName } from './columns'
import { diskRows } from './disk-rows'
import { relationRows, requestRows } from './graph-rows'
import { etcdMark, nodeMark, podMark, powerMark, ROLES } from './marks-of'
import { workloadsOf } from './workloads'

export interface RowCell {
  readonly text?: string
  /** Whether the text is Kubernetes' own, which the browser must not translate. */
  readonly isVerbatim?: boolean
  readonly mark?: Mark
  /** The time from which the cell shows a growing age. */
  readonly sinceMicros?: number
  /** The value to sort by, instead of the cell's text. */
  readonly sort?: number
}

/** One table row. `cells` are in the order of the table's columns. */
export interface Row {
  readonly id: string
  readonly subject?: Subject
  readonly cells: readonly RowCell[]
}

const NO_VALUE: RowCell = { text: '–', sort: -1 }

/** The settings that decide which objects the tree and the tables show. */
export interface TableOptions {
  readonly filter: FilterValues
  readonly showSystem: boolean
  /** Whether the masters are run by a provider and hidden from the user. */
  readonly areMastersHidden: boolean
  /** The metrics of the table's machines or pods. Undefined if it has no usage columns. */
  readonly samples?: ReadonlyMap<string, Sample> | undefined
}

/** Builds the unsorted rows of a table from the current API objects and lab state. */
export function rowsOf(session: Session, table: TableName, options: TableOptions): readonly Row[] {
  switch (table) {
    case 'machines':
      return machineRows(session, options)
    case 'relations':
      return relationRows(session, options)
    case 'requests':
      return requestRows(session)
    case 'pods':
      return podRows(session, options)
    case 'services':
      return serviceRows(session, options)
    case 'workloads':
      return workloadRows(session, options)
    case 'disks': {
      const matches = objectMatcher(options.filter)
      return diskRows(
        session,
        (object) => isShown(object, options) && matches(object, object.kind ?? ''),
      )
    }
    case 'events':
      return (supports(session, 'xray') ? activityRows : eventRows)(session, options)
  }
}

/** Whether an object is shown, given its namespace and the setting for system objects. */
export function isShown({ metadata }: KubeObject, { showSystem }: TableOptions): boolean {
  return showSystem || !isSystemNamespace(metadata.namespace)
}

/** Returns a function that puts a row's cells, given by column ID, in the order of the columns. */
function cellOrderOf(session: Session, table: TableName, { samples }: TableOptions) {
  const columns = columnsOf(session, table, samples !== undefined)
  return (cells: { readonly [id: string]: RowCell | undefined }): readonly RowCell[] =>
    columns.map(({ id }) => cells[id] ?? NO_VALUE)
}

function machineRows(session: Session, options: TableOptions): readonly Row[] {
  const { filter, areMastersHidden, samples } = options
  const lab = session.lab.get()
  if (!lab) return []
  const inOrder = cellOrderOf(session, 'machines', options)
  const podsByNode = viewsOf(session).podsByNode.get()
  const etcd = new Map(lab.etcd.map((member) => [member.machine, member]))
  const text = filter.text.trim().toLowerCase()
  const nodesBlindSpot = blindSpotWord(session, NODES)
  return lab.machines
    .filter(({ id, role }) => {
      return !(areMastersHidden && role === 'master') && id.toLowerCase().includes(text)
    })
    .map((machine, index) => {
      const node = session.cluster.nodes.get(machine.id)
      const view = shownMachineView(spoilersOf(session.page), machine, node, lab.machines)
      const member = etcd.get(machine.id)
      const readyMark = nodeMark(view)
      const isRunning = machine.power === 'on' || machine.power === 'unknown'
      const used = isRunning ? samples?.get(machine.id) : undefined
      return {
        id: machine.id,
        subject: { kind: 'machine', key: machine.id },
        cells: inOrder({
          // A real cluster's machines are already in natural order.
          name: { text: machine.id, ...(lab.isInferred && { sort: index }) },
          role: nodesBlindSpot ? undefined : { text: ROLES[machine.role] },
          power: { mark: powerMark(view) },
          node: readyMark ? { mark: readyMark } : { text: nodesBlindSpot ?? '–' },
          etcd: member ? { mark: etcdMark(member.role, member.term) } : { text: '–' },
          version: { text: kubeletVersionOf(node) || '–' },
          ...(node && timeCells(session, node)),
          ...loadCells(session, node, podsByNode.get(machine.id) ?? []),
          'cpu-used': usageCell('cpu', used?.cpu),
          'memory-used': usageCell('memory', used?.memory),
          zone: { text: machine.zone ?? '–' },
        }),
      }
    })
}

/** Returns a machine's cells for its pods and their requests, which are lower bounds if pods are hidden. */
function loadCells(session: Session, node: Node | undefined, pods: readonly Pod[]) {
  const { state } = accessTo(session.cluster.access.get(), PODS)
  if (state !== 'listed' && state !== 'partial') return {}
  const bound = state === 'partial' ? '≥ ' : ''
  const { cpuMilli, cpuMilliTotal, memoryBytes, memoryBytesTotal } = capacityOf(node, pods)
  const requestsCell = (requested: number, total: number, format: typeof cpuText): RowCell => ({
    text: node && `${bound}${format(requested)} of ${format(total)}`,
    sort: requested,
  })
  const hasPods = node !== undefined || blindSpotWord(session, NODES) !== undefined
  return {
    pods: hasPods ? { text: `${bound}${pods.length}`, sort: pods.length } : undefined,
    cpu: requestsCell(cpuMilli, cpuMilliTotal, cpuText),
    memory: requestsCell(memoryBytes, memoryBytesTotal, memoryText),
  }
}

function usageCell(resource: Resource, used: number | undefined): RowCell {
  return used === undefined ? NO_VALUE : { text: usageText(resource, used), sort: used }
}

/**
 * Caches the latest row of each object, with the other input that the row was built from. An entry
 * lives as long as its object. React Aria re-renders a row whenever its identity changes, so an
 * unchanged object must keep its row.
 */
const rowCache = new WeakMap<KubeObject, { readonly from: unknown; readonly row: Row }>()

/**
 * Returns an object's cached table row. Rebuilds the row if `from`, its other input, has changed.
 */
function cachedRow(object: KubeObject, from: unknown, build: () => Row): Row {
  const cached = rowCache.get(object)
  if (cached && cached.from === from) return cached.row
  const row = build()
  rowCache.set(object, { from, row })
  return row
}

function podRows(session: Session, options: TableOptions): readonly Row[] {
  const matches = podMatcher(options.filter)
  const inOrder = cellOrderOf(session, 'pods', options)
  const hasStatus = columnsOf(session, 'pods', false).some(({ id }) => id === 'status')
  const nodeReady = viewsOf(session).nodeReady.get()
  const rows: Row[] = []
  for (const pod of session.cluster.pods.all()) {
    if (!isShown(pod, options)) continue
    const ready = nodeReady[pod.spec?.nodeName ?? '']
    const view = podView(pod, { nodeReady: ready })
    if (!matches(pod, view)) continue
    const use = podUseOf(pod, options.samples?.get(keyOf(pod)))
    const usage = options.samples
      ? [usageCell('cpu', use?.cpu.used), usageCell('memory', use?.memory.used)]
      : []
    rows.push(
      cachedRow(pod, `${ready} ${usage.map(({ text }) => text)}`, () => {
        const containers = readyContainers(pod)
        return {
          id: keyOf(pod),
          subject: { kind: 'pod', key: keyOf(pod) },
          cells: inOrder({
            name: { text: pod.metadata.name },
            namespace: { text: pod.metadata.namespace },
            state: { mark: podMark(view) },
            status: hasStatus
              ? { mark: podMark({ ...view, word: printedStatus(pod) }) }
              : undefined,
            ready: { text: `${containers.ready}/${containers.total}`, sort: containers.ready },
            restarts: { text: String(view.restarts), sort: view.restarts },
            'cpu-used': usage[0],
            'memory-used': usage[1],
            node: { text: pod.spec?.nodeName || 'none' },
            ip: { text: podIp(pod) || '–' },
            ...timeCells(session, pod),
          }),
        }
      }),
    )
  }
  return rows
}

/** Returns the STATUS column of `kubectl get pods`. */
function printedStatus(pod: Pod): string {
  const [, , status] = POD_PRINTER.cells(pod, 0)
  return String(status)
}

function timeCells(session: Session, { metadata }: KubeObject): { readonly [id: string]: RowCell } {
  const micros = microsOf(metadata.creationTimestamp, session.lab.get()?.epochMs ?? 0)
  if (micros === undefined) return {}
  return {
    created: { text: clockText(micros, 0), sort: micros },
    age: { sinceMicros: micros, sort: -micros },
  }
}

/** Returns the mark for a Service's endpoints, or for the reason why they aren't visible. */
export function endpointsMark(session: Session, service: Service): Mark {
  const blindSpot = blindSpotWord(session, ENDPOINTSLICES, service.metadata.namespace)
  if (blindSpot) return { sign: 'minus', tone: 'grey', word: blindSpot }
  const endpoints = viewsOf(session).endpoints.get().get(keyOf(service)) ?? []
  const word = endpointsText(endpoints)
  const stuck = stuckText(entryFor(diagnosisOf(session).get(), service))
  if (stuck) return { sign: 'cross', tone: 'red', word: `${word}, ${stuck}` }
  return endpoints.some(({ ready }) => ready)
    ? { sign: 'check', tone: 'green', word }
    : { sign: 'alert', tone: 'amber', word }
}

/** Returns kubectl's EXTERNAL-IP column. Empty in place of `<none>`. */
function externalText(service: Service): string {
  const { type, externalName = '', externalIPs = [] } = service.spec ?? {}
  if (type === 'ExternalName') return externalName
  const addresses = [...balancerAddresses(service), ...externalIPs].join(',')
  return addresses || (type === 'LoadBalancer' ? '<pending>' : '')
}

function serviceRows(session: Session, options: TableOptions): readonly Row[] {
  const matches = objectMatcher(options.filter)
  const inOrder = cellOrderOf(session, 'services', options)
  const endpoints = viewsOf(session).endpoints.get()
  return session.cluster.services
    .all()
    .filter((service) => isShown(service, options) && matches(service, 'Service'))
    .map((service) => {
      const key = keyOf(service)
      const ready = (endpoints.get(key) ?? []).filter((endpoint) => endpoint.ready).length
      return {
        id: key,
        subject: { kind: 'service', key },
        cells: inOrder({
          name: { text: service.metadata.name },
          namespace: { text: service.metadata.namespace },
          endpoints: { mark: endpointsMark(session, service), sort: ready },
          type: { text: service.spec?.type ?? 'ClusterIP' },
          ip: { text: service.spec?.clusterIP || '–' },
          external: { text: externalText(service) || '–' },
          ports: { text: portsText(service) || '–' },
          ...timeCells(session, service),
        }),
      }
    })
}

function workloadRows(session: Session, options: TableOptions): readonly Row[] {
  const matches = objectMatcher(options.filter)
  const inOrder = cellOrderOf(session, 'workloads', options)
  return workloadsOf(session)
    .filter(({ object, kind }) => isShown(object, options) && matches(object, kind))
    .map(({ object, kind, mark, images }) => ({
      id: `${kind} ${keyOf(object)}`,
      subject: subjectOf(object),
      cells: inOrder({
        name: { text: object.metadata.name },
        kind: { text: kind },
        namespace: { text: object.metadata.namespace },
        state: { mark },
        images: { text: images.join(', ') },
        ...timeCells(session, object),
      }),
    }))
}

const TONES: { readonly [tone in CaptionTone]: Mark } = {
  plain: { sign: 'info', tone: 'grey', word: 'Normal' },
  good: { sign: 'check', tone: 'green', word: 'Good' },
  warn: { sign: 'alert', tone: 'amber', word: 'Warning' },
  bad: { sign: 'cross', tone: 'red', word: 'Bad' },
  leader: { sign: 'crown', tone: 'amber', word: 'Leader' },
}

function itemMatcher({ filter, showSystem }: TableOptions): (item: ActivityItem) => boolean {
  const text = filter.text.trim().toLowerCase()
  const namespaces = new Set(filter.namespaces)
  return ({ namespace, about }) =>
    (showSystem || !isSystemNamespace(namespace)) &&
    (namespaces.size === 0 || namespaces.has(namespace ?? '')) &&
    about.toLowerCase().includes(text)
}

function itemRow(item: ActivityItem, time: RowCell, type: Mark): Row {
  return {
    id: item.id,
    subject: item.subjects[0],
    cells: [
      { ...time, sort: item.time },
      { mark: type },
      { text: item.reason, isVerbatim: item.source === 'api' },
      { text: item.about },
      { text: item.text, isVerbatim: item.source === 'api' },
      { text: String(item.count), sort: item.count },
    ],
  }
}

/** Returns a row for each Event and caption in the simulator's activity log. */
function activityRows(session: Session, options: TableOptions): readonly Row[] {
  return activityOf(session)
    .all()
    .filter(itemMatcher(options))
    .map((item) => itemRow(item, { text: clockText(item.time, 1) }, TONES[item.tone]))
}

/** Returns the rows of `kubectl get events`, without the captions that the page infers. */
function eventRows(session: Session, options: TableOptions): readonly Row[] {
  const matches = itemMatcher(options)
  return session.cluster.events.all().flatMap((event) => {
    const item = itemOfEvent(event, { time: 0, epochMs: 0 })
    const type = TONES[event.type === 'Warning' ? 'warn' : 'plain']
    const build = () => itemRow(item, { sinceMicros: item.time }, type)
    return matches(item) ? cachedRow(event, undefined, build) : []
  })
}

/** Returns a copy of the rows, stably sorted by a column. */
export function sortRows(
  rows: readonly Row[],
  column: number,
  descending: boolean,
): readonly Row[] {
  const sign = descending ? -1 : 1
  const value = (row: Row) => {
    const cell = row.cells[column]
    return cell?.sort ?? cell?.text ?? cell?.mark?.word ?? ''
  }
  return [...rows].sort((a, b) => {
    const [x, y] = [value(a), value(b)]
    return x < y ? -sign : x > y ? sign : 0
  })
}
