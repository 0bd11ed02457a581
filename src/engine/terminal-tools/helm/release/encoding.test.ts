import { expect, it } from 'vitest'
import { encodeBase64 } from '../../../std/base64'
import { gzipBytes } from '../../../userland/shell/gzip'
import { decodeRelease } from './encoding'

const record = { name: 'a', version: 1, info: { status: 'deployed' }, chart: { metadata: {} } }

it('reads a record that is not compressed', () => {
  expect(decodeRelease(encodeBase64(JSON.stringify(record)))).toEqual(record)
})

it.each([
  ['no data', '', /unexpected end/],
  ['null', 'null', /not a release record/],
  ['a field of the wrong type', JSON.stringify({ ...record, hooks: [1] }), /not a release record/],
  ['deep nesting', '['.repeat(100_000), /depth/],
  ['truncated gzip', gzipBytes(JSON.stringify(record)).slice(0, 30), /gzip/],
  ['500 MiB of spaces', gzipBytes(' '.repeat(2 ** 20)).repeat(500), /maximum size/],
])('rejects %s', (_, bytes, error) => {
  expect(decodeRelease(encodeBase64(bytes))).toMatch(error)
})
