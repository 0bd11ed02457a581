// The input and the output of the App view's layout. All lengths are stage pixels.
import type { Point, Rect } from '../../../base/rect'
import { boundsOf } from '../../../base/rect'

/** Selects a card's column. A `group` card, which expands a namespace or an app, is in a grid above the columns. */
export type CardRole =
  'visitors' | 'user' | 'entry' | 'service' | 'workload' | 'attachment' | 'group'

export interface MapCard {
  readonly id: string
  readonly role: CardRole
  /** The card's room for pods, relative to a Deployment's. Undefined if it can't have pods. */
  readonly podShare?: number | undefined
  readonly hasThirdLine?: boolean
  /** The width at which the card's name is whole. Only a compact map has it. */
  readonly width?: number
  /** The key of the card's Helm release within its frame. Undefined if it has none. */
  readonly release?: string | undefined
  /** The namespace whose frame the card is in. Undefined if it is outside all frames. */
  readonly namespace?: string | undefined
}

export interface MapLink {
  readonly id: string
  readonly from: string
  readonly to: string
  /**
   * - `flow`: carries requests toward a workload.
   * - `call`: carries requests from a workload.
   * - `fence`: from a NetworkPolicy to a workload.
   * - `owner`, `reference`: any other relation. An owner comes before its dependents.
   */
  readonly type: 'flow' | 'call' | 'fence' | 'owner' | 'reference'
  /** Text to place beside the wire if there is room. */
  readonly note?: string | undefined
}

export interface AppMap {
  readonly cards: readonly MapCard[]
  readonly links: readonly MapLink[]
  /** Each call's caller and target, also if it has stopped, so that the cards stay in place. */
  readonly calls: readonly (readonly [string, string])[]
  /** The namespaces that have a frame, in order. Undefined means none. */
  readonly namespaces?: readonly string[] | undefined
}

export interface Size {
  readonly width: number
  readonly height: number
}

export interface MapColumn {
  readonly x: number
  readonly width: number
}

export interface Placement extends Size {
  readonly columns: readonly MapColumn[]
  readonly cards: ReadonlyMap<string, Rect>
  /** The frames, by namespace. */
  readonly frames: ReadonlyMap<string, Rect>
  /** The outline (fence) around each workload that a NetworkPolicy selects, by the workload's id. */
  readonly fences: ReadonlyMap<string, Rect>
  /** The links of the NetworkPolicies that are shown as text inside their workload's outline. They get no wire. */
  readonly signs: readonly MapLink[]
  /** Whether the NetworkPolicy outlines of workloads that aren't in `signs` have room for a line of text. */
  readonly hasFenceTexts: boolean
  /** The heading “Other objects”, above the grid of unconnected cards. Undefined if the map needs no such heading. */
  readonly shelf?: Rect | undefined
}

export type Polyline = readonly Point[]

/** Returns the bounding box of each segment. */
export const segmentsOf = (path: Polyline): readonly Rect[] =>
  path.slice(1).map((point, index) => boundsOf([path[index]!, point]))

export interface MapWire {
  readonly points: readonly Point[]
  /** The center of the rate's label. Undefined if the wire has no rate, or no room for it. */
  readonly labelAt?: Point | undefined
  /** The center of the label for failing requests. Undefined if there is no room clear of the cards. */
  readonly failureAt?: Point | undefined
  /** The center of the link's note. Undefined if it has none, or there is no room for it. */
  readonly noteAt?: Point | undefined
}

export interface AppLayout extends Placement {
  readonly wires: ReadonlyMap<string, MapWire>
}

export const carriesRequests = ({ type }: MapLink): boolean => type === 'flow' || type === 'call'
