import { expect, it } from 'vitest'
import type { InferredStep } from './inferred-step'
import type { ObservationIndex } from './observations'
import { foldRows } from './story-rows'

const lease = { spec: { holderIdentity: 'master-2_1234' } }
const index = {
  find: ({ kind, name }: { kind: string; name: string }) =>
    kind === 'Node' ? {} : name === 'kube-controller-manager' ? lease : undefined,
} as unknown as ObservationIndex

it.each(['pod-garbage-collector-controller', 'garbage-collector-controller'])(
  'starts the arrow of %s at the master that leads the controllers',
  (actor) => {
    const object = { kind: 'Pod', metadata: { name: 'web', namespace: 'default', uid: '1' } }
    const step = { type: 'delete', actor, object, time: 1, text: 'deleted pod web' }
    const [row] = foldRows([step as unknown as InferredStep], index)
    expect(row?.from).toMatchObject({ machine: 'master-2' })
  },
)
