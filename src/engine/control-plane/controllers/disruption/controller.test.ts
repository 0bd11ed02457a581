import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { webSpec } from '../../../../testing/fixtures/controller-workloads'
import { DAEMONSETS, DEPLOYMENTS, PODDISRUPTIONBUDGETS, PODS } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { daemonSetController } from '../daemonset/controller'
import { deploymentController } from '../deployment/controller'
import { nodeLifecycleController } from '../node-lifecycle/controller'
import { replicaSetController } from '../replicaset/controller'
import { disruptionController } from './controller'

const containers = [{ name: 'c', image: 'sleep' }]
const selector = { matchLabels: { app: 'x' } }

it('warns about unmanaged pods, and allows no disruptions (CM10)', () => {
  const c = controllerFixture([disruptionController])
  const metadata = { name: 'p', namespace: 'default', labels: { app: 'x' } }
  c.runTask(c.client.create(PODS, { metadata, spec: { containers } }))
  c.create(PODDISRUPTIONBUDGETS, 'b', { maxUnavailable: 1, selector })
  c.advance(seconds(10))
  const { status } = c.get(PODDISRUPTIONBUDGETS, 'b')
  expect(status).toMatchObject({ currentHealthy: 1, expectedPods: 0, disruptionsAllowed: 0 })
  const selected =
    '&LabelSelector{MatchLabels:map[string]string{app: x,},MatchExpressions:[]LabelSelectorRequirement{},}'
  expect(c.events('b').at(-1)).toMatch(
    `Warning UnmanagedPods Pods selected by this PodDisruptionBudget (selector: ${selected}) were found to be unmanaged.`,
  )
})

it("reports SyncFailed when the pods' controller has no scale subresource", () => {
  const c = controllerFixture([disruptionController, daemonSetController, nodeLifecycleController])
  const template = { metadata: { labels: { app: 'x' } }, spec: { containers } }
  c.create(DAEMONSETS, 'd', { selector, template })
  c.create(PODDISRUPTIONBUDGETS, 'b', { maxUnavailable: 1, selector })
  c.advance(seconds(10))
  expect(c.get(PODDISRUPTIONBUDGETS, 'b').status?.conditions?.[0]).toMatchObject({
    status: 'False',
    reason: 'SyncFailed',
    message: 'daemonsets.apps does not implement the scale subresource',
  })
})

it('resets a stale DisruptionTarget condition when the pod is not deleted', () => {
  const c = controllerFixture([disruptionController])
  c.create(PODS, 'p', { containers })
  c.until(() => c.get(PODS, 'p').status?.phase === 'Running')
  const lastTransitionTime = new Date(c.wall() / 1000).toISOString().replace(/\.\d+/, '')
  const target = { type: 'DisruptionTarget', status: 'True', reason: 'x', lastTransitionTime }
  const where = { namespace: 'default', name: 'p', subresource: 'status' }
  const body = { status: { conditions: [target] } }
  c.runTask(c.client.patch(PODS, where, 'strategic-merge', body))
  const targetStatus = () =>
    c.get(PODS, 'p').status?.conditions?.find(({ type }) => type === 'DisruptionTarget')?.status
  c.advance(seconds(110))
  expect(targetStatus()).toBe('True')
  c.advance(seconds(15))
  expect(targetStatus()).toBe('False')
})

it('allows only as many disruptions as maxUnavailable permits (CM10)', () => {
  const c = controllerFixture([disruptionController, deploymentController, replicaSetController])
  c.create(PODDISRUPTIONBUDGETS, 'b', {
    maxUnavailable: '50%',
    selector: webSpec().selector,
  })
  c.create(DEPLOYMENTS, 'x', webSpec(3))
  c.until(() => c.get(PODDISRUPTIONBUDGETS, 'b').status?.currentHealthy === 3)
  expect(c.get(PODDISRUPTIONBUDGETS, 'b').status).toMatchObject({
    disruptionsAllowed: 2,
    desiredHealthy: 1,
    expectedPods: 3,
    conditions: [{ type: 'DisruptionAllowed', status: 'True', reason: 'SufficientPods' }],
  })
})
