// Runs the static checks and the tests: test.mjs [--quick | --slow | --all] [STEP …]
// Without arguments it runs the quick tier. A named step runs both tiers, unless a flag picks one.
// The last line is "N passed, N failed".
import { spawn } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { ensureBuilt } from './build.mjs'
import { ensureChromium, ensureDependencies, installOtherBrowsers, root } from './setup.mjs'
import { slowTestFiles, tierProjects } from './tiers.mjs'

/** @typedef {{ ok: boolean, log: string }} Exit The exit status and the output of a program. */
/** @typedef {{ passed: number, failed: number, output: string }} Result */

const staticChecks = ['types', 'lint', 'layers', 'dead-code']
const tiers = {
  quick: { steps: [...staticChecks, 'unit', 'e2e'], ...tierProjects.quick },
  slow: { steps: ['unit', 'e2e'], ...tierProjects.slow },
  all: { steps: [...staticChecks, 'unit', 'e2e'], vitest: [], playwright: [] },
}
/**
 * Returns the flags that select test projects. Without such flags, Vitest and Playwright run every
 * project.
 */
const projectFlags = (projects) => projects.map((name) => `--project=${name}`)

const cache = path.join(root, '.cache')
const progressReporter = path.join(import.meta.dirname, 'progress-reporter.mjs')
const buildScript = path.join(import.meta.dirname, 'prepare.mjs')
const isTerminal = process.stdout.isTTY === true
/** The latest message of the progress reporter in the current step. */
let progress = ''

/**
 * Runs a program, with its output in .cache/NAME.log. A relative path starts at node_modules.
 * @param {string} name
 * @param {string[]} command
 * @returns {Promise<Exit>}
 */
async function run(name, [program, ...args]) {
  const logFile = path.join(cache, `${name}.log`)
  const output = fs.openSync(logFile, 'w')
  const reportsProgress = args.some((arg) => arg.includes(progressReporter))
  const child = spawn(process.execPath, [path.resolve(root, 'node_modules', program), ...args], {
    cwd: root,
    stdio: ['ignore', output, output, reportsProgress ? 'ipc' : 'ignore'],
    env: { ...process.env, FORCE_COLOR: isTerminal ? '1' : '0' },
  })
  child.on('message', (message) => {
    progress = message
  })
  const code = await new Promise((resolve) => child.on('exit', resolve))
  fs.closeSync(output)
  return { ok: code === 0, log: fs.readFileSync(logFile, 'utf8') }
}

/**
 * Counts each program as one test.
 * @param {Exit[]} exits
 * @returns {Result}
 */
function countExits(...exits) {
  const failures = exits.filter(({ ok }) => !ok)
  const output = failures.map(({ log }) => log).join('')
  return { passed: exits.length - failures.length, failed: failures.length, output }
}

/**
 * Runs a test runner and counts from its JSON report. Any bad exit counts as at least one failure.
 * @param {string} reportFile
 * @param {() => Promise<Exit>} start
 * @param {(report: object) => Omit<Result, 'output'>} count
 * @returns {Promise<Result>}
 */
async function countReport(reportFile, start, count) {
  fs.rmSync(reportFile, { force: true })
  const { ok, log } = await start()
  if (!fs.existsSync(reportFile)) return { passed: 0, failed: 1, output: log }
  const counts = count(JSON.parse(fs.readFileSync(reportFile, 'utf8')))
  return { ...counts, failed: Math.max(counts.failed, ok ? 0 : 1), output: log }
}

/**
 * @param {string} name
 * @param {string} config
 * @param {string[]} projects
 * @returns {Promise<Result>}
 */
async function playwright(name, config, projects) {
  await earlyBuild
  const chromium = ensureChromium()
  if (chromium) process.env.KUBARIUM_CHROMIUM = chromium
  ensureBuilt('page')
  const reportFile = path.join(cache, `${name}.json`)
  process.env.PLAYWRIGHT_JSON_OUTPUT_NAME = reportFile
  const command = [
    '@playwright/test/cli.js',
    'test',
    `--config=${config}`,
    ...projectFlags(projects),
    `--reporter=dot,json,${progressReporter}`,
  ]
  return countReport(
    reportFile,
    () => run(name, command),
    ({ stats }) => ({ passed: stats.expected, failed: stats.unexpected }),
  )
}

/** @type {Record<string, (tier: typeof tiers.all) => Promise<Result>>} In the order they run. */
const steps = {
  async types() {
    const exits = []
    for (const environment of ['engine', 'worker', 'ui', 'node']) {
      const name = `types-${environment}`
      const project = `src/tsconfig.${environment}.json`
      const buildInfo = path.join(cache, `${name}.tsbuildinfo`)
      const options = ['-p', project, '--incremental', '--tsBuildInfoFile', buildInfo]
      exits.push(await run(name, ['typescript-native/bin/tsc', ...options]))
    }
    return countExits(...exits)
  },
  async lint() {
    const options = ['ci', '--colors=off', '--error-on-warnings', '.']
    return countExits(await run('lint', ['@biomejs/biome/bin/biome', ...options]))
  },
  async layers() {
    const program = 'dependency-cruiser/bin/dependency-cruise.mjs'
    const reporter = `plugin:${new URL('layers-report.mjs', import.meta.url)}`
    // The reporter allows the known cycles of type imports, so Biome looks for runtime cycles.
    const cycles = [
      'lint',
      '--only=suspicious/noImportCycles',
      '--error-on-warnings',
      '--colors=off',
    ]
    return countExits(
      await run('layers', [program, '--config', 'src/tools/layers.cjs', '-T', reporter, 'src']),
      await run('import-cycles', ['@biomejs/biome/bin/biome', ...cycles, '.']),
    )
  },
  'dead-code': async () => countExits(await run('dead-code', ['knip/bin/knip.js'])),
  unit(tier) {
    const reportFile = path.join(cache, 'vitest.json')
    const command = [
      'vitest/vitest.mjs',
      'run',
      ...projectFlags(tier.vitest),
      '--reporter=minimal',
      '--reporter=json',
      `--reporter=${progressReporter}`,
      `--outputFile.json=${reportFile}`,
    ]
    const failedToLoad = (file) => file.status === 'failed' && file.assertionResults.length === 0
    return countReport(
      reportFile,
      () => run('unit', command),
      (report) => ({
        passed: report.numPassedTests,
        failed: report.numFailedTests + report.testResults.filter(failedToLoad).length,
      }),
    )
  },
  e2e: (tier) => playwright('e2e', 'e2e/playwright.config.ts', tier.playwright),
  // These steps are in no tier, so they run only if they are named. `.ci/run` names `engines`.
  engines() {
    installOtherBrowsers()
    return playwright('engines', 'e2e/engines.config.ts', [])
  },
  pictures: () => playwright('pictures', 'e2e/pictures.config.ts', []),
}

/**
 * The single-threaded static checks that start immediately, instead of waiting for the earlier test
 * steps to finish.
 */
const backgroundSteps = ['layers', 'dead-code']

/** @returns {{ tier: typeof tiers.all, names: string[] }} Exits with 2 on a bad argument. */
function parseArguments(args) {
  const flags = Object.keys(tiers).map((name) => `--${name}`)
  const unknown = args.filter((arg) => !flags.includes(arg) && !Object.hasOwn(steps, arg))
  if (unknown.length > 0) {
    const validArguments = `the steps are ${Object.keys(steps).join(', ')}; the tiers, ${flags.join(', ')}`
    console.error(`unknown step or tier "${unknown.join(', ')}": ${validArguments}`)
    process.exit(2)
  }
  const named = Object.keys(steps).filter((name) => args.includes(name))
  const flag = args.findLast((arg) => flags.includes(arg))
  const tier = tiers[flag?.slice(2) ?? (named.length > 0 ? 'all' : 'quick')]
  return { tier, names: named.length > 0 ? named : tier.steps }
}

const secondsSince = (start) => Math.round((Date.now() - start) / 1000)

/** @returns {Promise<Result & { seconds: number }>} A step that throws counts as one failure. */
async function runStep(name, tier) {
  const start = Date.now()
  try {
    return { ...(await steps[name](tier)), seconds: secondsSince(start) }
  } catch (error) {
    return { passed: 0, failed: 1, output: `${error.stack}\n`, seconds: secondsSince(start) }
  }
}

/** On a terminal, keeps a status line up to date until `pending` settles. */
async function showProgress(name, pending) {
  if (!isTerminal) return pending
  const clearLine = '\r\x1b[K'
  const start = Date.now()
  progress = ''
  const timer = setInterval(() => {
    const line = `...  ${name}${progress && `: ${progress}`} (${secondsSince(start)} s)`
    process.stdout.write(clearLine + line)
  }, 500)
  const result = await pending
  clearInterval(timer)
  process.stdout.write(clearLine)
  return result
}

function printResult(name, { passed, failed, output, seconds }) {
  if (failed > 0) process.stdout.write(output)
  const counts = `${passed} passed, ${failed} failed`
  console.log(`${failed === 0 ? 'ok  ' : 'FAIL'} ${name}: ${counts} (${seconds} s)`)
}

const { tier, names } = parseArguments(process.argv.slice(2))
ensureDependencies()
fs.mkdirSync(cache, { recursive: true })
/**
 * The builds leave CPUs idle, so they overlap the earlier steps. After a failure, the journeys'
 * step builds again and prints the error.
 */
const earlyBuild = names.indexOf('e2e') > 0 && run('build', [buildScript])
const started = new Map(
  names.filter((name) => backgroundSteps.includes(name)).map((name) => [name, runStep(name, tier)]),
)
let passed = 0
let failed = 0
for (const name of names) {
  const result = await showProgress(name, started.get(name) ?? runStep(name, tier))
  printResult(name, result)
  passed += result.passed
  failed += result.failed
}
if (tier === tiers.quick) {
  const slowFiles = `${slowTestFiles.length} slow unit test files (src/tools/slow-tests.txt)`
  console.log(`Left out: ${slowFiles} and the journeys without @smoke.`)
  console.log('"npm run test:slow" runs those, and "npm run test:all" runs everything.')
}
console.log(`${passed} passed, ${failed} failed`)
// Avoid `process.exit()`, which drops output that a pipe has not read yet.
process.exitCode = failed === 0 && passed > 0 ? 0 : 1
