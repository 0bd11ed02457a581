import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { examples } from '../examples/catalog'
import { type Term, terms, termsBySubject } from './terms'

const root = path.resolve(import.meta.dirname, '../../../..')
const namesWhere = (isWrong: (term: Term) => unknown) =>
  terms.filter(isWrong).map(({ name }) => name)
const exampleOf = (term: Term) => examples.find(({ id }) => id === term.example)

/** The search ignores letter case, spaces, hyphens and a plural's ending. */
const searchKeyOf = (name: string) => name.toLowerCase().replace(/[ -]|(?<=...)s$/g, '')

it('defines each term in two sentences of plain text', () => {
  const sentencesOf = ({ definition }: Term) => definition.split(/(?<=[.!?]) /)
  expect(namesWhere((term) => sentencesOf(term).length !== 2)).toEqual([])
  expect(namesWhere(({ definition }) => /[`*<[\n]| {2}|[^.]$/.test(definition))).toEqual([])
})

it('names the term in the first sentence, which a tooltip shows alone', () => {
  const isNamed = ({ name, definition }: Term) =>
    searchKeyOf(definition.split('. ')[0]!).includes(searchKeyOf(name))
  expect(namesWhere((term) => !isNamed(term))).toEqual([])
})

it.each([
  ['name', ({ name, otherNames }: Term) => [name, ...otherNames].map(searchKeyOf)],
  ['noun of the stage', ({ name, stageNoun = name }: Term) => [stageNoun.toLowerCase()]],
])('gives no %s to two terms', (_, keysOf) => {
  const keys = terms.flatMap((term) => [...new Set(keysOf(term))])
  expect(keys.filter((key, index) => keys.indexOf(key) !== index)).toEqual([])
})

it('refers only to examples that play', () => {
  expect(namesWhere((term) => term.example !== undefined && !exampleOf(term)?.loadText)).toEqual([])
})

it("is on the manual's page of terms", async () => {
  const topics = 'src/teaching/lessons/examples/topics'
  const files = fs.readdirSync(path.join(root, topics), { recursive: true, encoding: 'utf8' })
  const linkTo = ({ id, title }: { readonly id: string; readonly title: string }) => {
    const file = files.find((name) => path.basename(name).replace(/^\d+-/, '') === `${id}.md`)
    return `[${title}](../../${topics}/${file?.replaceAll('\\', '/')})`
  }
  const sectionOf = (term: Term) => {
    const example = exampleOf(term)
    const notes = [
      term.otherNames.length > 0 && `- Other names: ${term.otherNames.join(', ')}`,
      example && `- Example: ${linkTo(example)}`,
    ]
    return [`### ${term.name}`, term.definition, notes.filter(Boolean).join('\n')].filter(Boolean)
  }
  const paragraphs = Object.entries(termsBySubject).flatMap(([title, subject]) => [
    `## ${title}`,
    ...subject.flatMap(sectionOf),
  ])
  const page = path.join(root, 'docs/use/terms.md')
  const marker =
    '<!-- The rest is generated from src/teaching/lessons/terms: npx vitest run lessons/terms --update -->'
  const [written] = fs.readFileSync(page, 'utf8').split(marker)
  await expect(`${[written + marker, ...paragraphs].join('\n\n')}\n`).toMatchFileSnapshot(page)
})
