import { describe, expect, it } from 'vitest'
import { swaggerDocument } from '../schema/openapi'
import { readMessage } from './message-codec'
import { writeOpenApi } from './openapi-v2'

interface Named {
  readonly name: string
  readonly value: { readonly [key: string]: unknown }
}

describe('the OpenAPI document in protobuf', () => {
  const bytes = writeOpenApi(swaggerDocument() as { readonly [key: string]: unknown })
  const document = readMessage('openapi.v2.Document', bytes) as {
    readonly swagger: string
    readonly paths: { readonly path: readonly Named[] }
    readonly definitions: { readonly additional_properties: readonly Named[] }
  }

  it('includes the fields of each definition and its group, version and kind', () => {
    const { additional_properties: definitions } = document.definitions
    expect(document.swagger).toBe('2.0')
    const service = definitions.find(({ name }) => name === 'io.k8s.api.core.v1.Service')
    const kind = '[{"group":"","kind":"Service","version":"v1"}]'
    expect(service?.value).toMatchObject({
      type: { value: ['object'] },
      vendor_extension: [{ name: 'x-kubernetes-group-version-kind', value: { yaml: kind } }],
    })
    const ports = definitions.find(({ name }) => name === 'io.k8s.api.core.v1.ServicePort')
    const port = { name: 'port', value: { type: { value: ['integer'] }, format: 'int32' } }
    expect(ports?.value.properties).toEqual({
      additional_properties: expect.arrayContaining([port]),
    })
  })

  it('lists the fieldValidation parameter of PATCH, which kubectl checks for', () => {
    const path = '/apis/apps/v1/namespaces/{namespace}/deployments/{name}'
    const patch = document.paths.path.find(({ name }) => name === path)?.value.patch
    expect(patch).toMatchObject({
      parameters: expect.arrayContaining([
        {
          parameter: {
            non_body_parameter: {
              query_parameter_sub_schema: {
                name: 'fieldValidation',
                in: 'query',
                type: 'string',
                unique_items: true,
              },
            },
          },
        },
      ]),
    })
  })
})
