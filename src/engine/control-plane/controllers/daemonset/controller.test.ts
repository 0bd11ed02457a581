import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { webSpec } from '../../../../testing/fixtures/controller-workloads'
import { DAEMONSETS, PODS } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { nodeLifecycleController } from '../node-lifecycle/controller'
import { taintEvictionController } from '../taint-eviction/controller'
import { daemonSetController } from './controller'

it('runs one pod per node, rolls out an update, and keeps the pod of an unreachable node (CM5)', () => {
  const c = controllerFixture([
    daemonSetController,
    nodeLifecycleController,
    taintEvictionController,
  ])
  c.create(DAEMONSETS, 'd', webSpec(undefined, 'a:1'))
  c.until(() => c.get(DAEMONSETS, 'd').status.numberReady === 3)
  const onNodes = () =>
    c
      .list(PODS)
      .map(({ spec }) => spec.nodeName ?? '')
      .sort()
  expect(onNodes()).toEqual(['node-1', 'node-2', 'node-3'])
  c.patch(DAEMONSETS, 'd', { template: { spec: { containers: [{ name: 'c', image: 'a:2' }] } } })
  c.until(() => c.get(DAEMONSETS, 'd').status.updatedNumberScheduled === 3)
  c.nodes.unresponsive.add('node-3')
  c.advance(seconds(400))
  expect(onNodes()).toEqual(['node-1', 'node-2', 'node-3'])
})
