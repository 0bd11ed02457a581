// A Vite plugin that resolves `virtual:search-index` to the URL of the index of examples and lessons.
// It reads titles, introductions and phrasings, so that no solution, hint or prediction's answer gets in.
import fs from 'node:fs'
import path from 'node:path'
import type { Plugin } from 'vite'
import {
  entryOf,
  type SearchIndexFile,
  type SearchItem,
} from '../../teaching/lessons/search/search-index.ts'
import { terms } from '../../teaching/lessons/terms/terms.ts'
import { root } from '../project-files.ts'
import { summarizeExample } from './example-files-plugin.ts'
import { fenceOrComment, summarizeLesson } from './lesson-files-plugin.ts'

interface PhrasedSubject {
  readonly subject: SearchItem
  readonly phrasings: readonly string[]
}

const SUMMARY_LENGTH_MAX = 110

/** Returns the first sentences that fit one line, without Markdown. */
export function summaryOf(markdown: string): string {
  const text = markdown
    .replace(/[`*]|\$\{\{.*?\}\}|\[|\]\(.*?\)/g, '')
    .replace(/\s+/g, ' ')
    .trim()
  if (text.length <= SUMMARY_LENGTH_MAX) return text
  const start = text.slice(0, SUMMARY_LENGTH_MAX)
  return /^.*[.?](?= )/.exec(start)?.[0] ?? start.replace(/ \S*$/, '…')
}

/** Returns the files below a directory, each with its id and its directory's name. */
function filesIn(directory: string) {
  const names = fs.readdirSync(path.join(root, directory), { recursive: true, encoding: 'utf8' })
  return names.sort().flatMap((name) => {
    const [, id] = /^\d+-(.*)\.md$/.exec(path.basename(name)) ?? []
    if (id === undefined) return []
    const text = fs.readFileSync(path.join(root, directory, name), 'utf8')
    return { id, group: path.dirname(name), text }
  })
}

/** Returns a file's introduction and its steps, each with the paragraphs that may be shown. */
function partsOf(markdown: string) {
  const [head = '', ...steps] = markdown.replace(fenceOrComment, '').split(/^## /m)
  const paragraphsOf = (part: string) => {
    const [intro = '', ...sections] = part.split(/^### /m)
    const names = /^### Predict/m.test(part) ? /^(Predict|Do)\b/ : /^(Do|Why)\b/
    return [intro, ...sections.filter((section) => names.test(section))]
      .flatMap((section) => section.trim().split(/\n\n+/).slice(1))
      .filter((paragraph) => !/^\s*[-+*] /m.test(paragraph))
      .join('\n')
  }
  const titleOf = (step: string) => step.slice(0, step.indexOf('\n')).replaceAll('`', '')
  return {
    intro: paragraphsOf(head),
    steps: steps.map((step) => ({ title: titleOf(step), text: paragraphsOf(step) })),
  }
}

/** Returns the lines of a file in `phrasings`, without its comments. */
function linesOf(name: string): readonly string[] {
  const text = fs.readFileSync(
    path.join(root, 'src/teaching/lessons/search/phrasings', name),
    'utf8',
  )
  return text.split(/\r?\n/).filter((line) => /^[^#]/.test(line))
}

/** Reads lines such as `ID: phrasing | phrasing`. */
export function phrasingsIn(name: string): ReadonlyMap<string, readonly string[]> {
  return new Map(
    linesOf(name).map((line) => {
      const [id = '', phrasings = ''] = line.split(/: (.*)/)
      return [id, phrasings.split(' | ')]
    }),
  )
}

function exampleSubjects(): readonly PhrasedSubject[] {
  const phrasings = phrasingsIn('examples.txt')
  return filesIn('src/teaching/lessons/examples/topics').map(({ id, text }) => {
    const { title, watch, asked } = summarizeExample(text)
    return {
      subject: { kind: 'example', id, title, summary: summaryOf(watch) },
      phrasings: [title, ...asked, ...(phrasings.get(id) ?? [])],
    }
  })
}

/** A challenge is found only by its symptom, and an exam not at all. */
function stepSubjects(): readonly PhrasedSubject[] {
  const phrasings = phrasingsIn('steps.txt')
  const stepOf = (id: string, title: string, summary: string): PhrasedSubject => ({
    subject: { kind: 'step', id, title, summary },
    phrasings: [title, ...(phrasings.get(id) ?? [])],
  })
  return filesIn('src/teaching/lessons/courses').flatMap(({ id, group, text: markdown }) => {
    if (group === 'exams') return []
    const lesson = summarizeLesson(markdown).title
    if (group === 'fix-it') return stepOf(id, lesson, 'A challenge: find the cause, and repair it.')
    const { intro, steps } = partsOf(markdown)
    return steps.map(({ title, text }, index) =>
      stepOf(`${id}&step=${index + 1}`, `${lesson} · ${title}`, summaryOf(text || intro)),
    )
  })
}

const additionSubjects = (): readonly PhrasedSubject[] =>
  [...phrasingsIn('additions.txt')].map(([id, phrasings]) => ({
    subject: { kind: 'addition', id },
    phrasings,
  }))

const unansweredSubjects = (): readonly PhrasedSubject[] =>
  linesOf('unanswered.txt').map((line) => ({ subject: { kind: 'unanswered' }, phrasings: [line] }))

function shortNames(): SearchIndexFile['shortNames'] {
  const discovery = fs.readFileSync(path.join(root, 'src/engine/api/data/discovery.json'), 'utf8')
  const kinds = new Map<string, string>()
  JSON.parse(discovery, (_key, value) => {
    for (const name of value?.shortNames ?? []) kinds.set(name, value.kind)
    return value
  })
  // In a question, these are plain words, and don't mean LimitRange, Node or IPAddress.
  for (const word of ['limits', 'no', 'ip']) kinds.delete(word)
  return Object.fromEntries(kinds)
}

export const phrasedSubjects = (): readonly PhrasedSubject[] => [
  ...exampleSubjects(),
  ...stepSubjects(),
  ...additionSubjects(),
  ...unansweredSubjects(),
]

const indexFile = (): SearchIndexFile => ({
  entries: phrasedSubjects().map(({ subject, phrasings }) => entryOf(subject, phrasings)),
  terms,
  shortNames: shortNames(),
})

/** The built page gets a file. Tests and the dev server get a `data:` URL. */
export function searchIndex(): Plugin {
  const filter = { id: /virtual:search-index$/ }
  return {
    name: 'search-index',
    resolveId: { filter, handler: () => '\0virtual:search-index' },
    load: {
      filter,
      handler() {
        const source = JSON.stringify(indexFile())
        if (this.environment.config.command !== 'build')
          return `export default 'data:application/json;base64,${Buffer.from(source).toString('base64')}'`
        const file = this.emitFile({ type: 'asset', name: 'search-index.json', source })
        return `export default import.meta.ROLLUP_FILE_URL_${file}`
      },
    },
  }
}
