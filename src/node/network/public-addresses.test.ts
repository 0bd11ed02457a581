import { expect, it } from 'vitest'
import { PublicAddresses } from './public-addresses'

it('who no longer answers for an address leaves it to the next one', () => {
  const addresses = new PublicAddresses()
  addresses.publish('192.0.2.1', { machine: 'worker-1' })
  addresses.publish('192.0.2.1', { machine: 'worker-2' })
  addresses.withdraw('192.0.2.1', 'worker-1')
  expect(addresses.routeOf('192.0.2.1')?.machine).toBe('worker-2')
  addresses.withdraw('192.0.2.1', 'worker-2')
  expect(addresses.routeOf('192.0.2.1')).toBeUndefined()
})
