import { describe, expect, it } from 'vitest'
import type { Deployment, ReplicaSet } from '#engine/api/generated/apps-v1'
import type { KubeObject } from '#engine/api/object'
import type { RelatedObjects } from '../kind'
import { deployment as kind } from './deployment'

const REVISION = 'deployment.kubernetes.io/revision'

function set(revision: number, replicas: number, available: number): ReplicaSet {
  return {
    kind: 'ReplicaSet',
    metadata: { name: `web-${revision}`, annotations: { [REVISION]: String(revision) } },
    spec: { replicas },
    status: { availableReplicas: available, replicas, readyReplicas: available },
  } as unknown as ReplicaSet
}

function deployment(spec: object, status: object = {}): Deployment {
  return {
    kind: 'Deployment',
    metadata: { name: 'web', generation: 2, annotations: { [REVISION]: '3' } },
    spec: { replicas: 4, ...spec },
    status: { observedGeneration: 2, ...status },
  } as unknown as Deployment
}

function relatedWith(owned: readonly KubeObject[]): RelatedObjects {
  return { now: 0, epochMs: 0, pods: [], owned, endpoints: [], nodeReady: {} }
}

const cases: readonly [string, Deployment, readonly ReplicaSet[], readonly (string | RegExp)[]][] =
  [
    ['nothing to do', deployment({}, { availableReplicas: 4 }), [set(3, 4, 4)], []],
    [
      'room for more new pods',
      deployment({}),
      [set(2, 4, 4), set(3, 0, 0)],
      [
        /creates 1 more pod of revision 3\. As they become available, it deletes pods of revision 2/,
      ],
    ],
    [
      'old pods to spare',
      deployment({}),
      [set(2, 4, 4), set(3, 1, 1)],
      [/deletes 2 pods of revision 2, then creates 2 more pods of revision 3/],
    ],
    [
      'waiting for a new pod',
      deployment({}),
      [set(2, 3, 3), set(3, 2, 0)],
      [
        /^When a pod of revision 3 is available, the Deployment controller deletes 1 pod of revision 2/,
      ],
    ],
    [
      'the last ones',
      deployment({}, { availableReplicas: 3 }),
      [set(3, 4, 3)],
      [/^The rollout is complete when 1 more pod is available/],
    ],
    [
      'recreate',
      deployment({ strategy: { type: 'Recreate' } }),
      [set(2, 4, 4), set(3, 0, 0)],
      [/deletes all pods of revision 2, then creates 4 pods of revision 3/],
    ],
    ['paused', deployment({ paused: true }), [set(3, 4, 4)], ['No rollout until you resume it.']],
    [
      'paused, and scaled all the same',
      deployment({ paused: true, replicas: 6 }),
      [set(2, 2, 2), set(3, 2, 2)],
      [/scales it from 4 to 6 pods/],
    ],
    ['scaled down', deployment({}, { availableReplicas: 9 }), [set(3, 9, 9)], [/deletes 5 pods/]],
  ]

describe("the Deployment controller's next steps", () => {
  it.each(cases)('%s', (_what, object, sets, steps) => {
    const found = kind.next(object, relatedWith(sets))
    expect(found).toHaveLength(steps.length)
    for (const [index, step] of steps.entries()) expect(found[index]).toMatch(step)
  })
})
