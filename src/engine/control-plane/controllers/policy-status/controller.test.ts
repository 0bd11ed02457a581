import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { VALIDATINGPOLICIES } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { policyStatusController } from './controller'

it("removes a policy's warning once its expression is corrected", () => {
  const c = controllerFixture([policyStatusController])
  const rule = { apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }
  const validations = [{ expression: 'object.spec.typo == 1' }]
  c.create(VALIDATINGPOLICIES, 'p', { matchConstraints: { resourceRules: [rule] }, validations })
  const status = () => c.get(VALIDATINGPOLICIES, 'p').status
  c.advance(seconds(1))
  expect(status()?.typeChecking?.expressionWarnings?.[0]?.warning).toMatch("undefined field 'typo'")
  c.patch(VALIDATINGPOLICIES, 'p', { validations: [{ expression: 'object.spec.priority == 1' }] })
  c.advance(seconds(1))
  expect(status()?.observedGeneration).toBe(2)
  expect(status()?.typeChecking?.expressionWarnings).toBeUndefined()
})
