import { expect, it } from 'vitest'
import type { DaemonSet } from '../../../api/generated/apps-v1'
import type { Node } from '../../../api/generated/core-v1'
import { concerns } from './plan'

const taint = (key: string, effect: string) => ({ taints: [{ key, effect }] })
const own = taint('node.kubernetes.io/unreachable', 'NoExecute')
const foreign = taint('dedicated', 'NoSchedule')
const expelling = taint('dedicated', 'NoExecute')

/**
 * The node changes for which v1.36's DaemonSet controller enqueues a DaemonSet (`syncNodeUpdate` in
 * pkg/controller/daemon).
 */
it.each([
  ['an untainted node without a pod', {}, false, 0, true],
  ['a node that has its pod', {}, true, 0, false],
  ['a node with its pod while some pods are misscheduled', {}, true, 1, true],
  ['an unreachable node, which every daemon pod tolerates', own, true, 0, false],
  ['a node with an untolerated NoSchedule taint', foreign, false, 0, false],
  ['a pod on a node with an untolerated NoSchedule taint', foreign, true, 0, false],
  ['a pod on a node with an untolerated NoExecute taint', expelling, true, 0, true],
])(
  '%s: %j, has pod %s, %i misscheduled: needs sync %s',
  (_, spec, hasPod, numberMisscheduled, work) => {
    const ds = { spec: { template: { spec: { containers: [] } } }, status: { numberMisscheduled } }
    const node = { metadata: { name: 'n' }, spec }
    expect(concerns(node as unknown as Node, ds as unknown as DaemonSet, hasPod)).toBe(work)
  },
)

it('needs a sync when a node gets a NoSchedule taint, although its daemon pod may stay', () => {
  const ds = { spec: { template: { spec: { containers: [] } } } } as unknown as DaemonSet
  const [free, tainted] = [{}, foreign].map(
    (spec) => ({ metadata: { name: 'n' }, spec }) as unknown as Node,
  ) as [Node, Node]
  expect(concerns(tainted, ds, true, free)).toBe(true)
  expect(concerns(tainted, ds, true, tainted)).toBe(false)
})
