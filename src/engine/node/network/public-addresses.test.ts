import { expect, it } from 'vitest'
import { PublicAddresses } from './public-addresses'

it('ignores a withdrawal from a machine that no longer owns the address', () => {
  const addresses = new PublicAddresses()
  addresses.publish('192.0.2.1', { machine: 'worker-1' })
  addresses.publish('192.0.2.1', { machine: 'worker-2' })
  addresses.withdraw('192.0.2.1', 'worker-1')
  expect(addresses.routeOf('192.0.2.1')?.machine).toBe('worker-2')
  addresses.withdraw('192.0.2.1', 'worker-2')
  expect(addresses.routeOf('192.0.2.1')).toBeUndefined()
})
