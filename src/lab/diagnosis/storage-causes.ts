// The reasons why a claim has no volume, or a pod can't use it.

import { row, type Table, waitingFor } from './cause-row'

export const storageCauses = {
  /** The words of `explain/storage`. */
  storage: row({
    words: ({ brief, sentence }: { brief: string; sentence: string }) => [brief, sentence],
    isMendable: true,
    waitsFor: () => waitingFor('a volume'),
  }),
  binding: row({
    words: ({ claim }: { claim: string }) => [
      'Binding',
      `Claim ${claim} is being bound to a volume.`,
    ],
    isBrief: true,
  }),
  /** `difference` is a predicate such as `has only 1Gi`. */
  volumeMismatch: row({
    words: (near: { claim: string; volume: string; difference: string }) => [
      'No matching volume',
      `No volume matches claim ${near.claim}. ${near.volume} ${near.difference}.`,
    ],
    isMendable: true,
  }),
} as const satisfies Table
