// A minimal test runner for bundled test files, which stands in for Vitest in the mutant tests.
import { createRequire } from 'node:module'
import { expect } from 'vitest'
import type { LazyModule } from '#engine/sim/lazy-module'

type Body = (...args: unknown[]) => unknown

interface Case {
  readonly name: string
  readonly run: () => unknown
}

/**
 * Runs the tests of a bundled test file whose names match, and returns the message of the first
 * failure, or undefined if all pass. Supports `describe`, `it`, `it.each` and `expect`.
 */
export async function firstFailure(bundle: string, test = /./): Promise<string | undefined> {
  for (const { name, run } of await casesOf(bundle)) {
    if (!test.test(name)) continue
    try {
      await run()
    } catch (error) {
      return `${name}: ${error instanceof Error ? error.message : String(error)}`
    }
  }
  return undefined
}

async function casesOf(bundle: string): Promise<readonly Case[]> {
  const cases: Case[] = []
  const it = (name: string, ...rest: unknown[]) => {
    cases.push({ name, run: rest.at(-1) as () => unknown })
  }
  it.each = (rows: readonly unknown[]) => (name: string, body: Body) => {
    for (const row of rows) {
      const args = Array.isArray(row) ? row : [row]
      cases.push({ name: `${name} ${String(args[0])}`, run: () => body(...args) })
    }
  }
  const vitestStub = { it, test: it, expect, describe: (_: string, body: () => void) => body() }
  const nodeRequire = createRequire(import.meta.url)
  const require = (id: string): unknown =>
    id === 'vitest' ? vitestStub : id.endsWith('/all-modules') || nodeRequire(id)
  const exports = { lazyModules: [] as LazyModule<unknown>[] }
  new Function('require', 'exports', bundle)(require, exports)
  for (const lazy of exports.lazyModules) if (!lazy.exports) await lazy.import()
  return cases
}
