import tailwindcss from '@tailwindcss/vite'
import react from '@vitejs/plugin-react'
import { defineConfig } from 'vitest/config'
import { packages } from './src/tools/descriptions.mjs'
import { descriptionsAddress } from './src/tools/descriptions-plugin.ts'
import { engineVersion } from './src/tools/engine-version.mjs'
import { isolatedPageTests } from './src/tools/isolated-tests.ts'
import { licenses } from './src/tools/licenses.ts'
import { offline } from './src/tools/offline.ts'
import { pageChunks } from './src/tools/page-chunks.ts'
import { availableCpus, capWorkers } from './src/tools/test-workers.ts'
import { slowTestFiles } from './src/tools/tiers.mjs'

const notices = licenses(...packages)
const isolatedTests = isolatedPageTests()

export default defineConfig({
  // Relative URLs, so that the built page works at any path.
  base: './',
  plugins: [react(), tailwindcss(), descriptionsAddress(), pageChunks(), notices, offline()],
  define: { 'import.meta.env.KUBARIUM_ENGINE': JSON.stringify(engineVersion()) },
  resolve: {
    alias: [{ find: /^monaco-editor\/esm\/vs\/(.*)$/, replacement: 'monaco-editor/$1' }],
  },
  worker: {
    format: 'es',
    plugins: () => [descriptionsAddress(), ...notices.forWorkers()],
  },
  // What only workers import: a cold start would find it late and reload the page.
  optimizeDeps: {
    include: [
      'monaco-yaml/yaml.worker',
      'yaml',
      'ipaddr.js',
      'rfc6902',
      'pure-rand/generator/xoroshiro128plus',
    ],
  },
  build: { target: 'es2023', chunkSizeWarningLimit: 6000 },
  test: {
    // Without isolation, files share their modules: loading those takes longer than most tests.
    projects: [
      {
        name: 'engine',
        include: ['src/!(ui)/**/*.test.ts'],
        exclude: [...slowTestFiles],
        isolate: false,
      },
      {
        name: 'page',
        include: ['src/ui/**/*.test.{ts,tsx}'],
        exclude: [...slowTestFiles, ...isolatedTests],
        isolate: false,
      },
      { name: 'page-isolated', include: isolatedTests, exclude: [...slowTestFiles] },
      { name: 'slow', include: [...slowTestFiles] },
    ].map((test) => ({ extends: true, test })),
    environment: 'node',
    testTimeout: 60_000,
    // A hook that boots a Session also compiles the extras, unless they are cached.
    hookTimeout: 60_000,
    maxWorkers: capWorkers(availableCpus()),
    // Nearly all of a short test's time is the compilation of files that have not changed.
    experimental: { fsModuleCache: true, fsModuleCachePath: '.cache/vitest' },
  },
})
