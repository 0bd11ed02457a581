import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { createBoundClaim } from '../../../../testing/fixtures/controller-workloads'
import { PERSISTENTVOLUMECLAIMS } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { setUpVolumeBinder } from '../volume-binder/controller'
import { setUpVolumeExpansion } from './controller'

it('leaves the expansion of a claim to an external resizer', () => {
  const c = controllerFixture([setUpVolumeExpansion, setUpVolumeBinder])
  createBoundClaim(c)
  c.patch(PERSISTENTVOLUMECLAIMS, 'disk', { resources: { requests: { storage: '2Gi' } } })
  c.advance(seconds(1))
  expect(c.events('disk')).toContainEqual(expect.stringMatching(/^Normal ExternalExpanding /))
  expect(c.get(PERSISTENTVOLUMECLAIMS, 'disk').status?.capacity).toEqual({ storage: '1Gi' })
})
