import type { MessageKind } from '#engine/lab/inspections/inspection'
import type { Palette } from '../../session/view/palette'
import { CIRCLE } from '../surface/dot-canvas'

export interface MessageKindStyle {
  readonly kind: MessageKind
  readonly label: string
  readonly description: string
  readonly color: keyof Palette
  /** An SVG path around 0,0 with a radius of about 1. */
  readonly shape: string
  readonly isHollow?: boolean
}

const DIAMOND = 'M0,-1.1 L1.1,0 L0,1.1 L-1.1,0 Z'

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
    shape: CIRCLE,
  },
  {
    kind: 'etcd',
    label: 'etcd',
    description: "The API servers' reads and writes in an external etcd",
    color: 'amber',
    shape: 'M-.85,-.85 H.85 V.85 H-.85 Z',
  },
  {
    kind: 'api',
    label: 'API',
    description: 'API requests and responses',
    color: 'accent',
    shape: 'M1.2,0 L-.9,.95 V-.95 Z',
  },
  {
    kind: 'watch',
    label: 'watch',
    description: 'Updates from an API server to its watchers',
    color: 'blue',
    shape: CIRCLE,
    isHollow: true,
  },
  {
    kind: 'probe',
    label: 'probe',
    description: 'Health checks',
    color: 'grey',
    shape: DIAMOND,
    isHollow: true,
  },
  {
    kind: 'traffic',
    label: 'traffic',
    description: 'Requests to pods, from one worker to another',
    color: 'green',
    shape: DIAMOND,
  },
  {
    kind: 'other',
    label: 'other',
    description: 'Everything else',
    color: 'muted',
    shape: CIRCLE,
    isHollow: true,
  },
]

const byKind = new Map(MESSAGE_KIND_STYLES.map((style) => [style.kind, style]))

export function messageKindStyle(kind: MessageKind): MessageKindStyle {
  return byKind.get(kind) ?? MESSAGE_KIND_STYLES.at(-1)!
}
