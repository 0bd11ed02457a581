import type { Pod } from '#engine/api/generated/core-v1'
import { keyOf } from '#engine/api/object'
import { isPodTerminal } from '#engine/api/workloads/pod-phase'
import {
  GATEWAY_NAMESPACE,
  INGRESS_NAMESPACE,
  isSystemNamespace,
} from '#engine/lab/spec/system-namespaces'
import type { PhysicalPod } from '#engine/lab/state'
import { type Focus, isInFocus } from '../../kinds/cluster/focus'
import { lazyStorage } from '../../kinds/cluster/lazy-storage'
import { podMatcher } from '../../kinds/cluster/matcher'
import { shownPodView } from '../../kinds/cluster/symptoms'
import { viewsOf } from '../../kinds/cluster/views'
import { componentOf } from '../../kinds/machine/components'
import { type FactsByPod, podFactsOf, withFacts } from '../../kinds/pod/facts'
import { type PodMark, type PodMarks, podMarksOf } from '../../kinds/pod/marks'
import { workloadNameOf } from '../../kinds/pod/names'
import { offMachinesOf, offView } from '../../kinds/pod/off'
import type { PodView, VolumeWaitView } from '../../kinds/pod/state'
import { type HueMap, huesOf, podHue, workloadKeyOf } from '../../kinds/workloads/hues'
import type { Session } from '../../session/owners/session'
import type { DataSource, Derived } from '../../session/sources/derive'
import { hidesExplanations, spoilersOf, spoilersStore } from '../../session/teaching/spoilers'
import type { FilterValues } from '../../session/view/filter-state'
import { filterStore } from '../../session/view/filter-state'
import { xrayStore } from '../../session/view/xray-state'
import { stageFocusOf } from '../focus/stage-focus'
import { Slots } from '../layout/slots'
import { machineOnlyPod, physicalView } from './physical-view'
import { type RevisionMark, type RevisionMarks, revisionMarks, templateOf } from './pod-revisions'

/** The location id of the waiting area, which holds the pods that are not bound to a node. */
export const WAITING = 'waiting'
/**
 * Above this number of pods, cells don't slide or fade: the animations would be expensive and
 * impossible to follow.
 */
export const MOVING_PODS_MAX = 150

/** A pod with the derived state that the stage needs to draw it. */
export interface StagePod {
  readonly key: string
  readonly pod: Pod
  readonly view: PodView
  /** Where the pod is drawn: a machine id, or WAITING for the waiting area. */
  readonly location: string
  /**
   * The pod's workload as `namespace/name`, used to group pods: the Deployment rather than its
   * ReplicaSet. For a bare pod, its own key.
   */
  readonly owner: string
  readonly ownerName: string
  readonly hue: number
  /** True if the pod matches the user's filter. Other pods are dimmed. */
  readonly matchesFilter: boolean
  /** The pod's revision. Undefined unless its workload has pods of several revisions. */
  readonly revision?: RevisionMark
  readonly mark?: PodMark
  /**
   * The X-ray's finding: the pod exists only in the API, exists only on the machine, or has
   * different states in the two. Undefined if they agree or the X-ray is off.
   */
  readonly mismatch?: 'api-only' | 'machine-only' | 'differs'
}

/** The part of a `StagePod` that both arrangements of the stage, Machines and App, draw. */
export type ShownPod = Pick<StagePod, 'pod' | 'view' | 'hue' | 'revision' | 'mark'>

/**
 * The pods on one machine or in the waiting area, sorted by slot. The object is replaced whenever
 * one of them changes.
 */
export interface LocationPods {
  readonly location: string
  readonly pods: readonly StagePod[]
  /**
   * Each pod's stable position number within its machine or the waiting area, in the same order as
   * `pods`.
   */
  readonly slots: readonly number[]
}

/** All pods on the stage, indexed by location (a machine or the waiting area) and by key. */
export interface PodIndex {
  readonly locations: ReadonlyMap<string, LocationPods>
  /** The total number of pods on the stage, including stacked pods. */
  readonly count: number
  pod(key: string): StagePod | undefined
}

/** A subscribable source of the pod index. `get` processes only the changes since its last call. */
export interface PodIndexSource extends DataSource {
  get(): PodIndex
}

type VolumeWaits = { readonly [pod: string]: VolumeWaitView }

interface LocationState {
  readonly pods: Map<string, StagePod>
  readonly slots: Slots
}

/**
 * Creates the incrementally updated index of all pods on the stage. An update costs in proportion
 * to the changed pods and their machines, not to the total number of pods.
 */
export function podIndexSource(session: Session, showSystem: boolean): PodIndexSource {
  const volumeWaits = lazyStorage<VolumeWaits>(session, {}, (kinds) => kinds.volumeWaitsOf(session))
  const indexer = new PodIndexer(session, showSystem, volumeWaits)
  const { cluster, lab } = session
  const views = viewsOf(session)
  return {
    get: () => indexer.get(),
    get version() {
      indexer.get()
      return indexer.version
    },
    subscribe(listener) {
      const unsubscribers = [
        cluster.pods.subscribe(listener),
        cluster.ingresses.subscribe(listener),
        cluster.gateways.subscribe(listener),
        views.nodeReady.subscribe(listener),
        revisionMarks(session).subscribe(listener),
        podMarksOf(session).subscribe(listener),
        huesOf(session).subscribe(listener),
        volumeWaits.subscribe(listener),
        lab.subscribe(listener),
        stageFocusOf(session).subscribe(listener),
        filterStore(session).subscribe(listener),
        xrayStore(session).subscribe(listener),
        spoilersStore(session.page).subscribe(listener),
      ]
      return () => {
        for (const unsubscribe of unsubscribers) unsubscribe()
      }
    },
  }
}

class PodIndexer {
  version = 0
  readonly #session: Session
  readonly #showSystem: boolean
  readonly #byLocation = new Map<string, LocationState>()
  readonly #byKey = new Map<string, StagePod>()
  readonly #dirty = new Set<string>()
  readonly #volumeWaitSource: Derived<VolumeWaits>
  #volumeWaits: VolumeWaits = {}
  #podMarks: PodMarks = {}
  #facts: FactsByPod = {}
  #index: PodIndex
  #podsVersion = -1
  #hidesExplanations = false
  #controllerNamespaces: readonly string[] = []
  #ready: { readonly [node: string]: string } = {}
  #offMachines: readonly string[] = []
  #focus: Focus | undefined
  #hues: HueMap = {}
  #filter: FilterValues
  #matches: ReturnType<typeof podMatcher>
  #revisions: RevisionMarks = new Map()
  #physical: ReadonlyMap<string, readonly PhysicalPod[]> | undefined

  constructor(session: Session, showSystem: boolean, volumeWaits: Derived<VolumeWaits>) {
    this.#session = session
    this.#filter = filterStore(session).getState()
    this.#matches = podMatcher(this.#filter)
    this.#volumeWaitSource = volumeWaits
    this.#showSystem = showSystem
    this.#index = this.#indexOf(new Map())
  }

  get(): PodIndex {
    this.#syncControllers()
    this.#syncFocus()
    this.#syncSpoilers()
    this.#syncMarks()
    this.#syncPods()
    this.#syncDetails()
    this.#syncNodes()
    this.#syncFilter()
    this.#syncPhysical()
    if (this.#dirty.size > 0) this.#publish()
    return this.#index
  }

  #indexOf(locations: ReadonlyMap<string, LocationPods>): PodIndex {
    return { locations, count: this.#byKey.size, pod: (key) => this.#byKey.get(key) }
  }

  /** Shows the pods of the ingress and Gateway controllers while they have something to serve. */
  #syncControllers(): void {
    const { ingresses, gateways } = this.#session.cluster
    const namespaces = [
      ...(ingresses.all().length > 0 ? [INGRESS_NAMESPACE] : []),
      ...(gateways.all().length > 0 ? [GATEWAY_NAMESPACE] : []),
    ]
    if (namespaces.join() === this.#controllerNamespaces.join()) return
    this.#controllerNamespaces = namespaces
    this.#podsVersion = -1
  }

  #syncFocus(): void {
    const focus = stageFocusOf(this.#session).get()
    if (focus !== this.#focus) this.#podsVersion = -1
    this.#focus = focus
  }

  #syncSpoilers(): void {
    const isHidden = hidesExplanations(spoilersOf(this.#session.page))
    if (isHidden === this.#hidesExplanations) return
    this.#hidesExplanations = isHidden
    this.#podsVersion = -1
  }

  #syncPods(): void {
    const { pods } = this.#session.cluster
    if (pods.version === this.#podsVersion) return
    const changed = this.#podsVersion < 0 ? undefined : pods.changedSince(this.#podsVersion)
    this.#podsVersion = pods.version
    if (changed) for (const key of changed) this.#put(key, pods.get(key))
    else this.#resyncPods()
  }

  /** Updates the pods whose wait for a volume, `PodMark` (such as `new`) or entry in `podFactsOf` has changed. */
  #syncDetails(): void {
    const changes = [
      [this.#volumeWaits, this.#volumeWaitSource.get()],
      [this.#podMarks, podMarksOf(this.#session).get()],
      [this.#facts, podFactsOf(this.#session).get()],
    ] as const
    this.#volumeWaits = changes[0][1]
    this.#podMarks = changes[1][1]
    this.#facts = changes[2][1]
    for (const [before, now] of changes) {
      for (const key of before === now ? [] : Object.keys({ ...before, ...now })) {
        if (before[key] !== now[key]) this.#put(key, this.#session.cluster.pods.get(key))
      }
    }
  }

  #syncMarks(): void {
    const marks = revisionMarks(this.#session).get()
    const hues = huesOf(this.#session).get().workloads
    if (marks === this.#revisions && hues === this.#hues) return
    this.#hues = hues
    this.#revisions = marks
    for (const entry of [...this.#byKey.values()]) {
      const revision = marks.get(templateOf(entry.pod))
      const hue = podHue(hues, entry.pod)
      if (revision !== entry.revision || hue !== entry.hue)
        this.#insert({ ...entry, revision, hue })
    }
  }

  #resyncPods(): void {
    const { pods } = this.#session.cluster
    for (const [key, { mismatch }] of this.#byKey) {
      if (!pods.get(key) && mismatch !== 'machine-only') this.#put(key, undefined)
    }
    for (const pod of pods.all()) this.#put(keyOf(pod), pod)
  }

  #syncNodes(): void {
    const ready = viewsOf(this.#session).nodeReady.get()
    const off = offMachinesOf(this.#session).get()
    const [before, offBefore] = [this.#ready, this.#offMachines]
    if (ready === before && off === offBefore) return
    this.#offMachines = off
    this.#ready = ready
    const first = Object.keys(before).length === 0
    for (const [location, { pods }] of this.#byLocation) {
      const isSame =
        ready[location] === before[location] &&
        off.includes(location) === offBefore.includes(location)
      if (location === WAITING || (!first && isSame)) continue
      for (const { key, pod, mismatch } of pods.values()) {
        if (mismatch !== 'machine-only') this.#put(key, pod)
      }
    }
  }

  #syncFilter(): void {
    const filter = filterStore(this.#session).getState()
    if (filter === this.#filter) return
    this.#filter = filter
    this.#matches = podMatcher(filter)
    for (const entry of this.#byKey.values()) {
      const matchesFilter = this.#matches(entry.pod, entry.view)
      if (matchesFilter !== entry.matchesFilter) this.#insert({ ...entry, matchesFilter })
    }
  }

  /**
   * Merges in the machines' actual pods while the X-ray is on. Does nothing unless some machine's
   * pod list has changed.
   */
  #syncPhysical(): void {
    const machines = xrayStore(this.#session).getState().on
      ? this.#session.lab.get()?.machines
      : undefined
    const before = this.#physical
    if (!machines) {
      if (!before) return
      this.#physical = undefined
      this.#dropMachineOnly()
      this.#resyncPods()
      return
    }
    const next = new Map(machines.flatMap(({ id, pods }) => (pods ? [[id, pods]] : [])))
    const same =
      before?.size === next.size && [...next].every(([id, pods]) => before.get(id) === pods)
    if (same) return
    this.#physical = next
    this.#dropMachineOnly()
    this.#resyncPods()
    this.#addMachineOnly(next)
  }

  #dropMachineOnly(): void {
    for (const entry of [...this.#byKey.values()]) {
      if (entry.mismatch === 'machine-only') this.#remove(entry)
    }
  }

  #addMachineOnly(physical: ReadonlyMap<string, readonly PhysicalPod[]>): void {
    for (const [machine, pods] of physical) {
      for (const actual of pods) {
        const apiPod = this.#session.cluster.pods.get(`${actual.namespace}/${actual.name}`)
        if (apiPod?.metadata.uid === actual.uid && apiPod.spec?.nodeName === machine) continue
        if (isStatic(actual, machine) || !this.#isNamespaceShown(actual.namespace)) continue
        const pod = machineOnlyPod(actual, machine)
        const view = physicalView(undefined, actual)
        const key = `${actual.namespace}/${actual.name}@${machine}`
        this.#insert(this.#entry({ key, pod, view, location: machine, mismatch: 'machine-only' }))
      }
    }
  }

  #put(key: string, pod: Pod | undefined): void {
    const location = pod && this.#locationOf(pod)
    if (!pod || location === undefined) {
      const entry = this.#byKey.get(key)
      if (entry) this.#remove(entry)
      return
    }
    const nodes = this.#ready
    const node = pod.spec?.nodeName ?? ''
    const nodeReady = Object.keys(nodes).length > 0 ? nodes[node] : 'True'
    const context = { nodeReady, volumeWait: this.#volumeWaits[key] }
    const reported = shownPodView(spoilersOf(this.#session.page), pod, context)
    const view = withFacts(reported, this.#facts[key])
    const actualPods = this.#physical?.get(location)
    const isOff = this.#offMachines.includes(location)
    if (!actualPods || isOff) {
      const mismatch = actualPods && 'api-only'
      this.#insert(
        this.#entry({ key, pod, view: isOff ? offView(view) : view, location, mismatch }),
      )
      return
    }
    const actual = actualPods.find(({ uid }) => uid === pod.metadata.uid)
    const actualView = physicalView(view, actual)
    const mismatch = !actual ? 'api-only' : actualView === view ? undefined : 'differs'
    this.#insert(this.#entry({ key, pod, view: actualView, location, mismatch }))
  }

  #entry(parts: Pick<StagePod, 'key' | 'pod' | 'view' | 'location' | 'mismatch'>): StagePod {
    const { pod, view } = parts
    const owner = workloadKeyOf(pod)
    return {
      ...parts,
      owner,
      ownerName: workloadNameOf(pod),
      hue: podHue(this.#hues, pod),
      revision: this.#revisions.get(templateOf(pod)),
      mark: this.#podMarks[parts.key],
      matchesFilter: this.#matches(pod, view),
    }
  }

  #locationOf(pod: Pod): string | undefined {
    const isShown = isInFocus(this.#focus, pod) ?? this.#isNamespaceShown(pod.metadata.namespace)
    if (!isShown || componentOf(pod)) return undefined
    if (this.#podMarks[keyOf(pod)] === 'born') return undefined
    return pod.spec?.nodeName || (isPodTerminal(pod) ? undefined : WAITING)
  }

  #isNamespaceShown(namespace: string | undefined): boolean {
    if (this.#showSystem || !isSystemNamespace(namespace)) return true
    return this.#controllerNamespaces.includes(namespace ?? '')
  }

  #insert(entry: StagePod): void {
    const before = this.#byKey.get(entry.key)
    if (before && before.location !== entry.location) this.#remove(before)
    let locationState = this.#byLocation.get(entry.location)
    if (!locationState) {
      locationState = { pods: new Map(), slots: new Slots() }
      this.#byLocation.set(entry.location, locationState)
    }
    locationState.slots.take(entry.key)
    locationState.pods.set(entry.key, entry)
    this.#byKey.set(entry.key, entry)
    this.#dirty.add(entry.location)
  }

  #remove({ key, location }: StagePod): void {
    const locationState = this.#byLocation.get(location)
    locationState?.pods.delete(key)
    locationState?.slots.release(key)
    this.#byKey.delete(key)
    this.#dirty.add(location)
  }

  #publish(): void {
    const locations = new Map(this.#index.locations)
    for (const location of this.#dirty) {
      const locationState = this.#byLocation.get(location)
      if (!locationState || locationState.pods.size === 0) {
        locations.delete(location)
        this.#byLocation.delete(location)
        continue
      }
      const slotOf = (entry: StagePod) => locationState.slots.get(entry.key)!
      const pods = [...locationState.pods.values()].sort((a, b) => slotOf(a) - slotOf(b))
      locations.set(location, { location, pods, slots: pods.map(slotOf) })
    }
    this.#dirty.clear()
    this.version += 1
    this.#index = this.#indexOf(locations)
  }
}

/**
 * Returns whether a pod is a control plane static pod. The stage shows these as components of their
 * master, not as pods.
 */
function isStatic({ namespace, name }: PhysicalPod, machine: string): boolean {
  return namespace === 'kube-system' && name.endsWith(`-${machine}`)
}
