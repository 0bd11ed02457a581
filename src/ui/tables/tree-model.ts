import type { Pod } from '../../api/generated/core-v1'
import { controllerOf, type KubeObject, keyOf } from '../../api/object'
import { managedOf } from '../../lab/spec'
import type { MachineState } from '../../lab/state'
import { formatCount } from '../base/words'
import { viewsOf } from '../kinds/cluster/views'
import { componentViews, localComponents } from '../kinds/machine/components'
import { quorumText } from '../kinds/machine/etcd'
import { machineView } from '../kinds/machine/state'
import { objectMatcher, podMatcher } from '../kinds/matcher'
import { containerViews } from '../kinds/pod/container-view'
import { podView } from '../kinds/pod/state'
import { managerName } from '../kinds/provider'
import { endpointsText, portsText } from '../kinds/service/endpoints'
import { isSystemNamespace } from '../kinds/system-namespaces'
import type { Mark } from '../marks/mark'
import { subjectOf } from '../session/object-path'
import type { Session } from '../session/session'
import type { Subject } from '../session/ui-state'
import {
  componentMark,
  containerMark,
  etcdMark,
  nodeMark,
  podMark,
  powerMark,
  ROLES,
} from './marks-of'
import { type Choice, isShown } from './rows'
import { workloadsOf } from './workloads'

/** One row of the tree, with its children. */
export interface Branch {
  readonly id: string
  readonly title: string
  /** Secondary text, shown after the title and the marks. */
  readonly detail?: string
  readonly marks?: readonly Mark[]
  readonly subject?: Subject
  /** The number of items under this branch, even while it is collapsed; 0 for a leaf. */
  readonly size: number
  /** The child rows. Empty while the branch is collapsed. */
  readonly children: readonly Branch[]
}

type Grow = () => readonly Branch[]

/**
 * Builds the children of expanded branches only, so that a collapsed tree is cheap for a cluster of
 * any size.
 */
class Gardener {
  readonly #expanded: ReadonlySet<string>

  constructor(expanded: ReadonlySet<string>) {
    this.#expanded = expanded
  }

  branch(line: Omit<Branch, 'children'>, grow: Grow = () => []): Branch {
    const open = line.size > 0 && this.#expanded.has(line.id)
    return { ...line, children: open ? grow() : [] }
  }

  /**
   * Builds the rows of a list, split into collapsible pages if it is long. Every row has a
   * rendering cost, even off screen.
   */
  inParts<T>(id: string, all: readonly T[], grow: (one: T) => Branch): readonly Branch[] {
    if (all.length <= PART) return all.map(grow)
    return Array.from({ length: Math.ceil(all.length / PART) }, (_, index) => {
      const from = index * PART
      const part = all.slice(from, from + PART)
      const title = `${from + 1} to ${from + part.length}`
      return this.branch({ id: `${id}>${from}`, title, size: part.length }, () => part.map(grow))
    })
  }
}

const PART = 200

/**
 * Builds the tree's top-level branches: control plane, workers by zone, namespaces and Services.
 */
export function treeOf(
  session: Session,
  choice: Choice,
  expanded: ReadonlySet<string>,
): readonly Branch[] {
  const tree = new Gardener(expanded)
  return [
    controlPlane(session, choice, tree),
    workers(session, choice, tree),
    namespaces(session, choice, tree),
    services(session, choice, tree),
  ]
}

function controlPlane(session: Session, { areMastersHidden }: Choice, tree: Gardener): Branch {
  const all = (session.lab.get()?.machines ?? []).filter((m) => m.role !== 'worker')
  const machines = areMastersHidden ? all.filter((m) => m.role !== 'master') : all
  const masters = machines.filter((m) => m.role === 'master').length
  const members = etcdApart(session)
  const apart = members > 0 ? `, ${quorumText(members, 'etcd member')}` : ''
  return tree.branch(
    {
      id: 'control-plane',
      title: 'Control plane',
      detail: areMastersHidden
        ? `run by ${managerName(managedOf(session.spec))}`
        : apart
          ? `${formatCount(masters, 'master')}${apart}`
          : quorumText(masters),
      size: machines.length,
    },
    () => machines.map((machine) => master(session, machine, tree)),
  )
}

/** Returns the number of external etcd machines; 0 if etcd runs on the masters. */
function etcdApart({ lab }: Session): number {
  return lab.get()?.machines.filter(({ role }) => role === 'etcd').length ?? 0
}

function master(session: Session, machine: MachineState, tree: Gardener): Branch {
  const lab = session.lab.get()!
  const view = machineView(machine, session.cluster.nodes.get(machine.id), lab.machines)
  const member = lab.etcd.find((m) => m.machine === machine.id)
  const says = nodeMark(view)
  const marks = [powerMark(view), ...(says ? [says] : [])]
  if (member) marks.push({ ...etcdMark(member.role, member.term) })
  return tree.branch(
    {
      id: `machine:${machine.id}`,
      title: machine.id,
      detail: view.disagreement?.sentence ?? ROLES[machine.role],
      marks,
      subject: { kind: 'machine', key: machine.id },
      size: machine.role === 'master' ? (etcdApart(session) > 0 ? 3 : 4) : 0,
    },
    () => components(session, machine),
  )
}

function components(session: Session, machine: MachineState): readonly Branch[] {
  const pods = viewsOf(session).components.get().get(machine.id) ?? {}
  const leaders = {
    holders: viewsOf(session).holders.get(),
    acting: viewsOf(session).acting.get(),
  }
  const views = componentViews(machine, pods, leaders)
  return localComponents(views, etcdApart(session) === 0).map((view) => {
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

function workers(session: Session, choice: Choice, tree: Gardener): Branch {
  const machines = (session.lab.get()?.machines ?? []).filter((m) => m.role === 'worker')
  const zones = [...new Set(machines.map((m) => m.zone ?? ''))].sort()
  const branch = (machine: MachineState) => worker(session, choice, { machine, tree })
  if (zones.length < 2) {
    const line = { id: 'workers', title: 'Workers', size: machines.length }
    return tree.branch(line, () => tree.inParts('workers', machines, branch))
  }
  return tree.branch({ id: 'workers', title: 'Workers by zone', size: zones.length }, () =>
    zones.map((zone) => {
      const inside = machines.filter((m) => (m.zone ?? '') === zone)
      const title = zone === '' ? 'No zone' : `Zone ${zone}`
      const detail = formatCount(inside.length, 'worker')
      return tree.branch({ id: `zone:${zone}`, title, detail, size: inside.length }, () =>
        tree.inParts(`zone:${zone}`, inside, branch),
      )
    }),
  )
}

interface WorkerParts {
  readonly machine: MachineState
  readonly tree: Gardener
}

function worker(session: Session, choice: Choice, { machine, tree }: WorkerParts): Branch {
  const machines = session.lab.get()?.machines ?? []
  const view = machineView(machine, session.cluster.nodes.get(machine.id), machines)
  const says = nodeMark(view)
  const pods = shownPods(session, choice, viewsOf(session).podsByNode.get().get(machine.id) ?? [])
  return tree.branch(
    {
      id: `machine:${machine.id}`,
      title: machine.id,
      detail: view.disagreement?.sentence ?? formatCount(pods.length, 'pod'),
      marks: [powerMark(view), ...(says ? [says] : [])],
      subject: { kind: 'machine', key: machine.id },
      size: pods.length,
    },
    () => pods.map((pod) => podBranch(session, { pod, tree, under: machine.id })),
  )
}

function shownPods(session: Session, choice: Choice, pods: readonly Pod[]): readonly Pod[] {
  const matches = podMatcher(choice.filter)
  const nodeReady = viewsOf(session).nodeReady.get()
  return pods.filter((pod) => {
    if (!isShown(pod, choice)) return false
    return matches(pod, podView(pod, { nodeReady: nodeReady[pod.spec?.nodeName ?? ''] }))
  })
}

interface PodParts {
  readonly pod: Pod
  readonly tree: Gardener
  /**
   * The parent's ID, which prefixes the row's ID, because a pod appears in several places in the
   * tree.
   */
  readonly under: string
}

function podBranch(session: Session, { pod, tree, under }: PodParts): Branch {
  const key = keyOf(pod)
  const nodeReady = viewsOf(session).nodeReady.get()[pod.spec?.nodeName ?? '']
  const view = podView(pod, { nodeReady })
  const { containers = [], initContainers = [], ephemeralContainers = [] } = pod.spec ?? {}
  return tree.branch(
    {
      id: `${under}>pod:${key}`,
      title: pod.metadata.name,
      detail: pod.spec?.nodeName ? `on ${pod.spec.nodeName}` : view.sentence,
      marks: [podMark(view)],
      subject: { kind: 'pod', key },
      size: containers.length + initContainers.length + ephemeralContainers.length,
    },
    () =>
      containerViews(pod).map((one) => ({
        id: `${under}>pod:${key}>${one.container.name}`,
        title: one.container.name,
        detail: `${one.container.image}, ${formatCount(one.restarts, 'restart')}`,
        marks: [containerMark(one)],
        subject: { kind: 'pod', key },
        size: 0,
        children: [],
      })),
  )
}

function namespaces(session: Session, choice: Choice, tree: Gardener): Branch {
  const wanted = new Set(choice.filter.namespaces)
  const shown = session.cluster.namespaces
    .all()
    .map(({ metadata }) => metadata.name)
    .filter((name) => choice.showSystem || !isSystemNamespace(name))
    .filter((name) => wanted.size === 0 || wanted.has(name))
  return tree.branch({ id: 'namespaces', title: 'Namespaces', size: shown.length }, () => {
    const groups = groupPods(session, choice)
    return shown.map((name) => namespaceBranch(session, choice, { name, groups, tree }))
  })
}

/**
 * Groups the shown pods by their top-level workload, as `kind namespace/name`. Bare and static pods
 * are grouped by namespace.
 */
function groupPods(session: Session, choice: Choice): ReadonlyMap<string, readonly Pod[]> {
  const groups = new Map<string, Pod[]>()
  for (const pod of shownPods(session, choice, session.cluster.pods.all())) {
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

interface NamespaceParts {
  readonly name: string
  readonly groups: ReadonlyMap<string, readonly Pod[]>
  readonly tree: Gardener
}

function namespaceBranch(session: Session, choice: Choice, parts: NamespaceParts): Branch {
  const { name, groups, tree } = parts
  const matches = objectMatcher(choice.filter)
  const isInside = ({ metadata }: KubeObject) => metadata.namespace === name
  const owners = workloadsOf(session).filter(
    ({ object, kind }) => isInside(object) && matches(object, kind),
  )
  const bare = groups.get(name) ?? []
  const size = owners.length + bare.length
  const detail = size === 0 ? 'empty' : undefined
  return tree.branch({ id: `namespace:${name}`, title: name, detail, size }, () => [
    ...owners.map(({ object, kind, mark }) => {
      const id = `${kind} ${keyOf(object)}`
      const pods = groups.get(id) ?? []
      return tree.branch(
        {
          id,
          title: object.metadata.name,
          detail: `${kind}, ${formatCount(pods.length, 'pod')}`,
          marks: [mark],
          subject: subjectOf(object),
          size: pods.length,
        },
        () => tree.inParts(id, pods, (pod) => podBranch(session, { pod, tree, under: id })),
      )
    }),
    ...bare.map((pod) => podBranch(session, { pod, tree, under: `namespace:${name}` })),
  ])
}

function services(session: Session, choice: Choice, tree: Gardener): Branch {
  const matches = objectMatcher(choice.filter)
  const shown = session.cluster.services
    .all()
    .filter((service) => isShown(service, choice) && matches(service, 'Service'))
  const endpoints = viewsOf(session).endpoints.get()
  return tree.branch({ id: 'services', title: 'Services', size: shown.length }, () =>
    tree.inParts('services', shown, (service) => {
      const key = keyOf(service)
      const reached = endpoints.get(key) ?? []
      const ready = reached.some((endpoint) => endpoint.ready)
      const mark: Mark = ready
        ? { sign: 'check', tone: 'green', word: endpointsText(reached) }
        : { sign: 'alert', tone: 'amber', word: endpointsText(reached) }
      return tree.branch(
        {
          id: `service:${key}`,
          title: service.metadata.name,
          detail: `${service.metadata.namespace}, ${portsText(service) || 'no ports'}`,
          marks: [mark],
          subject: { kind: 'service', key },
          size: reached.length,
        },
        () =>
          reached.map(({ pod, address, node, ready: isReady }) => ({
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
