import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { loadedBy, readImports } from '../checks/imports.ts'
import { readManual } from '../manual/pages'
import { listFiles, root } from '../project-files.ts'
import { sourcesOf } from './build.ts'

const files = listFiles()
const imports = readImports(files)

const pageEntries = [
  'src/ui/main.ts',
  'src/ui/player/main.ts',
  'src/ui/join/main.tsx',
  'vite.config.ts',
]
const commandEntries = [
  'src/hosts/command/main.ts',
  'src/hosts/command/build-moments.ts',
  'src/tools/build/command.config.ts',
]

it.each([
  ['page', pageEntries],
  ['command', commandEntries],
] as const)('the %s imports only its sources', (target, entries) => {
  const loaded = [...loadedBy(imports, entries)]
  const sources = new Set(sourcesOf(target))
  expect(loaded.length).toBeGreaterThan(1000)
  expect(loaded.filter((name) => !sources.has(name) && files.includes(name))).toEqual([])
})

it('rebuilds nothing for a test or a README', () => {
  expect(sourcesOf('page').filter((file) => /\.test\.|README/.test(file))).toEqual([])
})

it('rebuilds the manual for its code, and for each file that it shows', () => {
  const used = [
    ...loadedBy(imports, ['src/tools/manual/manual.config.ts', 'src/ui/manual/main.ts']),
  ]
  readManual((file) => {
    used.push(file)
    return fs.readFileSync(path.join(root, file))
  })
  expect(used).toContain('docs/reference/limits.md')
  const sources = new Set(sourcesOf('manual'))
  expect(used.filter((name) => !sources.has(name) && files.includes(name))).toEqual([])
})

it("plays an example from the users' pages, and shows authors its source", () => {
  const index = '[Use](use/page.md) [Teach](teach/page.md)'
  const page = '[Pod](../../src/teaching/lessons/examples/topics/first-steps/03-pod.md)'
  const { pages } = readManual((file) => Buffer.from(file === 'docs/README.md' ? index : page))
  expect(pages[1]?.html).toContain('href="../../index.html#example=pod"')
  expect(pages[2]?.html).toContain(
    'href="../src/teaching/lessons/examples/topics/first-steps/03-pod.html"',
  )
})

it("lets the manual's reader hide an animation", () => {
  const { pages } = readManual(() => Buffer.from('![Moves](a.gif)\n\n![Still](b.png)'))
  expect(pages[0]?.html).toMatch(/^<details open><summary>.*a\.gif.*<\/details>\n<p><img/)
})
