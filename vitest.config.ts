import fs from 'node:fs'
import { defineConfig, type Plugin, type UserWorkspaceConfig } from 'vitest/config'
import { engineBundle } from './src/testing/engine-bundle.ts'
import { pageDescriptions } from './src/tools/descriptions-plugin.ts'
import { buildVariables } from './src/tools/engine-version.mjs'
import { isolatedPageTests, needsIsolation } from './src/tools/isolated-tests.ts'
import { lessonFiles } from './src/tools/lesson-files-plugin.ts'
import { hashOf } from './src/tools/project-files.mjs'
import { LongFirstSequencer } from './src/tools/test-sequencer.ts'
import { availableCpus, capWorkers } from './src/tools/test-workers.ts'
import { slowTestFiles, tierProjects } from './src/tools/tiers.mjs'
import { v8Flags } from './src/tools/v8-flags.mjs'

// `npm test` sets these variables. A test that starts Vitest itself inherits them, but has a pool id.
const { TEST_READS_LOG, TEST_SKIPPED_LIST } = process.env.VITEST_POOL_ID ? {} : process.env
const skipped = (TEST_SKIPPED_LIST && fs.readFileSync(TEST_SKIPPED_LIST, 'utf8').match(/.+/g)) || []
const recordReads = `--import=${new URL('src/tools/record-reads.mjs', import.meta.url)}`

const isolatedTests = isolatedPageTests()
/** The tests that render the whole page with `renderPage`. */
const componentTests = 'src/**/*.page.test.ts'
const setupFiles = ['src/testing/page/setup.ts']
const flagsByTier = { quick: v8Flags('quick'), slow: v8Flags('slow') }
const env = buildVariables()
// A short test spends nearly all its time compiling unchanged files, unless they are cached.
const experimental = { fsModuleCache: true, fsModuleCachePath: '.cache/vitest' }

/** The projects have no file of their own, so Vitest would keep its cache when a plugin changes. */
const cacheByConfig: Plugin = {
  name: 'cache-by-config',
  configureVitest({ vitest, experimental_defineCacheKeyGenerator }) {
    const files = vitest.vite.config.configFileDependencies.toSorted()
    const key = hashOf(files.map((file) => fs.readFileSync(file, 'utf8')).join())
    experimental_defineCacheKeyGenerator(() => key)
  },
}

function project(test: NonNullable<UserWorkspaceConfig['test']>): UserWorkspaceConfig {
  const tier = tierProjects.slow.vitest.includes(String(test.name)) ? 'slow' : 'quick'
  return {
    plugins: [lessonFiles(), pageDescriptions(), engineBundle(), cacheByConfig],
    // Without `development`, packages load the builds that the page ships, which are faster.
    ssr: { resolve: { conditions: ['node'] } },
    oxc: { jsx: { runtime: 'automatic' } },
    test: {
      // Test files share their modules, which take longer to load than most tests take to run.
      isolate: false,
      env,
      experimental,
      // These timeouts only end a test that hangs.
      testTimeout: 180_000,
      hookTimeout: 180_000,
      execArgv: [...flagsByTier[tier], ...(TEST_READS_LOG ? [recordReads] : [])],
      ...test,
      exclude: [...skipped, ...(test.exclude ?? [])],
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
      { name: 'component', include: [componentTests], exclude: slowTestFiles, setupFiles },
      {
        name: 'slow',
        include: slowTestFiles.filter((file) => !needsIsolation(file)),
        exclude: [componentTests],
      },
      {
        name: 'slow-isolated',
        include: slowTestFiles.filter(needsIsolation),
        exclude: [componentTests],
        isolate: true,
      },
      {
        name: 'slow-component',
        include: slowTestFiles.filter((file) => file.endsWith('.page.test.ts')),
        setupFiles,
      },
    ].map(project),
    globalSetup: 'src/testing/engine-bundle.ts',
    sequence: { sequencer: LongFirstSequencer },
    maxWorkers: capWorkers(availableCpus()),
    experimental,
  },
})
