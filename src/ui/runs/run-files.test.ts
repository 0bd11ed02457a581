import { gzipSync } from 'node:zlib'
import { expect, it } from 'vitest'
import { serializeRun } from '#engine/lab/runs/run-file'
import { defaultSpec } from '#engine/lab/spec/spec'
import { readRunFile } from './run-files'

const run = { spec: defaultSpec, inputs: [], time: 20, traceHash: 'ab', objects: [] }
const saved = serializeRun({ ...run, engine: 'of another version' })
const notJson = 'it is not JSON, or a part of it is missing'
const notText = "it isn't a text file"

it.each([
  ['an empty file', '', notJson],
  ['a PNG image', Buffer.from('89504e470d0a1a0a0000000d49484452', 'hex'), notText],
  ['a manifest', 'apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\n', notJson],
  ['the output of kubectl', '{"apiVersion":"v1","kind":"List","items":[]}', 'it holds no run'],
  ['a web page', '<!doctype html><title>Sign in</title>', notJson],
  ['a gzipped run', gzipSync(saved), notText],
  ['a truncated download', saved.slice(0, 200), notJson],
  ['a run that was pasted twice', saved + saved, notJson],
  ['a run with an extra comma', saved.replace('{', '{,'), notJson],
  ['a large binary file', Buffer.alloc(65 * 1024 * 1024), notText],
])('rejects %s with a readable message', async (_, content, reason) => {
  const file = new File([content], 'lesson.json')
  const result = await readRunFile(file)
  expect(result).toMatch(/lesson\.json.+\.$/)
  expect(result).toContain(reason)
})

it.each(['utf8', 'utf16le'] as const)(
  'opens a run in %s with a byte order mark',
  async (encoding) => {
    const objects = [{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'team-a' } }]
    const text = `\ufeff${serializeRun({ ...run, engine: 'of another version', objects })}`
    expect(await readRunFile(new File([Buffer.from(text, encoding)], 'lesson.json'))).toMatchObject(
      { outcome: { objects } },
    )
  },
)
