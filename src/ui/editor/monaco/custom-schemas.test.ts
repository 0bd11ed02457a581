import { describe, expect, it } from 'vitest'
import { loadSchema } from '#manifest/parse/kubernetes-schema'
import { customSchemas } from './custom-schemas'
import { kubernetesJsonSchema, manifestKinds } from './json-schema'

function definition(spec: unknown): object {
  const schema = { openAPIV3Schema: { type: 'object', properties: { spec } } }
  const versions = [
    { name: 'v1', served: true, schema },
    { name: 'v2', served: false, schema },
  ]
  const names = { kind: 'Widget' }
  return { kind: 'CustomResourceDefinition', spec: { group: 'example.com', names, versions } }
}

it('has no empty enum, which would reject every value', async () => {
  const custom = customSchemas([definition({ type: 'string', enum: [] })])
  const text = JSON.stringify(kubernetesJsonSchema(await loadSchema(), {}, custom))
  expect(text.match(/.{40}"enum":\[\]/g)).toBeNull()
})

describe('customSchemas', () => {
  it('closes objects, and leaves patterns and defaulted fields to the API server', () => {
    const properties = {
      size: { type: 'integer', default: 1 },
      format: { type: 'string', pattern: '^(a+)+$' },
    }
    const spec = { type: 'object', required: ['size', 'format'], properties }
    const schemas = customSchemas([definition(spec)])
    expect(schemas).toMatchObject([{ apiVersion: 'example.com/v1', kind: 'Widget' }])
    expect(schemas[0]?.schema.properties).toHaveProperty('spec', {
      type: 'object',
      title: 'Widget.spec',
      required: ['format'],
      additionalProperties: false,
      properties: { size: { type: 'integer', default: 1 }, format: { type: 'string' } },
    })
  })

  it("prefers the tab's CRD to the cluster's, and tolerates a half-written one", () => {
    const broken = [null, { kind: 'CustomResourceDefinition', spec: { names: [] } }]
    const open = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true, properties: 3 }
    const schemas = customSchemas([definition({ type: 'string' }), ...broken, definition(open)])
    expect(schemas).toHaveLength(1)
    expect(schemas[0]?.schema).toHaveProperty('properties.spec.additionalProperties', true)
  })
})

it("the built-in schema has bindings, and a CRD's fields that are named like keywords", async () => {
  const data = await loadSchema()
  expect(manifestKinds(data).map(({ kind }) => kind)).toContain('RoleBinding')
  const name = 'io.k8s.apiextensions-apiserver.pkg.apis.apiextensions.v1.JSONSchemaProps'
  for (const field of ['format', 'x-kubernetes-validations']) {
    expect(kubernetesJsonSchema(data)).toHaveProperty(['definitions', name, 'properties', field])
  }
})
