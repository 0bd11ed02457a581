// Lets unit tests import the engine from one bundle. It loads in 0.6 s, while
// Vitest's module runner needs about 3 s in each worker, after compiling each module separately.
// This file has both a Vite plugin and a `globalSetup` of Vitest.
import fs from 'node:fs'
import path from 'node:path'
import type { Plugin } from 'vitest/config'
import type { TestProject, Vitest } from 'vitest/node'
import { replaceFile } from '../tools/replace-file.ts'
import { bundle } from './bundle.ts'

const src = path.join(import.meta.dirname, '..')
const bundleFile = path.join(src, '../.cache/engine.cjs')

/** Returns the paths of the bundled modules, written as Vite's module ids. */
const listModules = (): readonly string[] =>
  fs
    .readdirSync(path.join(src, 'engine'), { recursive: true, encoding: 'utf8' })
    .filter((file) => /(?<!\.test|\.d)\.ts$/.test(file))
    .map((file) => path.join(src, 'engine', file).replaceAll('\\', '/'))

/** False if Vitest selects tests by their imports, which the bundle would hide. */
const usesBundle = ({ config }: Vitest): boolean =>
  !config.watch && !config.changed && !config.related

/**
 * Builds the bundle from the current sources, once for each run of Vitest. The bundle exports a
 * function for each module, which evaluates that module and its imports on the first call.
 */
export async function setup(project: TestProject): Promise<void> {
  if (!usesBundle(project.vitest)) return
  const ids = listModules().map((id) => JSON.stringify(id))
  const contents = ids.map((id) => `exports[${id}] = () => require(${id})`).join('\n')
  const input = path.join(src, 'engine-modules.cjs')
  const { code, map } = await bundle({
    input,
    files: new Map([[input, contents]]),
    treeshake: false,
    output: { file: bundleFile, format: 'cjs', sourcemap: true, sourcemapExcludeSources: true },
  })
  replaceFile(bundleFile, code)
  replaceFile(`${bundleFile}.map`, String(map))
}

/** Replaces each bundled module with one that has the same exports, from the bundle. */
export function engineBundle(): Plugin {
  let bundled = new Set<string>()
  return {
    name: 'engine-bundle',
    enforce: 'pre',
    configureVitest({ vitest, defineCacheKeyGenerator }) {
      if (usesBundle(vitest)) bundled = new Set(listModules())
      defineCacheKeyGenerator(({ id }) => (bundled.has(id) ? 'bundled' : undefined))
    },
    load(id) {
      if (!bundled.has(id)) return undefined
      const exports = `require(${JSON.stringify(bundleFile)})[${JSON.stringify(id)}]()`
      return `Object.assign(__vite_ssr_exports__, ${exports})`
    },
  }
}
