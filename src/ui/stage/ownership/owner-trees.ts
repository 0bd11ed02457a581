import type { DaemonSet, Deployment, ReplicaSet, StatefulSet } from '../../../api/generated/apps-v1'
import type { CronJob, Job } from '../../../api/generated/batch-v1'
import type { Pod, Service } from '../../../api/generated/core-v1'
import type { OwnerReference } from '../../../api/generated/meta-v1'
import { controllerOf, type KubeObject, keyOf } from '../../../api/object'
import { compareText } from '../../../std/go-text'
import { pluralize } from '../../base/words'
import { kindOf } from '../../kinds/built-in-kinds'
import { createdAt } from '../../kinds/created-at'
import { BY_SEVERITY, type PodState } from '../../kinds/pod/state'
import { revisionOf } from '../../kinds/revisions'
import { groupKindOf, pathOfReference, subjectOfPath } from '../../session/object-path'
import { dependentCard, type OwnerCard, ownerCard } from './owner-cards'

/** The pods of one owner. They are either listed in `pods` or counted in `stacks`, never both. */
export interface PodGroup {
  /** The owner's API path, or a synthetic id for pods without an owner. */
  readonly id: string
  /** The number of the owner's pods, including those that the filter hides. */
  readonly total: number
  /** The keys of the pods that match the filter. Empty while the group is stacked. */
  readonly pods: readonly string[]
  readonly stacks: readonly PodStack[]
  /**
   * True if the group has enough pods to be stacked, so that the user can expand and collapse it.
   */
  readonly stackable: boolean
  /** The number of pods that the filter hides. */
  readonly hidden: number
}

export interface PodStack {
  readonly state: PodState
  readonly count: number
}

export interface Branch {
  /**
   * The ReplicaSet or Job between the root and the pods. Undefined if the root owns the pods
   * directly.
   */
  readonly card?: OwnerCard
  readonly group: PodGroup
  /** True for a custom resource's dependent that never owns pods directly, such as a Service. */
  readonly isLeaf?: boolean
}

export interface SelectedBy {
  /** The Service, as `namespace/name`. */
  readonly service: string
  /** The number of the tree's pods that the Service selects. */
  readonly pods: number
}

export interface OwnerTree {
  readonly id: string
  readonly root: OwnerCard
  /** The branches of the ownership tree, such as a Deployment's ReplicaSets, newest first. */
  readonly branches: readonly Branch[]
  /**
   * Older ReplicaSets without pods, newest first. They also appear in `branches` once the user
   * expands them.
   */
  readonly older: readonly OwnerCard[]
  readonly services: readonly SelectedBy[]
  /** All pods of the tree, counted by state, with the most severe state first. */
  readonly pods: readonly PodStack[]
}

/**
 * The input of `ownerTrees`: all owners and owned objects from the API, each list sorted by key.
 */
export interface OwnerInput {
  readonly deployments: readonly Deployment[]
  readonly replicaSets: readonly ReplicaSet[]
  readonly statefulSets: readonly StatefulSet[]
  readonly daemonSets: readonly DaemonSet[]
  readonly jobs: readonly Job[]
  readonly cronJobs: readonly CronJob[]
  readonly pods: readonly Pod[]
  readonly services: readonly Service[]
  readonly customObjects?: readonly KubeObject[]
  /** Returns an object's direct dependents, of any kind. */
  dependentsOf?(owner: KubeObject): readonly KubeObject[]
  readonly epochMs: number
  stateOf(pod: Pod): PodState
  /**
   * Predicates for the pods and objects that match the user's filter. Undefined if no filter is
   * set.
   */
  readonly matcher?: {
    pod(pod: Pod): boolean
    object(object: KubeObject, kind: string): boolean
  }
  /** The ids of the groups that the user has toggled from their default, collapsed state. */
  readonly toggled: ReadonlySet<string>
}

const POD_OWNERS = ['apps/StatefulSet', 'apps/DaemonSet', 'apps/ReplicaSet', 'batch/Job']

/** An owner with more pods than this shows counts by state instead of individual pods. */
const STACK_ABOVE = 24
/**
 * With more pods than this in all ownership trees, an owner's pods collapse into counts earlier,
 * above `CROWD_STACK_ABOVE`.
 */
const CROWD = 150
const CROWD_STACK_ABOVE = 12

/**
 * Builds the ownership trees from controller owner references. The oldest root comes first, so that
 * a new workload doesn't move older ones.
 */
export function ownerTrees(input: OwnerInput): readonly OwnerTree[] {
  const builder = new TreeBuilder(input)
  return builder.build()
}

interface Draft {
  readonly created: string
  readonly object?: KubeObject
  readonly tree: OwnerTree
  readonly pods: readonly Pod[]
}

class TreeBuilder {
  readonly #input: OwnerInput
  readonly #podsOf: ReadonlyMap<string, readonly Pod[]>
  readonly #claimedOwners = new Set<string>()
  readonly #selectors: ReadonlyMap<string, readonly Selector[]>
  readonly #stackAbove: number

  constructor(input: OwnerInput) {
    this.#input = input
    this.#podsOf = byController(input.pods)
    this.#selectors = bySelector(input.services)
    this.#stackAbove = input.pods.length > CROWD ? CROWD_STACK_ABOVE : STACK_ABOVE
  }

  build(): readonly OwnerTree[] {
    const drafts = [...this.#buildOwned(), ...this.#buildOwnerless()]
    const { matcher } = this.#input
    return drafts
      .filter(({ object, tree, pods }) => {
        if (!matcher) return true
        if (pods.some((pod) => matcher.pod(pod))) return true
        return object !== undefined && matcher.object(object, tree.root.kind)
      })
      .map(({ tree, pods }) => ({ ...tree, services: this.#servicesOf(pods) }))
  }

  #buildOwned(): Draft[] {
    const { deployments, statefulSets, daemonSets, cronJobs, customObjects = [] } = this.#input
    const customDrafts = customObjects.map((object) => this.#customResource(object))
    const isUnclaimed = (object: KubeObject) => !this.#claimedOwners.has(uidOf(object))
    const setsOf = byController(this.#input.replicaSets)
    const jobsOf = byController(this.#input.jobs)
    const drafts = [
      ...deployments.map((d) => this.#deployment(d, setsOf.get(uidOf(d)) ?? [])),
      ...customDrafts,
      ...[...statefulSets, ...daemonSets].filter(isUnclaimed).map((set) => this.#single(set)),
      ...cronJobs.map((c) => this.#cronJob(c, jobsOf.get(uidOf(c)) ?? [])),
    ]
    const owners = new Set([...deployments, ...cronJobs].map(uidOf))
    const isBare = (object: KubeObject) => !owners.has(controllerOf(object)?.uid ?? '')
    for (const object of [...this.#input.replicaSets, ...this.#input.jobs]) {
      if (isBare(object) && isUnclaimed(object)) drafts.push(this.#single(object))
    }
    return drafts.sort(
      (a, b) => compareText(a.created, b.created) || compareText(a.tree.id, b.tree.id),
    )
  }

  #card(object: KubeObject): OwnerCard {
    return ownerCard(object, this.#input.epochMs)
  }

  #single(object: KubeObject): Draft {
    const root = this.#card(object)
    const pods = this.#claimPods(object)
    const branches = [{ group: this.#group(root.id, pods) }]
    return this.#draft(
      object,
      { id: root.id, root, branches, older: [], services: [], pods: [] },
      pods,
    )
  }

  #deployment(deployment: Deployment, sets: readonly ReplicaSet[]): Draft {
    const root = this.#card(deployment)
    const newestFirst = [...sets].sort(
      (a, b) => revisionOf(b) - revisionOf(a) || compareText(createdAt(b), createdAt(a)),
    )
    const all: Pod[] = []
    const branches: Branch[] = []
    const older: OwnerCard[] = []
    for (const set of newestFirst) {
      const pods = this.#claimPods(set)
      const card = this.#withFailures(this.#card(set), pods)
      const empty = pods.length === 0 && (set.spec?.replicas ?? 1) === 0
      if (empty && set !== newestFirst[0]) older.push(card)
      else branches.push({ card, group: this.#group(card.id, pods) })
      all.push(...pods)
    }
    if (this.#input.toggled.has(olderId(root.id))) {
      for (const card of older) branches.push({ card, group: this.#group(card.id, []) })
    }
    return this.#draft(
      deployment,
      { id: root.id, root, branches, older, services: [], pods: [] },
      all,
    )
  }

  /** A dependent whose pods are further away, such as a Deployment, also has a tree of its own. */
  #customResource(object: KubeObject): Draft {
    const root = this.#card(object)
    const all = [...this.#claimPods(object)]
    const branches: Branch[] = all.length > 0 ? [{ group: this.#group(root.id, all) }] : []
    for (const dependent of this.#input.dependentsOf?.(object) ?? []) {
      if (dependent.kind === 'Pod') continue
      const ownsPods = POD_OWNERS.includes(groupKindOf(dependent))
      const isLeaf = !ownsPods || controllerOf(dependent)?.uid !== uidOf(object)
      const pods = isLeaf ? [] : this.#claimPods(dependent)
      const card = this.#withFailures(dependentCard(dependent, this.#input.epochMs), pods)
      branches.push({ card, group: this.#group(card.id, pods), isLeaf })
      all.push(...pods)
    }
    const tree = { id: root.id, root, branches, older: [], services: [], pods: [] }
    return this.#draft(object, tree, all)
  }

  #cronJob(cronJob: CronJob, jobs: readonly Job[]): Draft {
    const root = this.#card(cronJob)
    const newestFirst = [...jobs].sort((a, b) => compareText(createdAt(b), createdAt(a)))
    const all: Pod[] = []
    const branches = newestFirst.map((job) => {
      const pods = this.#claimPods(job)
      all.push(...pods)
      const card = this.#card(job)
      return { card, group: this.#group(card.id, pods) }
    })
    return this.#draft(
      cronJob,
      { id: root.id, root, branches, older: [], services: [], pods: [] },
      all,
    )
  }

  /** Builds the trees of bare pods, static pods, and pods whose owner is not (yet) in the cache. */
  #buildOwnerless(): Draft[] {
    const groups = new Map<string, { card: OwnerCard; pods: Pod[] }>()
    for (const pod of this.#input.pods) {
      const owner = controllerOf(pod)
      if (owner && this.#claimedOwners.has(owner.uid)) continue
      const card = owner ? unknownOwnerCard(pod, owner) : bareCard(pod)
      const group = groups.get(card.id) ?? { card, pods: [] }
      groups.set(card.id, group)
      group.pods.push(pod)
    }
    return [...groups.values()]
      .sort((a, b) => compareText(a.card.id, b.card.id))
      .map(({ card, pods }) => {
        const number = [pluralize(pods.length, 'pod'), String(pods.length)] as const
        const root = { ...card, numbers: [number] }
        const branches = [{ group: this.#group(root.id, pods) }]
        const tree = { id: root.id, root, branches, older: [], services: [], pods: [] }
        return this.#draft(undefined, tree, pods)
      })
  }

  #draft(object: KubeObject | undefined, tree: OwnerTree, pods: readonly Pod[]): Draft {
    const root = this.#withFailures(tree.root, pods)
    return {
      created: object ? createdAt(object) : '',
      object,
      tree: { ...tree, root, pods: this.#countByState(pods) },
      pods,
    }
  }

  /**
   * Turns the card of a workload that is still progressing red, and appends `N failing`, if some of
   * its pods are in back-off.
   */
  #withFailures(card: OwnerCard, pods: readonly Pod[]): OwnerCard {
    if (card.tone !== 'blue' && card.tone !== 'amber') return card
    const failing = pods.filter((pod) => this.#input.stateOf(pod) === 'backing-off').length
    if (failing === 0) return card
    return { ...card, tone: 'red', statusText: `${card.statusText}, ${failing} failing` }
  }

  #claimPods(owner: KubeObject): readonly Pod[] {
    this.#claimedOwners.add(uidOf(owner))
    return this.#podsOf.get(uidOf(owner)) ?? []
  }

  #group(id: string, pods: readonly Pod[]): PodGroup {
    const { matcher, toggled } = this.#input
    const matching = matcher ? pods.filter((pod) => matcher.pod(pod)) : pods
    const stackable = matching.length > this.#stackAbove
    const stacked = stackable && !toggled.has(id)
    return {
      id,
      total: pods.length,
      hidden: pods.length - matching.length,
      stackable,
      pods: stacked ? [] : matching.map(keyOf),
      stacks: stacked ? this.#countByState(matching) : [],
    }
  }

  #countByState(pods: readonly Pod[]): readonly PodStack[] {
    const counts = new Map<PodState, number>()
    for (const pod of pods) {
      const state = this.#input.stateOf(pod)
      counts.set(state, (counts.get(state) ?? 0) + 1)
    }
    return BY_SEVERITY.flatMap((state) => {
      const count = counts.get(state)
      return count ? [{ state, count }] : []
    })
  }

  #servicesOf(pods: readonly Pod[]): readonly SelectedBy[] {
    const counts = new Map<string, number>()
    for (const { metadata } of pods) {
      for (const [name, value] of Object.entries(metadata.labels ?? {})) {
        for (const { key, rest } of this.#selectors.get(`${metadata.namespace}|${name}=${value}`) ??
          []) {
          if (!rest.every(([other, expected]) => metadata.labels?.[other] === expected)) continue
          counts.set(key, (counts.get(key) ?? 0) + 1)
        }
      }
    }
    return [...counts].map(([service, found]) => ({ service, pods: found }))
  }
}

interface Selector {
  /** The Service, as `namespace/name`. */
  readonly key: string
  /** The selector's remaining labels, which a pod must match in addition to the indexed one. */
  readonly rest: readonly (readonly [name: string, value: string])[]
}

/** Indexes Service selectors by namespace and first label, such as `default|app=web`. */
function bySelector(services: readonly Service[]): ReadonlyMap<string, readonly Selector[]> {
  const found = new Map<string, Selector[]>()
  for (const service of services) {
    const [first, ...rest] = Object.entries(service.spec?.selector ?? {})
    if (!first) continue
    const label = `${service.metadata.namespace}|${first[0]}=${first[1]}`
    const selector = { key: keyOf(service), rest }
    const list = found.get(label)
    if (list) list.push(selector)
    else found.set(label, [selector])
  }
  return found
}

/** Returns the id under which the older revisions of a Deployment are expanded. */
export function olderId(root: string): string {
  return `older:${root}`
}

function uidOf(object: KubeObject): string {
  return object.metadata.uid ?? ''
}

function byController<T extends KubeObject>(objects: readonly T[]): Map<string, T[]> {
  const found = new Map<string, T[]>()
  for (const object of objects) {
    const owner = controllerOf(object)
    if (!owner) continue
    const list = found.get(owner.uid)
    if (list) list.push(object)
    else found.set(owner.uid, [object])
  }
  return found
}

function bareCard(pod: Pod): OwnerCard {
  const { namespace = '' } = pod.metadata
  return {
    id: `bare:${namespace}`,
    kind: 'no owner',
    name: 'Bare pods',
    namespace,
    numbers: [],
    statusText: 'not recreated if deleted',
    tone: 'grey',
  }
}

function unknownOwnerCard(pod: Pod, owner: OwnerReference): OwnerCard {
  const { namespace = '' } = pod.metadata
  const isNode = owner.kind === 'Node'
  const id = pathOfReference({ ...owner, namespace: isNode ? undefined : namespace })
  return {
    id,
    subject: subjectOfPath(id),
    icon: kindOf(owner).icon,
    kind: owner.kind,
    name: owner.name,
    namespace: isNode ? '' : namespace,
    numbers: [],
    statusText: isNode ? 'static pods, run by its kubelet' : 'owner not visible',
    tone: 'grey',
  }
}
