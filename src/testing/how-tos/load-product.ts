import fs from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import * as vitest from 'vitest'
import { bundle } from '../bundle'
import type * as Product from './product'

/**
 * Bundles and loads `product.ts` as if `files`, texts by absolute path, were on disk. Test files
 * among them add their tests to the caller's suite, and new components are exported too.
 */
export async function loadProduct(files: ReadonlyMap<string, string>): Promise<typeof Product> {
  const testImports = [...files.keys()]
    .filter((file) => file.endsWith('.test.ts'))
    .map((file) => `import ${JSON.stringify(file.replace(/\.ts$/, ''))}\n`)
  const components = [...files.keys()]
    .filter((file) => file.endsWith('.tsx') && !fs.existsSync(file))
    .map((file) => `export * from ${JSON.stringify(file.replace(/\.tsx$/, ''))}\n`)
  const input = path.join(import.meta.dirname, 'entry.ts')
  const entry = `${[...testImports, ...components].join('')}export * from './product'`
  const { code } = await bundle({
    input,
    files: new Map([...files, [input, entry]]),
    // CommonJS has no top-level `await`, so the lazy modules are imported below.
    external: ['vitest', /\/all-modules$/],
    transform: { define: { 'import.meta.env': '{}' } },
    output: { format: 'cjs' },
  })
  const nodeRequire = createRequire(import.meta.url)
  const require = (id: string): unknown =>
    id === 'vitest' ? vitest : id.endsWith('/all-modules') || nodeRequire(id)
  const product = {} as typeof Product
  new Function('require', 'exports', code)(require, product)
  for (const lazy of product.lazyModules) if (!lazy.exports) await lazy.import()
  return product
}
