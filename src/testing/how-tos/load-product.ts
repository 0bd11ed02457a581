import fs from 'node:fs'
import { createRequire } from 'node:module'
import path from 'node:path'
import { build, type Plugin } from 'esbuild'
import * as vitest from 'vitest'
import { assetPlugin } from '../asset-plugin'
import { relocate, root } from './how-to'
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
  const { outputFiles } = await build({
    stdin: {
      contents: `${[...testImports, ...components].join('')}export * from './product'`,
      resolveDir: import.meta.dirname,
    },
    bundle: true,
    write: false,
    format: 'cjs',
    platform: 'node',
    jsx: 'automatic',
    // CommonJS has no top-level `await`, so the lazy modules are imported below.
    external: ['vitest', '*/all-modules'],
    define: { 'import.meta.env': '{}' },
    logLevel: 'silent',
    plugins: [assetPlugin, overlay(files)],
  })
  const nodeRequire = createRequire(import.meta.url)
  const require = (id: string): unknown =>
    id === 'vitest' ? vitest : id.endsWith('/all-modules') || nodeRequire(id)
  const module = { exports: {} }
  new Function('require', 'module', outputFiles[0]?.text ?? '')(require, module)
  const product = module.exports as typeof Product
  for (const lazy of product.lazyModules) if (!lazy.exports) await lazy.import()
  return product
}

function overlay(files: ReadonlyMap<string, string>): Plugin {
  // esbuild calls into JavaScript for each match, so a narrow filter keeps the build fast.
  const names = [...files.keys()].map((file) => path.parse(file).name)
  const filter = new RegExp(`\\b(${names.join('|')})(\\.tsx?|\\.json)?$`)
  return {
    name: 'overlay',
    setup({ onResolve, onLoad }) {
      onResolve({ filter }, ({ resolveDir, path: specifier }) => {
        const base = path.resolve(resolveDir, specifier)
        const file = [`${base}.ts`, `${base}.tsx`].find((candidate) => files.has(candidate))
        return file ? { path: file } : undefined
      })
      onLoad({ filter }, ({ path: file }) => {
        const text = files.get(file)
        if (text === undefined) return undefined
        if (fs.existsSync(file)) return { contents: text, loader: 'default' }
        // esbuild resolves no imports from a directory that doesn't exist.
        const contents = relocate(text, path.dirname(file), root)
        return { contents, loader: file.endsWith('x') ? 'tsx' : 'ts', resolveDir: root }
      })
    },
  }
}
