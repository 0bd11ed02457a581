import { expect, it } from 'vitest'
import type { Player } from '#hosts/worker/player'
import { repairObjects } from '#hosts/worker/restore/repair-objects'
import {
  anyFields,
  CustomClient,
  crdOf,
  crdVersion,
  establish,
  messageOf,
  objectSchema,
  patchDefinition,
} from '../../../../testing/fixtures/custom-kinds'
import { scenario } from '../../../../testing/scenario/scenario'
import { workstationAt } from '../../../../testing/workstation/workstation'
import { findCondition } from '../../../api/machinery/conditions'
import type { KubeObject } from '../../../api/object'
import {
  CONFIGMAPS,
  CUSTOMRESOURCEDEFINITIONS,
  NAMESPACES,
  RESOURCEQUOTAS,
} from '../../../api/resources'
import type { ApiRequest } from '../../../client/request'
import type { RunOutcome } from '../../../lab/runs/outcome'
import { minutes, seconds } from '../../../sim/time'

const c = scenario({ masters: 3, workers: 1 })
c.boot()
const user = workstationAt(c)
const definition = (name: string) => c.get(CUSTOMRESOURCEDEFINITIONS, name)

const ownedBy = ({ apiVersion, kind, metadata: { name, uid } }: KubeObject) => ({
  ownerReferences: [{ apiVersion, kind, name, uid }],
})

function createConfigMap(name: string, owner: KubeObject): () => KubeObject | undefined {
  c.apply({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name, ...ownedBy(owner) },
  } as KubeObject)
  return () => c.get(CONFIGMAPS, `default/${name}`)
}

it('CR1: serves a CRD only once its names are free', () => {
  const names = (kind: string) => ({
    names: { kind, plural: `${kind.toLowerCase()}s`, shortNames: ['x'] },
  })
  establish(c, crdOf('First.names.example', undefined, names('First')))
  const second = crdOf('Second.names.example', undefined, names('Second'))
  c.apply(second)
  c.advance(seconds(1))
  expect(findCondition(definition('seconds.names.example'), 'NamesAccepted')).toMatchObject({
    reason: 'ShortNamesConflict',
    message: '"x" is already in use',
  })
  expect(new CustomClient(c, second).send('GET', '').status).toBe(404)
  c.delete(CUSTOMRESOURCEDEFINITIONS, 'firsts.names.example')
  c.until('the name is free', () => new CustomClient(c, second).send('GET', '').status === 200)
  expect(user.type('kubectl get apiservice v1.names.example').stdout).toMatch(/Local +True/)
})

it('CR2: ends watches when the CRD changes, and deletes its objects before the CRD', () => {
  const lamps = establish(c, crdOf('Lamp.life.example'))
  lamps.create('held', {}, { finalizers: ['example.com/hold'] })
  const owned = createConfigMap('of-lamp', lamps.create('plain'))
  const events = lamps.watch({ fieldSelector: 'metadata.name=held' })
  patchDefinition(c, 'lamps.life.example', {
    op: 'add',
    path: '/spec/names/categories',
    value: ['all'],
  })
  c.advance(seconds(35))
  expect(events).toEqual(['ADDED held', 'end'])

  c.delete(CUSTOMRESOURCEDEFINITIONS, 'lamps.life.example')
  c.until('the dependent is collected', () => !owned())
  expect(lamps.list().map(({ metadata }) => metadata.name)).toEqual(['held'])
  expect(messageOf(lamps.apply(lamps.manifest('new')))).toContain('is terminating')
  lamps.patch('held', { metadata: { finalizers: null } })
  c.until('the CRD is gone', () => !definition('lamps.life.example'), seconds(6))
  expect(establish(c, lamps.crd).list()).toEqual([])
})

it('CR3: rewrites an object in the new storage version on a no-op update', () => {
  const v1 = establish(c, crdOf('Map.store.example', [crdVersion('v1'), crdVersion('v2')]))
  v1.create('a')
  const setStorage = (i: number) => ({
    op: 'replace',
    path: `/spec/versions/${i}/storage`,
    value: i === 1,
  })
  patchDefinition(c, 'maps.store.example', setStorage(0), setStorage(1))
  const stored = () => c.cluster.objects().find(({ kind }) => kind === 'Map')?.apiVersion
  expect(stored()).toBe('store.example/v1')
  expect(v1.send('PUT', 'a', { body: v1.get('a') }).body).toMatchObject({
    metadata: { generation: 1 },
  })
  expect(stored()).toBe('store.example/v2')
})

it('collects and orphans dependents of a kind that the garbage collector learns of later', () => {
  const trees = establish(c, crdOf('Tree.gc.example', [crdVersion('v1'), crdVersion('v2')]))
  const [a, b, kept] = ['a', 'b', 'kept'].map((name) => trees.create(name)) as KubeObject[]
  trees.create('of-a', {}, ownedBy(a!))
  trees.create('of-b', {}, ownedBy(b!))
  const [orphaned, ofKept] = [createConfigMap('of-b', b!), createConfigMap('of-kept', kept!)]
  trees.send('DELETE', 'a')
  trees.send('DELETE', 'b', { body: { propagationPolicy: 'Orphan' } })
  c.until('the owners are gone', () => trees.list().length === 2)
  expect(trees.get('of-b')?.metadata.ownerReferences).toBeUndefined()

  // The collector watches v2. Its 404 for that version must not count as the owner's deletion.
  patchDefinition(c, 'trees.gc.example', {
    op: 'replace',
    path: '/spec/versions/1/served',
    value: false,
  })
  const late = createConfigMap('late', trees.create('late'))
  c.advance(minutes(2))
  expect([orphaned(), ofKept(), late()]).not.toContain(undefined)
  trees.send('DELETE', 'kept')
  c.until('the dependent is collected', () => !ofKept(), seconds(5))
})

it('counts custom resources in a quota, and deletes them with their namespace', () => {
  const { crd } = establish(c, crdOf('Boat.quota.example'))
  const boats = new CustomClient(c, crd, 'v1', 'dock')
  user.type(
    'kubectl create ns dock; kubectl -n dock create quota q --hard count/boats.quota.example=1',
  )
  c.until('the quota has a status', () => !!c.get(RESOURCEQUOTAS, 'dock/q')?.status?.used)
  boats.create('a', {}, { finalizers: ['hold'] })
  expect(messageOf(boats.send('POST', '', { body: boats.manifest('b') }))).toContain(
    'exceeded quota',
  )
  c.delete(NAMESPACES, 'dock')
  c.advance(seconds(10))
  expect(findCondition(c.get(NAMESPACES, 'dock'), 'NamespaceContentRemaining')?.message).toBe(
    'Some resources are remaining: boats.quota.example has 1 resource instances',
  )
  boats.patch('a', { metadata: { finalizers: null } })
  c.until('the namespace is gone', () => !c.get(NAMESPACES, 'dock'))
})

it("lets kubectl and an autoscaler use a custom resource's scale", () => {
  const scale = { specReplicasPath: '.spec.size', statusReplicasPath: '.status.size' }
  const version = crdVersion('v1', anyFields, { subresources: { status: {}, scale } })
  const hives = establish(c, crdOf('Hive.scale.example', [version]))
  hives.create('a', { spec: { size: 1 } })
  expect(user.type('kubectl scale hive a --replicas=9').stdout).toBe(
    'hive.scale.example/a scaled\n',
  )
  user.type('kubectl autoscale hive a --max=4')
  c.advance(seconds(20))
  expect(hives.get('a')).toMatchObject({ spec: { size: 4 }, metadata: { generation: 3 } })
})

it('does not write a patch whose status is ignored, also if no manager owns a field', () => {
  const version = crdVersion('v1', anyFields, { subresources: { status: {} } })
  const ovens = establish(c, crdOf('Oven.status.example', [version]))
  const query = { fieldManager: 'test' }
  const created = ovens.send('POST', '', { body: ovens.manifest('a'), query }).body
  expect(ovens.patch('a', { status: { heat: 220 } }).body).toEqual(created)
})

it("merges applied configurations by the schema's list types", () => {
  const keys = { 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['name'] }
  const item = objectSchema({ name: { type: 'string' } }, { required: ['name'] })
  const list = { type: 'array', items: item }
  const schema = objectSchema({ keyed: { ...list, ...keys }, atomic: list, free: anyFields })
  const pies = establish(c, crdOf('Pie.apply.example', [crdVersion('v1', schema)]))
  const apply = (manager: string, fields: object) => pies.apply(pies.manifest('a', fields), manager)
  apply('one', { keyed: [{ name: 'a' }], atomic: [{ name: 'a' }], free: { a: 1 } })
  expect(apply('two', { keyed: [{ name: 'b' }], free: { b: 2 } }).body).toMatchObject({
    keyed: [{ name: 'a' }, { name: 'b' }],
    free: { a: 1, b: 2 },
  })
  expect(messageOf(apply('two', { atomic: [{ name: 'b' }] }))).toBe(
    'Apply failed with 1 conflict: conflict with "one": .atomic',
  )
})

it("resolves a kind that is missing from its group's preferred version in kubectl", () => {
  establish(c, crdOf('New.mixed.example'))
  establish(c, crdOf('Old.mixed.example', [crdVersion('v1alpha1', anyFields, { storage: true })]))
  expect(user.type('kubectl get olds.mixed.example').stderr).toContain('No resources found')
  expect(user.type('kubectl __complete get old').stdout).toContain('olds.mixed.example\n')
})

it('serves other kinds of the Gateway API group beside the built-in ones', () => {
  const annotations = { 'api-approved.kubernetes.io': 'unapproved' }
  for (const kind of ['Gateway', 'TCPRoute']) {
    const crd = crdOf(`${kind}.gateway.networking.k8s.io`)
    establish(c, { ...crd, metadata: { ...crd.metadata, annotations } })
  }
  const { stdout } = user.type(
    'kubectl api-resources --api-group gateway.networking.k8s.io -o name',
  )
  expect(stdout).toMatch(/^gateways\..*^tcproutes\./ms)
})

it('restores a stored run with a CRD, and an object with the name of a built-in kind', async () => {
  const crd = crdOf('Service.restore.example')
  const services = new CustomClient(c, crd)
  const object = services.manifest(
    'kubernetes',
    { spec: { clusterIP: 'kept' } },
    { namespace: 'default' },
  )
  const player: Player = {
    cluster: c.cluster,
    play: (action) =>
      c.inject('test', () => c.cluster.outside.send((action as { request: ApiRequest }).request)),
    runFor: async (duration, until) =>
      until ? c.until('done', until, duration) : c.advance(duration),
    runningCommands: () => [],
  }
  expect(await repairObjects(player, { objects: [crd, object] } as unknown as RunOutcome)).toEqual(
    [],
  )
  expect(services.get('kubernetes')).toMatchObject(object)
})
