import { describe, expect, it } from 'vitest'
import type { Deployment, ReplicaSet } from '../../api/generated/apps-v1'
import type { Pod, Service } from '../../api/generated/core-v1'
import { keyOf } from '../../api/object'
import type { MachineState } from '../../lab/state'
import { overlaps, type Rect } from '../base/rect'
import type { PodState } from '../kinds/pod/state'
import { type TrafficInput, trafficServices } from '../kinds/service/traffic-model'
import { ownerCard } from './ownership/owner-cards'
import { type OwnerInput, olderId, ownerTrees } from './ownership/owner-trees'
import { IncrementalOwnershipLayout, type OwnershipLayout } from './ownership/ownership-layout'
import { ownershipTiles } from './ownership/ownership-tiles'
import { layOutTraffic } from './traffic/traffic-layout'
import { trafficTiles } from './traffic/traffic-tiles'

const REVISION = 'deployment.kubernetes.io/revision'
const at = (minute: number) => `2026-01-01T00:${String(minute).padStart(2, '0')}:00Z`

function deployment(name: string, minute: number, changes: object = {}): Deployment {
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, namespace: 'default', uid: `d-${name}`, creationTimestamp: at(minute) },
    spec: { replicas: 3, selector: {}, template: {} },
    status: {},
    ...changes,
  } as Deployment
}

function replicaSet(owner: string, revision: number, replicas: number): ReplicaSet {
  const controller = { apiVersion: 'apps/v1', kind: 'Deployment', name: owner, uid: `d-${owner}` }
  return {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    metadata: {
      name: `${owner}-r${revision}`,
      namespace: 'default',
      uid: `r-${owner}-${revision}`,
      annotations: { [REVISION]: String(revision) },
      ownerReferences: [{ ...controller, controller: true }],
    },
    spec: { replicas, selector: {} },
    status: { replicas },
  } as ReplicaSet
}

const emptyPodFields = { spec: { containers: [] }, status: {} }

function pods(set: ReplicaSet, count: number, from = 0): Pod[] {
  const { name, uid = '' } = set.metadata
  return Array.from({ length: count }, (_, index) => ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: `${name}-${from + index}`,
      namespace: 'default',
      labels: { app: 'web' },
      ownerReferences: [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name, uid, controller: true }],
    },
    ...emptyPodFields,
  }))
}

function bare(name: string): Pod {
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, namespace: 'default' },
    ...emptyPodFields,
  }
}

function input(changes: Partial<OwnerInput>): OwnerInput {
  return {
    deployments: [],
    replicaSets: [],
    statefulSets: [],
    daemonSets: [],
    jobs: [],
    cronJobs: [],
    pods: [],
    services: [],
    epochMs: 0,
    stateOf: () => 'ready',
    toggled: new Set(),
    ...changes,
  }
}

describe('ownerTrees', () => {
  it('puts the newest revision first and collapses older empty ReplicaSets', () => {
    const sets = [replicaSet('web', 1, 0), replicaSet('web', 2, 1), replicaSet('web', 3, 2)]
    const world = input({
      deployments: [deployment('web', 0)],
      replicaSets: sets,
      pods: [...pods(sets[1]!, 1), ...pods(sets[2]!, 2)],
    })
    const [tree] = ownerTrees(world)
    expect(tree!.branches.map((branch) => branch.card?.name)).toEqual(['web-r3', 'web-r2'])
    expect(tree!.older.map((card) => card.name)).toEqual(['web-r1'])
    const [opened] = ownerTrees({ ...world, toggled: new Set([olderId(tree!.id)]) })
    expect(opened!.branches.map((branch) => branch.card?.name)).toContain('web-r1')
  })

  it('orders roots by age, followed by pods with an unknown owner and bare pods', () => {
    const orphans = pods(replicaSet('gone', 1, 1), 1)
    const trees = ownerTrees(
      input({
        deployments: [deployment('a', 5), deployment('b', 1)],
        pods: [bare('alone'), ...orphans],
      }),
    )
    expect(trees.map(({ root }) => root.name)).toEqual(['b', 'a', 'gone-r1', 'Bare pods'])
  })

  it('stacks a large group of pods by state until the group is expanded', () => {
    const set = replicaSet('web', 1, 40)
    const all = pods(set, 40)
    const stateOf = (pod: Pod): PodState => (keyOf(pod).endsWith('-7') ? 'failed' : 'ready')
    const world = input({
      deployments: [deployment('web', 0)],
      replicaSets: [set],
      pods: all,
      stateOf,
    })
    const group = ownerTrees(world)[0]!.branches[0]!.group
    expect(group.pods).toEqual([])
    expect(group.stacks).toEqual([
      { state: 'failed', count: 1 },
      { state: 'ready', count: 39 },
    ])
    const openedTrees = ownerTrees({ ...world, toggled: new Set([group.id]) })
    const opened = openedTrees[0]!.branches[0]!.group
    expect([opened.pods.length, opened.stacks.length]).toEqual([40, 0])
    // In the overview a workload is a single tile, whether or not its pods are expanded.
    const [tile] = ownershipTiles(openedTrees)
    expect(tile).toMatchObject({ kind: 'Deployment', name: 'web', count: '39/40' })
    expect(tile!.parts).toEqual([
      { state: 'failed', tone: 'red', count: 1 },
      { state: 'ready', tone: 'green', count: 39 },
    ])
  })

  it('keeps a workload if the filter matches the workload or one of its pods', () => {
    const set = replicaSet('web', 1, 3)
    const trees = (matcher: OwnerInput['matcher']) =>
      ownerTrees(
        input({
          deployments: [deployment('web', 0), deployment('db', 1)],
          replicaSets: [set],
          pods: pods(set, 3),
          matcher,
        }),
      )
    const byPod = trees({ pod: (pod) => pod.metadata.name.endsWith('-1'), object: () => false })
    expect(byPod.map(({ root }) => root.name)).toEqual(['web'])
    expect(byPod[0]!.branches[0]!.group).toMatchObject({ total: 3, hidden: 2 })
    const byName = trees({ pod: () => false, object: (o) => o.metadata.name === 'db' })
    expect(byName.map(({ root }) => root.name)).toEqual(['db'])
  })

  it('counts the pods of a tree that a Service selects', () => {
    const set = replicaSet('web', 1, 2)
    const service = (name: string, selector: object) =>
      ({ metadata: { name, namespace: 'default' }, spec: { selector } }) as Service
    const [tree] = ownerTrees(
      input({
        deployments: [deployment('web', 0)],
        replicaSets: [set],
        pods: pods(set, 2),
        services: [service('web', { app: 'web' }), service('none', { app: 'db' })],
      }),
    )
    expect(tree!.services).toEqual([{ service: 'default/web', pods: 2 }])
  })
})

describe('ownerCard', () => {
  const observed = { observedGeneration: 0 }
  it.each([
    [
      'not yet observed by its controller',
      { metadata: { name: 'w', generation: 2 }, status: { observedGeneration: 1 } },
      /not processed/,
    ],
    ['rolling', { status: { ...observed, replicas: 4, updatedReplicas: 1 } }, /1 of 3 updated/],
    [
      'deleting old pods',
      { status: { ...observed, replicas: 4, updatedReplicas: 3 } },
      /1 old pod left/,
    ],
    ['new', { status: { ...observed, replicas: 1, updatedReplicas: 1 } }, /creating pods, 1 of 3/],
    [
      'waiting',
      { status: { ...observed, replicas: 3, updatedReplicas: 3, availableReplicas: 2 } },
      /2 of 3 available/,
    ],
    [
      'done',
      { status: { ...observed, replicas: 3, updatedReplicas: 3, availableReplicas: 3 } },
      /all 3 available, up to date/,
    ],
    [
      'stuck',
      {
        status: {
          ...observed,
          conditions: [
            { type: 'Progressing', status: 'False', reason: 'ProgressDeadlineExceeded' },
          ],
        },
      },
      /no progress for 10 min/,
    ],
  ])('summarizes the status of a Deployment: %s', (_, changes, expected) => {
    expect(ownerCard(deployment('web', 0, changes), 0).statusText).toMatch(expected)
  })
})

function world(workloads: number, podsEach: number): OwnerInput {
  const names = Array.from({ length: workloads }, (_, index) => `w${index}`)
  const sets = names.map((name) => replicaSet(name, 1, podsEach))
  return input({
    deployments: names.map((name, index) => deployment(name, index % 60)),
    replicaSets: sets,
    pods: sets.flatMap((set) => pods(set, podsEach)),
    services: [
      {
        metadata: { name: 'web', namespace: 'default' },
        spec: { selector: { app: 'web' } },
      } as unknown as Service,
    ],
  })
}

/** Returns the rectangle of every item in an ownership layout, in stage pixels, keyed by id. */
function rectsOf({ blocks }: OwnershipLayout): ReadonlyMap<string, Rect> {
  const rects = new Map<string, Rect>()
  for (const { tree, top, layout } of blocks) {
    const put = (id: string, rect: Rect) => rects.set(id, { ...rect, y: rect.y + top })
    for (const [id, rect] of layout.cards) put(id, rect)
    for (const [key, rect] of layout.pods) put(key, rect)
    for (const [id, rect] of layout.cells) if (!id.endsWith('|bracket')) put(id, rect)
    for (const [key, rect] of layout.services) put(`${tree.id} ${key}`, rect)
    if (layout.older) put(olderId(tree.id), layout.older)
  }
  return rects
}

function expectNoOverlap(rects: readonly Rect[], width: number) {
  const outside = rects.filter((rect) => rect.x < 0 || rect.x + rect.width > width + 0.5)
  const pairs = rects.flatMap((a, index) =>
    rects.slice(index + 1).flatMap((b) => (overlaps(a, b) ? [[a, b]] : [])),
  )
  expect([outside, pairs]).toEqual([[], []])
}

describe('layOutOwnership', () => {
  it.each([
    [1, 3, 640],
    [1, 3, 940],
    [6, 10, 640],
    [60, 10, 1580],
    [3, 60, 300],
  ])('lays out %i workloads of %i pods in %i px without overlap', (workloads, each, width) => {
    const layout = new IncrementalOwnershipLayout().layOut(
      ownerTrees(world(workloads, each)),
      width,
    )
    expectNoOverlap([...rectsOf(layout).values()], layout.width)
  })

  it('moves no pod or card when one pod is deleted and another is created', () => {
    const set = replicaSet('web', 1, 6)
    const of = (all: Pod[]) =>
      input({ deployments: [deployment('web', 0)], replicaSets: [set], pods: all })
    const all = pods(set, 6)
    const incremental = new IncrementalOwnershipLayout()
    const rectsFor = (some: Pod[]) => rectsOf(incremental.layOut(ownerTrees(of(some)), 940))
    const before = rectsFor(all)
    const rest = all.filter((pod) => pod.metadata.name !== 'web-r1-2')
    const without = rectsFor(rest)
    const after = rectsFor([...rest, ...pods(set, 1, 9)])
    for (const [id, rect] of without) expect(before.get(id)).toEqual(rect)
    for (const [id, rect] of before) {
      expect(after.get(id === 'default/web-r1-2' ? 'default/web-r1-9' : id)).toEqual(rect)
    }
  })

  it('recomputes the layout of changed trees only', () => {
    const incremental = new IncrementalOwnershipLayout()
    const trees = ownerTrees(world(5, 3))
    const before = incremental.layOut(trees, 940)
    const changed = trees.map((tree, index) => (index === 2 ? { ...tree } : tree))
    const after = incremental.layOut(changed, 940)
    const same = after.blocks.map(({ layout }, index) => layout === before.blocks[index]!.layout)
    expect(same).toEqual([true, true, false, true, true])
  })
})

function machine(id: string, changes: Partial<MachineState> = {}): MachineState {
  const role = id.startsWith('master') ? 'master' : 'worker'
  return {
    id,
    role,
    power: 'on',
    ip: '',
    cpu: '4',
    memory: '8Gi',
    processes: [],
    links: [],
    since: 0,
    ...changes,
  } as MachineState
}

function service(name: string, spec: object): Service {
  return {
    metadata: { name, namespace: 'default' },
    spec: { clusterIP: '10.96.0.1', ports: [{ port: 80, targetPort: 8080 }], ...spec },
    status: {},
  }
}

function traffic(changes: Partial<TrafficInput>) {
  const base = { services: [service('web', { selector: { app: 'web' } })], pods: [] as Pod[] }
  return trafficServices({
    ...base,
    endpoints: new Map(),
    machines: [machine('worker-1'), machine('worker-2')],
    toggled: new Set(),
    ...changes,
  })
}

const endpoint = (pod: string, changes: object = {}) => ({
  pod: `default/${pod}`,
  address: '10.244.1.2',
  node: 'worker-1',
  ready: true,
  serving: true,
  terminating: false,
  ...changes,
})

describe('trafficServices', () => {
  it('distinguishes ready, not ready, terminating and unreachable endpoints', () => {
    const [web] = traffic({
      endpoints: new Map([
        [
          'default/web',
          [
            endpoint('a'),
            endpoint('b', { ready: false }),
            endpoint('c', { ready: false, terminating: true }),
            endpoint('d', { node: 'worker-2' }),
          ],
        ],
      ]),
      machines: [machine('worker-1'), machine('worker-2', { power: 'off' })],
    })
    expect(web!.endpoints.map(({ state }) => state)).toEqual([
      'ready',
      'not ready',
      'terminating',
      'unreachable',
    ])
    const [tile] = trafficTiles([], [web!])
    expect(tile).toMatchObject({ name: 'web', count: '2/4', tone: 'red' })
    const states = ['unreachable', 'not ready', 'terminating', 'ready']
    expect(tile!.parts.map(({ state }) => state)).toEqual(states)
    expect(web!.endpoints[3]!.faultText).toBe('worker-2 is off. The API still lists it as ready.')
    expect(web!.ports).toEqual(['80 → 8080'])
  })

  it('marks an endpoint unreachable if its node is cut off from all other machines', () => {
    const cut = (to: string) => ({ to, state: 'cut' }) as const
    const [web] = traffic({
      endpoints: new Map([['default/web', [endpoint('a')]]]),
      machines: [machine('worker-1', { links: [cut('worker-2')] }), machine('worker-2')],
    })
    expect(web!.endpoints[0]).toMatchObject({ state: 'unreachable' })
  })

  const labelled = (name: string) => ({
    metadata: { name, namespace: 'default', labels: { app: 'web' } },
    ...emptyPodFields,
  })
  it.each<[name: string, changes: Partial<TrafficInput>, says: RegExp]>([
    ['matches no pod', {}, /selector app=web matches no pods/],
    ['no address yet', { pods: [labelled('a')] }, /1 pod matches, none has an IP yet/],
    [
      'not ready',
      {
        pods: [labelled('a'), labelled('b')],
        endpoints: new Map([['default/web', [endpoint('a', { ready: false })]]]),
      },
      /2 pods match, none ready/,
    ],
    ['no selector', { services: [service('web', {})] }, /no selector/],
    [
      'ExternalName',
      { services: [service('web', { externalName: 'example.com' })] },
      /an alias for example.com/,
    ],
  ])('explains why a Service has no ready endpoints: %s', (_, changes, expected) => {
    expect(traffic(changes)[0]!.reason).toMatch(expected)
  })
})

describe('layOutTraffic', () => {
  it.each([
    [3, 640],
    [14, 940],
    [200, 1580],
  ])('lays out %i endpoints in %i px without overlap', (count, width) => {
    const many = Array.from({ length: count }, (_, index) => endpoint(`p${index}`))
    const services = traffic({
      services: [service('a', { selector: {} }), service('web', { selector: { app: 'web' } })],
      endpoints: new Map([['default/web', many]]),
    })
    const masters = ['master-1', 'master-2', 'master-3']
    const gate = { kind: 'Ingress', namespace: 'default', name: 'site', address: '' } as const
    const gates = ['a', 'b', 'c'].map((path) => ({
      ...gate,
      path,
      backends: [{ service: 'default/web', open: false }],
      urls: [],
    }))
    const layoutInput = { client: 'client', balancers: ['lb-1'], masters, services, gates }
    const layout = layOutTraffic(layoutInput, width)
    const { client, entry, machines, services: cards, rows } = layout
    expectNoOverlap(
      [client, entry, ...[machines, cards, layout.gates, rows].flatMap((all) => [...all.values()])],
      layout.width,
    )
    expect(layout.wires.map(({ key }) => key)).toContain('gate:b>default/web')
  })

  it("leads from the user's computer only to Services that are exposed", () => {
    const open = service('open', { type: 'NodePort', ports: [{ port: 80, nodePort: 30_080 }] })
    const services = traffic({ services: [service('web', {}), open] })
    const input = { client: 'outside', balancers: ['lb-1'], masters: [], services, gates: [] }
    const keys = layOutTraffic(input, 1000).wires.map(({ key }) => key)
    expect(keys.filter((key) => !key.startsWith('service:'))).toEqual([
      'entrance:outside>lb-1',
      'exposed:client>default/open',
    ])
  })
})
