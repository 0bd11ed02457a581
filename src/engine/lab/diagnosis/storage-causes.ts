// The reasons why a claim has no volume, or a pod can't use it.

import { type CauseTable, row, waitingFor } from './cause-row'
import type { Names } from './wording'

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
  volumeTaken: row({
    words: ({ claim, volume, holder }: { claim: string; volume: string; holder: string }) => [
      'Volume taken',
      `Volume ${volume} fits claim ${claim}, but claim ${holder} has taken it. A volume binds only one claim, so create another volume.`,
    ],
    isMendable: true,
  }),
  /** `reclaimPolicy` is undefined if it isn't known what becomes of the data. */
  claimInUse: (use: { claim: string; pods: Names; reclaimPolicy: string | undefined }) => {
    const { claim, pods, reclaimPolicy } = use
    const [users, them] =
      pods.length > 1
        ? [`${pods.length} pods use it`, 'those pods are']
        : [`pod ${pods[0]} uses it`, 'that pod is']
    const data =
      reclaimPolicy === 'Delete' ? 'Its data is deleted too' : 'The volume keeps its data'
    const fate = reclaimPolicy ? ` ${data}, because the reclaim policy is ${reclaimPolicy}.` : ''
    return [
      'Terminating',
      `The finalizer kubernetes.io/pvc-protection keeps claim ${claim}, because ${users}. The claim is deleted when ${them} gone.${fate}`,
    ]
  },
  /** A remark. */
  unmountedVolume: row({
    words: ({ workload, volume }: { workload: string; volume: string }) => [
      'volume not mounted',
      `No container of ${workload} mounts volume ${volume}, so none sees its files. Add it to volumeMounts.`,
    ],
    marksField: true,
  }),
  /** A remark. */
  pagesElsewhere: row({
    words: (pages: { server: string; root: string; volume: string; path: string }) => [
      'pages not served',
      `${pages.server} serves its own start page from ${pages.root}, because volume ${pages.volume} is mounted at ${pages.path}.`,
    ],
    marksField: true,
  }),
} as const satisfies CauseTable
