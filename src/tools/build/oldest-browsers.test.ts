// The type checker limits the language's built-ins, and the build lowers its syntax. This test covers the
// Web APIs and the layout's CSS, by MDN's compatibility data.
import fs from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import type { CompatData, Identifier } from '@mdn/browser-compat-data'
import { expect, it } from 'vitest'
import { oldestBrowsers } from './oldest-browsers'

const root = path.resolve(import.meta.dirname, '../../..')
const read = (file: string) => fs.readFileSync(path.join(root, file), 'utf8')
const { api, css }: CompatData = createRequire(import.meta.url)('@mdn/browser-compat-data')

/** The uses that have a fallback, as `NAME FILE`. */
const exceptions = [
  'AbortSignal.any src/ui/base/any-signal.ts',
  'showOpenFilePicker src/ui/app/class/record/backup-note.tsx',
  '.requestPermission src/ui/app/class/record/backup-note.tsx',
  '.requestPermission src/ui/app/class/record/record-backup.ts',
  '.queryPermission src/ui/app/class/record/record-backup.ts',
  '.createWritable src/ui/app/class/record/record-backup.ts',
  'setImmediate src/hosts/worker/macrotasks.ts',
  'requestIdleCallback src/ui/session/engine/load-schedule.ts',
]

/** An early version with a smaller defect counts, such as a timeout that has the wrong error name. */
const isSupported = ({ __compat }: Identifier): boolean =>
  Object.entries(oldestBrowsers).every(([browser, oldest]) =>
    [__compat?.support[browser as keyof typeof oldestBrowsers] ?? []]
      .flat()
      .filter(({ flags, prefix, alternative_name }) => !(flags ?? prefix ?? alternative_name))
      .some(({ version_added }) => Number(`${version_added}`.replace('≤', '')) <= oldest),
  )

/** Returns how the code would name each API that is too new: `new A`, `A.b`, `.method` or `global`. */
function tooNewNames(): ReadonlySet<string> {
  const supported = new Set<string>()
  const tooNew = new Set<string>()
  for (const type of Object.keys(api)) {
    const { __compat, ...members } = api[type]!
    const add = (name: string, feature: Identifier) =>
      (isSupported(feature) ? supported : tooNew).add(name)
    add(`new ${type}`, { __compat } as Identifier)
    for (const [member, feature] of Object.entries(members) as [string, Identifier][]) {
      if (member.endsWith('_static')) add(`${type}.${member.replace('_static', '')}`, feature)
      // A name such as `command` or `isVisible` is more likely one of our own.
      else if (/^(?!is)[a-z]+[A-Z]/.test(member) && isSupported(api[type]!)) {
        add(type === 'Window' ? member : `.${member}`, feature)
      }
    }
  }
  return new Set([...tooNew].filter((name) => !supported.has(name)))
}

/** Returns the names that a text calls. A call with `?.` is guarded, and is left out. */
const callsIn = (text: string): string[] =>
  [...text.matchAll(/(new |\w*\.)?(\w+)\(/g)].flatMap(([, before = '', name]) => [
    name!,
    before + name,
    ...(before.endsWith('.') ? [`.${name}`] : []),
  ])

it('the page calls no Web API that one of the oldest supported browsers lacks', () => {
  const tooNew = tooNewNames()
  const find = (text: string) => [...new Set(callsIn(text))].filter((name) => tooNew.has(name))
  expect(find('a.checkVisibility(); URL.parse(b); new CloseWatcher(); c.showPopover?.()')).toEqual([
    '.checkVisibility',
    'URL.parse',
    'new CloseWatcher',
  ])
  const uses = ['ui', 'page-loader', 'teaching/lessons', 'hosts/worker']
    .flatMap((top) =>
      fs
        .readdirSync(path.join(root, 'src', top), { recursive: true, encoding: 'utf8' })
        .map((name) => `src/${top}/${name.replaceAll('\\', '/')}`),
    )
    .filter((file) => /(?<!\.test)\.tsx?$/.test(file))
    .flatMap((file) => find(read(file)).map((name) => `${name} ${file}`))
  expect(uses.sort()).toEqual(exceptions.toSorted())
})

it('the style sheets lay nothing out with a keyword that one of the oldest browsers lacks', () => {
  const layout = /\b(display|position|grid-template-(?:columns|rows)|overflow): ([a-z-]+);/g
  const keywords = fs
    .globSync('src/ui/**/*.css', { cwd: root })
    .flatMap((file) => [...read(file).matchAll(layout)])
  const tooNew = keywords.filter(([, property, keyword]) => {
    const feature = css.properties![property!]![keyword!]
    return feature && !isSupported(feature)
  })
  expect(keywords.map(([text]) => text)).toContain('grid-template-columns: subgrid;')
  expect(tooNew.map(([text]) => text)).toEqual([])
})

it.each(['README.md', 'src/tools/plugins/page-guard.js'])(
  '%s names the oldest browsers',
  (file) => {
    const { chrome, firefox, safari } = oldestBrowsers
    expect(read(file)).toContain(`Chrome or Edge ${chrome}, Firefox ${firefox}, Safari ${safari}`)
  },
)
