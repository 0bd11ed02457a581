import { expect, it } from 'vitest'
import { chainOf, stepsOf } from '../../../../testing/fixtures/cause-steps'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { webSpec } from '../../../../testing/fixtures/controller-workloads'
import { NODES, REPLICASETS } from '../../../api/resources'
import { minutes, seconds } from '../../../sim/time'
import { nodeLifecycleController } from '../node-lifecycle/controller'
import { replicaSetController } from '../replicaset/controller'
import { podGcController } from './controller'

it("traces the pod garbage collector's deletion to the deletion of the Node", () => {
  const c = controllerFixture([podGcController, nodeLifecycleController, replicaSetController])
  c.create(REPLICASETS, 'web', webSpec(2))
  c.advance(seconds(20))
  c.nodes.unresponsive.add('node-2')
  c.delete(NODES, 'node-2')
  c.advance(minutes(2))
  expect(chainOf(c, stepsOf(c, 'create', 'Pod')[2])).toEqual([
    'user delete Node',
    'pod-garbage-collector-controller patch Pod: saw that the Node node-2 no longer existed',
    'replicaset-controller create Pod: wanted 2 pods and saw 1',
  ])
})
