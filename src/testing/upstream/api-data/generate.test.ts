import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { VERSION_INFO } from '#engine/api/machinery/discovery'
import { initialVersion, majorMinor } from '#engine/api/machinery/releases'
import type { Get } from './cluster'
import { dataDirectory, mergeAdditions } from './files'
import { generate } from './generate'

const source = path.join(import.meta.dirname, 'testdata')
const labels = { 'kubernetes.io/bootstrapping': 'rbac-defaults' }
const list = (kind: string, all: readonly object[]) => ({
  kind: `${kind}List`,
  items: all.map((metadata) => ({ metadata })),
})
const apiService = (name: string, mode: string) => ({
  name,
  labels: { 'kube-aggregator.kubernetes.io/automanaged': mode },
})

/** A cluster with one CRD, and ClusterRoles with this metadata. */
function cluster(roles: readonly object[], version = VERSION_INFO): Get {
  const bodies: { readonly [lastSegment: string]: object } = {
    version,
    apis: { groups: [{ name: 'example.com', versions: [{ version: 'v1' }] }] },
    v1: { resources: [{ name: 'pods' }, { name: 'pods/log', singularName: '' }] },
    apiservices: list('APIService', [
      apiService('v1.', 'onstart'),
      apiService('v1.example.com', 'true'),
    ]),
    clusterroles: list('ClusterRole', roles),
  }
  return async <Body>(url: string) =>
    (bodies[path.basename(url)] ?? list('Other', [{ name: 'mine' }])) as Body
}

it('has been run for the simulated version and the current additions', () => {
  const read = (name: string) => fs.readFileSync(path.join(dataDirectory, name), 'utf8')
  expect(read('source-version.txt').trim()).toBe(majorMinor)
  expect(VERSION_INFO.gitVersion).toBe(initialVersion)
  const stale = Object.entries(mergeAdditions()).filter(([name, text]) => read(name) !== text)
  expect(
    stale.map(([name]) => name),
    'npm run api-data',
  ).toEqual([])
})

it('derives the schema and the protobuf table from Go types', async () => {
  const files = await generate({ source, allowsAnyVersion: true })
  expect(JSON.parse(files['schema.json']!).definitions['io.k8s.api.toys.v1.Kite']).toEqual({
    properties: {
      kind: { type: 'string' },
      metadata: { type: 'object', additionalProperties: { type: 'string', format: 'byte' } },
      size: { type: 'integer', format: 'int32' },
      color: { type: 'string', enum: ['blue', 'red'], default: 'red' },
      tails: {
        type: 'array',
        items: { $ref: '#/definitions/io.k8s.api.toys.v1.Kite' },
        'x-kubernetes-list-type': 'map',
        'x-kubernetes-list-map-keys': ['size'],
        'x-kubernetes-patch-merge-key': 'size',
      },
    },
    required: ['size'],
    type: 'object',
    'x-kubernetes-group-version-kind': [{ group: 'toys.k8s.io', kind: 'Kite', version: 'v1' }],
  })
  expect(JSON.parse(files['protobuf.json']!)).toMatchObject({
    'toys.v1.Header': 'metadata=1:map<bytes>',
    'toys.v1.Kite': '...=1:Header color=2* tails=3:[]Kite size=4:int32!',
  })
})

it("leaves out a cluster's own objects, groups and UIDs", async () => {
  const files = await generate({
    get: cluster([{ name: 'view', labels, uid: '1' }, { name: 'mine' }]),
  })
  expect(JSON.parse(files['bootstrap.json']!)).toEqual([
    { kind: 'APIService', metadata: apiService('v1.', 'onstart') },
    { kind: 'ClusterRole', metadata: { name: 'view', labels } },
  ])
  expect(files['discovery.json']).not.toContain('example.com')
  expect(files['discovery.json']).toContain('{"name":"pods","subresources":[\n{"name":"log"}]}')
})

it("leaves out the roles and rules of OpenShift's fork", async () => {
  const name = 'system:controller:service-ca-cert-publisher'
  const files = await generate({ get: cluster([{ name, labels }]) })
  const committed = fs.readFileSync(path.join(dataDirectory, 'bootstrap.json'), 'utf8')
  for (const text of [files['bootstrap.json'], committed]) {
    expect(text).not.toMatch(/service-ca-cert|endpointslices\/restricted|selinux-conflicts/)
  }
})

it.each([
  ['needs a Kubernetes checkout', { source: import.meta.dirname }],
  ['the checkout is 1.2, but Kubarium', { source }],
  ['the cluster is v1.2.0, but Kubarium', { get: cluster([], { gitVersion: 'v1.2.0' }) }],
  ['but the checkout is 1.2', { source, get: cluster([]), allowsAnyVersion: true }],
  ['--emulated-version', { get: cluster([], { ...VERSION_INFO, emulationMinor: '2' }) }],
  ['was changed by helm', { get: cluster([{ labels, managedFields: [{ manager: 'helm' }] }]) }],
  [
    'adds rules',
    { get: cluster([{ labels: { 'rbac.authorization.k8s.io/aggregate-to-view': 'true' } }]) },
  ],
])('rejects its inputs: %s', async (message, inputs) => {
  await expect(generate(inputs)).rejects.toThrow(message)
})
