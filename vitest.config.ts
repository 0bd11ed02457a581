import fs from 'node:fs'
import os from 'node:os'
import { defineConfig, type Plugin, type UserWorkspaceConfig } from 'vitest/config'
import { engineBundle } from './src/testing/engine-bundle.ts'
import { reportLazyImports } from './src/testing/page/report-lazy-imports.ts'
import { buildVariables } from './src/tools/build/engine-version.ts'
import { pageDescriptions } from './src/tools/plugins/descriptions-plugin.ts'
import { exampleFiles } from './src/tools/plugins/example-files-plugin.ts'
import { lessonFiles } from './src/tools/plugins/lesson-files-plugin.ts'
import { searchIndex } from './src/tools/plugins/search-index-plugin.ts'
import { hashOf } from './src/tools/project-files.ts'
import { isolatedPageTests, needsIsolation } from './src/tools/test-run/isolated-tests.ts'
import { isLanding } from './src/tools/test-run/landing.ts'
import { LongFirstSequencer } from './src/tools/test-run/test-sequencer.ts'
import { capWorkers } from './src/tools/test-run/test-workers.ts'
import { componentTests, slowTestFiles, tierProjects } from './src/tools/test-run/tiers.ts'
import { v8Flags } from './src/tools/test-run/v8-flags.ts'

const isolatedTests = isolatedPageTests()
const flagsByTier = { quick: v8Flags('quick'), slow: v8Flags('slow') }
const env = buildVariables()
// A short test spends nearly all its time compiling unchanged files, unless they are cached.
const moduleCache = { fsModuleCache: true, fsModuleCachePath: '.cache/vitest' }

/** The projects have no file of their own, so Vitest would keep its cache when a plugin changes. */
const cacheByConfig: Plugin = {
  name: 'cache-by-config',
  configureVitest({ vitest, defineCacheKeyGenerator }) {
    const files = vitest.vite.config.configFileDependencies.toSorted()
    const key = hashOf(files.map((file) => fs.readFileSync(file, 'utf8')).join())
    defineCacheKeyGenerator(() => key)
  },
}

function project(test: NonNullable<UserWorkspaceConfig['test']>): UserWorkspaceConfig {
  const tier = tierProjects.slow.vitest.includes(String(test.name)) ? 'slow' : 'quick'
  return {
    plugins: [
      lessonFiles(),
      exampleFiles(),
      searchIndex(),
      pageDescriptions(),
      engineBundle(),
      reportLazyImports,
      cacheByConfig,
    ],
    // Without `development`, packages load the builds that the page ships, which are faster.
    ssr: { resolve: { conditions: ['node'] } },
    oxc: { jsx: { runtime: 'automatic' } },
    test: {
      // Test files share their modules, which take longer to load than most tests take to run.
      isolate: false,
      env,
      ...moduleCache,
      // These timeouts only end a test that hangs.
      testTimeout: 600_000,
      hookTimeout: 600_000,
      // Node's own `localStorage` warns when the page's code reads it.
      execArgv: [...flagsByTier[tier], '--no-experimental-webstorage'],
      ...test,
    },
  }
}

export default defineConfig({
  test: {
    projects: [
      {
        name: 'quick',
        include: ['src/**/*.test.{ts,tsx}'],
        exclude: [...slowTestFiles, ...isolatedTests, componentTests],
      },
      {
        name: 'quick-isolated',
        include: isolatedTests,
        exclude: [...slowTestFiles, componentTests],
        isolate: true,
      },
      { name: 'slow', include: slowTestFiles.filter((file) => !needsIsolation(file)) },
      { name: 'slow-isolated', include: slowTestFiles.filter(needsIsolation), isolate: true },
      { name: 'component', include: [componentTests], setupFiles: 'src/testing/page/setup.ts' },
    ].map(project),
    ...(isLanding && { testNamePattern: /^(?!.*@nightly)/s }),
    globalSetup: 'src/testing/engine-bundle.ts',
    sequence: { sequencer: LongFirstSequencer },
    maxWorkers: capWorkers(os.availableParallelism()),
    ...moduleCache,
  },
})
