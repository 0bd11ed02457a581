import { describe, expect, it } from 'vitest'
import type { KubeObject } from '../../api/object'
import { stepObject, type Write } from '../../client/causes'
import type { Story } from '../../lab/explanations/story'
import { CauseRecord, type EventCause, type StepAction, unknownCause } from '../../sim/causes'
import { changesMax } from './field-changes'
import { rowsMax } from './followed-story'
import { Stories } from './stories'
import type { Topology } from './topology'
import { whyRowsMax } from './why-rows'

const topology = {
  userMachine: 'outside',
  balancer: 'lb-1',
  masters: ['master-1', 'master-2', 'master-3'],
  hasWorkers: true,
  isEtcdStacked: true,
  isHosted: false,
  latencyMicros: 500,
}

const object = (kind: string, name: string, fields: object = {}): KubeObject => ({
  kind,
  metadata: { name, namespace: 'default' },
  ...fields,
})

/** A cause record that the test fills by hand. */
function setUp(capacity?: number, machines: Topology = topology) {
  const record = new CauseRecord(() => record.lastId, capacity)
  const stories = new Stories(record, machines)
  const add = (action: StepAction, cause: EventCause) =>
    record.within(cause, () => record.add(action))
  const write = (actor: string, cause: EventCause, after: KubeObject, before?: KubeObject) => {
    const commit = {
      raftIndex: 9,
      leader: 'master-2',
      confirmedBy: ['master-2', 'master-3'],
      memberCount: 3,
    }
    const detail: Partial<Write> = {
      subresource: '',
      before,
      after,
      revision: 7,
      apiServer: 'master-1',
      acceptedAt: 0,
      commit,
    }
    const machine = actor === 'user' ? 'outside' : 'master-1'
    const verb = before ? 'update' : 'create'
    return add({ actor, verb, machine, object: stepObject(after.kind ?? '', after), detail }, cause)
  }
  const idOf = ({ steps }: EventCause) => steps[0] as number
  const ask = (question: 'follow' | 'why' | 'explain', cause: EventCause) =>
    stories.story({ question, anchor: { type: 'step', id: idOf(cause) } }) as Story
  return { record, add, write, ask, details: (cause: EventCause) => stories.details(idOf(cause)) }
}

const sentences = ({ rows }: Story) => rows.map(({ actor, text }) => `${actor} ${text}`)

describe('Follow', () => {
  it("doesn't take a custom resource for the built-in kind of its name", () => {
    const { write, ask } = setUp()
    const custom = (kind: string, fields: object = {}) =>
      object(kind, 'a', { apiVersion: 'example.com/v1', ...fields })
    const root = write('operator', unknownCause, custom('Job'))
    write('operator', root, custom('Pod', { status: { conditions: 'none' } }), custom('Pod'))
    const status = { conditions: [null, { type: 'Ready', status: 'True' }] }
    write('operator', root, custom('Lease', { status }), custom('Lease', { spec: null }))
    write('operator', root, custom('Redis'))
    write('operator', root, { ...custom('Redis'), metadata: { name: 'b' } })
    expect(sentences(ask('follow', root))).toEqual([
      'Operator created Job a.',
      'Operator set the condition Ready of Lease a to True.',
      'Operator created 2 Redis objects.',
    ])
  })

  it('describes the writes of a controller that it knows nothing about', () => {
    const { write, ask } = setUp()
    const widget = object('Widget', 'a', { spec: { size: 1 } })
    const root = write('widget-controller', unknownCause, widget)
    write('widget-controller', root, object('NetworkPolicy', 'x'))
    write('widget-controller', root, object('NetworkPolicy', 'y'))
    write('widget-controller', root, object('Widget', 'a', { spec: { size: 2 } }), widget)
    write('widget-controller', root, { ...widget, status: { count: 1 } } as KubeObject, widget)
    const status = { conditions: [{ type: 'Ready', status: 'True' }] }
    write('widget-controller', root, { ...widget, status } as KubeObject, widget)
    expect(sentences(ask('follow', root))).toEqual([
      'Widget controller created Widget a.',
      'Widget controller created 2 NetworkPolicies.',
      'Widget controller changed spec.size of Widget a.',
      'Widget controller set the condition Ready of Widget a to True.',
    ])
  })

  it('starts a new row for a step whose cause comes after the matching row', () => {
    const { write, ask } = setUp()
    const root = write('a-controller', unknownCause, object('Secret', 'root'))
    const first = write('b-controller', root, object('Widget', 'one'))
    const later = write('c-controller', first, object('Gadget', 'one'))
    write('b-controller', root, object('Widget', 'two'))
    write('b-controller', later, object('Widget', 'three'))
    expect(sentences(ask('follow', root)).slice(1)).toEqual([
      'B controller created 2 Widgets.',
      'C controller created Gadget one.',
      'B controller created Widget three.',
    ])
  })

  it('attributes to a decision only the objects that it accounts for', () => {
    const { write, ask } = setUp()
    const root = write('a-controller', unknownCause, object('Secret', 'root'))
    const cause = { ...root, decision: { saw: 'wanted 3 pods and saw 1', count: 2 } }
    const texts = ['a', 'b', 'c'].map((name) => {
      write(
        'replicaset-controller',
        cause,
        object('Pod', name, { spec: { containers: [] }, status: {} }),
      )
      return ask('follow', root).rows[1]?.text.replace('wanted 3 pods and saw 1, so it ', '')
    })
    expect(texts).toEqual([
      'created pod a, one of the 2 that were missing.',
      'created 2 pods.',
      'created 2 pods. The same happened for 1 more pod.',
    ])
  })

  it("begins kube-proxy's row on a worker, and counts the masters that synced earlier", () => {
    const { add, write, ask } = setUp()
    const root = write('a-controller', unknownCause, object('Secret', 'root'))
    const service = { kind: 'Service', namespace: 'default', name: 'web' }
    const sync = {
      actor: 'kube-proxy',
      verb: 'syncRules',
      object: service,
      text: 'wrote rules',
      detail: { readyCount: 1 },
    }
    add({ ...sync, machine: 'master-1' }, root)
    expect(ask('follow', root).rows).toHaveLength(1)
    add({ ...sync, machine: 'worker-1' }, root)
    expect(ask('follow', root).rows[1]).toMatchObject({
      text: 'on worker-1 wrote rules. The same happened on 1 more node.',
      from: { machine: 'worker-1', component: 'kube-proxy' },
    })
  })

  it('follows causes through a system namespace without showing it', () => {
    const { write, ask } = setUp()
    const root = write('a-controller', unknownCause, object('Secret', 'root'))
    const hidden = { kind: 'Widget', metadata: { name: 'hidden', namespace: 'kube-system' } }
    write('c-controller', write('b-controller', root, hidden), object('Widget', 'shown'))
    expect(ask('follow', root).rows.map(({ object }) => object?.name)).toEqual(['root', 'shown'])
  })

  it('has a bounded number of rows, and outlives its first step in the record', () => {
    const { record, write, ask } = setUp(50)
    const root = write('user', unknownCause, object('Secret', 'root'))
    let cause = root
    for (let n = 0; n < rowsMax * 2; n++) {
      cause = write(n % 2 ? 'a-controller' : 'b-controller', cause, object('Widget', `w${n}`))
      ask('follow', root)
    }
    expect(record.firstId).toBeGreaterThan(1)
    expect(ask('follow', root)).toMatchObject({ isFull: true, rows: { length: rowsMax } })
  })
})

describe('Why', () => {
  function chainOf(length: number, capacity?: number): Story {
    const { write, ask } = setUp(capacity)
    let cause = unknownCause
    for (let n = 1; n <= length; n++)
      cause = write('a-controller', cause, object('Widget', `w${n}`))
    return ask('why', cause)
  }

  it('omits the middle of a long chain, and counts what it omits', () => {
    const { rows } = chainOf(30)
    expect(rows).toHaveLength(whyRowsMax)
    expect(rows.map(({ step }) => step)).toEqual([1, 2, 3, 4, 25, 26, 27, 28, 29, 30])
    expect(rows[3]?.text).toBe('created Widget w4. The next 20 steps are left out here.')
  })

  it('distinguishes an unknown cause from a forgotten one', () => {
    expect(chainOf(3).origin).toBe('unknown')
    expect(chainOf(6, 4).origin).toBe('forgotten')
  })
})

it("explains a step with its causes and its effects, but without its cause's other effects", () => {
  const { write, ask } = setUp()
  const first = write('a-controller', unknownCause, object('Widget', 'first'))
  write('b-controller', first, object('Widget', 'sibling'))
  const anchor = write('c-controller', first, object('Widget', 'anchor'))
  write('d-controller', anchor, object('Widget', 'effect'))
  const { rows, anchorIndex } = ask('explain', anchor)
  expect(rows.map(({ object }) => object?.name)).toEqual(['first', 'anchor', 'effect'])
  expect(anchorIndex).toBe(1)
})

describe('the details of a write', () => {
  it("list the changed fields, without a Secret's values", () => {
    const { write, details } = setUp()
    const secret = (password: string, fields = {}) => ({
      kind: 'Secret',
      metadata: {
        name: 'a',
        annotations: { 'kubectl.kubernetes.io/last-applied-configuration': password },
        managedFields: [{ manager: password }],
      },
      data: { password, user: 'same' },
      ...fields,
    })
    const step = write('user', unknownCause, secret('new', { immutable: true }), secret('old'))
    expect(details(step)?.written).toEqual([
      { path: 'data.password', before: '(hidden)', after: '(hidden)' },
      { path: 'immutable', after: 'true' },
    ])
  })

  it('are bounded', () => {
    const { write, details } = setUp()
    const data = Object.fromEntries(Array.from({ length: 500 }, (_, n) => [n, 'x'.repeat(5000)]))
    const written = details(
      write('user', unknownCause, object('ConfigMap', 'a', { data })),
    )?.written
    expect(written).toHaveLength(changesMax + 1)
    expect(JSON.stringify(written).length).toBeLessThan(12_000)
  })

  it('name no load balancer where there is none', () => {
    const { write, details } = setUp(undefined, { ...topology, balancer: undefined })
    const { messages } = details(write('user', unknownCause, object('Deployment', 'web'))) ?? {}
    expect(messages?.[0]?.text).toBe('You sent the request to the API server on master-1.')
  })

  it('list the messages from the client to the watchers that acted', () => {
    const { write, details } = setUp()
    const applied = write('user', unknownCause, object('Deployment', 'web'))
    const created = write('deployment-controller', applied, object('ReplicaSet', 'web-1'))
    expect(details(applied)?.messages?.map(({ text }) => text)).toEqual([
      'You sent the request to the load balancer.',
      'The load balancer forwarded it to the API server on master-1.',
      'The API server sent a transaction to the etcd member on its machine.',
      'That member forwarded it to the Raft leader on master-2.',
      'The leader on master-2 sent log entry 9 to its followers.',
      'master-3 confirmed the entry.',
      '2 of 3 members had the entry, so the leader committed it as revision 7.',
      'Deployment controller on master-1 was watching, and acted on the change.',
    ])
    expect(details(created)?.messages?.[0]?.text).toMatch(/API server on the same machine/)
  })
})
