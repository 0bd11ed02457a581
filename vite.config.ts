import tailwindcss from '@tailwindcss/vite'
import react from '@vitejs/plugin-react'
import { defineConfig } from 'vite'
import { defaultSpec, newClusterDefaults } from './src/engine/lab/spec/spec.ts'
import { packages } from './src/tools/build/descriptions.ts'
import { defineBuild } from './src/tools/build/engine-version.ts'
import { licenses } from './src/tools/build/licenses.ts'
import { buildTargets } from './src/tools/build/oldest-browsers.ts'
import { pageDescriptions } from './src/tools/plugins/descriptions-plugin.ts'
import { enginePrefetch } from './src/tools/plugins/engine-prefetch.ts'
import { exampleFiles } from './src/tools/plugins/example-files-plugin.ts'
import { joinPage } from './src/tools/plugins/join-page-plugin.ts'
import { lazyImports } from './src/tools/plugins/lazy-imports.ts'
import { lessonFiles } from './src/tools/plugins/lesson-files-plugin.ts'
import { recordedMoments } from './src/tools/plugins/moments-plugin.ts'
import { offline } from './src/tools/plugins/offline.ts'
import { pageChunks } from './src/tools/plugins/page-chunks.ts'
import { pageGuard } from './src/tools/plugins/page-guard-plugin.ts'
import { searchIndex } from './src/tools/plugins/search-index-plugin.ts'
import { workerChunks } from './src/tools/plugins/worker-chunks.ts'

const licensesPlugin = licenses(...packages)
const momentsPlugin = recordedMoments({
  '/index.html': { ...defaultSpec, ...newClusterDefaults },
  '/player.html': defaultSpec,
})

export default defineConfig({
  // Relative URLs, so that the built page works at any path.
  base: './',
  plugins: [
    react(),
    tailwindcss(),
    lessonFiles(),
    exampleFiles(),
    searchIndex(),
    pageDescriptions(),
    pageChunks(),
    lazyImports(),
    pageGuard(),
    enginePrefetch(),
    momentsPlugin,
    licensesPlugin,
    offline(),
    joinPage(),
  ],
  define: defineBuild('import.meta.env'),
  resolve: {
    alias: [
      { find: /^monaco-editor\/esm\/vs\/(.*)$/, replacement: 'monaco-editor/$1' },
      // The package's build for browsers expects Monaco in a global variable.
      {
        find: 'monaco-vim',
        replacement: `${import.meta.dirname}/node_modules/monaco-vim/dist/index.mjs`,
      },
    ],
  },
  worker: {
    format: 'es',
    rolldownOptions: {
      checks: { bundlerTimings: false },
      // This keeps the `yaml` package's parser out of the engine's first script.
      treeshake: { moduleSideEffects: [{ test: /yaml[\\/]browser/, sideEffects: false }] },
    },
    plugins: () => [
      pageDescriptions(),
      workerChunks(),
      lazyImports(),
      ...licensesPlugin.forWorkers(),
      momentsPlugin.forWorkers(),
    ],
  },
  // The dev server doesn't follow imports into workers. It would discover their dependencies late,
  // and reload the page.
  optimizeDeps: { entries: ['*.html', 'src/**/*.worker.ts'] },
  build: { target: buildTargets, chunkSizeWarningLimit: 6000 },
})
