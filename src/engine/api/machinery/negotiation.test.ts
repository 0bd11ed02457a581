import { describe, expect, it } from 'vitest'
import { bodyFormat, type NegotiatedFormat, negotiate, notAcceptableStatus } from './negotiation'

const table = 'as=Table;g=meta.k8s.io;v=v1'
const protobuf = 'application/vnd.kubernetes.protobuf'

describe('content negotiation', () => {
  it.each<[string | undefined, Partial<NegotiatedFormat> | undefined]>([
    [undefined, { format: 'json' }],
    ['*/*', { format: 'json' }],
    ['application/*', { format: 'json' }],
    [`${protobuf},application/json`, { format: 'protobuf' }],
    [`${protobuf};q=0.5, application/json;q=0.9`, { format: 'json' }],
    ['*/*, application/yaml', { format: 'yaml' }],
    ['application/json;charset=utf-8;pretty=1', { format: 'json', isPretty: true }],
    [`application/json;${table},application/json`, { transform: 'Table', version: 'v1' }],
    [`${protobuf};${table},application/json;${table}`, { format: 'json', transform: 'Table' }],
    [`application/json;as=Table;v=v7;g=meta.k8s.io,${protobuf}`, { format: 'protobuf' }],
    [
      `${protobuf};as=PartialObjectMetadataList;g=meta.k8s.io;v=v1beta1`,
      { format: 'protobuf', transform: 'PartialObjectMetadataList', version: 'v1beta1' },
    ],
    ['application/yaml;stream=watch,application/json;stream=watch', { format: 'json' }],
    ['text/html', undefined],
    [`${protobuf};${table}`, undefined],
  ])('%s', (accept, expected) => {
    if (expected === undefined) expect(negotiate(accept)).toBeUndefined()
    else expect(negotiate(accept)).toMatchObject(expected)
  })

  it('does not transform the responses of plain endpoints, such as errors and reviews', () => {
    const accept = `application/json;${table},application/yaml`
    expect(negotiate(accept, 'plain')).toMatchObject({ format: 'yaml' })
    expect(notAcceptableStatus(`application/json;${table}`, 'other', 'plain')).toMatchObject({
      code: 406,
      reason: 'NotAcceptable',
    })
  })

  it('lists the streaming media types when it rejects a watch', () => {
    const streams = `application/json;stream=watch, ${protobuf};stream=watch`
    expect(notAcceptableStatus('application/yaml', 'watch', 'resource')?.message).toBe(
      `only the following media types are accepted: ${streams}`,
    )
    expect(notAcceptableStatus(`${protobuf};stream=watch`, 'watch', 'resource')).toBeUndefined()
  })

  it('derives the body format from the content type', () => {
    expect(bodyFormat(undefined)).toBe('json')
    expect(bodyFormat('application/YAML; charset=utf-8')).toBe('yaml')
    expect(bodyFormat('application/x-www-form-urlencoded')).toBeUndefined()
  })
})
