// A Vite plugin that splits the page into a few chunks, one for each phase of loading.
import path from 'node:path'
import type { Plugin } from 'vite'
import { pages } from '../build/pages.ts'

/**
 * The root modules of each chunk. A module goes into the first chunk whose roots reach it through
 * static imports. The bundler places all other modules.
 */
const chunks: { readonly [name: string]: readonly string[] } = {
  /** The entry chunk, which starts the cluster in its worker. */
  start: ['src/ui/main.ts'],
  /** The chunk with the code needed for the page's first paint. */
  page: ['src/ui/app/page.tsx'],
  /** The picture of the cluster. */
  stage: ['src/ui/stage/machines-stage.tsx'],
  /** The panels that load just after the first paint. */
  parts: ['src/ui/app/bottom-bar.tsx', 'src/ui/editor/editor-panel.tsx', 'src/ui/app/overlays.tsx'],
  /** The menus and dialogs, which load after the engine or on first use. */
  dialogs: ['src/ui/app/dialog-layer.tsx'],
}

const PLAYER_ENTRY = 'src/ui/player/main.ts'
/** The modules that the player needs for its first picture, besides the stage. */
const PLAYER_ROOTS = ['player.tsx', 'run-player.tsx', 'lesson-player.tsx', 'read-lesson.ts'].map(
  (name) => `src/ui/player/${name}`,
)
/** The lazy views with which a story can begin. */
const VIEW_ROOTS = [
  'src/ui/stage/app/app-stage.tsx',
  'src/ui/stage/close-ups/etcd/etcd-close-up.tsx',
]
const NOT_IN_PLAYER = /\/src\/ui\/(editor|terminal|inspector)\/|\/node_modules\/(monaco-|@xterm\/)/

/**
 * The chunks that the HTML links to, in the order of their styles. The theme is in `page-shared`, and
 * its rules must follow those of `page`.
 */
const PRELOADED_CHUNKS = ['page', 'page-shared', 'stage-shared']
/** Chrome compiles a script with this comment while it downloads, and not on the main thread. */
const EAGER_COMPILE_HINT = '//# allFunctionsCalledOnLoad'
const HASH_AND_EXTENSION = /-[\w-]{8}\.(js|css)$/

type StaticImports = (id: string) => readonly string[]

/** Maps each module that the roots in `chunks` reach to the name of its chunk. */
export function assignChunks(root: string, importsOf: StaticImports): ReadonlyMap<string, string> {
  const reachedFrom = (roots: readonly string[]) => {
    const modules = new Set(roots.map((file) => path.posix.join(root, file)))
    for (const id of modules) for (const imported of importsOf(id)) modules.add(imported)
    return modules
  }
  const chunkOf = new Map<string, string>()
  for (const [name, roots] of Object.entries(chunks)) {
    for (const id of reachedFrom(roots)) if (!chunkOf.has(id)) chunkOf.set(id, name)
  }
  // The player starts with a few modules of the later chunks, and shouldn't have to load the others.
  for (const id of reachedFrom(PLAYER_ROOTS)) {
    if (/^(parts|dialogs)$/.test(chunkOf.get(id) ?? '')) chunkOf.set(id, 'stage')
  }
  // Nor should a story's first picture have to load the dialogs.
  for (const id of reachedFrom(VIEW_ROOTS))
    if (chunkOf.get(id) === 'dialogs') chunkOf.set(id, 'views')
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
 * Splits the page into `chunks`, and adds preload links so that the browser fetches `page` and
 * `stage` in parallel with `start`. What the player uses of a chunk goes into `NAME-shared`.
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
      // These checks give false warnings. The first assumes that a module loads eagerly, although `chunks`
      // puts it in a later chunk. Most of the build's time goes to the workers, which count as plugins.
      // React Flow's directives are only for React's compiler.
      const checks = {
        ineffectiveDynamicImport: false,
        bundlerTimings: false,
        moduleLevelDirective: false,
      }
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
    generateBundle: {
      // Vite puts its list of dependencies before a banner, but the hint has to come first.
      order: 'post',
      handler(_options, bundle) {
        for (const chunk of Object.values(bundle)) {
          if (chunk.type !== 'chunk' || !PRELOADED_CHUNKS.includes(chunk.name)) continue
          chunk.code = `${EAGER_COMPILE_HINT}\n${chunk.code}`
        }
      },
    },
    transformIndexHtml: {
      order: 'post',
      handler: (_html, { bundle = {}, path: page }) =>
        (page === '/index.html' ? PRELOADED_CHUNKS : [])
          .flatMap((chunk) => Object.keys(bundle).filter((file) => chunkNameOf(file) === chunk))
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

const chunkNameOf = (file: string): string => path.basename(file).replace(HASH_AND_EXTENSION, '')

function linkTo(href: string): { readonly [attribute: string]: string | true } {
  return { rel: href.endsWith('.css') ? 'stylesheet' : 'modulepreload', crossorigin: true, href }
}
