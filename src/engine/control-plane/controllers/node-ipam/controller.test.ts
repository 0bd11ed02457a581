import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { NODES } from '../../../api/resources'
import { nodeIpamController } from './controller'

it('allocates a distinct pod CIDR to each node', () => {
  const c = controllerFixture([nodeIpamController])
  c.until(() => c.list(NODES).every((node) => node.spec.podCIDR))
  const ranges = c.list(NODES).map((node) => node.spec.podCIDR)
  expect(new Set(ranges).size).toBe(3)
  expect(ranges[0]).toMatch(/^10\.244\.\d+\.0\/24$/)
})
