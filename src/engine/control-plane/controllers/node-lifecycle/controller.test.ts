import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { NODES } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { nodeLifecycleController } from './controller'

it('adds the NoSchedule and NoExecute taints to an unreachable node within one second of each other', () => {
  const c = controllerFixture([nodeLifecycleController])
  c.nodes.unresponsive.add('node-2')
  c.advance(seconds(30))
  const taints = () => {
    const node = c.runTask(c.client.get(NODES, { name: 'node-2' }))
    return (node.ok && node.value.spec.taints) || []
  }
  c.until(() => taints().length > 0, seconds(60))
  c.advance(seconds(1))
  expect(taints().map(({ effect }) => effect)).toEqual(['NoSchedule', 'NoExecute'])
  const [first, second] = taints().map(({ timeAdded }) => Date.parse(timeAdded ?? ''))
  expect((second as number) - (first as number)).toBeLessThanOrEqual(1000)
})
