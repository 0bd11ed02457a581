// The steps of `npm test`.
import { spawn, spawnSync } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import type { JSONReport } from '@playwright/test/reporter'
import type { JsonTestResult, JsonTestResults } from 'vitest/node'
import { listFiles, root } from '../project-files.ts'
import { ensureChromium, installOtherBrowsers } from './install-browsers.ts'
import { type TestTier, tierProjects } from './tiers.ts'

/** The exit status and the output of a program. */
type Exit = { ok: boolean; log: string }
export type TestCounts = { passed: number; failed: number; output: string }
interface Options {
  tiers: TestTier[]
  /** The branch that `--changed` compares with. */
  changedSince?: string
  onProgress: (message: string) => void
}

const cache = path.join(root, '.cache')
const progressReporter = path.join(import.meta.dirname, 'progress-reporter.ts')

fs.mkdirSync(cache, { recursive: true })

/** Runs a program, with its output in .cache/NAME.log. A relative path starts at node_modules. */
async function run(
  name: string,
  [program = '', ...args]: string[],
  { env, onProgress }: { env?: object; onProgress?: Options['onProgress'] } = {},
): Promise<Exit> {
  const logFile = path.join(cache, `${name}.log`)
  const output = fs.openSync(logFile, 'w')
  const script = path.resolve(root, 'node_modules', program)
  const child = spawn(process.execPath, [script, ...args], {
    cwd: root,
    stdio: ['ignore', output, output, onProgress ? 'ipc' : 'ignore'],
    env: { ...process.env, FORCE_COLOR: process.stdout.isTTY ? '1' : '0', ...env },
  })
  if (onProgress) child.on('message', onProgress)
  const code = await new Promise((resolve) => child.on('exit', resolve))
  fs.closeSync(output)
  return { ok: code === 0, log: fs.readFileSync(logFile, 'utf8') }
}

/** Counts a program as one test. */
const countExit = ({ ok, log }: Exit) => ({ passed: Number(ok), failed: Number(!ok), output: log })

/** Runs a test runner and counts from its JSON report. A bad exit counts as at least one failure. */
async function countReport<Report>(
  reportFile: string,
  start: () => Promise<Exit>,
  count: (report: Report) => Omit<TestCounts, 'output'>,
): Promise<TestCounts> {
  await fs.promises.rm(reportFile, { force: true })
  const exit = await start()
  if (!fs.existsSync(reportFile)) return { passed: 0, failed: 1, output: exit.log }
  const counts = count(JSON.parse(fs.readFileSync(reportFile, 'utf8')))
  return { ...counts, failed: Math.max(counts.failed, Number(!exit.ok)), output: exit.log }
}

const projectFlags = (tiers: TestTier[], runner: 'vitest' | 'playwright') =>
  tiers.flatMap((tier) => tierProjects[tier][runner]).map((name) => `--project=${name}`)

let build: Promise<Exit> | undefined
/** Builds the page and the command, once. */
export function startBuild() {
  build ??= run('build', [path.join(import.meta.dirname, '../prepare.mjs')], {
    env: { npm_command: 'test' },
  })
  return build
}

async function playwright(name: string, config: string, flags: string[], { onProgress }: Options) {
  const built = await startBuild()
  if (!built.ok) return countExit(built)
  const reportFile = path.join(cache, `${name}.json`)
  const env = { KUBARIUM_CHROMIUM: await ensureChromium(), PLAYWRIGHT_JSON_OUTPUT_NAME: reportFile }
  const reporters = `--reporter=dot,json,${progressReporter}`
  const command = ['@playwright/test/cli.js', 'test', `--config=${config}`, ...flags, reporters]
  return countReport(
    reportFile,
    () => run(name, command, { env, onProgress }),
    ({ stats }: JSONReport) => ({ passed: stats.expected, failed: stats.unexpected }),
  )
}

function unit({ tiers, changedSince, onProgress }: Options) {
  const reportFile = path.join(cache, 'vitest.json')
  const command = [
    'vitest/vitest.mjs',
    'run',
    ...projectFlags(tiers, 'vitest'),
    ...(changedSince ? [`--changed=${changedSince}`] : []),
    ...['minimal', 'json', progressReporter].map((name) => `--reporter=${name}`),
    `--outputFile.json=${reportFile}`,
  ]
  const start = () => run('unit', command, { onProgress })
  return countReport(reportFile, start, (report: JsonTestResults) => {
    const failedToLoad = (file: JsonTestResult) =>
      file.status === 'failed' && file.assertionResults.length === 0
    const failed = report.numFailedTests + report.testResults.filter(failedToLoad).length
    return { passed: report.numPassedTests, failed }
  })
}

async function lint({ changedSince }: Options) {
  // Biome's `--changed` sees only commits, so an uncommitted edit gets all files checked.
  const isCommitted = () => spawnSync('git', ['status', '-s'], { cwd: root }).stdout.length === 0
  const files =
    changedSince && isCommitted()
      ? ['--changed', `--since=${changedSince}`, '--no-errors-on-unmatched']
      : ['.']
  const options = ['ci', '--colors=off', '--error-on-warnings', ...files]
  return countExit(await run('lint', ['@biomejs/biome/bin/biome', ...options]))
}

/** The steps, in the order of their results. */
export const steps: Record<string, (options: Options) => Promise<TestCounts>> = {
  // The compiler itself checks only what has changed.
  async types() {
    // Checkers repeat each other's work, so more than one pays off only with idle CPUs.
    const checkers = String(Math.ceil(Math.min(os.availableParallelism(), 16) / 4))
    const command = ['typescript/bin/tsc', '--build', '--checkers', checkers]
    return countExit(await run('types', command, { env: { GOGC: '300' } }))
  },
  lint,
  async layers() {
    const { layerErrors } = await import('../checks/check-layers.ts')
    const { readImports } = await import('../checks/imports.ts')
    const errors = layerErrors(readImports(listFiles()))
    return countExit({ ok: errors.length === 0, log: errors.map((text) => `${text}\n\n`).join('') })
  },
  async 'dead-code'() {
    const command = ['knip/bin/knip.js', '--cache', '--cache-location=.cache/knip']
    return countExit(await run('dead-code', command))
  },
  unit,
  e2e(options) {
    const flags = projectFlags(options.tiers, 'playwright')
    return playwright('e2e', 'e2e/playwright.config.ts', flags, options)
  },
  // These steps are in no tier, so they run only if they are named. `.ci/run` names `engines`.
  engines(options) {
    installOtherBrowsers()
    return playwright('engines', 'e2e/engines/engines.config.ts', [], options)
  },
  pictures: (options) => playwright('pictures', 'e2e/pictures/pictures.config.ts', [], options),
}
