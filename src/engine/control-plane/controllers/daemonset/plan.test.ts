import { expect, it } from 'vitest'
import type { DaemonSet } from '../../../api/generated/apps-v1'
import type { Node } from '../../../api/generated/core-v1'
import { nodeChangeNeedsSync } from './plan'

const taint = (key: string, effect: string) => ({ taints: [{ key, effect }] })
const unreachable = taint('node.kubernetes.io/unreachable', 'NoExecute')
const noSchedule = taint('dedicated', 'NoSchedule')
const noExecute = taint('dedicated', 'NoExecute')

/**
 * The node changes for which v1.36's DaemonSet controller enqueues a DaemonSet (`syncNodeUpdate` in
 * pkg/controller/daemon).
 */
it.each([
  ['an untainted node without a pod', {}, false, 0, true],
  ['a node that has its pod', {}, true, 0, false],
  ['a node with its pod while some pods are misscheduled', {}, true, 1, true],
  ['an unreachable node, which every daemon pod tolerates', unreachable, true, 0, false],
  ['a node with an untolerated NoSchedule taint', noSchedule, false, 0, false],
  ['a pod on a node with an untolerated NoSchedule taint', noSchedule, true, 0, false],
  ['a pod on a node with an untolerated NoExecute taint', noExecute, true, 0, true],
])(
  '%s: %j, has pod %s, %i misscheduled: needs sync %s',
  (_, spec, hasPod, numberMisscheduled, needsSync) => {
    const ds = { spec: { template: { spec: { containers: [] } } }, status: { numberMisscheduled } }
    const node = { metadata: { name: 'n' }, spec }
    expect(nodeChangeNeedsSync(node as unknown as Node, ds as unknown as DaemonSet, hasPod)).toBe(
      needsSync,
    )
  },
)

it('needs a sync when a node gets a NoSchedule taint, although its daemon pod may stay', () => {
  const ds = { spec: { template: { spec: { containers: [] } } } } as unknown as DaemonSet
  const [untainted, tainted] = [{}, noSchedule].map(
    (spec) => ({ metadata: { name: 'n' }, spec }) as unknown as Node,
  ) as [Node, Node]
  expect(nodeChangeNeedsSync(tainted, ds, true, untainted)).toBe(true)
  expect(nodeChangeNeedsSync(tainted, ds, true, tainted)).toBe(false)
})
