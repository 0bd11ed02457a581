import { expect, it } from 'vitest'
import type { Node, Service } from '../../../api/generated/core-v1'
import { unsimulatedAnnotations } from '../unsimulated-annotations'
import { balancerAnnotations, isTarget, loadBalancerSpecOf } from './load-balancer-spec'

it.each([
  ['', false],
  ['true', false],
  ['no', false],
  ['false', true],
  ['0', true],
])('a Node with exclude-from-external-load-balancers=%j is a target: %s', (value, expected) => {
  const labels = { 'node.kubernetes.io/exclude-from-external-load-balancers': value }
  const node = { metadata: { name: 'a', labels }, spec: { providerID: 'a' } } as unknown as Node
  expect(isTarget(node)).toBe(expected)
})

it("applies the source ranges annotation, and reports the providers' other annotations", () => {
  const ignored = [
    'service.beta.kubernetes.io/aws-load-balancer-type',
    'service.beta.kubernetes.io/azure-load-balancer-internal',
    'networking.gke.io/load-balancer-type',
  ]
  const annotations = {
    ...Object.fromEntries([...ignored, 'example.com/owner'].map((name) => [name, 'x'])),
    'service.beta.kubernetes.io/load-balancer-source-ranges': '10.0.0.0/8,192.0.2.0/24',
  }
  const service: Service = { metadata: { name: 'web', annotations }, spec: {}, status: {} }
  expect(loadBalancerSpecOf(service, []).sourceRanges).toEqual(['10.0.0.0/8', '192.0.2.0/24'])
  expect(unsimulatedAnnotations(service, balancerAnnotations)).toEqual(ignored)
})
