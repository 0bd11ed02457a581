// In the layout of rows, each workload has a row, and each worker a column.

import type { Pod } from '../../../api/generated/core-v1'
import { controllerOf, type KubeObject } from '../../../api/object'
import { GATEWAY_NAMESPACE, INGRESS_NAMESPACE } from '../../../lab/spec/system-namespaces'
import type { Rect } from '../../base/rect'
import { workloadNameOf } from '../../kinds/pod/names'

/** A row's structure, which no status changes. */
export interface Row {
  /** Such as `Deployment default/web`. The row of a card without a workload has that card's key. */
  readonly id: string
  /** Empty if the row has no workload. */
  readonly kind: string
  readonly namespace: string
  readonly name: string
  /** The keys in `trafficCards` of the cards whose first row this is. */
  readonly cards: readonly string[]
  /** The Services of earlier rows that select this workload too. */
  readonly sharedCards?: readonly string[]
  /** True for a Job or bare pods, which come last, and don't change the size of the others. */
  readonly isTransient?: boolean
  readonly hasAutoscaler?: boolean
  /** Undefined unless the workload has a number of replicas. */
  readonly replicas?: number | undefined
}

export interface PlacedRow extends Row {
  /** The workload's card, and the line of its pods across all workers. */
  readonly label: Rect
  readonly pods: Rect
  /** The room for its autoscaler's card. Undefined if it has none. */
  readonly autoscaler: Rect | undefined
  /** The room for the namespace's name. Undefined unless the row is the first in one of several. */
  readonly heading: Rect | undefined
}

export interface PlacedRows {
  readonly all: readonly Row[]
  /** The rows that are in view, by id. */
  readonly shown: ReadonlyMap<string, PlacedRow>
  /** The index of the first row in view, and the highest index to which it can scroll. */
  readonly first: number
  readonly firstMax: number
  /** The distance from a pod to the wire below it. */
  readonly wireDrop: number
  /** The x coordinate at which wires change rows. */
  readonly trunk: number
  /** The lines above and below the workloads' cards, for their title and the counts of hidden rows. */
  readonly head: Rect
  readonly foot: Rect
  readonly addWorker: Rect
  rowOf(pod: Pod): string
}

/** The kinds that count toward the choice of the layout. */
export const LASTING_KINDS =
  /^(Deployment|(Stateful|Daemon|Replica)Set|CronJob|ReplicationController)$/
export const BARE_PODS = 'Pod /Other pods'

export const isProxyNamespace = (namespace: string): boolean =>
  namespace === INGRESS_NAMESPACE || namespace === GATEWAY_NAMESPACE

/** Returns the id of a pod's row, which stays the same after its Deployment is deleted. */
export function rowIdOf(pod: Pod, jobs: { get(key: string): KubeObject | undefined }): string {
  const [owner, { namespace }] = [controllerOf(pod), pod.metadata]
  if (!owner || owner.kind === 'Node') return BARE_PODS
  const job = owner.kind === 'Job' ? jobs.get(`${namespace}/${owner.name}`) : undefined
  const parent = job && controllerOf(job)
  if (parent?.kind === 'CronJob') return `CronJob ${namespace}/${parent.name}`
  const name = workloadNameOf(pod)
  return `${name === owner.name ? owner.kind : 'Deployment'} ${namespace}/${name}`
}
