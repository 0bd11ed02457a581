// Defines what all layouts of Machines take and return.

import type { Rect } from '../../base/rect'
import type { ComponentId } from '../../kinds/machine/component-catalog'
import type { PlacedRows } from '../rows/row'
import type { TrafficInput, TrafficLayout } from './service-row'
import type { Density } from './sizes'
import type { PlacedTier } from './tier'
import type { TopRow } from './top-row'
import type { Lane, WorkerGrid } from './worker-area'
import type { ChainOutline, WorkloadCards } from './workload-cards'

export interface StageInput extends TrafficInput {
  /** The size of the viewport that the stage may fill, in screen pixels. */
  readonly width: number
  readonly height: number
  readonly clients: readonly string[]
  readonly balancers: readonly string[]
  readonly masters: readonly string[]
  /** The dedicated etcd machines, drawn below the masters. */
  readonly etcd?: readonly string[]
  readonly workers: readonly string[]
  /** Those of `workers` that are simulated masters. Undefined if there are none. */
  readonly workerMasters?: readonly string[]
  readonly canAddWorker?: boolean
  /** True if the app has enough workloads for the layout with one row per workload. */
  readonly isLargeApp?: boolean
  /** The zone of each worker, or '' for none. Lanes are sorted by zone name. */
  readonly zones: ReadonlyMap<string, string>
  /** The number of pod rows to reserve on each master card. */
  readonly masterLines: number
  /** The workloads and other objects that can have a card, oldest first. */
  readonly chains?: readonly ChainOutline[]
  /** True if the waiting area needs room for the reason why a pod can't be scheduled. */
  readonly hasWaitingReason?: boolean
  /** True if any worker has a status to show, such as being off, not Ready or cordoned. */
  readonly hasWorkerNotes?: boolean
  /** True if the workers should show their labels or their meters, if there is room. */
  readonly hasWorkerFoot?: boolean
  /** True if there are many workers with many pods each, which only roomy cards can show. */
  readonly isCrowded?: boolean
  /** True if the cluster has claims or volumes. Each worker then has room for disks below it. */
  readonly hasDisks?: boolean
  /** True while the network is split. Each side's etcd votes are then shown below the masters. */
  readonly isSplit?: boolean
  /** True in presenter mode, where a layout that doesn't fit is tried again in smaller type. */
  readonly isEnlarged?: boolean
  /** True if the cluster runs in a cloud, which adds the provider's card. */
  readonly hasProvider?: boolean
  /**
   * True if a provider hosts the masters, or the stage folds them. One card (the curtain) then
   * represents them, and their own cards may be hidden.
   */
  readonly hasCurtain?: boolean
  /** True if the Visitors card is in the top row, outside the cluster's outline. */
  readonly hasTopVisitors?: boolean
  /** True if a narrow stage has collapsed the healthy masters into one card. */
  readonly isFolded?: boolean
  /** The visible components of each master of a real cluster. Undefined in the simulator. */
  readonly components?: { readonly [master: string]: readonly ComponentId[] } | undefined
}

/**
 * The positions of everything on the stage except pods, in stage pixels. The layout depends on
 * machines, workloads, Services and the viewport, so that a pod on a worker moves no card.
 */
export interface StageLayout
  extends TrafficLayout,
    WorkloadCards,
    Pick<TopRow, 'apiEndpoint' | 'clientWire' | 'provider'> {
  /** What the machines of each role show in a layout that is reduced to a focus. Undefined in other layouts. */
  readonly tiers?: readonly PlacedTier[]
  /** The positions of the workloads' rows. Undefined unless this is the layout with one row per workload. */
  readonly rows?: PlacedRows
  /** The size of the whole stage, in stage pixels. At zoom `scale` it fits or scrolls. */
  readonly width: number
  readonly height: number
  readonly scale: number
  /**
   * The factor by which all cards except workers are enlarged, so that they stay visible next to
   * very many workers.
   */
  readonly magnification: number
  readonly machines: ReadonlyMap<string, Rect>
  /** The cluster's outline. Undefined if a layout that is reduced to a focus has no room for it. */
  readonly edge?: Rect | undefined
  /** The machine that the terminal runs on. Undefined if that is the user's own computer. */
  readonly terminalHost?: string | undefined
  /** The y coordinate below which the wires from the top row to the masters branch. */
  readonly entranceBottom: number
  /** The number of rows that a worker's components take. 0 if the cards are too small for them. */
  readonly workerComponentRows: number
  /** The visible components of each master of a real cluster. Undefined in the simulator. */
  readonly components?: StageInput['components']
  readonly workerMasters?: StageInput['workerMasters']
  /** The height of a master's card above its pods, before magnification. */
  readonly masterHead: number
  /** False if the masters have dots in place of their components' names. */
  readonly hasMasterNames: boolean
  /** The heights of a worker card's parts above and below its pods. */
  readonly workerHead: number
  readonly workerFoot: number
  /** The room for the button Add worker. Undefined if the stage has none. */
  readonly addWorker?: Rect | undefined
  /** One lane per zone. Empty unless zones are drawn side by side. */
  readonly lanes: readonly Lane[]
  /** The card that represents hosted or folded masters. Undefined if they are neither. */
  readonly curtain?: Rect
  readonly hasWaitingReason: boolean
  readonly hasDisks: boolean
  readonly density: Density
  /** The control plane's tinted area inside the cluster's outline, and the room for its label. */
  readonly control: Rect
  readonly controlLabel: Rect
  /** The room for “You want”, the heading of the tile layout's workload column. Undefined without that column. */
  readonly wantsLabel?: Rect | undefined
  /** The room for the cluster's name or a note on its traffic. Undefined if there is none. */
  readonly trafficLabel?: Rect | undefined
  /** The y coordinate of the middle of the gap above the workers, where a control plane decision is labeled. */
  readonly laneY?: number
  readonly workersTop: number
  readonly workerGrid: WorkerGrid
  /** The top edge of the horizontal channel that carries wires to the Services. */
  readonly channelTop: number
  /** The bottom edge of the wire channel, which is where the Services begin. */
  readonly trafficTop: number
}
