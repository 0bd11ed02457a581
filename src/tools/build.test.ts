import { expect, it } from 'vitest'
import { sourcesOf } from './build.mjs'
import { loadedBy, readImports } from './imports.mjs'
import { listFiles } from './project-files.mjs'

const files = listFiles()
const imports = readImports(files)

const pageEntries = [
  'src/ui/main.ts',
  'src/ui/player/main.ts',
  'src/ui/join/main.tsx',
  'vite.config.ts',
]
const commandEntries = [
  'src/hosts/server/main.ts',
  'src/hosts/server/build-moments.ts',
  'src/tools/command.config.ts',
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
