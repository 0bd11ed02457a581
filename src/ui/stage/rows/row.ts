// In the layout of rows, each workload has a row, and each worker a column.

import type { Pod } from '#engine/api/generated/core-v1'
import { controllerOf, type KubeObject } from '#engine/api/object'
import { GATEWAY_NAMESPACE, INGRESS_NAMESPACE } from '#engine/lab/spec/system-namespaces'
import type { Rect } from '../../base/rect'
import { workloadNameOf } from '../../kinds/pod/names'
import type { Span } from '../layout/sizes'
import { DEFAULT_TEXT_SIZE, estimateWidth } from '../layout/sizes'
import { CARD_HEIGHTS } from '../layout/workload-cards'

/** A workload's row in the Machines view. It has only structure, so a change of status doesn't affect it. */
export interface StageRow {
  /** Such as `Deployment default/web`. The row of a card without a workload has that card's key. */
  readonly id: string
  /** Empty if the row has no workload. */
  readonly kind: string
  readonly namespace: string
  readonly name: string
  /** The keys of the Service, Ingress and Gateway cards in this row. A shared Service is only in its first row. */
  readonly cards: readonly string[]
  /** The Services of earlier rows that select this workload too. */
  readonly sharedCards?: readonly string[]
  /** True for the row of a Job or of bare pods. These rows come last, and don't change the size of the others. */
  readonly isTransient?: boolean
  readonly hasAutoscaler?: boolean
  /** Undefined unless the workload has a number of replicas. */
  readonly replicas?: number | undefined
  /** True if the row lies in the frame of its namespace. */
  readonly isFramed?: boolean
  /** True if the frame of the row's namespace has a button that collapses and expands it. */
  readonly isFoldable?: boolean
  /** The hidden rows, if this row is only the heading of a collapsed namespace frame. Otherwise undefined. */
  readonly folded?: readonly StageRow[]
}

export interface PlacedRow extends StageRow {
  /** The workload's card. Its pods are level with it. */
  readonly label: Rect
}

export interface PlacedRows {
  readonly all: readonly StageRow[]
  /** The rows that are in view, by id. */
  readonly shown: ReadonlyMap<string, PlacedRow>
  /** The frames around the rows in view, by namespace. Each has its heading at the top. */
  readonly frames: ReadonlyMap<string, Rect>
  /** The index of the first row in view, and the highest index to which it can scroll. */
  readonly first: number
  readonly firstMax: number
  /** Whether all rows fit without scrolling, not counting those of Jobs and bare pods. */
  readonly fitsAll: boolean
  /** Whether the columns beside the workers have less than their usual widths. */
  readonly isSlim: boolean
  /** The distance from a pod to the wire below it. */
  readonly wireDrop: number
  /** The x coordinate at which wires run vertically from one row to another. */
  readonly trunk: number
  /** The lines above and below the workloads' cards, for their title and the counts of hidden rows. */
  readonly head: Rect
  readonly foot: Rect
  /** The x coordinate at which the wire from the Visitors card in the top right corner comes down. */
  readonly entryX: number
  /** The column of the Services. */
  readonly serviceColumn: Span
  rowOf(pod: Pod): string
}

/** The long-running workload kinds. Only these count toward whether an app is large enough for the row layout. */
export const LASTING_KINDS =
  /^(Deployment|(Stateful|Daemon|Replica)Set|CronJob|ReplicationController)$/
export const barePodsIn = (namespace = ''): string => `Pod ${namespace}/Other pods`

export const isProxyNamespace = (namespace: string): boolean =>
  namespace === INGRESS_NAMESPACE || namespace === GATEWAY_NAMESPACE

/** Returns the id of a pod's row, which stays the same after its Deployment is deleted. */
export function rowIdOf(pod: Pod, jobs: { get(key: string): KubeObject | undefined }): string {
  const [owner, { namespace }] = [controllerOf(pod), pod.metadata]
  if (!owner || owner.kind === 'Node') return barePodsIn(namespace)
  const job = owner.kind === 'Job' ? jobs.get(`${namespace}/${owner.name}`) : undefined
  const parent = job && controllerOf(job)
  if (parent?.kind === 'CronJob') return `CronJob ${namespace}/${parent.name}`
  const name = workloadNameOf(pod)
  return `${name === owner.name ? owner.kind : 'Deployment'} ${namespace}/${name}`
}

/** The padding of a card, on both sides together. It must match workloads.css. */
const CARD_SPACING = 20
const PENDING_WIDTH_MIN = 24

/** Returns the width of a card that holds only the workload's name. */
export const nameEnd = ({ name }: StageRow): number =>
  CARD_SPACING + Math.ceil((estimateWidth(name) * 13) / DEFAULT_TEXT_SIZE)
/** Splits the rectangle of a workload's card between its label and its Pending pods, which have no worker's column. */
export function shareLabel(row: PlacedRow): Record<'label' | 'pending', Rect> {
  const { x, y, width, height } = row.label
  if (height >= CARD_HEIGHTS.twoLines) {
    const label = { ...row.label, height: height / 2 }
    return { label, pending: { ...label, y: y + label.height } }
  }
  const label = { ...row.label, width: Math.min(nameEnd(row), width - PENDING_WIDTH_MIN) }
  return { label, pending: { ...label, x: x + label.width, width: width - label.width } }
}
