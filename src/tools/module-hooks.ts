// Node module hooks that load the sources as Vite does, for programs that run from source.
import fs from 'node:fs'
import type { LoadHookSync, ResolveHookSync } from 'node:module'
import { fileURLToPath } from 'node:url'
import { TsconfigCache, transformSync } from 'rolldown/utils'
import { assetQuery, assetSource } from './asset-source.ts'

const isSource = (url = '') => /^file:(?!.*\/node_modules\/).*\.(tsx?|json)$/.test(url)
const tsconfigCache = new TsconfigCache()

/** Resolves imports without an extension, and packages' files with a query. */
export const resolve: ResolveHookSync = (specifier, context, nextResolve) => {
  const [query] = assetQuery.exec(specifier) ?? []
  if (query) return { url: nextResolve(specifier.replace(query, ''), context).url + query }
  if (specifier.startsWith('.') && isSource(context.parentURL)) {
    for (const ending of ['.ts', '.tsx', '/index.ts']) {
      const url = new URL(specifier + ending, context.parentURL)
      if (fs.existsSync(url)) return { url: url.href, shortCircuit: true }
    }
  }
  return nextResolve(specifier, context)
}

/**
 * Node's own type stripping won't do: it has no JSX, and it defines the class fields without an
 * initializer, which the product's build omits (`useDefineForClassFields`).
 */
function compile(file: string): string {
  const text = fs.readFileSync(file, 'utf8')
  if (file.endsWith('.json')) return `export default JSON.parse(${JSON.stringify(text)})`
  const { code, map, errors } = transformSync(file, text, { sourcemap: true }, tsconfigCache)
  if (errors[0]) throw errors[0]
  const mapText = JSON.stringify({ ...map, sources: [''], sourcesContent: undefined })
  return `${code}\n//# sourceMappingURL=data:application/json;base64,${Buffer.from(mapText).toString('base64')}`
}

export const load: LoadHookSync = (url, context, nextLoad) => {
  const [query] = assetQuery.exec(url) ?? []
  if (!query && !isSource(url)) return nextLoad(url, context)
  const file = fileURLToPath(url)
  const source = query ? assetSource(file + query) : compile(file)
  return { format: 'module', source, shortCircuit: true }
}
