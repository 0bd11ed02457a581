import { beforeAll, expect, it } from 'vitest'
import { stringify } from 'yaml'
import type { KubeObject } from '#engine/api/object'
import { type Diagnosis, entryOf, type FieldPath } from '#engine/lab/diagnosis/diagnosis'
import { shortText } from '#engine/lab/diagnosis/text'
import { parseManifest } from '#manifest/parse/parse-manifest'
import { sampleOf } from '../../../tools/test-run/landing'
import { readDrafts } from '../../../ui/editor/drafts/read-drafts'
import { lineNotes } from '../../../ui/editor/notes/line-notes'
import type { Planted } from './plant'
import { runMistakes } from './run-mistakes'

let found: { cases: readonly Planted[]; diagnosis: Diagnosis }
beforeAll(() => {
  runMistakes(1, undefined, (cases, diagnosis) => (found = { cases, diagnosis }))
})

const block = (value: unknown) => stringify(value, { lineWidth: 0, aliasDuplicateObjects: false })
const styles: Record<string, (object: KubeObject & { spec?: object }) => string> = {
  'block style': block,
  'flow style': (object) =>
    stringify(object, { collectionStyle: 'flow', lineWidth: 60, aliasDuplicateObjects: false }),
  JSON: (object) => JSON.stringify(object, undefined, 2),
  'a List': (object) =>
    block({ apiVersion: 'v1', kind: 'List', items: [{ kind: 'Other' }, object] }),
  anchors: (object) =>
    block(object).replace(/^(.pec):\n((?: .*\n)+)/m, 'shared: &shared\n$2$1:\n  <<: *shared\n'),
  'comments, CRLF and lines above': (object) =>
    `\n\n---\n${block(object)}`.replace(/:\n/g, ': # why\n# note\n').replaceAll('\n', '\r\n'),
}

/** Respells a field's key, or the first key of an item, so that the texts first differ on its line. */
function respell(value: unknown, [key, ...rest]: FieldPath): unknown {
  const other = (word: string) => `Z${word.slice(1)}`
  if (typeof value !== 'object') return other(`${value}`)
  if (Array.isArray(value))
    return value.map((item, at) => (at === key ? respell(item, rest) : item))
  const entries = Object.entries(value as object)
  const name = key ?? entries[0]![0]
  const isLast = rest.length === 0 || !(rest[0]! in Object(Object(value)[name]))
  return Object.fromEntries(
    entries.map(([own, child]) =>
      own !== name ? [own, child] : isLast ? [other(own), child] : [own, respell(child, rest)],
    ),
  )
}

async function notesOn(text: string, diagnosis: Diagnosis) {
  const parsed = parseManifest(text)
  const drafts = await readDrafts(text, {
    client: {
      parse: async () => parsed,
      locate: async (fields) => fields.map(({ document, path }) => parsed.locate(document, path)),
    },
    defaultNamespace: 'default',
  })
  return lineNotes(
    drafts.map((draft) => ({ draft })),
    diagnosis,
  )
}

it.each(sampleOf(Object.keys(styles), 4))(
  'DG1–DG3: every planted mistake is named, and noted on its line in %s',
  async (style) => {
    const { cases, diagnosis } = found
    const entries = cases.map((one) => [one, entryOf(diagnosis, one.entry)!] as const)
    expect(entries.length).toBeGreaterThan(30)
    for (const [{ broken }, entry] of entries) {
      const { object: name, field } =
        entry.source?.type === 'object' ? entry.source : { object: entry.object!, field: ['kind'] }
      const object = broken.find(
        ({ kind, metadata }) => kind === name.kind && metadata.name === name.name,
      )!
      const [lines, changed] = [object, respell(object, field) as KubeObject].map((one) =>
        styles[style]!(one).split('\n'),
      )
      const index = lines!.findIndex((line, at) => line !== changed![at])
      // In JSON, an item begins at its brace.
      const isItem = typeof field.at(-1) === 'number' && lines![index - 1]?.trim() === '{'
      const note = { line: index + Number(!isItem), type: 'cause', text: shortText(entry) }
      expect
        .soft(await notesOn(lines!.join('\n'), diagnosis), field.join('.'))
        .toContainEqual(expect.objectContaining(note))
    }
  },
)

it("notes a cause on its object's first line if the text lacks the field", async () => {
  const { source } = found.diagnosis.entries.find(
    ({ source }) => source?.type === 'object' && source.object.kind === 'Service',
  )!
  const text = `# Note\n${block({ apiVersion: 'v1', kind: 'Service', metadata: Object(source).object })}`
  expect((await notesOn(text, found.diagnosis))[0]).toMatchObject({ line: 2, type: 'cause' })
})
