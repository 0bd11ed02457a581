import { expect, it } from 'vitest'
import type { KubeObject } from '../../../api/object'
import { LAST_APPLIED } from '../../kinds/objects/last-applied'
import { driftOf } from './drift'

const web = (replicas: number, image: string, cpu: string) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web' },
  spec: {
    replicas,
    template: {
      spec: { containers: [{ name: 'web', image, resources: { requests: { cpu } } }] },
    },
  },
})

function live(current: object, applied: object | undefined): KubeObject {
  const annotations = applied ? { [LAST_APPLIED]: JSON.stringify(applied) } : {}
  return { ...current, metadata: { name: 'web', annotations } } as KubeObject
}

it('finds the fields that changed in the cluster since the manifest was applied', () => {
  const manifest = web(3, 'nginx:1.27', '1000m')
  expect(driftOf(manifest, live(web(6, 'nginx:1.28', '1'), manifest))).toEqual([
    { path: ['spec', 'replicas'], desired: 3, live: 6 },
    {
      path: ['spec', 'template', 'spec', 'containers', 0, 'image'],
      desired: 'nginx:1.27',
      live: 'nginx:1.28',
    },
  ])
})

it('ignores fields edited in the manifest, and objects that were never applied', () => {
  const cluster = web(3, 'nginx:1.27', '1')
  expect(driftOf(web(5, 'nginx:1.27', '1'), live(cluster, cluster))).toEqual([])
  expect(driftOf(web(5, 'nginx:1.27', '1'), live(cluster, undefined))).toEqual([])
})
