// A Vite plugin that sends every `import()` through `src/page-loader/load-module.ts`, with the list of the
// files that it needs. So no caller has to handle a failed download.
import path from 'node:path'
import type { Plugin, Rollup } from 'vite'

const loaderFile = path.resolve(import.meta.dirname, '../../page-loader/load-module.ts')
/** Undeclared names that enclose an `import()` until the chunks have their file names. */
const FILES = '__LAZY_IMPORT_FILES__'
const BASE_URL = '__LAZY_IMPORT_BASE_URL__'
const MARKED_IMPORT = new RegExp(`${FILES}(.*?)${BASE_URL}`, 'gs')
const IMPORTED_FILE = /import\(["`]\.\/([^"`]+)["`]\)/

interface SyntaxNode {
  readonly type: string
  readonly start: number
  readonly end: number
  readonly source?: SyntaxNode
}

type Chunk = Pick<Rollup.OutputChunk, 'imports'> & {
  readonly viteMetadata?: { readonly importedCss: ReadonlySet<string> }
}
type Chunks = { readonly [fileName: string]: Chunk | undefined }

/** Returns the `import()`s of a fixed module in a syntax tree. */
function findImports(node: unknown): SyntaxNode[] {
  if (typeof node !== 'object' || node === null) return []
  const { type, source } = node as SyntaxNode
  if (type !== 'ImportExpression') return Object.values(node).flatMap(findImports)
  return source?.type === 'Literal' ? [node as SyntaxNode] : []
}

/** Wraps each `import()` of a module, whose syntax tree is `program`. */
export function markImports(code: string, program: unknown): string {
  const imports = findImports(program).toSorted((a, b) => b.start - a.start)
  if (imports.length === 0) return code
  const wrap = (text: string, { start, end }: SyntaxNode) =>
    `${text.slice(0, start)}__loadModule(${FILES}, () => ${text.slice(start, end)}, ${BASE_URL})${text.slice(end)}`
  const loaderImport = `import { loadModule as __loadModule } from ${JSON.stringify(loaderFile)}`
  return `${imports.reduce(wrap, code)}\n${loaderImport}`
}

/** Returns a script, its static imports at any depth, and their styles. */
function filesOf(script: string, chunks: Chunks): ReadonlySet<string> {
  const files = new Set([script])
  for (const file of files) {
    const { imports = [], viteMetadata } = chunks[file] ?? {}
    for (const needed of [...imports, ...(viteMetadata?.importedCss ?? [])]) files.add(needed)
  }
  return files
}

/** Gives each marked `import()` in a chunk's code the files that the chunk itself hasn't loaded. */
export function listFiles(code: string, fileName: string, chunks: Chunks): string {
  const directory = path.posix.dirname(fileName)
  const loaded = filesOf(fileName, chunks)
  return code.replace(MARKED_IMPORT, (_match, between: string) => {
    // The bundler removes the `import()` of a module that is in the same chunk.
    const name = IMPORTED_FILE.exec(between)?.[1]
    const needed = name ? [...filesOf(path.posix.join(directory, name), chunks)] : []
    const missing = needed.filter((file) => !loaded.has(file))
    const relative = missing.map((file) => path.posix.relative(directory, file))
    return `${JSON.stringify(relative)}${between}import.meta.url`
  })
}

export function lazyImports(): Plugin {
  return {
    name: 'lazy-imports',
    apply: 'build',
    enforce: 'post',
    transform: {
      filter: { id: /\.[cm]?[jt]sx?$/, code: /\bimport\s*\(/ },
      handler(code) {
        return { code: markImports(code, this.parse(code)), map: null }
      },
    },
    generateBundle: {
      // By then, Vite has removed the chunks that have only styles.
      order: 'post',
      handler(_options, bundle) {
        for (const chunk of Object.values(bundle)) {
          if (chunk.type !== 'chunk') continue
          chunk.code = listFiles(chunk.code, chunk.fileName, bundle as Chunks)
        }
      },
    },
  }
}
