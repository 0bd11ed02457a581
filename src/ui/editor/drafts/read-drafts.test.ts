import { expect, it } from 'vitest'
import { parseManifest } from '#manifest/parse/parse-manifest'
import type { FieldRef } from '#manifest/protocol'
import shop from '../../../testing/fixtures/shop.yaml?raw'
import { appGraph } from '../../kinds/graph/app-graph'
import type { Draft } from '../../session/work/editor-link'
import { readDrafts } from './read-drafts'

function read(text: string, previous: readonly Draft[] = []) {
  const manifest = parseManifest(text)
  const client = {
    parse: async () => manifest,
    locate: async (fields: readonly FieldRef[]) =>
      fields.map(({ document, path }) => manifest.locate(document, path)),
  }
  return readDrafts(text, { client, defaultNamespace: 'default', previous })
}

const list = `apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Service
    metadata: {name: web}
    spec:
      selector: {app: web}
  - apiVersion: v1
    kind: Namespace
    metadata: {name: shop, namespace: ignored}
`

it("finds the lines of a List's items and of their mistakes, with CRLF", async () => {
  const drafts = await read(list.replaceAll('\n', '\r\n'))
  expect(drafts.map(({ lines }) => lines)).toEqual([
    { first: 4, last: 8 },
    { first: 9, last: 11 },
  ])
  expect(drafts.map(({ object }) => object.metadata.namespace)).toEqual(['default', undefined])
  expect(appGraph([], { drafts }).edges).toMatchObject([{ problem: { line: 8 } }])
})

it('keeps the drafts of a document with a syntax error, unless their names are gone', async () => {
  const previous = await read(list)
  expect(await read(`${list}  [`, previous)).toHaveLength(2)
  expect(await read('a: [', previous)).toEqual([])
})

/** Yields copies of a value in which one field, at any depth, has been replaced. */
function* mutations(value: unknown, wrong: unknown): Generator<unknown> {
  yield wrong
  if (typeof value !== 'object' || value === null) return
  for (const [key, field] of Object.entries(value)) {
    for (const changed of mutations(field, wrong))
      yield Object.assign(structuredClone(value), { [key]: changed })
  }
}

it.each([[null], [[7]]])('draws an object in which any field is %j', async (wrong) => {
  for (const { value } of parseManifest(shop).documents) {
    for (const spec of mutations(value.spec, wrong)) {
      const drafts = await read(JSON.stringify({ ...value, spec }))
      expect(
        appGraph([], { drafts }).nodes.filter(({ presence }) => presence === 'draft'),
      ).toHaveLength(1)
    }
  }
})
