// Makes random slips in the examples' manifests, and compares the editor's reading with kubectl's.
// `KUBARIUM_CASES=20000` tries more texts.
import { expect, it } from 'vitest'
import { randomStream } from '#engine/sim/random'
import { CliFailure } from '#engine/terminal-tools/cobra/failure'
import { objectsInManifest } from '#engine/terminal-tools/kubectl/manifest'
import { parseManifest } from '#manifest/parse/parse-manifest'
import { writePlan } from '#manifest/write/write-plan'
import { examples } from '#teaching/lessons/examples/catalog'
import { flattenLists } from '../../ui/editor/run/objects'

const CASES = Number(process.env.KUBARIUM_CASES ?? 250)
const random = randomStream(1, 'same-reading')
const pick = <T>(list: readonly T[]) => list[random.below(list.length)]!
const margin = () => pick(['', ' ', '  ', '    ', '\t', '          '])
const withValue = (value: string) => (line: string) => line.replace(/: .+/, () => `: ${value}`)

const LINE_SLIPS: readonly ((line: string) => string)[] = [
  (line) => margin() + line,
  (line) => line.replace(/^ {1,2}/, pick(['', '\t', '\u00a0 '])),
  (line) => line.replace(/: ?/, pick([' ', ':', ':\t', ' : ', '='])),
  (line) => line.replace('- ', pick(['', '  ', '-', '– ', '-\t'])),
  (line) => line + pick(['\t', ' # a', '#a', ':', ',', '"', ']', '\r']),
  (line) => `${line}\n${pick([line, '---', '--- a', '---#', '----', '...', '\t', '```', '# a'])}`,
  (line) => line.replace(/, /g, () => `,${pick(['', ' # a'])}\n${margin()}`),
  (line) => withValue(`["x",\n${margin()}y\n${margin()}z\n${margin()}]`)(line),
  (line) => withValue(`{a: b,\n${margin()}c: 'd'}`)(line),
  (line) => withValue(`"one${pick(['', '\\', '\n'])}\n${margin()}two"`)(line),
  (line) =>
    withValue(pick(['yes', '0755', '0o7', '1e3', '12:30', '2026-01-01', '~', '.inf']))(line),
  (line) =>
    withValue(pick(['&a b', '*a', '!!str 1', '!a b', '{<<: {a: 1}, b: 2}', '{{ a }}']))(line),
  (line) => withValue(pick([String.raw`"it\'s"`, String.raw`"\/"`, '[a?b]', '"a"#b', '“a”']))(line),
  (line) => withValue(`${pick(['|', '|+', '>-'])}\n${' '.repeat(20)}# a\n`)(line),
  (line) => {
    const at = random.below(line.length + 1)
    return line.slice(0, at) + pick([...'"\'[]{}:#&*!|>%@?,\\\t\n', '']) + line.slice(at + 1)
  },
]

const valuesOf = (text: string) => parseManifest(text).documents.map(({ value }) => value)
const jsonOf = (text: string) => valuesOf(text).map((value) => JSON.stringify(value, null, 2))
const FORMS: readonly ((text: string) => string)[] = [
  (text) => text,
  (text) => `---\n${text}`,
  (text) => `# heading\n---\n---\n${text}`,
  (text) => text.replace(/^(?!---)(?=.)/gm, '  '),
  (text) => jsonOf(text).join(pick(['\n', '\n---\n'])),
  (text) => `apiVersion: v1\nkind: List\nitems: [${jsonOf(text).join(',\n')}]\n`,
]
const ENCODINGS: readonly ((text: string) => string)[] = [
  (text) => text,
  (text) => text.trimEnd(),
  (text) => text.replaceAll('\n', '\r\n'),
  (text) => `\uFEFF${text}`,
]

const documents = examples
  .flatMap(({ yaml }) => yaml.split(/^---\n/m))
  .filter((text) => /^kind:/m.test(text) && text.length < 1000)

function slippedText(): string {
  const lines = pick(FORMS)(`${pick(documents)}---\n${pick(documents)}`).split('\n')
  for (let count = random.below(2); count >= 0; count--) {
    const index = random.below(lines.length)
    lines[index] = pick(LINE_SLIPS)(lines[index]!)
  }
  return pick(ENCODINGS)(lines.join('\n'))
}

/** Undefined if kubectl refuses the text. It drops a BOM when it decodes a file. */
function sentBy(text: string): readonly unknown[] | undefined {
  try {
    return objectsInManifest(text.replace(/^\uFEFF/, ''), 'app.yaml').map(({ object }) => object)
  } catch (error) {
    if (error instanceof CliFailure) return undefined
    throw error
  }
}

/** Returns whether the text is accepted. */
function compare(text: string): boolean {
  const { documents, errors, locate } = parseManifest(text)
  const objects = documents.flatMap(({ index, value, range, lines }) =>
    flattenLists(value, { document: index, itemPath: [], range, lines }),
  )
  const values = objects.map(({ value }) => value)
  // kubectl checks the type and the metadata of each object after parsing, also for the editor.
  const asJson = values.map((value) => JSON.stringify(value)).join('\n---\n')
  const sent = sentBy(text)
  expect(errors.length === 0 && sentBy(asJson) ? values : undefined, text).toEqual(sent)
  if (!sent) return false
  for (const { index, value, lines } of documents) {
    expect(locate(index, ['kind']), text).toBeDefined()
    // Apply sends only these lines of a selected document.
    const own = text.split(/(?<=\n)/).slice(lines.first - 1, lines.last)
    expect(valuesOf(own.join('')), text).toContainEqual(value)
  }
  const locations = objects.map(({ document, itemPath }) => ({ document, path: itemPath }))
  const plan = { fields: [{ object: 0, path: ['added'], value: 1 }], objects: [] }
  const written = writePlan({ text, locations, plan, places: [] })
  if (written && 'text' in written)
    expect(sentBy(written.text), text).toEqual(sent.with(0, { ...values[0], added: 1 }))
  else expect(written?.advice, text).toMatch(/line \d/)
  return true
}

it('accepts the same texts as kubectl, with the same objects', { timeout: CASES * 100 }, () => {
  const accepted = Array.from({ length: CASES }, slippedText).filter(compare)
  expect(accepted.length / CASES).toBeGreaterThan(0.25)
  expect(accepted.length / CASES).toBeLessThan(0.75)
})
