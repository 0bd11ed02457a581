import { expect, it } from 'vitest'
import type { AutoPauseSource } from '#engine/lab/explanations/auto'
import type { Draft } from '../../session/work/editor-link'
import { autoPauseLine } from './auto-pause-line'

const imagePath = 'spec.template.spec.containers.0.image'
const metadata = { namespace: 'default', name: 'web' }
const template = { spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] } }
const draft = {
  object: { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { replicas: 3, template } },
  fieldLines: { kind: 2, 'spec.replicas': 6, 'spec.template': 10, [imagePath]: 17 },
} as Draft

function lineOf(source: AutoPauseSource, { deployment = 3, replicaSet = 3 } = {}) {
  const ownedBy = (kind: string, name: string) => ({
    ownerReferences: [{ kind, name, controller: true }],
  })
  const table = (object: object) => ({ get: () => object })
  const tables = {
    deployments: table({ metadata, spec: { replicas: deployment } }),
    replicaSets: table({ metadata: ownedBy('Deployment', 'web'), spec: { replicas: replicaSet } }),
    pods: table({ metadata: ownedBy('ReplicaSet', 'web-1') }),
  }
  return autoPauseLine(source, [draft], tables as unknown as Parameters<typeof autoPauseLine>[2])
}

it('lights up the replicas only if they are what the ReplicaSet wants', () => {
  const object = { kind: 'ReplicaSet', namespace: 'default', name: 'web-1' }
  const source = { object, field: 'replicas' } as const
  expect(lineOf(source)).toBe(6)
  expect(lineOf(source, { replicaSet: 1 })).toBeUndefined()
  expect(lineOf(source, { deployment: 5, replicaSet: 5 })).toBeUndefined()
})

it("lights up a pod's image only if the editor has that image", () => {
  const object = { kind: 'Pod', namespace: 'default', name: 'web-1-a' }
  expect(lineOf({ object, field: 'image', image: 'nginx:1.27' })).toBe(17)
  expect(lineOf({ object, field: 'image', image: 'nginx:1.28' })).toBeUndefined()
})
