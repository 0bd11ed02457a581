import type { OwnerReference } from '../../../api/generated/meta-v1'
import { semanticEqual } from '../../../api/machinery/semantic-equal'
import { apiVersionOf, type KubeObject, type ResourceRef } from '../../../api/object'

export const orphanFinalizer = 'orphan'
export const foregroundFinalizer = 'foregroundDeletion'

/** Identifies an object well enough for the garbage collector to send requests for it. */
export interface ObjectIdentity {
  readonly ref: ResourceRef
  readonly namespace: string | undefined
  readonly name: string
  readonly uid: string
}

/**
 * An object in the ownership graph. A virtual node has not been observed yet, and is known only
 * from its dependents' owner references.
 */
export interface OwnerNode {
  identity: ObjectIdentity
  owners: readonly OwnerReference[]
  dependents: ReadonlySet<string>
  isVirtual: boolean
  isBeingDeleted: boolean
  /**
   * True during foreground deletion, in which the object is removed only after its blocking
   * dependents.
   */
  isDeletingDependents: boolean
  /**
   * True if the object is being deleted with the orphan finalizer, so that its dependents are kept.
   */
  isOrphaning: boolean
}

/** The graph's callbacks into the garbage collector, mainly to enqueue objects by uid. */
export interface GraphSink {
  attemptToDelete(uid: string): void
  attemptToOrphan(uid: string): void
  /**
   * Called when an owner reference points to an object in a different namespace than the
   * dependent's.
   */
  onCrossNamespaceOwner(dependent: ObjectIdentity, owner: OwnerReference): void
  /**
   * Returns the resource for an owner reference's kind. Undefined if the API server doesn't serve
   * it.
   */
  resourceOf(owner: OwnerReference): ResourceRef | undefined
}

/**
 * The graph of owners and dependents among all objects in the cluster, maintained from watch
 * events. Upstream's `GraphBuilder`.
 */
export class OwnershipGraph {
  readonly #nodes = new Map<string, OwnerNode>()
  readonly #sink: GraphSink

  constructor(sink: GraphSink) {
    this.#sink = sink
  }

  get(uid: string): OwnerNode | undefined {
    return this.#nodes.get(uid)
  }

  dependentsOf(node: OwnerNode): readonly OwnerNode[] {
    const found: OwnerNode[] = []
    for (const uid of node.dependents) {
      const dependent = this.#nodes.get(uid)
      if (dependent) found.push(dependent)
    }
    return found
  }

  /** Returns the dependents that the foreground deletion of `node` must wait for. */
  blockingDependents(node: OwnerNode): readonly OwnerNode[] {
    const { uid } = node.identity
    return this.dependentsOf(node).filter(({ owners }) =>
      owners.some((owner) => owner.uid === uid && owner.blockOwnerDeletion === true),
    )
  }

  /** Updates the graph for an object that was added or changed. */
  observe(ref: ResourceRef, object: KubeObject): void {
    const { namespace, name, uid = '', ownerReferences: owners = [] } = object.metadata
    let node = this.#nodes.get(uid)
    if (!node || node.isVirtual) {
      const identity = { ref, namespace, name, uid }
      node = this.#insertNode(identity, node)
      this.#checkDependents(node)
      node.owners = owners
      this.#link(node, owners)
    } else {
      // The preferred version of a custom resource can change.
      if (node.identity.ref !== ref) node.identity = { ...node.identity, ref }
      this.#relink(node, owners)
    }
    this.#processDeletion(node, object)
  }

  /**
   * Restores the edges from a dependent to owners that still exist but were once removed from the
   * graph.
   */
  restoreOwnerLinks(node: OwnerNode): void {
    const { uid } = node.identity
    const lost = node.owners.filter((owner) => !this.#nodes.get(owner.uid)?.dependents.has(uid))
    if (lost.length > 0 && this.#nodes.get(uid) === node) this.#link(node, lost)
  }

  /** Adds the edges to owners whose kinds were unknown when their dependents were observed. */
  restoreAllOwnerLinks(): void {
    for (const node of [...this.#nodes.values()]) this.restoreOwnerLinks(node)
  }

  /**
   * Removes a deleted object from the graph. Enqueues its dependents, and any owners that are
   * waiting for it in a foreground deletion.
   */
  remove(uid: string): void {
    const node = this.#nodes.get(uid)
    if (!node) return
    this.#nodes.delete(uid)
    for (const dependent of node.dependents) this.#sink.attemptToDelete(dependent)
    for (const owner of node.owners) {
      const found = this.#nodes.get(owner.uid)
      if (!found) continue
      dropDependent(found, uid)
      if (found.isDeletingDependents) this.#sink.attemptToDelete(owner.uid)
    }
  }

  #insertNode(identity: ObjectIdentity, before: OwnerNode | undefined): OwnerNode {
    const node: OwnerNode = {
      identity,
      owners: [],
      dependents: before?.dependents ?? noDependents,
      isVirtual: false,
      isBeingDeleted: false,
      isDeletingDependents: false,
      isOrphaning: false,
    }
    this.#nodes.set(identity.uid, node)
    return node
  }

  #link(node: OwnerNode, owners: readonly OwnerReference[]): void {
    for (const owner of owners) {
      const found = this.#nodes.get(owner.uid)
      if (found) {
        addDependent(found, node.identity.uid)
        this.#checkOwner(node, owner, found)
        if (found.isVirtual || found.isDeletingDependents) this.#sink.attemptToDelete(owner.uid)
        continue
      }
      const ref = this.#sink.resourceOf(owner)
      if (!ref) {
        this.#sink.attemptToDelete(node.identity.uid)
        continue
      }
      const namespace = ref.namespaced ? node.identity.namespace : undefined
      const virtual = this.#insertNode(
        { ref, namespace, name: owner.name, uid: owner.uid },
        undefined,
      )
      virtual.isVirtual = true
      addDependent(virtual, node.identity.uid)
      this.#sink.attemptToDelete(owner.uid)
    }
  }

  /**
   * Checks the references of dependents that were observed before their owner, because those
   * references may not match the real object.
   */
  #checkDependents(node: OwnerNode): void {
    for (const dependent of this.dependentsOf(node)) {
      for (const owner of dependent.owners) {
        if (owner.uid === node.identity.uid) this.#checkOwner(dependent, owner, node)
      }
    }
  }

  /**
   * Enqueues the dependent if its owner reference doesn't match the object with that uid, so that
   * the collector checks the owner with the API server.
   */
  #checkOwner(node: OwnerNode, owner: OwnerReference, { identity, isVirtual }: OwnerNode): void {
    const { namespace, name, ref } = identity
    const isCrossNamespace = namespace !== undefined && namespace !== node.identity.namespace
    const isMatch =
      owner.name === name && owner.kind === ref.kind && owner.apiVersion === apiVersionOf(ref)
    if (!isCrossNamespace && isMatch) return
    if (isCrossNamespace && !isVirtual) this.#sink.onCrossNamespaceOwner(node.identity, owner)
    this.#sink.attemptToDelete(node.identity.uid)
  }

  #relink(node: OwnerNode, owners: readonly OwnerReference[]): void {
    const before = node.owners
    node.owners = owners
    const removed = before.filter(({ uid }) => !owners.some((owner) => owner.uid === uid))
    const added = owners.filter(({ uid }) => !before.some((owner) => owner.uid === uid))
    for (const { uid } of removed) {
      const owner = this.#nodes.get(uid)
      if (!owner) continue
      dropDependent(owner, node.identity.uid)
      if (owner.isDeletingDependents) this.#sink.attemptToDelete(uid)
    }
    for (const { uid, blockOwnerDeletion } of owners) {
      const old = before.find((owner) => owner.uid === uid)
      const unblocked = old?.blockOwnerDeletion === true && blockOwnerDeletion !== true
      if (unblocked && this.#nodes.get(uid)?.isDeletingDependents) this.#sink.attemptToDelete(uid)
    }
    this.#link(node, added)
    if (removed.length > 0) this.#sink.attemptToDelete(node.identity.uid)
  }

  #processDeletion(node: OwnerNode, { metadata }: KubeObject): void {
    if (!metadata.deletionTimestamp) return
    const { uid } = node.identity
    const finalizers = metadata.finalizers ?? []
    const was = { foreground: node.isDeletingDependents, orphaning: node.isOrphaning }
    node.isBeingDeleted = true
    node.isDeletingDependents = finalizers.includes(foregroundFinalizer)
    node.isOrphaning = finalizers.includes(orphanFinalizer)
    if (node.isOrphaning && !was.orphaning) this.#sink.attemptToOrphan(uid)
    if (!node.isDeletingDependents || was.foreground) return
    for (const dependent of node.dependents) this.#sink.attemptToDelete(dependent)
    this.#sink.attemptToDelete(uid)
  }
}

/** The shared empty set for objects without dependents. Most objects, such as pods, have none. */
const noDependents: ReadonlySet<string> = new Set()

function addDependent(node: OwnerNode, uid: string): void {
  if (node.dependents === noDependents) node.dependents = new Set()
  ;(node.dependents as Set<string>).add(uid)
}

function dropDependent({ dependents }: OwnerNode, uid: string): void {
  if (dependents !== noDependents) (dependents as Set<string>).delete(uid)
}

/** Whether an update changes none of the fields that the ownership graph depends on. */
export function isIrrelevantUpdate(object: KubeObject, old: KubeObject): boolean {
  const [a, b] = [object.metadata, old.metadata]
  return (
    a.uid === b.uid &&
    a.deletionTimestamp === b.deletionTimestamp &&
    semanticEqual(a.finalizers, b.finalizers) &&
    sameOwners(a.ownerReferences, b.ownerReferences)
  )
}

function sameOwners(
  a: readonly OwnerReference[] | undefined,
  b: readonly OwnerReference[] | undefined,
): boolean {
  if (a === b) return true
  if (a?.length !== b?.length) return false
  return (a ?? []).every((owner, i) => {
    const other = b?.[i]
    return owner.uid === other?.uid && owner.blockOwnerDeletion === other.blockOwnerDeletion
  })
}
