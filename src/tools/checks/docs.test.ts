// Checks the Markdown pages against the code: links, files, identifiers, commands and tables.
import fs from 'node:fs'
import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { parseCommand } from '#engine/lab/commands/parse-command'

const root = path.resolve(import.meta.dirname, '../../..')
const read = (file: string) => fs.readFileSync(path.join(root, file), 'utf8')
const filesIn = (directory: string) =>
  fs
    .readdirSync(path.join(root, directory), { recursive: true, encoding: 'utf8' })
    .map((name) => `${directory}/${name.replaceAll('\\', '/')}`)

/** Any other Markdown file at the top is the user's, such as a teacher's lesson. */
const topPages = ['CHANGELOG.md', 'CONTRIBUTING.md', 'README.md', 'SECURITY.md']
const topFiles = fs.readdirSync(root).filter((name) => !name.endsWith('.md'))
const files = [...topPages, ...topFiles, ...['.ci', 'docs', 'e2e', 'src'].flatMap(filesIn)]
/** The Markdown pages, except lessons. */
const pages = files.filter(
  (file) => file.endsWith('.md') && !/\/(courses|released|testdata|lessons\/test)\//.test(file),
)
const uiSources = files.filter((file) => /^src\/ui\/.*(?<!\.test)\.tsx?$/.test(file))

/** Returns the first group of every match of `pattern` in the Markdown pages, with its page. */
const findInPages = (pattern: RegExp) =>
  pages.flatMap((page) =>
    [...read(page).matchAll(pattern)].map(([, text = '']) => ({ page, text })),
  )

/**
 * Returns the table rows that start with code, as cells without backticks. Reads the section below
 * `heading`, or by default the text before the first section.
 */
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

describe('the docs', () => {
  it('list every lab command, with a valid example', () => {
    const rejection = parseCommand({ type: '' })
    const types = rejection.ok ? [] : (rejection.error.split('known: ')[1]?.split(', ') ?? [])
    const rows = rowsOf('docs/reference/lab-commands.md')
    expect(rows.map(([name]) => name)).toEqual(types)
    for (const [name, , example = ''] of rows) {
      expect(parseCommand(JSON.parse(example))).toMatchObject({ ok: true, command: { type: name } })
    }
  })

  it('promise a sample of every localStorage key, and there is one', () => {
    const source = read('src/ui/base/saved-data.ts')
    const setting = /^ {2}(\w+): setting\b.*?(?:, '([\w.]+)')?\),$/gm
    const settings = Array.from(source.matchAll(setting), ([, name, key = name]) => key)
    const others = source.matchAll(/in: 'localStorage', key: '((?:editor|room)[\w.]*)'/g)
    const keys = [...settings, ...Array.from(others, ([, key]) => key)]
    expect(keys.length).toBeGreaterThan(10)
    const samples = files.filter((file) => /\/stored\/\w+\.json$/.test(file))
    const sampleKeys = samples.flatMap((file) => Object.keys(JSON.parse(read(file))))
    const matches = (sample: string, key = '') => sample.startsWith(`kubarium.${key}`)
    expect(keys.filter((key) => !sampleKeys.some((one) => matches(one, key)))).toEqual([])
    const known = [...keys, 'tour']
    expect(sampleKeys.filter((one) => !known.some((key) => matches(one, key)))).toEqual([])
  })

  it('list every keyboard shortcut', () => {
    const code = /`` (.+?) ``|`([^`]+)`/g
    const documented = [...read('docs/use/playground.md').matchAll(code)].map(
      ([, quoted, key]) => quoted ?? key,
    )
    const keys = uiSources.flatMap((file) =>
      [...read(file).matchAll(/\bkeys: '([^']+)'/g)].map(([, key]) => key),
    )
    expect(keys.length).toBeGreaterThan(20)
    expect(keys.filter((key) => !documented.includes(key))).toEqual([])
  })

  it('give the golden score minimums of .ci/floors.json', () => {
    const rows = rowsOf('docs/reference/fidelity.md', 'The control plane')
    const minimums = rows.map((cells) => [cells[0], Number.parseFloat(cells.at(-1) ?? '')])
    expect(Object.fromEntries(minimums)).toEqual(JSON.parse(read('.ci/floors.json')))
  })

  it("show every directory of src in the architecture's diagram and table", () => {
    const page = read('docs/develop/architecture.md')
    const directories = files
      .flatMap((file) => /^src\/(?:engine\/|teaching\/)?([\w-]+)$/.exec(file)?.[1] ?? [])
      .sort()
    const rows = Array.from(page.matchAll(/^\| \[`([\w-]+)`\]/gm), ([, name]) => name)
    expect(rows.sort()).toEqual(directories)
    const boxes = read('docs/pictures/architecture.svg').matchAll(/"directory".*>([\w-]+)</g)
    expect(Array.from(boxes, ([, name]) => name).sort()).toEqual(directories)
  })

  it('name only npm scripts that exist', () => {
    const { scripts } = JSON.parse(read('package.json')) as { scripts: { [name: string]: string } }
    const named = findInPages(/npm run (?:--silent )?(\w[\w:-]*)/g)
    expect(named.length).toBeGreaterThan(10)
    expect(named.filter(({ text }) => !Object.hasOwn(scripts, text))).toEqual([])
  })

  it('give commands that work in a clone', () => {
    expect(findInPages(/(npx kubarium)/g)).toEqual([])
    // npm keeps the flags before `--`, and prints a banner to stdout without `--silent`.
    expect(
      findInPages(/(npm (?:start|test|run(?: --silent)?)(?: \w\S*\w)* --(?!silent)\w+)/g),
    ).toEqual([])
    expect(findInPages(/(npm run \w[^`\n#]* [>|] )/g)).toEqual([])
  })

  it('give commands that Command Prompt can run too', () => {
    const lines = findInPages(/^((?:\w+=\S* )*(?:npm|npx|kubarium|python3?) .*)$/gm)
    expect(lines.length).toBeGreaterThan(10)
    expect(lines.filter(({ text }) => /^\w+=| #| &$|\$\(|'|\*/.test(text))).toEqual([])
    expect(findInPages(/(`\w+=\S* np[mx] )/g)).toEqual([])
  })

  it('install from Git with the flag that npm 12 requires', () => {
    const lines = findInPages(/(npm install .*git\+.*)/g).map(({ text }) => text)
    expect(lines).not.toEqual([])
    for (const line of lines) expect(line).toContain('--allow-git=all')
  })

  it('have no broken link, and are linked from the index or the architecture page', () => {
    const anchor = (heading: string) =>
      heading
        .toLowerCase()
        .replace(/[^\w\s-]/g, '')
        .trim()
        .replaceAll(' ', '-')
    const links = findInPages(/\]\((?!https?:)([^)]+)\)/g)
    const broken = links.filter(({ page, text }) => {
      const [file = '', to] = text.split('#')
      const target = file ? path.join(path.dirname(page), file) : page
      if (!fs.existsSync(path.join(root, target))) return true
      const headings = [...read(target).matchAll(/^#+ (.+)$/gm)].map(([, text = '']) => text)
      return to !== undefined && !headings.map(anchor).includes(to)
    })
    expect(links.length).toBeGreaterThan(20)
    expect(broken).toEqual([])
    const linkedFrom = (source: string) =>
      links
        .filter(({ page }) => page === source)
        .map(({ text }) => path.posix.join(path.posix.dirname(source), text.replace(/#.*/, '')))
    const linked = ['README.md', ...['README.md', 'docs/README.md'].flatMap(linkedFrom)]
    const inArchitecture = linkedFrom('docs/develop/architecture.md')
    const isLinked = (page: string) =>
      (page.startsWith('src/') ? inArchitecture : linked).includes(page)
    const isExample = (page: string) =>
      /^src\/teaching\/(workshops\/example|lessons\/examples)\//.test(page)
    expect(pages.filter((page) => !isLinked(page) && !isExample(page))).toEqual([])
  })

  it('name only files that exist', () => {
    /**
     * Whether a file path from the docs exists. NAME, GROUP and `*` in the path match within a
     * segment, and `{a,b}` matches either alternative.
     */
    const exists = (name: string) => {
      const pattern = name
        .replace(/\/$/, '')
        .replaceAll('.', '\\.')
        .replace(/\*|\b(NAME|GROUP)\b/g, '[^/]+')
        .replace(/\{([^}]+)\}/g, (_, either: string) => `(${either.replaceAll(',', '|')})`)
      const regex = new RegExp(`(^|/)${pattern}$`)
      return files.some((file) => regex.test(file))
    }
    const named = [
      ...findInPages(/`([\w./{},*-]+\.(?:tsx?|[mc]?js|json|css|md))`/g),
      ...findInPages(/(?<![\w/.-])((?:src|e2e|docs|\.ci)\/[\w./{},*-]*[\w}/])/g),
    ]
    expect(named.length).toBeGreaterThan(50)
    const addedByHowTos = findInPages(/^```tsx?\n\/\/ (src\/.+)/gm).map(({ text }) => text)
    expect(named.filter(({ text }) => !exists(text) && !addedByHowTos.includes(text))).toEqual([])
  })

  it('name only camelCase and PascalCase identifiers that occur in the source', () => {
    const sources = files.filter((file) => /\.(tsx?|[mc]js)$/.test(file))
    const words = new Set(sources.flatMap((file) => read(file).match(/\w+/g) ?? []))
    const identifiers = findInPages(/(?<=\s|\()`([A-Z]?[a-z]+[A-Z]\w*)[`(]/g)
    expect(identifiers.length).toBeGreaterThan(100)
    expect(identifiers.filter(({ text }) => !words.has(text))).toEqual([])
  })

  it('have tables without padding, so that editing one cell changes one line', () => {
    const rows = findInPages(/^ *(\|.*)$/gm)
    expect(rows.length).toBeGreaterThan(100)
    expect(rows.filter(({ text }) => / {2}\||\| {2}|^[|: -]*--[|: -]*$/.test(text))).toEqual([])
  })
})
