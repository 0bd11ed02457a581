import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { CONFIGMAPS, NAMESPACES, SERVICEACCOUNTS } from '../../../api/resources'
import { rootCaPublisher } from './controller'

it('publishes the root certificate in a new namespace', () => {
  const c = controllerFixture([rootCaPublisher])
  c.create(NAMESPACES, 'shop', {})
  c.until(() => c.get(SERVICEACCOUNTS, 'default', 'shop') !== undefined)
  expect(c.get(CONFIGMAPS, 'kube-root-ca.crt', 'shop')?.data).toEqual({ 'ca.crt': 'certificate' })
})
