// Everything that the page knows about a real cluster's past, indexed for the Explain panel.
import type { Event, Pod } from '../../api/generated/core-v1'
import type { ManagedFieldsEntry } from '../../api/generated/meta-v1'
import { controllerOf, type KubeObject } from '../../api/object'
import type { CauseStep, StepId, StepObject } from '../../sim/causes'

/** A write that the page has watched. The step's time is estimated from its arrival. */
export interface ObservedWrite {
  readonly step: CauseStep
  /** Undefined if the write created the object. */
  readonly before: KubeObject | undefined
  /** Undefined if the write removed the object. */
  readonly after: KubeObject | undefined
  /** The write's entry in `managedFields`. Undefined if it is unknown. */
  readonly entry: ManagedFieldsEntry | undefined
}

export interface Observations {
  readonly objects: readonly KubeObject[]
  readonly events: readonly Event[]
  /** The writes of each object are in order. */
  readonly writes: readonly ObservedWrite[]
}

/** The present objects, and those whose removal the page has watched, with their relations. */
export class ObservationIndex {
  readonly #byUid = new Map<string, KubeObject>()
  readonly #byName = new Map<string, KubeObject>()
  readonly #dependents = new Map<string, KubeObject[]>()
  readonly #podsByNode = new Map<string, KubeObject[]>()
  readonly #eventsByName = new Map<string, Event[]>()
  readonly #writesByUid = new Map<string, ObservedWrite[]>()
  readonly #uidsByStep = new Map<StepId, string>()

  constructor({ objects, events, writes }: Observations) {
    for (const write of writes) {
      const object = (write.after ?? write.before) as KubeObject
      append(this.#writesByUid, uidOf(object), write)
      this.#uidsByStep.set(write.step.id, uidOf(object))
      if (!write.after) this.#byUid.set(uidOf(object), object)
    }
    for (const object of objects) this.#byUid.set(uidOf(object), object)
    for (const object of this.#byUid.values()) {
      this.#byName.set(nameOf({ ...object.metadata, kind: object.kind }), object)
      append(this.#dependents, controllerOf(object)?.uid, object)
      if (object.kind === 'Pod') append(this.#podsByNode, (object as Pod).spec?.nodeName, object)
    }
    for (const event of events) append(this.#eventsByName, nameOf(event.involvedObject), event)
  }

  /** Returns the present object of a name, or else the last removed one. Undefined if there is none. */
  find(object: StepObject): KubeObject | undefined {
    return this.#byName.get(nameOf(object))
  }

  /** Undefined if the object has no controller, or if the page can't see it. */
  ownerOf(object: KubeObject): KubeObject | undefined {
    return this.#byUid.get(controllerOf(object)?.uid ?? '')
  }

  /** Returns the top of an object's chain of visible owners. */
  rootOf(object: KubeObject): KubeObject {
    const chain = new Set([object])
    for (const link of chain) chain.add(this.ownerOf(link) ?? link)
    return [...chain].at(-1) as KubeObject
  }

  /** Returns the latest version of the object that a watched write concerned. Undefined for other steps. */
  objectOfStep(id: StepId): KubeObject | undefined {
    return this.#byUid.get(this.#uidsByStep.get(id) ?? '')
  }

  dependentsOf(owner: KubeObject): readonly KubeObject[] {
    return this.#dependents.get(uidOf(owner)) ?? []
  }

  /** Returns an object and everything below it, owners first. Owner references can form a cycle. */
  treeOf(root: KubeObject): readonly KubeObject[] {
    const tree = new Set([root])
    for (const owner of tree) for (const object of this.dependentsOf(owner)) tree.add(object)
    return [...tree]
  }

  /** Undefined unless the object is a pod on a Node that the page can see. */
  nodeOf(object: KubeObject): KubeObject | undefined {
    return this.find({ kind: 'Node', namespace: '', name: (object as Pod).spec?.nodeName ?? '' })
  }

  podsOn({ metadata }: KubeObject): readonly KubeObject[] {
    return this.#podsByNode.get(metadata.name) ?? []
  }

  /** Omits the Events of an earlier object of the same name. A kubelet's Events have the Node's name as its UID. */
  eventsOf({ kind, metadata }: KubeObject): readonly Event[] {
    return (this.#eventsByName.get(nameOf({ ...metadata, kind })) ?? []).filter(
      ({ involvedObject: { uid } }) => !uid || uid === metadata.uid || uid === metadata.name,
    )
  }

  writesOf(object: KubeObject): readonly ObservedWrite[] {
    return this.#writesByUid.get(uidOf(object)) ?? []
  }

  /** Returns the known versions of an object, oldest first. */
  versionsOf(object: KubeObject): readonly KubeObject[] {
    const watched = this.writesOf(object).flatMap(({ before, after }) => [before, after])
    return [...new Set([...watched, object])].filter((version) => version !== undefined)
  }
}

function uidOf({ metadata }: KubeObject): string {
  return metadata.uid ?? ''
}

function nameOf({ kind, namespace, name }: Partial<StepObject>): string {
  return `${kind} ${kind === 'Node' ? '' : (namespace ?? '')}/${name}`
}

function append<T>(groups: Map<string, T[]>, key: string | undefined, item: T): void {
  if (key === undefined) return
  const group = groups.get(key)
  if (group) group.push(item)
  else groups.set(key, [item])
}
