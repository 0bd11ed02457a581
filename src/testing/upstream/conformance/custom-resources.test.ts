// Ports of the tests on CRDs in Kubernetes' conformance suite.
import { afterEach, describe, expect, it } from 'vitest'
import type { CustomResourceDefinition } from '#engine/api/generated/apiextensions-v1'
import { resourcePath } from '#engine/api/object'
import { CUSTOMRESOURCEDEFINITIONS } from '#engine/api/resources'
import { setDescriptions } from '#engine/api/schema/descriptions'
import { seconds } from '#engine/sim/time'
import { decodeRequestBody } from '#hosts/command/request-body'
import { deployWebhookServer, webhookFor } from '../../fixtures/admission-webhooks'
import {
  anyFields,
  CustomClient,
  crdOf,
  crdVersion,
  establish,
  messageOf,
  objectSchema,
  patchDefinition,
} from '../../fixtures/custom-kinds'
import { workstationAt } from '../../workstation/workstation'
import { Suite } from './suite'

const s = new Suite()
const { c } = s
const user = workstationAt(c)
const definitions = resourcePath(CUSTOMRESOURCEDEFINITIONS)
const labelSelector = 'test=crd'
const text = { type: 'string' }

const listDefinitions = () =>
  (s.send({ method: 'GET', path: definitions, query: { labelSelector } }).body as { items: [] })
    .items

afterEach(() => {
  s.send({ method: 'DELETE', path: definitions, query: { labelSelector } })
  c.until('the CRDs are deleted', () => listDefinitions().length === 0)
})

describe('CustomResourceDefinition resources', () => {
  it('creating/deleting custom resource definition objects works', () => {
    const { crd } = establish(c, crdOf('Noxu.example.com'))
    expect(s.get('/apis/example.com/v1').body).toMatchObject({ resources: [{ name: 'noxus' }] })
    c.delete(CUSTOMRESOURCEDEFINITIONS, crd.metadata.name)
    c.until('the group is gone', () => s.get('/apis/example.com/v1').status === 404)
  })

  it('listing custom resource definition objects works', () => {
    for (const kind of ['A', 'B', 'C']) establish(c, crdOf(`${kind}.example.com`))
    expect(listDefinitions()).toHaveLength(3)
  })

  it('getting/updating/patching custom resource definition status sub-resource works', () => {
    const { crd } = establish(c, crdOf('Noxu.example.com'))
    const path = `${definitions}/${crd.metadata.name}/status`
    const body = [{ op: 'add', path: '/status/conditions', value: [{ message: 'patched' }] }]
    const contentType = 'application/json-patch+json'
    const patched = s.send({ method: 'PATCH', path, contentType, body })
      .body as CustomResourceDefinition
    const conditions = [...(patched.status.conditions ?? []), { message: 'updated' }]
    s.send({ method: 'PUT', path, body: { ...patched, status: { ...patched.status, conditions } } })
    expect(s.get(path).body).toMatchObject({
      spec: patched.spec,
      status: { conditions: [{ message: 'patched' }, { message: 'updated' }] },
    })
  })

  it('custom resource defaulting for requests and from storage works', () => {
    const noxus = establish(
      c,
      crdOf('Noxu.example.com', [crdVersion('v1', objectSchema({ a: text, b: text }))]),
    )
    const change = (op: string, field: string, value?: string) => {
      const path = `/spec/versions/0/schema/openAPIV3Schema/properties/${field}/default`
      patchDefinition(c, noxus.crd.metadata.name, { op, path, value })
    }
    noxus.create('first')
    change('add', 'a', 'A')
    expect(noxus.get('first')?.a).toBe('A')
    noxus.create('second')
    change('remove', 'a')
    change('add', 'b', 'B')
    expect(noxus.list().map(({ a, b }) => [a, b])).toEqual([
      [undefined, 'B'],
      ['A', 'B'],
    ])
  })

  it('watch on custom resource definition objects', () => {
    const noxus = establish(c, crdOf('Noxu.example.com', undefined, { scope: 'Cluster' }))
    const [a, b] = ['a', 'b'].map((name) => noxus.watch({ fieldSelector: `metadata.name=${name}` }))
    for (const name of ['a', 'b']) noxus.create(name)
    noxus.patch('a', { dummy: 'test' })
    for (const name of ['a', 'b']) noxus.send('DELETE', name)
    c.advance(seconds(1))
    expect([a, b]).toEqual([
      ['ADDED a', 'MODIFIED a', 'DELETED a'],
      ['ADDED b', 'DELETED b'],
    ])
  })
})

describe('AggregatedDiscovery', () => {
  it('should support raw aggregated discovery request for CRDs', () => {
    establish(c, crdOf('Noxu.example.com'))
    const accept = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList'
    const { items } = s.send({ method: 'GET', path: '/apis', accept }).body as { items: object[] }
    const responseKind = { group: 'example.com', version: 'v1', kind: 'Noxu' }
    expect(items.at(-1)).toMatchObject({
      metadata: { name: 'example.com' },
      versions: [{ version: 'v1', resources: [{ resource: 'noxus', responseKind }] }],
    })
  })

  it('should support aggregated discovery interface for CRDs', () => {
    establish(c, crdOf('Noxu.example.com'))
    expect(user.type('kubectl api-resources -o name').stdout).toContain('noxus.example.com\n')
  })
})

describe('FieldValidation', () => {
  const embedded = objectSchema(
    { metadata: objectSchema({ name: text }), spec: { type: 'object' } },
    { 'x-kubernetes-embedded-resource': true, ...anyFields },
  )
  const spec = objectSchema({ foo: text, template: embedded }, anyFields)
  const create = () =>
    establish(c, crdOf('Noxu.example.com', [crdVersion('v1', objectSchema({ spec }))]))

  it('should create/apply a valid CR for CRD with validation schema', () => {
    const noxus = create()
    expect(noxus.apply(noxus.manifest('a', { spec: { foo: 'a' } })).status).toBe(201)
  })

  it('should create/apply a CR with unknown fields for CRD with no validation schema', () => {
    const noxus = establish(c, crdOf('Noxu.example.com'))
    const fields = { spec: { unknown: 'a', ports: [{ containerPort: 80 }] } }
    expect(noxus.apply(noxus.manifest('a', fields)).body).toMatchObject(fields)
  })

  it('should create/apply an invalid CR with extra properties for CRD with validation schema', () => {
    const noxus = create()
    expect(messageOf(noxus.apply(noxus.manifest('a', { unknownField: 'a' })))).toContain(
      '.unknownField: field not declared in schema',
    )
  })

  it('should detect unknown metadata fields in both the root and embedded object of a CR', () => {
    const noxus = create()
    const template = { apiVersion: 'foo/v1', kind: 'Sub', metadata: { unknownSubMeta: 'a' } }
    const message = messageOf(
      noxus.apply(noxus.manifest('a', { spec: { template } }, { unknownMeta: 'a' })),
    )
    expect(message).toContain(' .metadata.unknownMeta: field not declared in schema')
    expect(message).toContain(
      '.spec.template.metadata.unknownSubMeta: field not declared in schema',
    )
  })

  it('should detect duplicates in a CR when preserving unknown fields', () => {
    const noxus = create()
    const query = { fieldManager: 'test', fieldValidation: 'Strict' }
    const head = {
      method: 'PATCH',
      path: `${noxus.path}/a`,
      contentType: 'application/apply-patch+yaml',
      query,
    } as const
    const yaml = 'apiVersion: example.com/v1\nkind: Noxu\nspec:\n  foo: a\n  foo: b\n'
    const response = s.send({ ...head, ...decodeRequestBody(head, Buffer.from(yaml)) })
    expect(messageOf(response)).toContain('line 5: key "foo" already set in map')
  })
})

describe('CustomResourcePublishOpenAPI', () => {
  const bar = objectSchema(
    { name: text, feeling: { ...text, enum: ['Great', 'Down'] } },
    { required: ['name'] },
  )
  const bars = { description: 'List of Bars.', type: 'array', items: bar }
  const foo = objectSchema({ spec: objectSchema({ bars }) }, { description: 'Foo CRD for Testing' })
  const waldo = objectSchema({ spec: objectSchema({ num: { type: 'integer' } }) })

  /** A definition in `/openapi/v2`, without the fields that the API server adds to every kind. */
  function published(name: string): object | undefined {
    type Schema = { readonly properties?: object; readonly [field: string]: unknown }
    const { definitions: all } = s.get('/openapi/v2').body as {
      definitions: Record<string, Schema>
    }
    const found = all[name]
    if (!found) return undefined
    const { 'x-kubernetes-group-version-kind': _, properties = {}, ...rest } = found
    const { apiVersion, kind, metadata, ...own } = properties as Schema
    return Object.keys(own).length > 0 ? { ...rest, properties: own } : rest
  }

  function kubectlWith(verb: string, fields: object) {
    const manifest = {
      apiVersion: 'example.com/v1',
      kind: 'Foo',
      metadata: { name: 'a' },
      ...fields,
    }
    return user.type(`echo '${JSON.stringify(manifest)}' | kubectl ${verb} -f -`)
  }

  it('works for CRD with validation schema', () => {
    const apiVersion = 'APIVersion defines the versioned schema'
    setDescriptions({ 'io.k8s.api.core.v1.PodTemplate': { apiVersion } })
    establish(c, crdOf('Foo.example.com', [crdVersion('v1', foo)]))
    expect(published('com.example.v1.Foo')).toEqual(foo)
    for (const verb of ['create', 'apply']) {
      const errorFor = (item: object) => kubectlWith(verb, { spec: { bars: [item] } }).stderr
      expect(errorFor({ name: 'a', feeling: 'Odd' })).toContain('Unsupported value: "Odd"')
      expect(errorFor({ name: 'a', foo: true })).toContain('unknown field "spec.bars[0].foo"')
      expect(errorFor({})).toContain('spec.bars[0].name: Required value')
      expect(errorFor({ name: 'a' })).toBe('')
      user.type('kubectl delete foos a')
    }
    expect(user.type('kubectl explain foos').stdout).toMatch(
      /DESCRIPTION:.*Foo CRD for Testing.*FIELDS:.*apiVersion.*<string>.*APIVersion defines/s,
    )
    expect(user.type('kubectl explain foos.metadata').stdout).toContain(
      'creationTimestamp\t<string>',
    )
    expect(user.type('kubectl explain foos.spec.bars').stdout).toMatch(
      /bars <\[\]Object>.*List of Bars/s,
    )
    expect(user.type('kubectl explain foos.spec.bars2').stderr).toContain('"bars2" does not exist')
  })

  it.each([
    ['without validation schema', anyFields, { type: 'object' }],
    [
      'preserving unknown fields at the schema root',
      objectSchema({ status: bar }, anyFields),
      { type: 'object' },
    ],
    [
      'preserving unknown fields in an embedded object',
      objectSchema({ spec: { ...bar, required: undefined, ...anyFields } }),
      objectSchema({ spec: { 'x-kubernetes-preserve-unknown-fields': true } }),
    ],
  ])('works for CRD %s', (_, schema, expected) => {
    const foos = establish(c, crdOf('Foo.example.com', [crdVersion('v1', schema)]))
    expect(published('com.example.v1.Foo')).toEqual(expected)
    const spec = { b: [{ c: 'd' }] }
    expect(kubectlWith('create', { spec }).stderr).toBe('')
    expect(foos.patch('a', { spec: { empty: [] } }).body).toMatchObject({
      spec: { b: spec.b, empty: [] },
    })
    expect(user.type('kubectl explain foos').stdout).toContain('DESCRIPTION:')
  })

  it.each([
    ['different groups', 'Waldo.example.org', 'v1', 'org.example.v1.Waldo'],
    ['same group but different versions', 'Waldo.example.com', 'v2', 'com.example.v2.Waldo'],
    [
      'same group and version but different kinds',
      'Waldo.example.com',
      'v1',
      'com.example.v1.Waldo',
    ],
  ])('works for multiple CRDs of %s', (_, kind, version, name) => {
    establish(c, crdOf('Foo.example.com', [crdVersion('v1', foo)]))
    establish(c, crdOf(kind, [crdVersion(version, waldo, { storage: true })]))
    expect([published('com.example.v1.Foo'), published(name)]).toEqual([foo, waldo])
  })

  it.each([
    ['updates the published spec when one version gets renamed', 'name', 'v3', foo],
    [
      'removes definition from spec when one version gets changed to not be served',
      'served',
      false,
      undefined,
    ],
  ])('%s', (_, field, value, renamed) => {
    const { crd } = establish(
      c,
      crdOf('Foo.example.com', [crdVersion('v1', foo), crdVersion('v2', foo)]),
    )
    expect(published('com.example.v2.Foo')).toEqual(foo)
    patchDefinition(c, crd.metadata.name, {
      op: 'replace',
      path: `/spec/versions/1/${field}`,
      value,
    })
    const versions = ['v1', 'v2', 'v3'].map((version) => published(`com.example.${version}.Foo`))
    expect(versions).toEqual([foo, undefined, renamed])
  })
})

describe('CustomResourceConversionWebhook', () => {
  deployWebhookServer(c, 'crd-conversion-webhook')
  const { clientConfig } = webhookFor('/crdconvert', '')
  const webhook = { clientConfig, conversionReviewVersions: ['v1', 'v1beta1'] }
  const selectable = (...names: string[]) => ({
    selectableFields: names.map((name) => ({ jsonPath: `.${name}` })),
  })
  const crd = crdOf(
    'Tab.stable.example.com',
    [
      crdVersion('v1', objectSchema({ hostPort: text }), selectable('hostPort')),
      crdVersion('v2', objectSchema({ host: text, port: text }), selectable('host', 'port')),
    ],
    { conversion: { strategy: 'Webhook', webhook } },
  )
  const v2 = new CustomClient(c, crd, 'v2')

  it('should be able to convert from CR v1 to CR v2', () => {
    establish(c, crd).create('a', { hostPort: 'localhost:8080' })
    expect(v2.get('a')).toMatchObject({
      apiVersion: v2.apiVersion,
      host: 'localhost',
      port: '8080',
    })
  })

  it('should be able to convert a non homogeneous list of CRs', () => {
    const v1 = establish(c, crd)
    v1.create('a', { hostPort: 'a:1' })
    const setStorage = (i: number) => ({
      op: 'replace',
      path: `/spec/versions/${i}/storage`,
      value: i === 1,
    })
    patchDefinition(c, crd.metadata.name, setStorage(0), setStorage(1))
    v1.create('b', { hostPort: 'b:2' })
    expect(v1.list().map(({ hostPort }) => hostPort)).toEqual(['a:1', 'b:2'])
    expect(v2.list().map(({ host, port }) => [host, port])).toEqual([
      ['a', '1'],
      ['b', '2'],
    ])
  })

  it('MUST list and watch custom resources matching the field selector', () => {
    const v1 = establish(c, crd)
    const byHost = v2.watch({ fieldSelector: 'host=one' })
    const byHostPort = v1.watch({ fieldSelector: 'hostPort=one:80' })
    v2.create('a', { host: 'one', port: '80' })
    v2.create('b', { host: 'one', port: '8080' })
    v2.create('c', { host: 'two' })
    expect(v2.list({ fieldSelector: 'host=one' })).toHaveLength(2)
    v2.send('DELETE', '', { query: { fieldSelector: 'host=one,port=80' } })
    v2.patch('b', { host: 'two' })
    c.advance(seconds(1))
    expect(byHost).toEqual(['ADDED a', 'ADDED b', 'DELETED a', 'DELETED b'])
    expect(byHostPort).toEqual(['ADDED a', 'DELETED a'])
  })

  it('fails only the requests that need a webhook that is down', () => {
    const v1 = establish(c, crd)
    v1.create('a', { hostPort: 'a:1' })
    const path = '/spec/conversion/webhook/clientConfig/service/name'
    patchDefinition(c, crd.metadata.name, { op: 'replace', path, value: 'gone' })
    expect(v1.get('a')).toMatchObject({ hostPort: 'a:1' })
    expect(messageOf(v2.send('GET', ''))).toBe(
      'conversion webhook for stable.example.com/v1, Kind=Tab failed: Post "https://gone.hooks.svc:8443/crdconvert?timeout=30s": service "gone" not found',
    )
  })
})
