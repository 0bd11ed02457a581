import { expect, it } from 'vitest'
import type { DaemonSet } from '../../../api/generated/apps-v1'
import type { Node } from '../../../api/generated/core-v1'
import { concerns } from './plan'

const taint = (key: string, effect: string) => ({ taints: [{ key, effect }] })
const own = taint('node.kubernetes.io/unreachable', 'NoExecute')
const foreign = taint('dedicated', 'NoSchedule')
const expelling = taint('dedicated', 'NoExecute')

/** The conditions of v1.36's controller (pkg/controller/daemon, syncNodeUpdate). */
it.each([
  ['a free node', {}, false, 0, true],
  ['a node that has its pod', {}, true, 0, false],
  ['a node with its pod while some are misplaced', {}, true, 1, true],
  ['a node that is silent, which every daemon bears', own, true, 0, false],
  ['a node that is for others', foreign, false, 0, false],
  ['a pod that may stay where no new one may come', foreign, true, 0, false],
  ['a pod that must go', expelling, true, 0, true],
])('%s: %j, pod %s, %i misplaced: work %s', (_, spec, hasPod, numberMisscheduled, work) => {
  const ds = { spec: { template: { spec: { containers: [] } } }, status: { numberMisscheduled } }
  const node = { metadata: { name: 'n' }, spec }
  expect(concerns(node as unknown as Node, ds as unknown as DaemonSet, hasPod)).toBe(work)
})

it('counts anew when a node begins to refuse daemons that may stay', () => {
  const ds = { spec: { template: { spec: { containers: [] } } } } as unknown as DaemonSet
  const [free, tainted] = [{}, foreign].map(
    (spec) => ({ metadata: { name: 'n' }, spec }) as unknown as Node,
  ) as [Node, Node]
  expect(concerns(tainted, ds, true, free)).toBe(true)
  expect(concerns(tainted, ds, true, tainted)).toBe(false)
})
