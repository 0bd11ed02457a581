import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { SERVICECIDRS } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { serviceCidrController } from './controller'

it('keeps an unused ServiceCIDR for ten seconds after its deletion', () => {
  const c = controllerFixture([serviceCidrController])
  c.create(SERVICECIDRS, 'more', { cidrs: ['10.200.0.0/24'] })
  c.until(() => c.get(SERVICECIDRS, 'more').status?.conditions?.[0]?.status === 'True')
  c.delete(SERVICECIDRS, 'more')
  c.advance(seconds(8))
  expect(c.get(SERVICECIDRS, 'more')).toBeDefined()
  c.advance(seconds(3))
  expect(c.get(SERVICECIDRS, 'more')).toBeUndefined()
})
