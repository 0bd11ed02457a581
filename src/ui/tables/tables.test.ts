import { describe, expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import type { KubeObject, ResourceRef } from '#engine/api/object'
import { ENDPOINTSLICES, JOBS, NAMESPACES, NODES, PODS, REPLICASETS } from '#engine/api/resources'
import { machinesOfPods } from '#engine/explain/inferred/machines'
import { defaultSpec } from '#engine/lab/spec/spec'
import type { MachineState } from '#engine/lab/state'
import { type AccessByKind, accessKeyOf, type KindAccess } from '../session/objects/kind-access'
import { ObjectTable } from '../session/objects/table'
import type { Session } from '../session/owners/session'
import { sessionWith } from '../session/owners/session-fixture'
import { MutableSource } from '../session/sources/mutable-source'
import { emptyFilter } from '../session/view/filter-state'
import { blindSpotsText, TABLE_KINDS } from './blind-spots'
import { type Row, rowsOf, sortRows, type TableOptions } from './rows'
import { type Branch, treeOf } from './tree-model'

const pod = (name: string, restartCount: number, controlled = true): Pod => ({
  metadata: {
    name,
    namespace: 'default',
    ownerReferences: controlled
      ? [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web-1', uid: 'rs', controller: true }]
      : undefined,
  },
  spec: { nodeName: 'worker-1', containers: [{ name: 'nginx', image: 'nginx' }] },
  status: {
    phase: 'Running',
    conditions: [{ type: 'Ready', status: 'True' }],
    containerStatuses: [
      {
        name: 'nginx',
        image: 'nginx',
        imageID: '',
        ready: true,
        restartCount,
        state: { running: {} },
      },
    ],
  },
})

const machine = (id: string, role: MachineState['role'], zone: string): MachineState => ({
  id,
  role,
  power: 'on',
  ip: '10.0.0.1',
  zone,
  cpu: '4',
  memory: '8Gi',
  processes: [],
  links: [],
  since: 0,
})

function table(...objects: readonly KubeObject[]): ObjectTable {
  const objectTable = new ObjectTable(() => {})
  for (const object of objects) objectTable.put(object)
  objectTable.flush()
  return objectTable
}

const deployment = {
  kind: 'Deployment',
  apiVersion: 'apps/v1',
  metadata: { name: 'web', namespace: 'default' },
  spec: { replicas: 2 },
  status: { replicas: 2, updatedReplicas: 2, readyReplicas: 2, availableReplicas: 2 },
} as KubeObject
const replicaSet = {
  kind: 'ReplicaSet',
  apiVersion: 'apps/v1',
  metadata: {
    name: 'web-1',
    namespace: 'default',
    ownerReferences: [
      { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web', uid: 'd', controller: true },
    ],
  },
} as KubeObject

function sessionOf(pods: readonly Pod[]): Session {
  const none = table()
  const cluster = {
    customObjects: new ObjectTable(() => {}),
    nodes: table({
      metadata: { name: 'worker-1' },
      status: { conditions: [{ type: 'Ready', status: 'True' }] },
    } as KubeObject),
    access: new MutableSource({}),
    leases: none,
    pods: table(...pods),
    services: none,
    endpointSlices: none,
    deployments: table(deployment),
    replicaSets: table(replicaSet),
    statefulSets: none,
    daemonSets: none,
    jobs: none,
    cronJobs: none,
    namespaces: table({ metadata: { name: 'default' } }, { metadata: { name: 'kube-system' } }),
  }
  const machines = [
    machine('master-1', 'master', 'a'),
    machine('worker-1', 'worker', 'a'),
    machine('worker-2', 'worker', 'b'),
  ]
  return sessionWith({
    cluster,
    capabilities: new Set(['xray']),
    lab: { get: () => ({ machines, etcd: [], leases: [], epochMs: 0 }), version: 0 },
  })
}

const options: TableOptions = { filter: emptyFilter, showSystem: false, areMastersHidden: false }
const lines = (branches: readonly Branch[], depth = 0): string[] =>
  branches.flatMap(({ title, marks = [], children }) => [
    `${'  '.repeat(depth)}${[title, ...marks.map((mark) => mark.word)].join(' ')}`,
    ...lines(children, depth + 1),
  ])

describe('treeOf', () => {
  const session = sessionOf([pod('lone', 0, false), pod('web-1-a', 0)])

  it('builds only expanded branches', () => {
    expect(lines(treeOf(session, options, new Set()))).toEqual([
      'Control plane',
      'Workers by zone',
      'Namespaces',
      'Services',
    ])
  })

  it('nests pods and containers under zones and namespaces', () => {
    const open = ['workers', 'zone:a', 'machine:worker-1', 'namespaces', 'namespace:default']
    const found = lines(
      treeOf(
        session,
        options,
        new Set([...open, 'Deployment default/web', 'worker-1>pod:default/lone']),
      ),
    )
    expect(found).toEqual([
      'Control plane',
      'Workers by zone',
      '  Zone a',
      '    worker-1 on Ready',
      '      lone Ready',
      '        nginx Ready',
      '      web-1-a Ready',
      '  Zone b',
      'Namespaces',
      '  default',
      '    web all 2 available, up to date',
      '      web-1-a Ready',
      '    lone Ready',
      'Services',
    ])
  })

  it('splits long lists into pages', () => {
    const all = Array.from({ length: 450 }, (_, index) => pod(`web-1-${index}`, 0))
    const open = ['namespaces', 'namespace:default', 'Deployment default/web']
    const many = sessionOf(all)
    const pages = ['    web all 2 available, up to date', '      1 to 200', '      201 to 400']
    expect(lines(treeOf(many, options, new Set(open))).slice(4, 8)).toEqual([
      ...pages,
      '      401 to 450',
    ])
    const opened = treeOf(many, options, new Set([...open, 'Deployment default/web>400']))
    expect(lines(opened)).toHaveLength(9 + 50)
  })

  it("leaves out objects that don't match the filter", () => {
    const filter = { ...emptyFilter, text: 'lone' }
    const found = treeOf(
      session,
      { ...options, filter },
      new Set(['namespaces', 'namespace:default']),
    )
    expect(lines(found).slice(3, 5)).toEqual(['  default', '    lone Ready'])
  })
})

it('hides masters that the provider runs', () => {
  const session = sessionWith({ ...sessionOf([]), spec: { ...defaultSpec, hosted: true } })
  const mastersHidden = { ...options, areMastersHidden: true }
  const [plane] = treeOf(session, mastersHidden, new Set(['control-plane']))
  expect(plane).toMatchObject({ detail: 'run by the provider', children: [] })
  const machines = rowsOf(session, 'machines', mastersHidden).map(({ id }) => id)
  expect(machines).toEqual(['worker-1', 'worker-2'])
  expect(rowsOf(session, 'machines', options)).toHaveLength(3)
})

describe('rows', () => {
  const names = (rows: readonly Row[]) => rows.map((row) => row.cells[0]?.text)

  it('keep their identity while their object is unchanged', () => {
    const session = sessionOf([pod('b', 2), pod('a', 10)])
    const [first] = rowsOf(session, 'pods', options)
    expect(rowsOf(session, 'pods', options)[0]).toBe(first)
  })

  it.each([
    [0, false, ['a', 'b', 'c']],
    [0, true, ['c', 'b', 'a']],
    [4, false, ['b', 'c', 'a']],
  ])('sort by column %i, descending %s, numbers as numbers', (column, descending, order) => {
    const session = sessionOf([pod('b', 2), pod('c', 9), pod('a', 10)])
    expect(names(sortRows(rowsOf(session, 'pods', options), column, descending))).toEqual(order)
  })
})

describe('a real cluster with a limited user', () => {
  const forbidden: KindAccess = { state: 'forbidden', message: '' }
  const kinds: readonly (readonly [ResourceRef, KindAccess])[] = [
    ...[NODES, NAMESPACES, ENDPOINTSLICES, REPLICASETS, JOBS].map(
      (kind) => [kind, forbidden] as const,
    ),
    [PODS, { state: 'partial', namespaces: ['default'] }],
  ]
  const access: AccessByKind = Object.fromEntries(
    kinds.map(([resource, state]) => [accessKeyOf(resource), { ...state, resource }]),
  )
  const pods = [pod('web-1-a', 0)]
  const event = {
    metadata: { name: 'a', namespace: 'default', creationTimestamp: '2026-03-01T10:00:00Z' },
    involvedObject: { kind: 'Pod', namespace: 'default', name: 'web-1-a' },
    type: 'Normal',
    reason: 'NodeNotReady',
  }
  const [none, machines] = [table(), machinesOfPods(pods)]
  const session = sessionWith({
    capabilities: new Set(),
    lab: { get: () => ({ machines, etcd: [], leases: [], epochMs: 0 }), version: 0 },
    cluster: {
      ...sessionOf(pods).cluster,
      nodes: none,
      namespaces: none,
      replicaSets: none,
      services: table({ metadata: { name: 'web', namespace: 'default' } }),
      events: table(event),
      access: new MutableSource(access),
    },
  })
  const texts = (row: Row | undefined) => row?.cells.map(({ text, mark }) => text ?? mark?.word)

  it('shows what is forbidden as forbidden, and counts of pods as lower bounds', () => {
    const [machine] = rowsOf(session, 'machines', options)
    expect(texts(machine)?.slice(0, 6)).toEqual(['worker-1', 'forbidden', '–', '–', '–', '≥ 1'])
    expect(texts(rowsOf(session, 'services', options)[0])?.[2]).toBe('forbidden')
    expect(blindSpotsText(access, TABLE_KINDS.workloads)).toBe(
      'Listing replicasets and jobs is forbidden.',
    )
  })

  it("shows a pod's status in kubectl's words", () => {
    const [row] = rowsOf(session, 'pods', options)
    expect(texts(row)?.slice(0, 5)).toEqual(['web-1-a', 'default', 'Running', '1/1', '0'])
  })

  it('shows the type of an Event as the API reports it', () => {
    const [row] = rowsOf(session, 'events', options)
    expect(texts(row)?.slice(1, 4)).toEqual(['Normal', 'NodeNotReady', 'Pod web-1-a'])
    expect(row?.cells[0]?.sinceMicros).toBe(Date.parse(event.metadata.creationTimestamp) * 1000)
  })

  it("lists the pods of a namespace and an owner that aren't visible", () => {
    const found = treeOf(session, options, new Set(['namespaces', 'namespace:default']))
    expect(lines(found)).toContain('    web-1-a Ready')
    expect(found.map(({ detail }) => detail)).toEqual([
      'no visible Nodes',
      'Listing nodes is forbidden.',
      'Only the pods in default are visible.',
      undefined,
    ])
  })
})
