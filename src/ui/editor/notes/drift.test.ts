import { expect, it } from 'vitest'
import type { KubeObject } from '#engine/api/object'
import { LAST_APPLIED } from '../../kinds/objects/last-applied'
import { driftOf, liveValueText } from './drift'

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

it.each([
  ['image', 'nginx', 'ngnix', 'ngnix'],
  ['cpu', '1000m', '1', undefined],
  ['httpGet', { port: 80, scheme: null }, { port: 80, scheme: 'HTTP' }, undefined],
  ['httpGet', { port: 80, host: '' }, { port: 80, scheme: 'HTTP' }, undefined],
  ['nodeSelector', undefined, { disk: 'ssd' }, 'nodeSelector: {"disk":"ssd"}'],
  ['selector', { a: 'b' }, { a: 'b', c: 'd' }, 'selector: {"a":"b","c":"d"}'],
  ['command', ['sleep', '9'], ['slep', '9'], 'command: ["slep","9"]'],
  ['env', [{ name: 'A' }], undefined, 'no env'],
  ['app.conf', 'a\nb', 'a\nc', 'another value'],
])('words what the cluster has in place of %s', (key, written, value, text) => {
  expect(liveValueText(key, written, value)).toBe(text)
})
