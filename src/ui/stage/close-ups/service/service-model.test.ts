import { expect, it } from 'vitest'
import type { Pod, Service } from '#engine/api/generated/core-v1'
import { fitRows, podRows, splitAddress } from './service-model'

const service = (selector?: object) =>
  ({ metadata: { namespace: 'a' }, spec: { selector } }) as Service
const pod = (name: string, labels: object, namespace = 'a') =>
  ({ metadata: { name, namespace, labels } }) as Pod
const endpoint = (key: string, ready = true) => ({
  pod: key,
  address: '10.0.0.1',
  ready,
  serving: ready,
  terminating: false,
})

it('lists the pods that the Service selects', () => {
  const labels = { app: 'web', tier: 'front' }
  const pods = [
    pod('1', labels),
    pod('2', { app: 'web' }),
    pod('3', { app: 'mysql' }),
    pod('4', labels, 'b'),
  ]
  expect(podRows(service(labels), pods, []).map(({ key }) => key)).toEqual(['a/1'])
})

it('lists only the endpoints of a Service without a selector', () => {
  expect(podRows(service(), [pod('1', {})], [endpoint('')])).toMatchObject([{ key: '10.0.0.1' }])
})

it("keeps a pod that isn't ready among many pods", () => {
  const pods = Array.from({ length: 40 }, (_, i) => pod(`${i}`, { app: 'web' }))
  const endpoints = pods.map((_, i) => endpoint(`a/${i}`, i !== 30))
  const rows = podRows(service({ app: 'web' }), pods, endpoints)
  expect(fitRows(rows).map(({ key }) => key)).toEqual(['a/0', 'a/1', 'a/2', 'a/3', 'a/30'])
})

it('splits addresses of both families', () => {
  expect(splitAddress('10.244.12.5')).toEqual(['10.244.', '12.5'])
  expect(splitAddress('fd00:10:244:1::a')).toEqual(['fd00:10:244:', '1::a'])
})
