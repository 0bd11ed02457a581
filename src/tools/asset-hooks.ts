// Node module hooks for Vite's `?raw` and `?url&inline` imports, for programs that run from source.
import fs from 'node:fs'
import type { ResolveHookSync } from 'node:module'

export const resolve: ResolveHookSync = (specifier, context, nextResolve) => {
  const [, file, query] = /^(.*)\?(raw|url&inline)$/.exec(specifier) ?? []
  if (!file) return nextResolve(specifier, context)
  const bytes = fs.readFileSync(new URL(nextResolve(file, context).url))
  const text = query === 'raw' ? bytes.toString() : `data:;base64,${bytes.toString('base64')}`
  const source = Buffer.from(`export default ${JSON.stringify(text)}`)
  return { url: `data:text/javascript;base64,${source.toString('base64')}`, shortCircuit: true }
}
