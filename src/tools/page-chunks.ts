// A Vite plugin that splits the page into a few chunks, one for each phase of loading.
import path from 'node:path'
import type { Plugin } from 'vite'
import { pages } from './pages.mjs'

/**
 * The root modules of each chunk. A module goes into the first chunk whose roots reach it through
 * static imports. The bundler places all other modules.
 */
const chunks: { readonly [name: string]: readonly string[] } = {
  /** The entry chunk, which starts the cluster in its worker. */
  start: ['src/ui/main.ts'],
  /** The chunk with the code needed for the page's first paint. */
  page: ['src/ui/app/page.tsx'],
  /** The panels that load just after the first paint. */
  parts: [
    'src/ui/stage/machines-stage.tsx',
    'src/ui/timeline/timeline.tsx',
    'src/ui/editor/editor-panel.tsx',
    'src/ui/app/overlays.tsx',
  ],
}

const PLAYER_ENTRY = 'src/ui/player/main.ts'
const NOT_IN_PLAYER = /\/src\/ui\/(editor|terminal|inspector)\/|\/node_modules\/(monaco-|@xterm\/)/

/** Matches the `page` chunk's script and styles, but no lazy chunk such as `page-download`. */
const PAGE_CHUNK_FILE = /^page-(shared-)?[\w-]{8}\.(js|css)$/

type StaticImports = (id: string) => readonly string[]

/** Maps each module that the roots in `chunks` reach to the name of its chunk. */
export function assignChunks(root: string, importsOf: StaticImports): ReadonlyMap<string, string> {
  const chunkOf = new Map<string, string>()
  for (const [name, roots] of Object.entries(chunks)) {
    const pending = roots.map((file) => path.posix.join(root, file))
    for (let id = pending.pop(); id !== undefined; id = pending.pop()) {
      if (chunkOf.has(id)) continue
      chunkOf.set(id, name)
      pending.push(...importsOf(id))
    }
  }
  return chunkOf
}

/**
 * Returns the modules that the player can load, at its start or lazily. Fails the build if one belongs
 * to the editor, terminal or inspector.
 */
export function playerModules(root: string, graph: ModuleGraph): ReadonlySet<string> {
  const modules = new Set([path.posix.join(root, PLAYER_ENTRY)])
  for (const id of modules) {
    const { importedIds = [], dynamicallyImportedIds = [] } = graph.getModuleInfo(id) ?? {}
    for (const imported of [...importedIds, ...dynamicallyImportedIds]) {
      if (NOT_IN_PLAYER.test(imported)) throw new Error(`The player loads ${imported} from ${id}.`)
      modules.add(imported)
    }
  }
  return modules
}

/**
 * Splits the page into `chunks`, and adds preload links so that the browser fetches the `page`
 * chunk in parallel with the `start` chunk. What the player uses of a chunk goes into `NAME-shared`.
 */
export function pageChunks(): Plugin {
  let root = ''
  let base = '/'
  let chunkOf: ReadonlyMap<string, string> | undefined
  let shared: ReadonlySet<string> | undefined
  const name = (id: string, graph: ModuleGraph) => {
    chunkOf ??= assignChunks(root, (module) => graph.getModuleInfo(module)?.importedIds ?? [])
    shared ??= playerModules(root, graph)
    const chunk = chunkOf.get(id) ?? null
    return chunk && shared.has(id) ? `${chunk}-shared` : chunk
  }
  const groups = [{ name, debugName: 'page', includeDependenciesRecursively: false }]
  return {
    name: 'page-chunks',
    apply: 'build',
    config: () => {
      // This check gives false warnings: it assumes that a module loads eagerly, although `chunks`
      // puts it in a later chunk.
      const checks = { ineffectiveDynamicImport: false }
      return {
        build: {
          modulePreload: { polyfill: false },
          rolldownOptions: { input: pages, checks, output: { codeSplitting: { groups } } },
        },
      }
    },
    configResolved(config) {
      root = config.root
      base = config.base
    },
    transformIndexHtml: {
      order: 'post',
      handler: (_html, { bundle = {}, path: page }) =>
        Object.keys(page === '/index.html' ? bundle : {})
          .filter((file) => PAGE_CHUNK_FILE.test(path.basename(file)))
          // The theme is in `page-shared`, and its rules must come last.
          .sort((a, b) => a.length - b.length)
          .map((file) => ({ tag: 'link', attrs: linkTo(base + file), injectTo: 'head' })),
    },
  }
}

interface ModuleGraph {
  getModuleInfo(id: string): ModuleInfo | null
}

interface ModuleInfo {
  readonly dynamicallyImportedIds: readonly string[]
  readonly importedIds: readonly string[]
}

function linkTo(href: string): { readonly [attribute: string]: string | true } {
  return { rel: href.endsWith('.css') ? 'stylesheet' : 'modulepreload', crossorigin: true, href }
}
