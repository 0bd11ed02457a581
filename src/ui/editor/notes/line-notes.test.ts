import { expect, it } from 'vitest'
import type { Entry } from '#engine/lab/diagnosis/diagnosis'
import { parseManifest } from '#manifest/parse/parse-manifest'
import { readDrafts } from '../drafts/read-drafts'
import { lineNotes } from './line-notes'
import { withDefaults } from './local-apply'

const text = `apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: a }
spec:
  rules:
    - host: a.test
`
const object = { kind: 'Ingress', namespace: 'default', name: 'a' }

async function notesFor(verdict: Omit<Entry, 'id' | 'type'>) {
  const parsed = parseManifest(text)
  const drafts = await readDrafts(text, {
    client: {
      parse: async () => parsed,
      locate: async (fields) => fields.map(({ document, path }) => parsed.locate(document, path)),
    },
    defaultNamespace: 'default',
  })
  const entries: Entry[] = [{ id: 'ingress/a', type: 'route', object, ...verdict }]
  return lineNotes(
    drafts.map((draft) => ({ draft })),
    { entries },
  )
}

it("warns on the line of a remark's field", async () => {
  const notes = await notesFor({
    state: 'ok',
    cause: { type: 'noPaths', host: 'a.test', stray: undefined },
    source: { type: 'object', object, field: ['spec', 'rules', 0, 'host'] },
  })
  expect(notes).toMatchObject([{ line: 6, type: 'warning', text: 'host without paths' }])
})

it.each([
  ['stuck', 'shop has a problem'],
  ['waiting', 'waits for shop'],
] as const)("doesn't word a Service that is %s as a missing one", async (state, text) => {
  const cause = { type: 'starting', pod: 'shop-1' } as const
  const source = { type: 'machine', machine: 'worker-1' } as const
  expect(await notesFor({ state, cause, source, via: 'service/shop' })).toMatchObject([{ text }])
})

it.each([
  ['sessionAffinity', 'None', 'cause'],
  ['sessionAffinity', 'ClientIP', 'drift'],
  ['externalTrafficPolicy', 'Local', 'drift'],
  ['finalizers', ['a.test/keep'], 'cause'],
])('notes a text without %s, for which the cluster has %j, as a %s', (key, value, type) => {
  const kind = 'Service'
  const metadata = { name: 'a', namespace: 'default' }
  const manifest = { apiVersion: 'v1', kind, metadata, spec: {} }
  const draft = { object: manifest, manifest, lines: { first: 1, last: 1 } }
  const live = { ...manifest, spec: { [key]: value } }
  const source = { type: 'object', object: { ...object, kind }, field: ['spec', key] } as const
  const cause = { type: 'starting', pod: 'a-1' } as const
  const entries: Entry[] = [{ id: 'service/a', type: 'service', state: 'stuck', cause, source }]
  const noted = { draft, live, defaulted: () => withDefaults(manifest) }
  expect(lineNotes([noted], { entries })).toMatchObject([{ type }])
})
