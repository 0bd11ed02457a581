import { expect, it } from 'vitest'
import { type ApiFixture, apiFixture } from '../../../../testing/fixtures/api-fixture'
import { upgradeManagers } from '../../../api/apply/from-client-side'
import { lastApplied, withLastApplied } from '../../../api/apply/last-applied'
import type { Deployment } from '../../../api/generated/apps-v1'

const path = '/apis/apps/v1/namespaces/default/deployments/web'
const template = {
  metadata: { labels: { a: 'b' } },
  spec: { containers: [{ name: 'c', image: 'nginx' }] },
}
const selector = { matchLabels: { a: 'b' } }

const types = {
  apply: 'application/apply-patch+yaml',
  merge: 'application/merge-patch+json',
}

function client(api: ApiFixture) {
  return (patchType: keyof typeof types, target: string, body: object, query = {}) => {
    const request = {
      path: target,
      contentType: types[patchType],
      body: JSON.stringify(body),
      query,
    }
    const response = api.runTask(api.client.send({ method: 'PATCH', ...request }))
    return { status: response.status, body: response.body as unknown as Deployment & Error }
  }
}

const configuration = (spec: object) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web' },
  spec: { selector, template, ...spec },
})
const managersOf = ({ metadata }: Deployment) =>
  metadata.managedFields?.map(({ manager, operation, subresource }) =>
    [manager, operation, subresource].filter(Boolean).join(' '),
  )

it('creates and updates applied fields, and reports a conflict for fields of another manager (P15)', () => {
  const api = apiFixture()
  const send = client(api)
  const apply = (spec: object, query: object) =>
    send('apply', path, configuration(spec), { fieldManager: 'alice', ...query })
  const created = apply({ replicas: 2 }, {})
  expect([created.status, created.body.spec.strategy?.type]).toEqual([201, 'RollingUpdate'])
  expect(managersOf(created.body)).toEqual(['alice Apply'])

  const scaled = send('merge', `${path}/scale`, { spec: { replicas: 5 } }, { fieldManager: 'bob' })
  expect(scaled.status).toBe(200)
  const conflict = apply({ replicas: 2 }, {})
  expect(conflict).toMatchObject({
    status: 409,
    body: {
      message:
        'Apply failed with 1 conflict: conflict with "bob" with subresource "scale" using apps/v1: .spec.replicas',
    },
  })
  const forced = apply({ replicas: 2 }, { force: 'true' })
  expect([forced.status, forced.body.spec.replicas]).toEqual([200, 2])
  expect(managersOf(forced.body)).toEqual(['alice Apply'])

  const again = apply({ replicas: 2 }, {})
  expect(again.body.metadata.resourceVersion).toBe(forced.body.metadata.resourceVersion)
  const withoutReplicas = apply({}, {})
  expect([withoutReplicas.status, withoutReplicas.body.spec.replicas]).toEqual([200, 1])
})

it('assigns the fields of an object without managedFields to before-first-apply', () => {
  const api = apiFixture()
  const body = { ...configuration({ replicas: 2 }) }
  const collection = path.slice(0, path.lastIndexOf('/'))
  const created = api.runTask(api.client.send({ method: 'POST', path: collection, body }))
  expect((created.body as unknown as Deployment).metadata.managedFields).toBeUndefined()
  const conflict = client(api)('apply', path, configuration({ replicas: 3 }), { fieldManager: 'a' })
  expect(conflict.body.message).toContain(
    'conflict with "before-first-apply" using apps/v1: .spec.replicas',
  )
})

it('rejects an invalid apply configuration with the upstream message', () => {
  const send = client(apiFixture())
  const query = { fieldManager: 'a' }
  expect(send('apply', path, configuration({}))).toMatchObject({
    status: 422,
    body: { message: expect.stringContaining('fieldManager: Required value') },
  })
  expect(send('apply', path, configuration({ size: 1 }), query)).toMatchObject({
    status: 500,
    body: {
      message:
        'failed to create typed patch object (/web; apps/v1, Kind=Deployment): .spec.size: field not declared in schema',
    },
  })
  expect(send('apply', path, { ...configuration({}), apiVersion: 'apps/v2' }, query)).toMatchObject(
    {
      status: 400,
      body: {
        message:
          'Incorrect version specified in apply patch. Specified patch version: apps/v2, expected: apps/v1',
      },
    },
  )
})

it('checks a configuration against the schema, with the paths and messages of upstream', () => {
  const send = client(apiFixture())
  const cases: readonly [container: object, error: string][] = [
    [{ env: [{ name: 'A' }, { name: 'A' }] }, '.env: duplicate entries for key [name="A"]'],
    [{ ports: [{}, {}] }, '.ports: duplicate entries for key [containerPort=0,protocol="TCP"]'],
    [{ env: [{ name: 'A', valu: '' }] }, '.env[name="A"].valu: field not declared in schema'],
    [{ env: ['A=1'] }, '.env: element 0: associative list with keys may not have non-map elements'],
    [{ env: { A: 1 } }, '.env: expected list, got &{map[A:1]}'],
    [{ args: [true] }, '.args[0]: expected string, got &value.valueUnstructured{Value:true}'],
    [
      { resources: { limits: { cpu: [1] } } },
      '.resources.limits.cpu: expected any scalar, got &{[1]}',
    ],
  ]
  const messageFor = (container: object) => {
    const spec = { containers: [{ name: 'c', image: 'nginx', ...container }] }
    const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'p' }, spec }
    return send('apply', '/api/v1/namespaces/default/pods/p', pod, { fieldManager: 'a' }).body
      .message
  }
  for (const [container, error] of cases) {
    expect(messageFor(container)).toBe(
      `failed to create typed patch object (/p; /v1, Kind=Pod): .spec.containers[name="c"]${error}`,
    )
  }
  expect(messageFor({ ports: [{ containerPort: 1.5 }] })).toBe(
    'failed to convert new object (/p; /v1, Kind=Pod) to proper version: unable to convert unstructured object to /v1, Kind=Pod: cannot convert float64 to int32',
  )
})

it('lets kubectl take over the unchanged fields of client-side apply (P15)', () => {
  const api = apiFixture()
  const send = client(api)
  const collection = '/api/v1/namespaces/default/configmaps'
  const target = `${collection}/settings`
  const manifest = (data: object) => ({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'settings' },
    data,
  })
  const body = withLastApplied(manifest({ color: 'green', size: 'large' }))
  const query = { fieldManager: 'kubectl-client-side-apply' }
  api.runTask(api.client.send({ method: 'POST', path: collection, body, query }))
  send('merge', target, { data: { size: 'small' } }, { fieldManager: 'kubectl-edit' })
  const apply = (data: object, fieldManager = 'kubectl') =>
    send('apply', target, manifest(data), { fieldManager })

  expect(apply({ color: 'red' }, 'pipeline').status).toBe(409)
  expect(apply({ color: 'red', size: 'large' }).body.message).toBe(
    'Apply failed with 1 conflict: conflict with "kubectl-edit" using v1: .data.size',
  )
  const applied = apply({ color: 'red' }).body
  expect(lastApplied(applied)).toEqual(manifest({ color: 'red' }))
  const upgraded = upgradeManagers(applied.metadata.managedFields ?? [], 'kubectl')
  expect(upgraded.map(({ manager }) => manager)).toEqual(['kubectl', 'kubectl-edit'])

  const reset = send('merge', target, { metadata: { managedFields: [{}] } })
  expect(managersOf(reset.body)).toBeUndefined()
  expect(apply({ color: 'blue' }, 'pipeline').body.message).toContain('"before-first-apply"')
})
