import fs from 'node:fs'
import { expect, it } from 'vitest'
import { sourcesOf } from './build.mjs'
import { loadedBy, readImports } from './imports.mjs'
import { withoutTestTools } from './install.mjs'
import { listFiles } from './project-files.mjs'

const imports = readImports(listFiles())
const installed = withoutTestTools(
  JSON.parse(fs.readFileSync('package-lock.json', 'utf8')).packages,
)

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
] as const)('the %s imports only its sources, and no test tool', (target, entries) => {
  const loaded = [...loadedBy(imports, entries)]
  const sources = new Set(sourcesOf(target))
  const isProvided = (name: string) =>
    /^(node|virtual):/.test(name) ||
    `node_modules/${/^(@.+?\/)?[^/]+/.exec(name)?.[0]}` in installed
  expect(loaded.length).toBeGreaterThan(1000)
  expect(loaded.filter((name) => !sources.has(name) && !isProvided(name))).toEqual([])
})

it('rebuilds nothing for a test or a README, and installs no test tool for a build', () => {
  expect(sourcesOf('page').filter((file) => /\.test\.|README/.test(file))).toEqual([])
  expect(Object.keys(installed).filter((name) => /vitest|playwright|biome/.test(name))).toEqual([])
})
