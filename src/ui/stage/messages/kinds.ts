import type { MessageKind } from '../../../lab/inspection'
import type { Palette } from '../../base/theme/palette'

export interface MessageKindStyle {
  readonly kind: MessageKind
  readonly label: string
  readonly description: string
  readonly color: keyof Palette
  /**
   * The polygon of the message's marker, centered on 0,0 with a radius of about 1. Empty for a
   * circle.
   */
  readonly shape: readonly (readonly [x: number, y: number])[]
  readonly hollow?: boolean
}

/**
 * The marker style for each kind of message between machines. Kinds differ by shape first and color
 * second; a triangle points in its direction of travel.
 */
export const MESSAGE_KIND_STYLES: readonly MessageKindStyle[] = [
  {
    kind: 'raft',
    label: 'Raft',
    description: 'Consensus among etcd members',
    color: 'amber',
    shape: [],
  },
  {
    kind: 'etcd',
    label: 'etcd',
    description: "The API servers' reads and writes in an external etcd",
    color: 'amber',
    shape: [
      [-0.85, -0.85],
      [0.85, -0.85],
      [0.85, 0.85],
      [-0.85, 0.85],
    ],
  },
  {
    kind: 'api',
    label: 'API',
    description: 'API requests and responses',
    color: 'accent',
    shape: [
      [1.2, 0],
      [-0.9, 0.95],
      [-0.9, -0.95],
    ],
  },
  {
    kind: 'watch',
    label: 'watch',
    description: 'Updates from an API server to its watchers',
    color: 'blue',
    shape: [],
    hollow: true,
  },
  {
    kind: 'probe',
    label: 'probe',
    description: 'Health checks',
    color: 'grey',
    shape: [
      [0, -1.1],
      [1.1, 0],
      [0, 1.1],
      [-1.1, 0],
    ],
    hollow: true,
  },
  {
    kind: 'traffic',
    label: 'traffic',
    description: 'Requests to pods, from one worker to another',
    color: 'green',
    shape: [
      [0, -1.1],
      [1.1, 0],
      [0, 1.1],
      [-1.1, 0],
    ],
  },
  {
    kind: 'other',
    label: 'other',
    description: 'Everything else',
    color: 'muted',
    shape: [],
    hollow: true,
  },
]

const byKind = new Map(MESSAGE_KIND_STYLES.map((style) => [style.kind, style]))

export function messageKindStyle(kind: MessageKind): MessageKindStyle {
  return byKind.get(kind) ?? MESSAGE_KIND_STYLES.at(-1)!
}
