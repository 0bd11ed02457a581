import { expect, it } from 'vitest'
import type { KubeObject } from '#engine/api/object'
import { Counterparts } from './counterparts'

function pod(key: string, nodeName = 'worker-1', metadata = {}): KubeObject {
  const [name = '', namespace = 'default'] = key.split('/').reverse()
  const body = { spec: { nodeName }, status: { phase: 'Running' } }
  return { kind: 'Pod', metadata: { name, namespace, ...metadata }, ...body }
}

function renameAll(
  objects: readonly KubeObject[],
  ...inputs: readonly string[]
): readonly string[] {
  const names = new Counterparts(() => objects, ['web-gxzpd'])
  return inputs.map((text) => {
    names.learn({ text, isMentionedLater: (machine) => machine === 'worker-2' })
    return names.rename(text)
  })
}

it('maps each name to a distinct counterpart, and keeps the mapping', () => {
  const pods = [pod('web-6667559c97-bbbbb'), pod('web-6667559c97-ccccc')]
  const [first, second] = ['web-6667559c97-rbs4f', 'web-6667559c97-x2k9q']
  expect(renameAll(pods, `logs ${first}`, `delete pod/${second} ${first}`)).toEqual([
    'logs web-6667559c97-bbbbb',
    'delete pod/web-6667559c97-ccccc web-6667559c97-bbbbb',
  ])
})

it.each([
  ['a name that exists', 'web-ccccc'],
  ['a name that the user chose', 'web-gxzpd'],
  ['a word without vowels', 'web-https'],
  ["another workload's pod", 'api-rbs4f'],
  ["a Deployment's pod, where web is a DaemonSet", 'web-6667559c97-rbs4f'],
])('leaves %s alone', (_, name) => {
  expect(renameAll([pod('web-bbbbb'), pod('web-ccccc')], name)).toEqual([name])
})

it("doesn't replace the pod of an old ReplicaSet with one of the new", () => {
  const old = { kind: 'ReplicaSet', metadata: { name: 'web-6667559c97' } }
  const name = 'web-6667559c97-rbs4f'
  expect(renameAll([old, pod('web-5d74f8f664-bbbbb')], name)).toEqual([name])
})

it('prefers the namespace of the input, and a machine that stays up', () => {
  const pods = [pod('web-bbbbb'), pod('shop/web-ccccc', 'worker-2'), pod('shop/web-ddddd')]
  expect(renameAll(pods, '-n shop web-rbs4f')).toEqual(['-n shop web-ddddd'])
})

it('takes a terminating pod only for a forced deletion', () => {
  const pods = [pod('web-bbbbb', 'worker-1', { deletionTimestamp: 'now' }), pod('web-ccccc')]
  expect(renameAll(pods, 'web-rbs4f')).toEqual(['web-ccccc'])
  expect(renameAll(pods.toReversed(), '--force web-rbs4f')).toEqual(['--force web-bbbbb'])
})
