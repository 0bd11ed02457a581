import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { SERVICEACCOUNTS } from '../../../api/resources'
import { serviceAccountController } from './controller'

it('recreates the default ServiceAccount', () => {
  const c = controllerFixture([serviceAccountController])
  const { uid } = c.get(SERVICEACCOUNTS, 'default').metadata
  c.delete(SERVICEACCOUNTS, 'default')
  c.until(() => c.list(SERVICEACCOUNTS).length === 1)
  expect(c.get(SERVICEACCOUNTS, 'default').metadata.uid).not.toBe(uid)
})
