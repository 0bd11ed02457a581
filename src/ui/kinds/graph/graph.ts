// The App view's model: the user's objects and their relations, as plain data.
import type { Relation } from '#engine/explain/references/reference'
import type { ServiceCall } from '#engine/lab/calls/call'
import type { HelmRelease, HelmRevision } from '#engine/lab/inspections/helm-release'
import type { CallOrigin } from '../../session/owners/features'
import type { Subject } from '../../session/subject'

/** Structure only: pods and statuses can change without changing the graph. */
export interface AppGraph {
  /** Sorted by ID. */
  readonly nodes: readonly GraphNode[]
  /** Sorted by ID. Both ends of each edge are in `nodes`. */
  readonly edges: readonly GraphEdge[]
}

export type NodeRole =
  /** An Ingress or a Gateway. */
  | 'entry'
  /** A route of the Gateway API. */
  | 'route'
  | 'service'
  /** A bare pod, or an object that has pods. */
  | 'workload'
  /** Configuration, storage, an autoscaler, a disruption budget, or an RBAC object. */
  | 'attachment'
  /** A NetworkPolicy. */
  | 'policy'
  | 'other'

export type Presence =
  | 'live'
  /** The object is in the editor, but not in the cluster. */
  | 'draft'
  /** The target of a broken reference. */
  | 'missing'
  /** The target doesn't exist, which is no mistake. */
  | 'optional'
  /** The page can't determine whether the target exists. */
  | 'unchecked'
  /** A user or a group, which is a name and never an object. */
  | 'external'

export interface GraphNode {
  /** `Service default/web`, `ClusterRole view`, or `Shirt.example.com default/blue`. */
  readonly id: string
  /** Empty at the end of a selector that matches nothing. `name` is then the selector. */
  readonly kind: string
  /** Empty for a cluster-scoped object. */
  readonly namespace: string
  readonly name: string
  readonly subject: Subject
  readonly role: NodeRole
  readonly presence: Presence
  /** The node's Helm release, if any. It lacks a revision if the page can't list Secrets. */
  readonly release?: HelmRelease & Partial<HelmRevision>
  /** The release's name, or else the `app.kubernetes.io/instance` or `part-of` label, if any. */
  readonly group?: string | undefined
  /** The ID of the node that owns this one, never in a cycle. Undefined if it has none. */
  readonly owner?: string | undefined
  /**
   * The card's second line: `No such Secret`, `not checked`, `:80 → 8080`, or what a policy allows.
   * Undefined if the object's structure gives none.
   */
  readonly note?: string | undefined
  /** Whether the node is a workload with a stand-in among its containers. */
  readonly isStandIn?: boolean
}

/** All references of one relation from one node to another. */
export interface GraphEdge {
  readonly id: string
  readonly from: string
  readonly to: string
  readonly relation: Relation
  /** Such as `shop.example.com/api`, `:80 → 8080` or `as files`. May be empty. */
  readonly label: string
  /** Whether the relation exists only in the editor's text. */
  readonly isDraft: boolean
  /** Makes the edge a loose end. Its target may exist, but lack a key or a port. */
  readonly problem?: GraphProblem | undefined
  /** A stand-in's guessed or annotated call. Undefined if the call was only observed. */
  readonly call?: ServiceCall | undefined
  /** The name that an observed call used. Undefined if it used an address, or if there is a `call`. */
  readonly host?: string | undefined
  /** The field that `call` was found in. Undefined if there is no `call`. */
  readonly origin?: CallOrigin | undefined
  /** What Apply would make of a live `call`. Undefined if it would stay as it is. */
  readonly afterApply?: 'removed' | 'optional' | 'required' | undefined
}

export interface GraphProblem {
  /** A few words for the stage: `No such Secret`, `No key password`. */
  readonly brief: string
  /** A sentence that names the target. */
  readonly text: string
  /** A similar name, key or selector that would work. Undefined if there is none. */
  readonly nearMatch?: string | undefined
  /** The name, key or selector that `nearMatch` would replace. */
  readonly misspelled?: string | undefined
  /** The field of the edge's source that has the mistake. */
  readonly path: readonly (string | number)[]
  /** The field's line in the editor. Undefined if the active tab doesn't have this mistake. */
  readonly line?: number | undefined
  /** Opens the problem in the inspector. */
  readonly subject: Subject
}

/** A group of a workload's pods. */
export interface WorkloadRow {
  /** The ReplicaSet or Job. Undefined if the workload owns the pods directly, or is the pod. */
  readonly owner?: Pick<GraphNode, 'id' | 'kind' | 'name' | 'subject'> | undefined
  /** The pods, as `namespace/name`. A replacement has the place of the pod that it replaces. */
  readonly pods: readonly string[]
  /** The pods that are selected or broken, and so are the last to be folded into a count. */
  readonly notable?: readonly string[]
  /** The number of pods that a ReplicaSet wants. Undefined for other owners. */
  readonly wanted?: number | undefined
}

/** Returns a node's value for `data-object`, `data-from` and `data-to`. */
export function objectAttribute({ kind, name }: Pick<GraphNode, 'kind' | 'name'>): string {
  return kind === '' ? 'none' : `${kind}/${name}`
}

/** Returns a problem's sentence, followed by its near match. */
export function problemText({ text, nearMatch }: GraphProblem): string {
  return nearMatch ? `${text} Did you mean ${nearMatch}?` : text
}
