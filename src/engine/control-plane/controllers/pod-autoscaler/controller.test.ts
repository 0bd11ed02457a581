import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { webSpec } from '../../../../testing/fixtures/controller-workloads'
import { DEPLOYMENTS, HORIZONTALPODAUTOSCALERS } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { setUpPodAutoscaler } from './controller'

it('scales a target down to maxReplicas, even without metrics', () => {
  const c = controllerFixture([setUpPodAutoscaler])
  c.create(DEPLOYMENTS, 'web', webSpec(5))
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' }
  c.create(HORIZONTALPODAUTOSCALERS, 'h', { scaleTargetRef, maxReplicas: 3 })
  c.advance(seconds(20))
  expect(c.get(DEPLOYMENTS, 'web').spec.replicas).toBe(3)
  expect(c.events('h')).toContain(
    'Normal SuccessfulRescale New size: 3; reason: Current number of replicas above Spec.MaxReplicas',
  )
})
