import { expect, it } from 'vitest'
import { chainOf, stepsOf } from '../../../../testing/fixtures/cause-steps'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import {
  deployWeb,
  podTemplate,
  untilRolledOut,
  webSpec,
} from '../../../../testing/fixtures/controller-workloads'
import { DEPLOYMENTS, PODS, REPLICASETS } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { replicaSetController } from '../replicaset/controller'
import { deploymentController } from './controller'

const controllers = [deploymentController, replicaSetController]

it("truncates a long Deployment name so that the ReplicaSet's name is valid", () => {
  const c = controllerFixture(controllers)
  const name = 'n'.repeat(250)
  const labels = { app: 'x' }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'a' }] } }
  c.create(DEPLOYMENTS, name, { selector: { matchLabels: labels }, template })
  c.until(() => c.list(REPLICASETS).length > 0)
  expect(c.list(REPLICASETS)[0]?.metadata.name).toMatch(/^n{242,}-\w+$/)
})

it('rolls out, updates and rolls back a Deployment (CM1, CM3)', () => {
  const c = controllerFixture(controllers)
  deployWeb(c, 4)
  c.patch(DEPLOYMENTS, 'web', { template: podTemplate('nginx:2') })
  untilRolledOut(c)
  const events = c.events('web').map((text) => text.replace(/replica set web-\S+/, 'rs'))
  expect(events.slice(0, 4)).toEqual([
    'Normal ScalingReplicaSet Scaled up rs from 0 to 4',
    'Normal ScalingReplicaSet Scaled up rs from 0 to 1',
    'Normal ScalingReplicaSet Scaled down rs from 4 to 3',
    'Normal ScalingReplicaSet Scaled up rs from 1 to 2',
  ])
  expect(c.get(DEPLOYMENTS, 'web')?.metadata.annotations).toEqual({
    'deployment.kubernetes.io/revision': '2',
  })

  c.patch(DEPLOYMENTS, 'web', { template: podTemplate('nginx:1') })
  untilRolledOut(c)
  const sets = c.list(REPLICASETS)
  expect(sets).toHaveLength(2)
  const current = sets.find((rs) => rs.spec.replicas === 4)
  expect(current?.metadata.annotations).toMatchObject({
    'deployment.kubernetes.io/revision': '3',
    'deployment.kubernetes.io/revision-history': '1',
  })
  c.advance(seconds(20))
  expect(c.list(PODS)).toHaveLength(4)
})

it('records the progress deadline as a timeout of the rollout', () => {
  const c = controllerFixture(controllers)
  const template = podTemplate('nginx', { nodeSelector: { no: 'node' } })
  c.create(DEPLOYMENTS, 'web', { ...webSpec(1), template, progressDeadlineSeconds: 30 })
  c.advance(seconds(50))
  expect(chainOf(c, stepsOf(c, 'timeout', 'Deployment')[0])).toEqual([
    'user create Deployment',
    "deployment-controller timeout Deployment: saw no progress for 30 s, the Deployment's progress deadline",
  ])
})
