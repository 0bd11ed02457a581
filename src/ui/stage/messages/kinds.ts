import type { MessageKind } from '../../../lab/inspection'
import type { Palette } from '../../base/theme/palette'

export interface KindLook {
  readonly kind: MessageKind
  readonly word: string
  readonly meaning: string
  readonly color: keyof Palette
  /** Outline around 0,0 within a radius of 1, as points; round when there are none. */
  readonly shape: readonly (readonly [x: number, y: number])[]
  readonly hollow?: boolean
}

/**
 * Each kind of message between machines: told apart by shape before colour. A triangle points where
 * it goes. An API server asks the etcd of its own machine, so that never travels.
 */
export const KIND_LOOKS: readonly KindLook[] = [
  {
    kind: 'raft',
    word: 'Raft',
    meaning: 'Consensus among etcd members',
    color: 'amber',
    shape: [],
  },
  {
    kind: 'api',
    word: 'API',
    meaning: 'API requests and responses',
    color: 'accent',
    shape: [
      [1.2, 0],
      [-0.9, 0.95],
      [-0.9, -0.95],
    ],
  },
  {
    kind: 'watch',
    word: 'watch',
    meaning: 'Updates from an API server to its watchers',
    color: 'blue',
    shape: [],
    hollow: true,
  },
  {
    kind: 'probe',
    word: 'probe',
    meaning: 'Health checks',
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
    word: 'traffic',
    meaning: 'Requests to pods',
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
    word: 'other',
    meaning: 'Everything else',
    color: 'muted',
    shape: [],
    hollow: true,
  },
]

const byKind = new Map(KIND_LOOKS.map((look) => [look.kind, look]))

export function lookOf(kind: MessageKind): KindLook {
  return byKind.get(kind) ?? KIND_LOOKS.at(-1)!
}
