import type { Pod } from '#engine/api/generated/core-v1'
import { type KubeObject, keyOf } from '#engine/api/object'
import { NODES, PODS } from '#engine/api/resources'
import { entryPointPath } from '#engine/lab/entrances/entry-points'
import type { BalancerState, MachineRole, MachineState } from '#engine/lab/state'
import { compareNaturally } from '#engine/std/natural-order'
import type { Rect } from '../base/rect'
import { undoHistoryStore } from '../commands/undo-history'
import { nextVisit, shownStream, visitorChoiceStore } from '../commands/visitors'
import { diagnosisOf } from '../kinds/cluster/diagnosis'
import { isInFocus } from '../kinds/cluster/focus'
import { lazyKinds } from '../kinds/cluster/lazy-kinds'
import { lazyStorage } from '../kinds/cluster/lazy-storage'
import { reportedComponentsOn, viewsOf } from '../kinds/cluster/views'
import { blindSpotOf } from '../kinds/cluster/visibility'
import type { ComponentId } from '../kinds/machine/component-catalog'
import { barriersOf, nodeMarks } from '../kinds/machine/node-marks'
import { orphanNodesOf } from '../kinds/machine/orphan-nodes'
import { byAge } from '../kinds/objects/by-age'
import { isSystemNamespace } from '../kinds/objects/system-namespaces'
import type { DiskItem } from '../kinds/storage/disks'
import { visitorsOf } from '../kinds/traffic/visitors'
import { supports } from '../session/capabilities'
import { subjectOfPath } from '../session/objects/object-path'
import type { Session } from '../session/owners/session'
import { perSession } from '../session/owners/stores'
import { type Derived, derive, deriveAsIs } from '../session/sources/derive'
import { type Subject, sameSubject } from '../session/subject'
import { stageFocusOf, stageFramesOf } from './focus/stage-focus'
import { workerOf } from './layout/disk-row'
import type { TrafficInput } from './layout/service-row'
import type { ChainOutline } from './layout/workload-cards'
import { workerLoad } from './load/worker-load'
import { headingRects } from './namespaces/heading-items'
import { CellAllocator } from './pods/cell-allocator'
import { type PodIndexSource, podIndexSource, type StagePod, WAITING } from './pods/pod-index'
import { DNS_SERVICE, shownDns, zonesMatter } from './shown-when-needed'
import { hasAddress } from './wires/route-stops'
import {
  chainTables,
  outlineOf,
  type WorkloadChain,
  workloadChains,
} from './workloads/workload-chains'

/**
 * The ids of the machines, Services, Ingresses and Gateways on the stage, without sizes or states.
 * Changes only when one is added or removed.
 */
export interface StageModel
  extends Pick<
    TrafficInput,
    'cloudBalancers' | 'hasVisitors' | 'areVisitorsOutside' | 'hasSlider'
  > {
  readonly clients: readonly string[]
  readonly balancers: readonly string[]
  readonly masters: readonly string[]
  /** The hosted or collapsed masters, which one placeholder card replaces. Undefined if the stage hides none. */
  readonly hiddenMasters?: readonly string[]
  /** The machines that have no card of their own. Undefined until the layout has been computed. */
  readonly hidden?: readonly string[]
  /** The dedicated etcd machines. */
  readonly etcd: readonly string[]
  /** The workers, and the masters that run workloads. */
  readonly workers: readonly string[]
  /** Those of `workers` that are simulated masters. Undefined if there are none. */
  readonly workerMasters?: readonly string[]
  readonly services: readonly string[]
  /** The key of the cluster DNS Service, or '' while the stage has no reason to show it. */
  readonly dns: string
  /** The API paths of the Ingresses and Gateways. */
  readonly entryPoints: readonly string[]
  /** The zone of each worker, or '' for none. */
  readonly zones: readonly (readonly [worker: string, zone: string])[]
  /**
   * The visible components of each master of a real cluster. Undefined in the simulator, where every
   * machine has all of its components.
   */
  readonly components?: { readonly [master: string]: readonly ComponentId[] } | undefined
}

type MachinesModel = Omit<StageModel, 'services' | 'dns' | 'entryPoints' | 'components'>

/** What the stage layout has to make room for, apart from machines and Services. */
interface LayoutNeeds {
  /** The number of pod rows that master cards need. */
  readonly masterLines: number
  readonly chains: readonly ChainOutline[]
  readonly hasWaitingReason: boolean
  readonly hasWorkerNotes: boolean
  readonly hasWorkerFoot: boolean
  readonly isCrowded: boolean
  readonly hasDisks: boolean
  readonly diskColumns: number
  readonly isSplit: boolean
}

export interface StageViews {
  readonly model: Derived<StageModel>
  readonly podIndex: PodIndexSource
  readonly cellAllocator: CellAllocator
  readonly needs: Derived<LayoutNeeds>
  readonly chains: Derived<readonly WorkloadChain[]>
  readonly disks: Derived<readonly DiskItem[]>
  readonly workers: Derived<ReadonlySet<string>>
  /** True if any of the user's pods requests CPU or memory, or if any worker is busy. */
  readonly hasMeters: Derived<boolean>
  readonly showsZones: Derived<boolean>
  /** The keys of the unscheduled pods, oldest first. */
  readonly waiting: Derived<readonly string[]>
  /** The namespaces that get a frame around their workloads in the row layout. */
  readonly frames: Derived<readonly string[]>
  headingRects(namespace: string, frame: Rect): readonly [subjectId: string, Rect][]
}

/**
 * Returns the subject for a key of the Service row. A key that starts with `/` is the API path of
 * an Ingress or Gateway.
 */
export const serviceRowSubject = (key: string): Subject =>
  key.startsWith('/') ? subjectOfPath(key) : { kind: 'service', key }

/** The minimum number of pods that fit in one row on a master card. */
const MASTER_ROW = 2
const MASTER_ROWS_MAX = 2
/** The row limit in a cluster without workers, such as minikube, where the masters run all pods and have more room. */
const LONE_MASTER_ROWS_MAX = 6

/**
 * Each session's stage views, with and without system pods. They hold the positions of the pods,
 * which must survive when the stage unmounts.
 */
const stageViewsOf = perSession(() => new Map<boolean, StageViews>())

/**
 * Returns the stage views of a session. They live as long as the session, so pods keep their cells
 * when the stage is mounted again.
 */
export function stageViews(session: Session, showSystem: boolean): StageViews {
  const ofSession = stageViewsOf(session)
  const views = ofSession.get(showSystem) ?? openViews(session, showSystem)
  ofSession.set(showSystem, views)
  return views
}

function openViews(session: Session, showSystem: boolean): StageViews {
  const { cluster, lab } = session
  const components = visibleComponents(session)
  const focus = stageFocusOf(session)
  const visible = (object: KubeObject) =>
    isInFocus(focus.get(), object) ?? (showSystem || !isSystemObject(object))
  const machines = machinesSource(session)
  const services = derive<readonly string[]>([cluster.services, focus], () =>
    cluster.services
      .all()
      .filter(visible)
      .sort(byAge)
      .map(keyOf)
      .filter((key) => key !== DNS_SERVICE),
  )
  const dns = shownDns(session, showSystem)
  const { ingresses, gateways } = cluster
  const entryPoints = derive<readonly string[]>([ingresses, gateways, focus], () =>
    [
      ...ingresses.all().map((object) => ({ object, path: entryPointPath('Ingress', object) })),
      ...gateways.all().map((object) => ({ object, path: entryPointPath('Gateway', object) })),
    ]
      .filter(({ object }) => visible(object))
      .sort((a, b) => byAge(a.object, b.object))
      .map(({ path }) => path),
  )
  const entries = entryCards(session, services)
  const model = derive<StageModel>(
    [machines, services, dns, entryPoints, entries, components],
    () => ({
      ...entries.get(),
      ...machines.get(),
      services: services.get(),
      dns: dns.get(),
      entryPoints: entryPoints.get(),
      components: components.get(),
    }),
  )
  const podIndex = podIndexSource(session, showSystem)
  const masterLines = derive<number>([model, podIndex], () => {
    const { locations } = podIndex.get()
    const counts = model.get().masters.map((id) => locations.get(id)?.pods.length ?? 0)
    const rowsMax = model.get().workers.length > 0 ? MASTER_ROWS_MAX : LONE_MASTER_ROWS_MAX
    return Math.min(rowsMax, Math.ceil(Math.max(0, ...counts) / MASTER_ROW))
  })
  const created = (key: string) => podIndex.get().pod(key)?.pod.metadata.creationTimestamp ?? ''
  const waiting = derive<readonly string[]>([podIndex], () => {
    const pods = podIndex.get().locations.get(WAITING)?.pods ?? []
    return pods.map(({ key }) => key).sort((a, b) => (created(a) < created(b) ? -1 : 1))
  })
  const diagnosis = diagnosisOf(session)
  const tables = Object.values(chainTables(cluster)).flat()
  const chains = derive<readonly WorkloadChain[]>([...tables, diagnosis, lazyKinds, focus], () => {
    const kinds = lazyKinds.get()
    const input = { cluster, diagnosis: diagnosis.get(), showSystem, focus: focus.get() }
    return kinds ? workloadChains({ ...input, kinds }) : []
  })
  const acted = actedWorkload(session, chains)
  const outlines = derive([chains, acted], () =>
    chains
      .get()
      .map((chain) => ({ ...outlineOf(chain), isActedOn: acted.get() === chain.root.key })),
  )
  const [hasRequests, hasLoad] = [ownRequests(session), workerLoad(session, machines)]
  const hasMeters = derive([hasRequests, hasLoad], () => hasRequests.get() || hasLoad.get())
  const hasWorkerFaults = workerFaults(session)
  const showsZones = zonesMatter(session)
  const hasLabels = derive([cluster.nodes], () =>
    cluster.nodes.all().some((node) => nodeMarks(node)[0]),
  )
  const { disks, workers, diskNeeds } = diskViews(session, machines, visible)
  const sources = [
    lab,
    diskNeeds,
    podIndex,
    masterLines,
    outlines,
    hasMeters,
    hasLabels,
    showsZones,
    hasWorkerFaults,
  ]
  const needs = derive<LayoutNeeds>(sources, () => ({
    masterLines: masterLines.get(),
    chains: outlines.get(),
    hasWaitingReason: podIndex.get().locations.get(WAITING)?.pods.some(hasReason) ?? false,
    hasWorkerNotes: hasWorkerFaults.get(),
    hasWorkerFoot: hasMeters.get() || hasLabels.get() || showsZones.get(),
    isCrowded: isCrowded(workers.get().size, podIndex.get().count),
    ...diskNeeds.get(),
    isSplit: lab.get()?.split !== undefined,
  }))
  const views = { model, podIndex, needs, chains, disks, workers, hasMeters, waiting }
  return {
    ...views,
    showsZones,
    frames: stageFramesOf(session, showSystem),
    headingRects: (namespace, frame) => headingRects(cluster, namespace, frame),
    cellAllocator: new CellAllocator(),
  }
}

/** Derives the key of the workload that the user has last changed with a click, or ''. */
function actedWorkload(
  session: Session,
  chains: Derived<readonly WorkloadChain[]>,
): Derived<string> {
  const history = undoHistoryStore(session)
  return derive<string>([history, chains], (before = '') => {
    const { subject } = history.getState().done ?? {}
    const chain = chains
      .get()
      .find(({ root }) => root.replicas && sameSubject(root.subject, subject))
    return chain?.root.key ?? before
  })
}

/** Derives the data of the Visitors card, and the cloud load balancers of visible Services, Ingresses and Gateways. */
function entryCards(session: Session, services: Derived<readonly string[]>) {
  const [visitors, { entryPoints }] = [visitorsOf(session), viewsOf(session)]
  const { horizontalPodAutoscalers } = session.cluster
  const sources = [session.lab, services, entryPoints, visitors, horizontalPodAutoscalers]
  return derive([...sources, visitorChoiceStore(session)], () => {
    const shown = session.lab
      .get()
      ?.provider?.balancers.filter(
        (balancer) =>
          services.get().includes(balancer.service) ||
          [...entryPoints.get().values()].some(({ address }) => hasAddress(balancer, address)),
      )
    const visit = shownStream(session) ?? nextVisit(session)
    const { address } =
      [...entryPoints.get().values()].find(({ urls }) =>
        urls.some((url) => visit?.url.includes(url.split('/')[0]!)),
      ) ?? {}
    const isVisited = (one: BalancerState) =>
      Number(hasAddress(one, address) || !!visit?.url.includes(one.ip))
    const cloudBalancers = shown
      ?.toSorted((a, b) => isVisited(b) - isVisited(a))
      .map(({ service }) => service)
    const hasSlider = horizontalPodAutoscalers.all().length > 0
    const areVisitorsOutside = visit?.from === 'internet'
    return {
      cloudBalancers,
      hasVisitors: visitors.get() !== undefined,
      areVisitorsOutside,
      hasSlider,
    }
  })
}

function visibleComponents(session: Session): Derived<StageModel['components']> {
  if (supports(session, 'xray')) return derive([], () => undefined)
  const { lab } = session
  const { components, holders } = viewsOf(session)
  return derive([lab, components, holders], () => {
    const masters = lab.get()?.machines.filter(({ role }) => role === 'master') ?? []
    const namesOn = (id: string) => reportedComponentsOn(session, id).map(({ name }) => name)
    return Object.fromEntries(masters.map(({ id }) => [id, namesOn(id)]))
  })
}

/** Derives whether a user's pod requests CPU or memory. False if the page can't list all pods and Nodes to sum them. */
function ownRequests(session: Session): Derived<boolean> {
  const { pods, access } = session.cluster
  return derive(
    [pods, access],
    () =>
      !blindSpotOf(session, PODS) &&
      !blindSpotOf(session, NODES) &&
      pods.all().some(isOwnPodWithRequests),
  )
}

/** With more workers and more pods per worker than these limits, a compact card could show its pods only as counts. */
const CROWDED_WORKERS = 30
const CROWDED_PODS_PER_WORKER = 20

function isCrowded(workers: number, pods: number): boolean {
  return workers > CROWDED_WORKERS && pods > workers * CROWDED_PODS_PER_WORKER
}

/** The maximum number of columns in the Service row for disks that aren't attached to a worker. */
const DISK_COLUMNS_MAX = 3

/** Derives the disks on the stage, and the room that they need. */
function diskViews(
  session: Session,
  machines: Derived<MachinesModel>,
  visible: (object: KubeObject) => boolean,
) {
  const all = lazyStorage<readonly DiskItem[]>(session, [], (kinds) => kinds.disksOf(session))
  const disks = derive([all, stageFocusOf(session)], () =>
    all.get().filter((one) => visible(one.object)),
  )
  const workers = deriveAsIs([machines], () => new Set(machines.get().workers))
  const diskNeeds = derive([disks, workers], () => {
    const unattached = disks.get().filter((disk) => !workerOf(disk, workers.get()))
    const diskColumns = Math.min(DISK_COLUMNS_MAX, unattached.length)
    return { hasDisks: disks.get().length > 0, diskColumns }
  })
  return { disks, workers, diskNeeds }
}

/** Returns whether the scheduler has rejected a pending pod, or a scheduling gate or claim holds it back. */
function hasReason({ view }: StagePod): boolean {
  return view.state === 'unscheduled' && (view.word !== 'Pending' || view.isBlocked === true)
}

function isOwnPodWithRequests({ metadata, spec }: Pod): boolean {
  if (isSystemNamespace(metadata.namespace)) return false
  return [spec, ...spec.containers].some(({ resources }) => {
    return resources?.requests?.cpu !== undefined || resources?.requests?.memory !== undefined
  })
}

/** Derives whether any worker is off, has a network fault, isn't Ready, or is cordoned or tainted by the user. */
function workerFaults(session: Session): Derived<boolean> {
  const { lab, cluster } = session
  const { nodeReady } = viewsOf(session)
  const hasFault = ({ id, role, runsWorkloads, power, links }: MachineState) =>
    (role === 'worker' || runsWorkloads === true) &&
    ((power !== 'on' && power !== 'unknown') ||
      links.length > 0 ||
      nodeReady.get()[id] !== 'True' ||
      barriersOf(cluster.nodes.get(id)).length > 0)
  return derive([lab, cluster.nodes], () => lab.get()?.machines.some(hasFault) ?? false)
}

type CardMachine = Pick<MachineState, 'id' | 'role' | 'zone' | 'runsWorkloads'>

/** Derives the machines' ids by role. A Node object whose machine doesn't exist is listed as a worker. */
function machinesSource(session: Session): Derived<MachinesModel> {
  const { lab, cluster } = session
  const orphans = orphanNodesOf(session)
  const asWorker = (id: string): CardMachine => {
    const labels = cluster.nodes.get(id)?.metadata.labels
    return { id, role: 'worker', zone: labels?.['topology.kubernetes.io/zone'] }
  }
  return derive([lab, orphans], (before) => {
    const all = [...(lab.get()?.machines ?? []), ...orphans.get().map(asWorker)]
    if (lab.get()?.isInferred) return machinesOf(all)
    if (before && sameMachines(before, all)) return before
    const workerMasters = all.filter((m) => m.runsWorkloads).map((m) => m.id)
    return { ...machinesOf(all), ...(workerMasters[0] && { workerMasters }) }
  })
}

/** A master that runs workloads needs a worker's card, which has room for many pods. */
const cardRoleOf = ({ role, runsWorkloads }: CardMachine): MachineRole =>
  runsWorkloads ? 'worker' : role

function machinesOf(machines: readonly CardMachine[]): MachinesModel {
  const ids = (role: MachineRole) =>
    machines
      .filter((m) => cardRoleOf(m) === role)
      .map((m) => m.id)
      .sort(compareNaturally)
  return {
    clients: ids('client').length > 0 ? ids('client').slice(0, 1) : ['client'],
    balancers: ids('load-balancer'),
    masters: ids('master'),
    etcd: ids('etcd'),
    workers: ids('worker'),
    zones: machines
      .filter((m) => cardRoleOf(m) === 'worker')
      .map((m) => [m.id, m.zone ?? ''] as const),
  }
}

/**
 * Returns whether the set of machines is unchanged. The lab publishes the machines ten times a
 * second, but they are rarely added or removed.
 */
function sameMachines(
  { balancers, masters, etcd, workers }: MachinesModel,
  machines: readonly CardMachine[],
): boolean {
  const previousIds = new Set([...balancers, ...masters, ...etcd, ...workers])
  const current = machines.filter((m) => m.role !== 'client')
  return current.length === previousIds.size && current.every((m) => previousIds.has(m.id))
}

/** `default/kubernetes` counts as a system Service, although it is in `default`. */
function isSystemObject(object: KubeObject): boolean {
  const isApiService = object.kind === 'Service' && keyOf(object) === 'default/kubernetes'
  return isApiService || isSystemNamespace(object.metadata.namespace)
}
