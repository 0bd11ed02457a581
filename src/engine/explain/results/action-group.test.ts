import { expect, it } from 'vitest'
import type { Entry } from '../../lab/diagnosis/diagnosis'
import type { Effect } from '../../lab/explanations/effect'
import { Action } from '../../sim/actions'
import type { CauseStep } from '../../sim/causes'
import { seconds } from '../../sim/time'
import type { Visit } from '../captions/cluster-facts'
import { IndexedObjects } from '../diagnosis/object-store'
import { ActionGroup } from './action-group'
import type { Outcome } from './outcome'
import { sharesResult } from './own-facts'

const web: Entry = { id: 'deployment/web', type: 'workload', state: 'ok' }
const starting: Entry = { ...web, state: 'waiting', wait: { type: 'start' } }
const stuck: Entry = { ...web, state: 'stuck' }
const running: Outcome = { type: 'running', statements: [], tone: 'good' }

const inputOf = (id: number) =>
  ({ id, actor: 'user', time: 0, action: new Action(id, 'user', 0) }) as CauseStep

function begin(earlier: readonly Entry[] = []) {
  const group = new ActionGroup(inputOf(1), { diagnosis: { entries: earlier } })
  group.addInput(group.step)
  const assess = (time: number, entry: Entry) => {
    const now = seconds(time)
    group.update({
      diagnosis: { entries: [entry] },
      previous: undefined,
      objects: new IndexedObjects(),
      changedAt: now,
    })
    group.conclude(group.problems[0] ? undefined : running, now, Number.POSITIVE_INFINITY)
    return group.state
  }
  return { group, assess }
}

it('works while something waits, and settles although its line keeps running', () => {
  const { group, assess } = begin()
  expect([assess(1, starting), assess(4, web), assess(6, web)]).toEqual([
    'working',
    'settling',
    'settled',
  ])
  expect([group.to, group.step.action?.hasEnded]).toEqual([seconds(4), false])
})

it('shares its result with the rest of its own action, until it has settled', () => {
  const { group, assess } = begin()
  const shares = (step: CauseStep) => sharesResult(group, step, undefined)
  assess(1, { ...starting, wait: { type: 'schedule' } })
  expect([shares(inputOf(2)), shares(group.step)]).toEqual([false, true])
  assess(3, stuck)
  expect(shares(group.step)).toBe(false)
})

it("isn't held up by an older mistake, or by the end of a Node's pressure", () => {
  const wait = { type: 'pressureEnd', until: seconds(300) } as const
  const node: Entry = { id: 'machine/worker-1', type: 'machine', state: 'waiting', wait }
  expect(begin([stuck]).group.problemsIn({ entries: [stuck, node] })).toEqual([])
})

it("takes a restart in an older crash loop only if it is the action's own", () => {
  const { group } = begin([stuck])
  const workloads = [{ kind: 'Deployment', namespace: 'default', name: 'web' }]
  const restart: Effect = {
    type: 'restarted',
    reason: 'exit',
    detail: '1',
    count: 1,
    pods: ['web-1'],
    workloads,
    controller: 'ReplicaSet',
    nodes: [],
  }
  group.addEffect(restart, undefined)
  group.addEffect(restart, group.step.action)
  expect(group.effects.all).toEqual([restart])
})

it('remembers a failed visit after its result, also when it reopens', () => {
  const { group, assess } = begin()
  assess(2, web)
  group.addVisit({ number: 1, startedAt: 0, endedAt: 0, failure: {} } as Visit)
  group.reopen([stuck])
  expect([group.visits.failedCount, group.hasUncountedFailure]).toEqual([0, true])
})

it('hands an incident on with the failed visit that came before it', () => {
  const { group, assess } = begin()
  assess(2, web)
  group.addVisit({ number: 1, startedAt: 0, endedAt: 0, failure: {} } as Visit)
  group.reopen([])
  assess(3, { ...stuck, source: { type: 'machine', machine: 'worker-1' } })
  const next = new ActionGroup(inputOf(2), { diagnosis: undefined, healing: group })
  expect([next.incident?.visits.failedCount, next.hasUncountedFailure]).toEqual([0, true])
})
