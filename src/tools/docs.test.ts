import fs from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { parseCommand } from '../lab/parse-command'

const root = path.resolve(import.meta.dirname, '../..')
const read = (file: string) => fs.readFileSync(path.join(root, file), 'utf8')
const filesIn = (directory: string) =>
  fs
    .readdirSync(path.join(root, directory), { recursive: true, encoding: 'utf8' })
    .map((name) => `${directory}/${name.replaceAll('\\', '/')}`)

const files = [...fs.readdirSync(root), ...['.ci', 'docs', 'e2e', 'src'].flatMap(filesIn)]
const docs = files.filter((file) => file.startsWith('docs/'))
const pages = files.filter((file) => file.endsWith('.md'))

/** The source files of the UI, without tests. */
const sources = files.filter((file) => /^src\/ui\/.*(?<!\.test)\.tsx?$/.test(file))

/** Returns the first capture group of every match in the docs, with the page that contains it. */
const findInDocs = (pattern: RegExp) =>
  pages.flatMap((page) =>
    [...read(page).matchAll(pattern)].map(([, text = '']) => ({ page, text })),
  )

/** Returns the cells of the table under a heading, without backticks. */
function rowsOf(page: string, heading = ''): readonly (readonly string[])[] {
  const after = heading ? read(page).split(`\n## ${heading}\n`)[1] : read(page)
  return (after?.split('\n## ')[0] ?? '')
    .split('\n')
    .filter((line) => line.startsWith('| `'))
    .map((line) =>
      line.split(/(?<!\\)\|/).map((cell) => cell.trim().replaceAll('`', '').replaceAll('\\|', '|')),
    )
    .map((cells) => cells.slice(1, -1))
}

describe('the docs agree with the code', () => {
  const { forbidden } = createRequire(import.meta.url)('./layers.cjs') as {
    forbidden: readonly { name: string; comment: string }[]
  }
  const rules = forbidden.filter(({ name }) => name.endsWith('-imports'))
  const isUiRule = ({ comment }: { comment: string }) => comment.startsWith('src/ui/')

  it('on the import table', () => {
    const documented = rowsOf('docs/architecture.md', 'The import table')
    const actual = rules
      .filter((rule) => !isUiRule(rule))
      .map(({ comment }) => comment.replace('src/', '').replace(' may import', ''))
    expect(documented.map(([directory, , to]) => `${directory}: ${to}`)).toEqual([
      ...actual,
      'testing: anything',
    ])
  })

  it("on the UI's layers", () => {
    const layers = rowsOf('docs/architecture.md', 'The page').map(
      ([directories = '']) => directories,
    )
    const documented = layers.flatMap((directories, layer) => {
      const below = layers.slice(layer + 1)
      return directories
        .split(', ')
        .map(
          (directory) =>
            `src/ui/${directory} may import of the page: ${below.join(', ') || 'nothing'}`,
        )
    })
    const actual = rules.filter(isUiRule).map(({ comment }) => comment)
    expect(documented.sort()).toEqual(actual.sort())
  })

  it('on every lab command', () => {
    const rejection = parseCommand({ type: '' })
    const actual = rejection.ok ? [] : (rejection.error.split('known: ')[1]?.split(', ') ?? [])
    const rows = rowsOf('docs/lab-commands.md')
    expect(rows.map(([name]) => name)).toEqual(actual)
    for (const [name, , example = ''] of rows) {
      expect(parseCommand(JSON.parse(example))).toMatchObject({ ok: true, command: { type: name } })
    }
  })

  it('on every setting stored in the browser', () => {
    const rows = rowsOf('docs/stored-formats.md', 'In the browser')
    const names = sources
      .flatMap((file) => [
        ...read(file).matchAll(/\b(?:read|write)Setting(?:<[^(]*>)?\('([^']+)'/g),
      ])
      .map(([, name]) => `kubarium.${name}`)
    expect(names.length).toBeGreaterThan(10)
    expect(names.filter((name) => !rows.some(([key]) => key === name))).toEqual([])
    const recordings = files.filter((file) => /\/stored\/\w+\.json$/.test(file))
    const recorded = recordings.map((file) => path.basename(file, '.json'))
    expect([...new Set(rows.map(([, , since]) => since))].sort()).toEqual(recorded.sort())
    const keys = recordings.flatMap((file) => Object.keys(JSON.parse(read(file))))
    const isDocumented = (key: string) =>
      rows.some(([documented = '']) => key.startsWith(documented.replace('ID', '')))
    expect(keys.filter((key) => !isDocumented(key))).toEqual([])
  })

  it("on the page's keyboard shortcuts", () => {
    const code = /`` (.+?) ``|`([^`]+)`/g
    const documented = [...read('docs/using.md').matchAll(code)].map(
      ([, quoted, key]) => quoted ?? key,
    )
    const keys = sources.flatMap((file) =>
      [...read(file).matchAll(/\bkeys: '([^']+)'/g)].map(([, key]) => key),
    )
    expect(keys.length).toBeGreaterThan(20)
    expect(keys.filter((key) => !documented.includes(key))).toEqual([])
  })

  it('on the npm scripts', () => {
    const { scripts } = JSON.parse(read('package.json')) as { scripts: { [name: string]: string } }
    const mentioned = findInDocs(/npm run ([\w:-]+)/g)
    expect(mentioned.length).toBeGreaterThan(10)
    expect(mentioned.filter(({ text }) => !Object.hasOwn(scripts, text))).toEqual([])
  })

  it('on installing from Git, which npm 12 refuses by default', () => {
    const lines = findInDocs(/(npm install .*git\+.*)/g).map(({ text }) => text)
    expect(lines).not.toEqual([])
    for (const line of lines) expect(line).toContain('--allow-git=all')
  })

  it('on link targets, and the README links to every page', () => {
    const anchor = (heading: string) =>
      heading
        .toLowerCase()
        .replace(/[^\w\s-]/g, '')
        .trim()
        .replaceAll(' ', '-')
    const links = findInDocs(/\]\((?!https?:)([^)]+)\)/g)
    const broken = links.filter(({ page, text }) => {
      const [file = '', to] = text.split('#')
      const target = file ? path.join(path.dirname(page), file) : page
      if (!fs.existsSync(path.join(root, target))) return true
      const headings = [...read(target).matchAll(/^#+ (.+)$/gm)].map(([, text = '']) => text)
      return to !== undefined && !headings.map(anchor).includes(to)
    })
    expect(links.length).toBeGreaterThan(20)
    expect(broken).toEqual([])
    const linked = links.filter(({ page }) => page === 'README.md').map(({ text }) => text)
    expect(docs.filter((page) => !linked.includes(page))).toEqual([])
  })

  it('on the file names that they mention', () => {
    /**
     * Whether a path in the docs exists. NAME, GROUP and `*` are wildcards, `{a,b}` matches either
     * alternative, and a directory ends in a slash.
     */
    const exists = (name: string) => {
      const pattern = name
        .replace(/\/$/, '')
        .replaceAll('.', '\\.')
        .replace(/\*|\b(NAME|GROUP)\b/g, '[^/]+')
        .replace(/\{([^}]+)\}/g, (_, either: string) => `(${either.replaceAll(',', '|')})`)
      return files.some((file) => new RegExp(`(^|/)${pattern}$`).test(file))
    }
    const mentioned = [
      ...findInDocs(/`([\w./{},*-]+\.(?:tsx?|[mc]?js|json|css|md))`/g),
      ...findInDocs(/(?<![\w/.-])((?:src|e2e|docs|\.ci)\/[\w./{},*-]*[\w}/])/g),
    ]
    expect(mentioned.length).toBeGreaterThan(50)
    expect(mentioned.filter(({ text }) => !exists(text))).toEqual([])
  })
})

it('tables have no padding, so that editing one cell changes one line', () => {
  const rows = found(/^ *(\|.*)$/gm)
  expect(rows.length).toBeGreaterThan(100)
  expect(rows.filter(({ text }) => / {2}\||\| {2}|^[|: -]*--[|: -]*$/.test(text))).toEqual([])
})
