import type { MessageKind } from '../../../lab/inspection'
import type { Palette } from '../../base/theme/palette'

export interface KindLook {
  readonly kind: MessageKind
  readonly word: string
  readonly meaning: string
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
 * second; a triangle points in its direction of travel. There is no kind for an API server's
 * requests to the etcd on its own machine, which never leave that machine.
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
