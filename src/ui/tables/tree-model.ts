import type { Pod } from '#engine/api/generated/core-v1'
import { controllerOf, type KubeObject, keyOf } from '#engine/api/object'
import { NAMESPACES, NODES, PODS, SERVICES } from '#engine/api/resources'
import { managedOf } from '#engine/lab/spec/spec'
import type { MachineState } from '#engine/lab/state'
import { formatCount } from '../base/words'
import { objectMatcher, podMatcher } from '../kinds/cluster/matcher'
import { managerName } from '../kinds/cluster/provider'
import { shownMachineView, shownPodView } from '../kinds/cluster/symptoms'
import { reportedComponentsOn, viewsOf } from '../kinds/cluster/views'
import { blindSpotOf } from '../kinds/cluster/visibility'
import { type ComponentView, componentViews, localComponents } from '../kinds/machine/components'
import { quorumText } from '../kinds/machine/etcd'
import type { MachineView } from '../kinds/machine/state'
import { isSystemNamespace } from '../kinds/objects/system-namespaces'
import { containerViews } from '../kinds/pod/container-view'
import { podView } from '../kinds/pod/state'
import { portsText } from '../kinds/service/endpoints'
import type { Mark } from '../marks/mark'
import { supports } from '../session/capabilities'
import { namespaceNames } from '../session/objects/namespace-names'
import { customKindFor, subjectOf } from '../session/objects/object-path'
import type { Session } from '../session/owners/session'
import type { Subject } from '../session/subject'
import { spoilersOf } from '../session/teaching/spoilers'
import { blindSpotWord, TABLE_KINDS } from './blind-spots'
import {
  componentMark,
  containerMark,
  etcdMark,
  nodeMark,
  podMark,
  powerMark,
  ROLES,
} from './marks-of'
import { endpointsMark, isShown, type TableOptions } from './rows'
import { markOf, workloadsOf } from './workloads'

/** One row of the tree, with its children. */
export interface Branch {
  readonly id: string
  readonly title: string
  /** Secondary text of a tree row, shown after its title and status marks. */
  readonly detail?: string
  readonly marks?: readonly Mark[]
  readonly subject?: Subject
  /** The number of items under this branch, even while it is collapsed; 0 for a leaf. */
  readonly size: number
  /** The child rows. Empty while the branch is collapsed. */
  readonly children: readonly Branch[]
}

type BuildChildren = () => readonly Branch[]

/**
 * Builds the children of expanded branches only, so that a collapsed tree is cheap for a cluster of
 * any size.
 */
class TreeBuilder {
  readonly #expanded: ReadonlySet<string>

  constructor(expanded: ReadonlySet<string>) {
    this.#expanded = expanded
  }

  branch(row: Omit<Branch, 'children'>, buildChildren: BuildChildren = () => []): Branch {
    const open = row.size > 0 && this.#expanded.has(row.id)
    return { ...row, children: open ? buildChildren() : [] }
  }

  /**
   * Builds the rows of a list, split into collapsible pages if it is long. Every row has a
   * rendering cost, even off screen.
   */
  paginate<T>(id: string, all: readonly T[], buildRow: (one: T) => Branch): readonly Branch[] {
    if (all.length <= PAGE_SIZE) return all.map(buildRow)
    return Array.from({ length: Math.ceil(all.length / PAGE_SIZE) }, (_, index) => {
      const from = index * PAGE_SIZE
      const page = all.slice(from, from + PAGE_SIZE)
      const title = `${from + 1} to ${from + page.length}`
      return this.branch({ id: `${id}>${from}`, title, size: page.length }, () =>
        page.map(buildRow),
      )
    })
  }
}

const PAGE_SIZE = 200

/**
 * Builds the tree's top-level branches: control plane, workers by zone, namespaces and Services.
 */
export function treeOf(
  session: Session,
  options: TableOptions,
  expanded: ReadonlySet<string>,
): readonly Branch[] {
  const tree = new TreeBuilder(expanded)
  return [
    controlPlane(session, options, tree),
    workers(session, options, tree),
    namespaces(session, options, tree),
    services(session, options, tree),
  ]
}

function controlPlane(session: Session, options: TableOptions, tree: TreeBuilder): Branch {
  const { areMastersHidden } = options
  const all = (session.lab.get()?.machines ?? []).filter((m) => m.role !== 'worker')
  const machines = areMastersHidden ? all.filter((m) => m.role !== 'master') : all
  const masters = machines.filter((m) => m.role === 'master').length
  return tree.branch(
    {
      id: 'control-plane',
      title: 'Control plane',
      detail: areMastersHidden
        ? `run by ${managerName(managedOf(session.spec))}`
        : mastersText(session, masters),
      size: machines.length,
    },
    () => machines.map((machine) => master(session, options, { machine, tree })),
  )
}

function mastersText(session: Session, masters: number): string {
  const count = formatCount(masters, 'master')
  // The API doesn't report etcd's members, so a real cluster's quorum is unknown.
  if (!supports(session, 'xray')) return masters > 0 ? count : 'no visible Nodes'
  const members = externalEtcdCount(session)
  return members > 0
    ? `${count}, ${quorumText(spoilersOf(session.page), members, 'etcd member')}`
    : quorumText(spoilersOf(session.page), masters)
}

function machineMarks(view: MachineView): Mark[] {
  const readyMark = nodeMark(view)
  return [
    ...(view.physical === 'unknown' ? [] : [powerMark(view)]),
    ...(readyMark ? [readyMark] : []),
  ]
}

/** Formats the number of pods that the page has, of a namespace or else of any. */
function podCountText(session: Session, count: number, namespace?: string): string {
  const blindSpot = blindSpotWord(session, PODS, namespace)
  if (!blindSpot) return formatCount(count, 'pod')
  return count > 0 ? formatCount(count, 'visible pod') : `pods ${blindSpot}`
}

/** Returns the number of external etcd machines; 0 if etcd runs on the masters. */
function externalEtcdCount({ lab }: Session): number {
  return lab.get()?.machines.filter(({ role }) => role === 'etcd').length ?? 0
}

function master(session: Session, options: TableOptions, { machine, tree }: WorkerContext): Branch {
  const lab = session.lab.get()!
  const view = shownMachineView(
    spoilersOf(session.page),
    machine,
    session.cluster.nodes.get(machine.id),
    lab.machines,
  )
  const member = lab.etcd.find((m) => m.machine === machine.id)
  const marks = machineMarks(view)
  const views = machine.role === 'master' ? componentsOn(session, machine) : []
  const hosted = machine.runsWorkloads && viewsOf(session).podsByNode.get().get(machine.id)
  const pods = shownPods(session, options, hosted ?? [])
  if (member) marks.push({ ...etcdMark(member.role, member.term) })
  return tree.branch(
    {
      id: `machine:${machine.id}`,
      title: machine.id,
      detail: view.disagreement?.sentence ?? ROLES[machine.role],
      marks,
      subject: { kind: 'machine', key: machine.id },
      size: views.length + pods.length,
    },
    () => [
      ...components(session, machine, views),
      ...pods.map((pod) => podBranch(session, { pod, tree, parentId: machine.id })),
    ],
  )
}

function componentsOn(session: Session, machine: MachineState): readonly ComponentView[] {
  if (!supports(session, 'xray')) return reportedComponentsOn(session, machine.id)
  const pods = viewsOf(session).components.get().get(machine.id) ?? {}
  const leaders = {
    holders: viewsOf(session).holders.get(),
    acting: viewsOf(session).acting.get(),
  }
  const views = componentViews(machine, pods, leaders)
  return localComponents(views, externalEtcdCount(session) === 0)
}

function components(
  session: Session,
  machine: MachineState,
  views: readonly ComponentView[],
): readonly Branch[] {
  const pods = viewsOf(session).components.get().get(machine.id) ?? {}
  return views.map((view) => {
    const pod = pods[view.name]
    return {
      id: `component:${machine.id}/${view.name}`,
      title: view.name,
      detail: view.sentence,
      marks: [componentMark(view)],
      subject: pod
        ? { kind: 'pod', key: keyOf(pod) }
        : ({ kind: 'machine', key: machine.id } as const),
      size: 0,
      children: [],
    }
  })
}

function workers(session: Session, options: TableOptions, tree: TreeBuilder): Branch {
  const machines = (session.lab.get()?.machines ?? []).filter((m) => m.role === 'worker')
  const zones = [...new Set(machines.map((m) => m.zone ?? ''))].sort()
  const branch = (machine: MachineState) => worker(session, options, { machine, tree })
  if (zones.length < 2) {
    const row = {
      id: 'workers',
      title: 'Workers',
      detail: blindSpotOf(session, NODES),
      size: machines.length,
    }
    return tree.branch(row, () => tree.paginate('workers', machines, branch))
  }
  return tree.branch({ id: 'workers', title: 'Workers by zone', size: zones.length }, () =>
    zones.map((zone) => {
      const zoneMachines = machines.filter((m) => (m.zone ?? '') === zone)
      const title = zone === '' ? 'No zone' : `Zone ${zone}`
      const detail = formatCount(zoneMachines.length, 'worker')
      return tree.branch({ id: `zone:${zone}`, title, detail, size: zoneMachines.length }, () =>
        tree.paginate(`zone:${zone}`, zoneMachines, branch),
      )
    }),
  )
}

interface WorkerContext {
  readonly machine: MachineState
  readonly tree: TreeBuilder
}

function worker(session: Session, options: TableOptions, { machine, tree }: WorkerContext): Branch {
  const machines = session.lab.get()?.machines ?? []
  const view = shownMachineView(
    spoilersOf(session.page),
    machine,
    session.cluster.nodes.get(machine.id),
    machines,
  )
  const pods = shownPods(session, options, viewsOf(session).podsByNode.get().get(machine.id) ?? [])
  return tree.branch(
    {
      id: `machine:${machine.id}`,
      title: machine.id,
      detail: view.disagreement?.sentence ?? podCountText(session, pods.length),
      marks: machineMarks(view),
      subject: { kind: 'machine', key: machine.id },
      size: pods.length,
    },
    () => pods.map((pod) => podBranch(session, { pod, tree, parentId: machine.id })),
  )
}

function shownPods(session: Session, options: TableOptions, pods: readonly Pod[]): readonly Pod[] {
  const matches = podMatcher(options.filter)
  const nodeReady = viewsOf(session).nodeReady.get()
  return pods.filter((pod) => {
    if (!isShown(pod, options)) return false
    return matches(pod, podView(pod, { nodeReady: nodeReady[pod.spec?.nodeName ?? ''] }))
  })
}

interface PodContext {
  readonly pod: Pod
  readonly tree: TreeBuilder
  /**
   * The parent's ID, which prefixes the row's ID, because a pod appears in several places in the
   * tree.
   */
  readonly parentId: string
}

function podBranch(session: Session, { pod, tree, parentId }: PodContext): Branch {
  const key = keyOf(pod)
  const nodeReady = viewsOf(session).nodeReady.get()[pod.spec?.nodeName ?? '']
  const view = shownPodView(spoilersOf(session.page), pod, { nodeReady })
  const { containers = [], initContainers = [], ephemeralContainers = [] } = pod.spec ?? {}
  return tree.branch(
    {
      id: `${parentId}>pod:${key}`,
      title: pod.metadata.name,
      detail: pod.spec?.nodeName ? `on ${pod.spec.nodeName}` : view.sentence,
      marks: [podMark(view)],
      subject: { kind: 'pod', key },
      size: containers.length + initContainers.length + ephemeralContainers.length,
    },
    () =>
      containerViews(pod).map((view) => ({
        id: `${parentId}>pod:${key}>${view.container.name}`,
        title: view.container.name,
        detail: `${view.container.image}, ${formatCount(view.restarts, 'restart')}`,
        marks: [containerMark(view)],
        subject: { kind: 'pod', key },
        size: 0,
        children: [],
      })),
  )
}

function namespaces(session: Session, options: TableOptions, tree: TreeBuilder): Branch {
  const filterNamespaces = new Set(options.filter.namespaces)
  const shown = namespaceNames(session.cluster)
    .get()
    .filter((name) => options.showSystem || !isSystemNamespace(name))
    .filter((name) => filterNamespaces.size === 0 || filterNamespaces.has(name))
  return tree.branch(
    {
      id: 'namespaces',
      title: 'Namespaces',
      detail: blindSpotOf(session, PODS) ?? blindSpotOf(session, NAMESPACES),
      size: shown.length,
    },
    () => {
      const groups = groupPods(session, options)
      return shown.map((name) => namespaceBranch(session, options, { name, groups, tree }))
    },
  )
}

/**
 * Groups the shown pods by their top-level workload, as `kind namespace/name`. Bare and static pods
 * are grouped by namespace.
 */
function groupPods(session: Session, options: TableOptions): ReadonlyMap<string, readonly Pod[]> {
  const groups = new Map<string, Pod[]>()
  for (const pod of shownPods(session, options, session.cluster.pods.all())) {
    const id = topOwner(session, pod)
    const group = groups.get(id)
    if (group) group.push(pod)
    else groups.set(id, [pod])
  }
  return groups
}

function topOwner({ cluster }: Session, pod: Pod): string {
  const { namespace = '' } = pod.metadata
  let owner = controllerOf(pod)
  if (owner?.kind === 'ReplicaSet') {
    const set = cluster.replicaSets.get(`${namespace}/${owner.name}`)
    owner = (set && controllerOf(set)) ?? owner
  } else if (owner?.kind === 'Job') {
    const job = cluster.jobs.get(`${namespace}/${owner.name}`)
    owner = (job && controllerOf(job)) ?? owner
  }
  return owner && owner.kind !== 'Node' ? `${owner.kind} ${namespace}/${owner.name}` : namespace
}

interface NamespaceContext {
  readonly name: string
  readonly groups: ReadonlyMap<string, readonly Pod[]>
  readonly tree: TreeBuilder
}

function namespaceBranch(
  session: Session,
  options: TableOptions,
  context: NamespaceContext,
): Branch {
  const { name, groups, tree } = context
  const matches = objectMatcher(options.filter)
  const isInside = ({ metadata }: KubeObject) => metadata.namespace === name
  const epochMs = session.lab.get()?.epochMs ?? 0
  const custom = session.cluster.customObjects
    .all()
    .filter(isInside)
    .map((object) => {
      return { object, kind: object.kind ?? '', mark: markOf(object, epochMs) }
    })
  const allOwners = [...custom, ...workloadsOf(session)].filter(({ object }) => isInside(object))
  const owners = allOwners.filter(({ object, kind }) => matches(object, kind))
  const ownerIds = new Set(allOwners.map(({ object, kind }) => `${kind} ${keyOf(object)}`))
  // The pods of an owner that the page doesn't have are listed like bare pods.
  const bare = [...groups].flatMap(([id, pods]) =>
    !ownerIds.has(id) && isInside(pods[0]!) ? pods : [],
  )
  const size = owners.length + bare.length
  const blindSpot = [PODS, ...TABLE_KINDS.workloads]
    .map((kind) => blindSpotWord(session, kind, name))
    .find(Boolean)
  const detail = size === 0 ? (blindSpot ?? 'empty') : undefined
  return tree.branch({ id: `namespace:${name}`, title: name, detail, size }, () => [
    ...owners.map(({ object, kind, mark }) => {
      const id = `${kind} ${keyOf(object)}`
      const pods = groups.get(id) ?? []
      return tree.branch(
        {
          id,
          title: object.metadata.name,
          detail: customKindFor(object)
            ? kind
            : `${kind}, ${podCountText(session, pods.length, name)}`,
          marks: [mark],
          subject: subjectOf(object),
          size: pods.length,
        },
        () => tree.paginate(id, pods, (pod) => podBranch(session, { pod, tree, parentId: id })),
      )
    }),
    ...bare.map((pod) => podBranch(session, { pod, tree, parentId: `namespace:${name}` })),
  ])
}

function services(session: Session, options: TableOptions, tree: TreeBuilder): Branch {
  const matches = objectMatcher(options.filter)
  const shown = session.cluster.services
    .all()
    .filter((service) => isShown(service, options) && matches(service, 'Service'))
  const endpoints = viewsOf(session).endpoints.get()
  return tree.branch(
    {
      id: 'services',
      title: 'Services',
      detail: blindSpotOf(session, SERVICES),
      size: shown.length,
    },
    () =>
      tree.paginate('services', shown, (service) => {
        const key = keyOf(service)
        const serviceEndpoints = endpoints.get(key) ?? []
        return tree.branch(
          {
            id: `service:${key}`,
            title: service.metadata.name,
            detail: `${service.metadata.namespace}, ${portsText(service) || 'no ports'}`,
            marks: [endpointsMark(session, service)],
            subject: { kind: 'service', key },
            size: serviceEndpoints.length,
          },
          () =>
            serviceEndpoints.map(({ pod, address, node, ready: isReady }) => ({
              id: `service:${key}>${pod || address}`,
              title: pod ? (pod.split('/')[1] ?? pod) : address,
              detail: node ? `${address} on ${node}` : address,
              marks: [
                isReady
                  ? { sign: 'check', tone: 'green', word: 'ready' }
                  : { sign: 'minus', tone: 'grey', word: 'not ready' },
              ],
              subject: pod ? { kind: 'pod', key: pod } : { kind: 'service', key },
              size: 0,
              children: [],
            })),
        )
      }),
  )
}
