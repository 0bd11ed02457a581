import { expect, it } from 'vitest'
import { cycleErrors, layerErrors } from './check-layers.ts'
import { readImports } from './imports.ts'

const graph = new Map([
  ['a', ['b']],
  ['b', ['c', 'd']],
  ['c', ['a']],
  ['d', []],
  ['e', ['a', 'd']],
])

it('accepts a known cycle, and does not count the files that only touch it', () => {
  expect(cycleErrors(graph, { b: 3 })).toEqual([])
})

it.each([
  [{}, 'A new import cycle has 3 files:\n  a imports b\n  b imports c\n  c imports a\n'],
  [{ a: 2 }, 'An import cycle grew from 2 to 3 files'],
  [{ a: 4 }, 'Lower its number to 3'],
  [{ a: 3, d: 2 }, 'The import cycle of d shrank. Delete its line'],
])('reports the difference from %j', (known, message) => {
  expect(cycleErrors(graph, known)).toEqual([expect.stringContaining(message)])
})

function errorsOf(files: Record<string, string>, known = {}): string[] {
  const imports = readImports(Object.keys(files), (file) => files[file]!)
  return layerErrors(imports, known)
}

it.each([
  ["import { b } from '../../ui/b'", 'sim-imports'],
  ["import type { B } from '../../ui/b'", 'sim-imports'],
  ["export * from '../../ui/b'", 'sim-imports'],
  ["export type { B } from '../../ui/b'", 'sim-imports'],
  ["const é = '✓'; await import('../../ui/b')", 'sim-imports'],
  ["type B = import('../../ui/b').B", 'sim-imports'],
  ["import fs from 'node:fs'", 'node-only-in-server'],
  ["import './c'", 'src/engine/sim/c, which does not exist'],
  ["import { c } from '#hosts/worker/c'", 'sim-imports'],
  ["import 'no-such-package'", 'which does not exist'],
])('rejects %s in a lower layer', (code, message) => {
  expect(
    errorsOf({ 'src/engine/sim/a.ts': code, 'src/ui/b.ts': '', 'src/hosts/worker/c.ts': '' }),
  ).toEqual([expect.stringContaining(message)])
})

it('lets a controller import only its own directory', () => {
  const at = (file: string) => `src/engine/control-plane/controllers/${file}.ts`
  const code = "import './plan'\nimport '../ttl/plan'"
  expect(errorsOf({ [at('job/a')]: code, [at('job/plan')]: '', [at('ttl/plan')]: '' })).toEqual([
    expect.stringContaining('ttl/plan.ts\n  sibling-controllers'),
  ])
})

it('rejects a known cycle once it exists at run time', () => {
  const errorsWith = (code: string) =>
    errorsOf(
      { 'src/engine/std/a.ts': "import './b'", 'src/engine/std/b.ts': code },
      { 'src/engine/std/a.ts': 2 },
    )
  expect(errorsWith("import type { A } from './a'")).toEqual([])
  expect(errorsWith("import { a } from './a'")).toEqual([expect.stringContaining('at run time')])
})
