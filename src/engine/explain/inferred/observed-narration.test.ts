import { expect, it } from 'vitest'
import type { KubeObject } from '../../api/object'
import { at, eventOf, objectOf, podOf, stamp, workloadOf } from './observed-fixture'
import { ObservedNarration } from './observed-narration'

/** Returns a narration that has listed `objects`, and the functions that deliver more. */
function attach(...objects: readonly KubeObject[]) {
  const narration = new ObservedNarration()
  let second = 100
  const deliver =
    (isWatchEvent: boolean, isDeleted: boolean) =>
    (...batch: readonly KubeObject[]) => {
      const time = at(++second)
      narration.update(
        batch.map((object) => ({ object, isDeleted, isWatchEvent, time })),
        time,
      )
    }
  const list = deliver(false, false)
  list(...objects)
  const texts = () => narration.captions.all().map(({ text }) => text)
  return { narration, list, watch: deliver(true, false), remove: deliver(true, true), texts }
}

const node = (status: string) =>
  objectOf('Node', 'node-a', { spec: {}, status: { conditions: [{ type: 'Ready', status }] } })
const web = workloadOf('Deployment', 'web', { replicas: 1 })
const set = workloadOf('ReplicaSet', 'web-set', { replicas: 1, owner: web })
const podWith = (container: object) =>
  podOf('web-set-a', {
    owner: set,
    status: { containerStatuses: [{ name: 'main', image: 'shop:1', ...container }] },
  })
const crashing = (terminated: object) =>
  podWith({ state: { waiting: { reason: 'CrashLoopBackOff' } }, lastState: { terminated } })

it('reports neither the first lists, in any order, nor the differences of a later list', () => {
  const { list, watch, texts } = attach(crashing({ exitCode: 1 }))
  list(set, node('True'))
  list(web)
  watch(crashing({ exitCode: 1 }))
  list(workloadOf('Deployment', 'web', { replicas: 4 }), node('Unknown'), podOf('new'))
  expect(texts()).toEqual([])
})

it("doesn't take a listed Node that becomes Ready for a new one", () => {
  const { watch, texts } = attach(node('Unknown'))
  watch(node('True'))
  expect(texts()).toEqual(['node-a is Ready again.'])
})

it("names the field manager of a second resize, and never takes a write for the user's", () => {
  const fieldsV1 = { 'f:spec': { 'f:replicas': {} } }
  const scaled = (replicas: number, manager: string) => {
    const managedFields = [{ manager, operation: 'Update', subresource: 'scale', fieldsV1 }]
    return workloadOf('Deployment', 'web', { replicas, metadata: { managedFields } })
  }
  const { narration, watch, texts } = attach(scaled(5, 'kubectl'))
  watch(scaled(4, 'kubectl'), scaled(3, 'kube-controller-manager'))
  expect(texts()).toEqual([
    'web was scaled down from 5 to 4 pods (field manager kubectl).',
    'The autoscaler scaled web from 4 to 3 pods.',
  ])
  expect(narration.captions.all().filter(({ isInput, mark }) => isInput || mark === 'you')).toEqual(
    [],
  )
})

it.each([
  [podWith({ state: { waiting: { reason: 'ImagePullBackOff' } } }), "shop:1 can't be pulled"],
  [crashing({ exitCode: 137, reason: 'OOMKilled' }), 'Container main runs out of memory'],
])('claims no more than the status shows, case %#', (pod, text) => {
  const { watch, texts } = attach(web, set)
  watch(pod)
  expect(texts()).toEqual([expect.stringContaining(text)])
})

it("reports a new pod's problem that arrives before the Deployment's status", () => {
  const updated = (observedGeneration: number) => ({
    ...objectOf('Deployment', 'web', {
      metadata: { generation: 2 },
      status: { observedGeneration },
    }),
    spec: { template: { spec: { containers: [{ name: 'main', image: 'shop:2' }] } } },
  })
  const { watch, texts } = attach(web, set)
  watch(updated(1), crashing({ exitCode: 1 }), updated(2))
  expect(texts()[1]).toContain('The update of web is stuck. Container main keeps ending')
})

it('takes a failed liveness probe from its Event', () => {
  const pod = podWith({})
  const { watch, texts } = attach(web, set, pod)
  const message = 'Container main failed liveness probe, will be restarted'
  watch(eventOf(pod, 90, { reason: 'Killing', message }))
  watch(crashing({ exitCode: 137, startedAt: stamp(60) }))
  expect(texts()).toEqual([expect.stringContaining('Container main fails its liveness probe')])
})

it('reports a change of leader, but no renewal of its Lease', () => {
  const lease = (holderIdentity: string) =>
    objectOf('Lease', 'kube-scheduler', {
      metadata: { namespace: 'kube-system' },
      spec: { holderIdentity },
    })
  const { watch, texts } = attach(lease('cp-a_1'))
  watch(lease('cp-a_1'), lease('cp-b_2'), lease('cp-b_2'))
  expect(texts()).toEqual([
    'The leader lease of cp-a ran out, so cp-b now runs the active scheduler.',
  ])
})

it('folds 2,000 new pods without a controller into a few captions', () => {
  const { watch, texts } = attach()
  const status = { conditions: [{ type: 'Ready', status: 'True' }] }
  const names = Array.from({ length: 2000 }, (_, index) => `task-${index}`)
  watch(...names.map((name) => podOf(name)), ...names.map((name) => podOf(name, { status })))
  expect(texts().length).toBeLessThan(10)
  expect(texts().at(-1)).toBe('Pod task-4 runs shop:1 on node-a. 1995 similar changes followed.')
})
