import { describe, expect, it } from 'vitest'
import { readProtobuf } from './envelope'

const bytes = (text: string): number[] => [...new TextEncoder().encode(text)]
/** Encodes a varint of at most two bytes. */
const varint = (value: number): number[] =>
  value < 0x80 ? [value] : [(value & 0x7f) | 0x80, value >> 7]
const field = (number: number, content: readonly number[] | string): number[] => {
  const body = typeof content === 'string' ? bytes(content) : content
  return [...varint((number << 3) | 2), ...varint(body.length), ...body]
}
const number = (field: number, value: number): number[] => [...varint(field << 3), ...varint(value)]
const envelope = (apiVersion: string, kind: string, raw: readonly number[]): Uint8Array =>
  Uint8Array.from([
    ...bytes('k8s\0'),
    ...field(1, [...field(1, apiVersion), ...field(2, kind)]),
    ...field(2, raw),
    ...field(3, ''),
    ...field(4, ''),
  ])

describe('protobuf bodies', () => {
  it('decodes maps and UTF-8, and omits empty strings', () => {
    const metadata = [...field(1, 'x'), ...field(2, ''), ...field(8, [])]
    const data = [...field(1, 'a'), ...field(2, 'bé')]
    const decoded = readProtobuf(
      envelope('v1', 'ConfigMap', [...field(1, metadata), ...field(2, data)]),
    )
    expect(decoded).toEqual({
      ok: true,
      object: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'x' }, data: { a: 'bé' } },
    })
  })

  it('decodes numbers, named ports and embedded structs', () => {
    const port = [
      ...number(3, 80),
      ...field(4, [...number(1, 1), ...number(2, 0), ...field(3, 'web')]),
    ]
    const service = readProtobuf(envelope('v1', 'Service', field(2, field(1, port))))
    expect(service).toMatchObject({
      object: { spec: { ports: [{ port: 80, targetPort: 'web' }] } },
    })
    const rule = [...field(1, 'h'), ...field(2, field(1, field(1, field(1, '/'))))]
    const ingress = readProtobuf(
      envelope('networking.k8s.io/v1', 'Ingress', field(2, field(3, rule))),
    )
    expect(ingress).toMatchObject({
      object: { spec: { rules: [{ host: 'h', http: { paths: [{ path: '/' }] } }] } },
    })
  })

  it('decodes volumes, whose sources have two levels of embedded structs', () => {
    const source = field(19, [...field(1, field(1, 'settings')), ...number(3, 0o644)])
    const volume = [...field(1, 'v'), ...field(2, source)]
    const scratch = [...field(1, 'tmp'), ...field(2, field(2, []))]
    const pod = envelope('v1', 'Pod', field(2, [...field(1, volume), ...field(1, scratch)]))
    expect(readProtobuf(pod)).toMatchObject({
      object: {
        spec: {
          volumes: [
            { name: 'v', configMap: { name: 'settings', defaultMode: 0o644 } },
            { name: 'tmp', emptyDir: {} },
          ],
        },
      },
    })
  })

  it('skips unknown fields, and rejects malformed input', () => {
    const head = { apiVersion: 'v1', kind: 'ConfigMap' }
    expect(readProtobuf(envelope('v1', 'ConfigMap', field(9, 'x')))).toEqual({
      ok: true,
      object: head,
    })
    expect(readProtobuf(Uint8Array.from(bytes('{"kind"}')))).toEqual({
      ok: false,
      error:
        'provided data does not appear to be a protobuf message, expected prefix [107 56 115 0]',
    })
    const broken: [bytes: number[], error: string][] = [
      [[0x0a, 0x7f], 'unexpected EOF'],
      [[0x08, 0x01], 'proto: wrong wireType = 0 for field Metadata'],
      [[0x0c], 'proto: ConfigMap: wiretype end group for non-group'],
      [[0x02, 0x00], 'proto: ConfigMap: illegal tag 0 (wire type 2)'],
      [[0x4f], 'proto: illegal wireType 7'],
      [new Array(11).fill(0xff), 'proto: integer overflow'],
    ]
    for (const [raw, error] of broken) {
      expect(readProtobuf(envelope('v1', 'ConfigMap', raw))).toEqual({
        ok: false,
        error,
        kind: head,
      })
    }
  })
})
