import tailwindcss from '@tailwindcss/vite'
import react from '@vitejs/plugin-react'
import { defineConfig } from 'vitest/config'
import { defaultSpec, newClusterDefaults } from './src/lab/spec/spec.ts'
import { engineBundle } from './src/testing/engine-bundle.ts'
import { packages } from './src/tools/descriptions.mjs'
import { pageDescriptions } from './src/tools/descriptions-plugin.ts'
import { enginePrefetch } from './src/tools/engine-prefetch.ts'
import { defineBuild } from './src/tools/engine-version.mjs'
import { isolatedPageTests, needsIsolation } from './src/tools/isolated-tests.ts'
import { joinPage } from './src/tools/join-page-plugin.ts'
import { lazyImports } from './src/tools/lazy-imports.ts'
import { lessonFiles } from './src/tools/lesson-files-plugin.ts'
import { licenses } from './src/tools/licenses.ts'
import { recordedMoments } from './src/tools/moments-plugin.ts'
import { offline } from './src/tools/offline.ts'
import { buildTargets } from './src/tools/oldest-browsers.ts'
import { pageChunks } from './src/tools/page-chunks.ts'
import { pageGuard } from './src/tools/page-guard-plugin.ts'
import { plainExports } from './src/tools/plain-exports.ts'
import { availableCpus, capWorkers } from './src/tools/test-workers.ts'
import { slowTestFiles } from './src/tools/tiers.mjs'
import { workerChunks } from './src/tools/worker-chunks.ts'

const licensesPlugin = licenses(...packages)
const isolatedTests = isolatedPageTests()
/** The tests that render the whole page with `renderPage`. */
const componentTests = 'src/**/*.page.test.ts'
const componentOptions = { setupFiles: ['src/testing/page/setup.ts'], isolate: false }

export default defineConfig({
  // Relative URLs, so that the built page works at any path.
  base: './',
  plugins: [
    react(),
    tailwindcss(),
    lessonFiles(),
    pageDescriptions(),
    pageChunks(),
    lazyImports(),
    pageGuard(),
    enginePrefetch(),
    recordedMoments({
      '/index.html': { ...defaultSpec, ...newClusterDefaults },
      '/player.html': defaultSpec,
    }),
    licensesPlugin,
    offline(),
    joinPage(),
    plainExports(),
    engineBundle(),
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
    plugins: () => [
      pageDescriptions(),
      workerChunks(),
      lazyImports(),
      ...licensesPlugin.forWorkers(),
    ],
  },
  // Pre-bundle the dependencies that only workers import. Otherwise the dev server discovers them
  // late on a cold start, and reloads the page.
  optimizeDeps: {
    include: [
      'monaco-yaml/yaml.worker',
      'yaml',
      'ipaddr.js',
      'rfc6902',
      'pure-rand/generator/xoroshiro128plus',
    ],
  },
  build: { target: buildTargets, chunkSizeWarningLimit: 6000 },
  test: {
    // Most projects disable isolation so that test files share their modules, which take longer to
    // load than most tests take to run.
    projects: [
      {
        name: 'engine',
        include: ['src/!(ui)/**/*.test.ts'],
        exclude: [...slowTestFiles, componentTests],
        isolate: false,
      },
      {
        name: 'page',
        include: ['src/ui/**/*.test.{ts,tsx}'],
        exclude: [...slowTestFiles, ...isolatedTests, componentTests],
        isolate: false,
      },
      {
        name: 'page-isolated',
        include: isolatedTests,
        exclude: [...slowTestFiles, componentTests],
      },
      {
        name: 'slow',
        include: slowTestFiles.filter((file) => !needsIsolation(file)),
        exclude: [componentTests],
        isolate: false,
      },
      {
        name: 'slow-isolated',
        include: slowTestFiles.filter(needsIsolation),
        exclude: [componentTests],
      },
      {
        name: 'component',
        include: [componentTests],
        exclude: [...slowTestFiles],
        ...componentOptions,
      },
      {
        name: 'slow-component',
        include: slowTestFiles.filter((file) => file.endsWith('.page.test.ts')),
        ...componentOptions,
      },
    ].map((test) => ({ extends: true, test })),
    environment: 'node',
    globalSetup: 'src/testing/engine-bundle.ts',
    // These timeouts only end a test that hangs. A test or hook that boots an Engine also compiles
    // `cluster/extras`, unless it is cached.
    testTimeout: 180_000,
    hookTimeout: 180_000,
    maxWorkers: capWorkers(availableCpus()),
    // Simulations allocate heavily, and run about 6 % faster with a larger young generation.
    execArgv: ['--max-semi-space-size=64'],
    // Cache compiled modules on disk, because a short test spends nearly all its time compiling
    // unchanged files.
    experimental: { fsModuleCache: true, fsModuleCachePath: '.cache/vitest' },
  },
})
