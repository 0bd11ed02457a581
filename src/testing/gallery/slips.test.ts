// Makes slips of the hand in the examples' manifests, and checks the editor's repairs.
import { expect, it } from 'vitest'
import { randomStream } from '#engine/sim/random'
import { jsonEqual } from '#engine/std/json-equal'
import { loadSchema } from '#manifest/parse/kubernetes-schema'
import { parseManifest } from '#manifest/parse/parse-manifest'
import { inspect } from '#manifest/repair/inspect'
import { withLineEdit } from '#manifest/repair/line-edit'
import { textReviewer } from '#manifest/repair/review-text'
import { examples } from '#teaching/lessons/examples/catalog'
import { sampleOf } from '../../tools/test-run/landing'

const SLIPS: readonly ((line: string) => string)[] = [
  (line) => ` ${line}`,
  (line) => `  ${line}`,
  (line) => line.replace(/^ /, ''),
  (line) => line.replace(/^ {2}/, ''),
  (line) => line.replace(/:( |$)/, '$1'),
  (line) => line.replace(/: (?=\S)/, ':'),
  (line) => line.replace(/^( *)- /, '$1  '),
  (line) => line.replace(/^( *)- /, '$1-'),
  (line) => line.replace(/^( *)- /, '$1– '),
  (line) => line.replace(/^( *) {2}(?=\w+:)/, '$1- '),
]
const SLIPS_PER_SEED = 100

const schema = await loadSchema()
const review = textReviewer(schema)
const repairsOf = (text: string) => review(text).flatMap(({ repairs }) => repairs)
const valuesOf = (text: string) => parseManifest(text).documents.map(({ value }) => value)
/** A line of a block scalar is text, which no repair changes. */
const documents = examples
  .flatMap(({ yaml }) => yaml.split(/^---\n/m))
  .filter((text) => /^kind:/m.test(text) && !/[:-] [|>]/.test(text))

it('offers no repair for an example', () => {
  const offers = examples.flatMap(({ id, yaml }) => repairsOf(yaml).map(({ line }) => [id, line]))
  expect(offers).toEqual([])
})

it.each(sampleOf([1, 2, 3], 3))(
  'names the slipped line, and restores the meaning (seed %i)',
  (seed) => {
    const random = randomStream(seed, 'slips')
    const pick = <T>(list: readonly T[]) => list[random.below(list.length)]!
    const verdicts = { restored: 0, otherLine: 0, otherMeaning: 0, none: 0 }
    for (let count = 0; count < SLIPS_PER_SEED;) {
      const original = pick(documents)
      const lines = original.split('\n')
      const index = random.below(lines.length)
      if (!/^\s*[^\s#]/.test(lines[index]!)) continue
      const text = lines.with(index, pick(SLIPS)(lines[index]!)).join('\n')
      const [repair] = repairsOf(text)
      if (inspect(text, schema).faults.length === 0) {
        expect(repair, text).toBeUndefined()
        continue
      }
      count += 1
      if (!repair) verdicts.none += 1
      else if (!jsonEqual(valuesOf(withLineEdit(text, repair)), valuesOf(original)))
        verdicts.otherMeaning += 1
      else if (repair.line !== index + 1) verdicts.otherLine += 1
      else verdicts.restored += 1
    }
    // A custom resource has no schema here, so a few slips have two equally good repairs.
    expect(verdicts.restored, JSON.stringify(verdicts)).toBeGreaterThanOrEqual(97)
  },
)
