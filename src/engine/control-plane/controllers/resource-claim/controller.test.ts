import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { podTemplate } from '../../../../testing/fixtures/controller-workloads'
import { PODS, RESOURCECLAIMS, RESOURCECLAIMTEMPLATES } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { resourceClaimController } from './controller'

it("creates a pod's claim from a template, and names it in the pod's status", () => {
  const c = controllerFixture([resourceClaimController])
  const devices = { requests: [{ name: 'one', exactly: { deviceClassName: 'gpu' } }] }
  c.create(RESOURCECLAIMTEMPLATES, 'gpu', { spec: { devices } })
  const resourceClaims = [{ name: 'gpu', resourceClaimTemplateName: 'gpu' }]
  c.create(PODS, 'p', podTemplate('sleep', { resourceClaims }).spec)
  c.advance(seconds(2))
  const name = c.get(PODS, 'p').status.resourceClaimStatuses?.[0]?.resourceClaimName
  expect(c.list(RESOURCECLAIMS)).toMatchObject([
    { metadata: { name, ownerReferences: [{ kind: 'Pod', name: 'p' }] }, spec: { devices } },
  ])
})
