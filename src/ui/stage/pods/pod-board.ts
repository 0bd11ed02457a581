import type { Pod } from '../../../api/generated/core-v1'
import { controllerOf, keyOf } from '../../../api/object'
import type { PhysicalPod } from '../../../lab/state'
import { viewsOf } from '../../kinds/cluster/views'
import { componentOf } from '../../kinds/machine/components'
import { podMatcher } from '../../kinds/matcher'
import { shortName } from '../../kinds/pod/names'
import { hasEnded } from '../../kinds/pod/phase'
import { type PodView, podView } from '../../kinds/pod/state'
import { isSystemNamespace } from '../../kinds/system-namespaces'
import type { Source } from '../../session/derive'
import { useFilter } from '../../session/filter-state'
import type { Session } from '../../session/session'
import { useXray } from '../../session/xray-state'
import { Slots } from '../layout/slots'
import { machineOnlyPod, physicalView } from './physical-view'
import { type RevisionMark, type RevisionMarks, revisionMarks, templateOf } from './pod-revisions'

/** The place id of the waiting area, which holds the pods that are not bound to a node. */
export const WAITING = 'waiting'
/**
 * Above this number of pods, cells don't slide or fade: the animations would be expensive and
 * impossible to follow.
 */
export const MOVING_PODS_MAX = 150

/** A pod with the derived state that the stage needs to draw it. */
export interface BoardPod {
  readonly key: string
  readonly pod: Pod
  readonly view: PodView
  /** Where the pod is drawn: a machine id, or WAITING for the waiting area. */
  readonly place: string
  /**
   * The pod's workload as `namespace/name`, used to group pods: the Deployment rather than its
   * ReplicaSet. For a bare pod, its own key.
   */
  readonly owner: string
  readonly ownerName: string
  /** True if the pod matches the user's filter. Other pods are dimmed. */
  readonly lit: boolean
  /** The pod's revision. Undefined unless its workload has pods of several revisions. */
  readonly revision?: RevisionMark
  /**
   * The X-ray's finding: the pod exists only in the API, exists only on the machine, or has
   * different states in the two. Undefined if they agree or the X-ray is off.
   */
  readonly truth?: 'api-only' | 'machine-only' | 'differs'
}

/**
 * The pods on one machine or in the waiting area, sorted by slot. The object is replaced whenever
 * one of them changes.
 */
export interface BoardPlace {
  readonly place: string
  readonly pods: readonly BoardPod[]
  /** The slot of each pod, in the same order as `pods`. */
  readonly slots: readonly number[]
}

/** All pods on the stage, indexed by place (a machine or the waiting area) and by key. */
export interface Board {
  readonly places: ReadonlyMap<string, BoardPlace>
  /** The total number of pods on the stage, including stacked pods. */
  readonly count: number
  pod(key: string): BoardPod | undefined
}

/** A subscribable source of the pod index. `get` processes only the changes since its last call. */
export interface PodBoard extends Source {
  get(): Board
}

interface Seated {
  readonly pods: Map<string, BoardPod>
  readonly slots: Slots
}

/**
 * Creates the incrementally updated index of all pods on the stage. An update costs in proportion
 * to the changed pods and their machines, not to the total number of pods.
 */
export function podBoard(session: Session, showSystem: boolean): PodBoard {
  const board = new Pods(session, showSystem)
  const { cluster, lab } = session
  const views = viewsOf(session)
  return {
    get: () => board.get(),
    get version() {
      board.get()
      return board.version
    },
    subscribe(listener) {
      const ends = [
        cluster.pods.subscribe(listener),
        views.nodeReady.subscribe(listener),
        revisionMarks(session).subscribe(listener),
        lab.subscribe(listener),
        useFilter.subscribe(listener),
        useXray.subscribe(listener),
      ]
      return () => {
        for (const end of ends) end()
      }
    },
  }
}

class Pods {
  version = 0
  readonly #session: Session
  readonly #showSystem: boolean
  readonly #seated = new Map<string, Seated>()
  readonly #byKey = new Map<string, BoardPod>()
  readonly #dirty = new Set<string>()
  #board: Board
  #podsSeen = -1
  #ready: { readonly [node: string]: string } = {}
  #filter = useFilter.getState()
  #matches = podMatcher(this.#filter)
  #revisions: RevisionMarks = new Map()
  #physical: ReadonlyMap<string, readonly PhysicalPod[]> | undefined

  constructor(session: Session, showSystem: boolean) {
    this.#session = session
    this.#showSystem = showSystem
    this.#board = this.#boardOf(new Map())
  }

  get(): Board {
    this.#takeRevisions()
    this.#takePods()
    this.#takeNodes()
    this.#takeFilter()
    this.#takePhysical()
    if (this.#dirty.size > 0) this.#publish()
    return this.#board
  }

  #boardOf(places: ReadonlyMap<string, BoardPlace>): Board {
    return { places, count: this.#byKey.size, pod: (key) => this.#byKey.get(key) }
  }

  #takePods(): void {
    const { pods } = this.#session.cluster
    if (pods.version === this.#podsSeen) return
    const changed = this.#podsSeen < 0 ? undefined : pods.changedSince(this.#podsSeen)
    this.#podsSeen = pods.version
    if (changed) for (const key of changed) this.#put(key, pods.get(key))
    else this.#takeAll()
  }

  #takeRevisions(): void {
    const marks = revisionMarks(this.#session).get()
    if (marks === this.#revisions) return
    this.#revisions = marks
    for (const entry of [...this.#byKey.values()]) {
      const revision = marks.get(templateOf(entry.pod))
      if (revision !== entry.revision) this.#seat({ ...entry, revision })
    }
  }

  #takeAll(): void {
    const { pods } = this.#session.cluster
    for (const [key, { truth }] of this.#byKey) {
      if (!pods.get(key) && truth !== 'machine-only') this.#put(key, undefined)
    }
    for (const pod of pods.all()) this.#put(keyOf(pod), pod)
  }

  #takeNodes(): void {
    const ready = viewsOf(this.#session).nodeReady.get()
    if (ready === this.#ready) return
    const before = this.#ready
    this.#ready = ready
    const first = Object.keys(before).length === 0
    for (const [place, { pods }] of this.#seated) {
      if (place === WAITING || (!first && ready[place] === before[place])) continue
      for (const { key, pod, truth } of pods.values()) {
        if (truth !== 'machine-only') this.#put(key, pod)
      }
    }
  }

  #takeFilter(): void {
    const filter = useFilter.getState()
    if (filter === this.#filter) return
    this.#filter = filter
    this.#matches = podMatcher(filter)
    for (const entry of this.#byKey.values()) {
      const lit = this.#matches(entry.pod, entry.view)
      if (lit !== entry.lit) this.#seat({ ...entry, lit })
    }
  }

  /**
   * Merges in the machines' actual pods while the X-ray is on. Does nothing unless some machine's
   * pod list has changed.
   */
  #takePhysical(): void {
    const machines = useXray.getState().on ? this.#session.lab.get()?.machines : undefined
    const before = this.#physical
    if (!machines) {
      if (!before) return
      this.#physical = undefined
      this.#dropMachineOnly()
      this.#takeAll()
      return
    }
    const next = new Map(machines.flatMap(({ id, pods }) => (pods ? [[id, pods]] : [])))
    const same =
      before?.size === next.size && [...next].every(([id, pods]) => before.get(id) === pods)
    if (same) return
    this.#physical = next
    this.#dropMachineOnly()
    this.#takeAll()
    this.#addMachineOnly(next)
  }

  #dropMachineOnly(): void {
    for (const entry of [...this.#byKey.values()]) {
      if (entry.truth === 'machine-only') this.#unseat(entry)
    }
  }

  #addMachineOnly(physical: ReadonlyMap<string, readonly PhysicalPod[]>): void {
    for (const [machine, pods] of physical) {
      for (const real of pods) {
        const known = this.#session.cluster.pods.get(`${real.namespace}/${real.name}`)
        if (known?.metadata.uid === real.uid && known.spec?.nodeName === machine) continue
        if (isStatic(real, machine) || !this.#isNamespaceShown(real.namespace)) continue
        const pod = machineOnlyPod(real, machine)
        const view = physicalView(undefined, real)
        const key = `${real.namespace}/${real.name}@${machine}`
        this.#seat(this.#entry({ key, pod, view, place: machine, truth: 'machine-only' }))
      }
    }
  }

  #put(key: string, pod: Pod | undefined): void {
    const place = pod && this.#placeOf(pod)
    if (!pod || place === undefined) {
      const entry = this.#byKey.get(key)
      if (entry) this.#unseat(entry)
      return
    }
    const nodes = this.#ready
    const node = pod.spec?.nodeName ?? ''
    const nodeReady = Object.keys(nodes).length > 0 ? nodes[node] : 'True'
    const view = podView(pod, { nodeReady })
    const reals = this.#physical?.get(place)
    if (!reals) {
      this.#seat(this.#entry({ key, pod, view, place }))
      return
    }
    const real = reals.find(({ uid }) => uid === pod.metadata.uid)
    const found = physicalView(view, real)
    const truth = !real ? 'api-only' : found === view ? undefined : 'differs'
    this.#seat(this.#entry({ key, pod, view: found, place, truth }))
  }

  #entry(parts: Pick<BoardPod, 'key' | 'pod' | 'view' | 'place' | 'truth'>): BoardPod {
    const { pod, view } = parts
    const owner = controllerOf(pod)
    const name = owner ? shortName(pod).head : pod.metadata.name
    return {
      ...parts,
      owner: owner ? `${pod.metadata.namespace}/${name}` : parts.key,
      ownerName: name,
      revision: this.#revisions.get(templateOf(pod)),
      lit: this.#matches(pod, view),
    }
  }

  #placeOf(pod: Pod): string | undefined {
    if (!this.#isNamespaceShown(pod.metadata.namespace) || componentOf(pod)) return undefined
    const node = pod.spec?.nodeName
    if (node) return node
    return hasEnded(pod) ? undefined : WAITING
  }

  #isNamespaceShown(namespace: string | undefined): boolean {
    return this.#showSystem || !isSystemNamespace(namespace)
  }

  #seat(entry: BoardPod): void {
    const before = this.#byKey.get(entry.key)
    if (before && before.place !== entry.place) this.#unseat(before)
    let seated = this.#seated.get(entry.place)
    if (!seated) {
      seated = { pods: new Map(), slots: new Slots() }
      this.#seated.set(entry.place, seated)
    }
    seated.slots.take(entry.key)
    seated.pods.set(entry.key, entry)
    this.#byKey.set(entry.key, entry)
    this.#dirty.add(entry.place)
  }

  #unseat({ key, place }: BoardPod): void {
    const seated = this.#seated.get(place)
    seated?.pods.delete(key)
    seated?.slots.release(key)
    this.#byKey.delete(key)
    this.#dirty.add(place)
  }

  #publish(): void {
    const places = new Map(this.#board.places)
    for (const place of this.#dirty) {
      const seated = this.#seated.get(place)
      if (!seated || seated.pods.size === 0) {
        places.delete(place)
        this.#seated.delete(place)
        continue
      }
      const slotOf = (entry: BoardPod) => seated.slots.get(entry.key)!
      const pods = [...seated.pods.values()].sort((a, b) => slotOf(a) - slotOf(b))
      places.set(place, { place, pods, slots: pods.map(slotOf) })
    }
    this.#dirty.clear()
    this.version += 1
    this.#board = this.#boardOf(places)
  }
}

/**
 * Returns whether a pod is a control plane static pod. The stage shows these as components of their
 * master, not as pods.
 */
function isStatic({ namespace, name }: PhysicalPod, machine: string): boolean {
  return namespace === 'kube-system' && name.endsWith(`-${machine}`)
}
