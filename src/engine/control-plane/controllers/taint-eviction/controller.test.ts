import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { deployWeb } from '../../../../testing/fixtures/controller-workloads'
import { DEPLOYMENTS, EVENTS, NODES, PODS } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import { deploymentController } from '../deployment/controller'
import { nodeLifecycleController } from '../node-lifecycle/controller'
import { replicaSetController } from '../replicaset/controller'
import { taintEvictionController } from './controller'

it('replaces the pods of an unreachable node, and the old pods are removed when it returns (CM11)', () => {
  const c = controllerFixture([
    taintEvictionController,
    nodeLifecycleController,
    deploymentController,
    replicaSetController,
  ])
  const messages = (reason: string) =>
    c.list(EVENTS).flatMap((event) => (event.reason === reason ? [event.message] : []))
  deployWeb(c, 3)
  c.nodes.unresponsive.add('node-2')
  c.advance(seconds(70))
  const node = c.get(NODES, 'node-2')
  expect(node?.status.conditions?.find(({ type }) => type === 'Ready')).toMatchObject({
    status: 'Unknown',
    reason: 'NodeStatusUnknown',
    message: 'Kubelet stopped posting node status.',
  })
  expect(node?.spec.taints?.map(({ key, effect }) => `${key}:${effect}`).sort()).toEqual([
    'node.kubernetes.io/unreachable:NoExecute',
    'node.kubernetes.io/unreachable:NoSchedule',
  ])
  expect(c.get(DEPLOYMENTS, 'web').status.availableReplicas).toBe(2)
  expect(messages('NodeNotReady')).toContain('Node is not ready')
  c.advance(seconds(310))
  expect(messages('TaintManagerEviction')).toHaveLength(1)
  expect(c.get(DEPLOYMENTS, 'web').status.availableReplicas).toBe(3)
  expect(c.list(PODS)).toHaveLength(4)
  c.nodes.resume('node-2')
  c.advance(seconds(30))
  expect(c.list(PODS)).toHaveLength(3)
  expect(c.get(NODES, 'node-2')?.spec.taints ?? []).toEqual([])
})
