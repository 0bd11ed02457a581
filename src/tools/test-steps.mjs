// The steps of `npm test`.
import { spawn } from 'node:child_process'
import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { sourcesOf } from './build.mjs'
import { layerErrors } from './check-layers.mjs'
import { loadedBy, readImports } from './imports.mjs'
import { ensureChromium, installOtherBrowsers } from './install-browsers.mjs'
import { Passes } from './passes.mjs'
import { anyFile, hashFile, listFiles, root } from './project-files.mjs'
import { slowTestFiles, tierProjects } from './tiers.mjs'

/** @typedef {{ ok: boolean, log: string }} Exit The exit status and the output of a program. */
/** @typedef {{ passed: number, failed: number, output: string, skipped?: string }} Result */
/**
 * @typedef {object} Options
 * @property {(keyof typeof tierProjects)[]} tiers
 * @property {boolean} onlyChanged
 * @property {(message: string) => void} onProgress
 */

const cache = path.join(root, '.cache')
const progressReporter = path.join(import.meta.dirname, 'progress-reporter.mjs')

fs.mkdirSync(cache, { recursive: true })
const files = listFiles()
const hashes = new Map(files.map((file) => [file, hashFile(file)]))
const imports = readImports(files)
const passes = new Passes(path.join(cache, 'passes.json'), hashes, imports)
/** The inputs of every group. */
const settings = [
  ...files.filter((file) => /^((src\/)?[^/]+\.json|\.gitignore)$/.test(file)),
  ...loadedBy(imports, ['src/tools/test.mjs', 'src/tools/record-reads.mjs']),
]

/**
 * Runs a program, with its output in .cache/NAME.log. A relative path starts at node_modules.
 * @param {string} name
 * @param {string[]} command
 * @param {{ env?: object, onProgress?: Options['onProgress'] }} [options]
 * @returns {Promise<Exit>}
 */
async function run(name, [program, ...args], { env, onProgress } = {}) {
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

/** @type {(exit: Exit) => Result} Counts a program as one test. */
const countExit = ({ ok, log }) => ({ passed: Number(ok), failed: Number(!ok), output: log })

/** @type {(skipped?: string) => Result} */
const skip = (skipped) => ({ passed: 0, failed: 0, output: '', skipped })

/**
 * Runs a test runner and counts from its JSON report. Any bad exit counts as at least one failure.
 * @param {string} reportFile
 * @param {() => Promise<Exit>} start
 * @param {(report: any, exit: Exit) => Omit<Result, 'output'>} count
 * @returns {Promise<Result>}
 */
async function countReport(reportFile, start, count) {
  fs.rmSync(reportFile, { force: true })
  const exit = await start()
  if (!fs.existsSync(reportFile)) return { passed: 0, failed: 1, output: exit.log }
  const counts = count(JSON.parse(fs.readFileSync(reportFile, 'utf8')), exit)
  return { ...counts, failed: Math.max(counts.failed, Number(!exit.ok)), output: exit.log }
}

/**
 * Runs a step that is one group, unless it may be skipped.
 * @param {string} group
 * @param {string[]} ownInputs
 * @param {Options} options
 * @param {() => Promise<Result>} start
 */
async function runGroup(group, ownInputs, { onlyChanged }, start) {
  const inputs = [...settings, ...ownInputs]
  if (onlyChanged && passes.hasPassed(group, inputs)) return skip('the whole step')
  const result = await start()
  passes.record(group, inputs, result.failed === 0)
  passes.save()
  return result
}

const projectFlags = (tiers, runner) =>
  tiers.flatMap((tier) => tierProjects[tier][runner]).map((name) => `--project=${name}`)

/** @type {Promise<Exit> | undefined} */
let build
/** Builds the page and the command, once. */
export function startBuild() {
  build ??= run('build', [path.join(import.meta.dirname, 'prepare.mjs')], {
    env: { npm_command: 'test' },
  })
  return build
}

/** @type {(name: string, config: string, flags: string[], options: Options) => Promise<Result>} */
async function playwright(name, config, flags, { onProgress }) {
  const built = await startBuild()
  if (!built.ok) return countExit(built)
  const reportFile = path.join(cache, `${name}.json`)
  const env = { KUBARIUM_CHROMIUM: await ensureChromium(), PLAYWRIGHT_JSON_OUTPUT_NAME: reportFile }
  const reporters = `--reporter=dot,json,${progressReporter}`
  const command = ['@playwright/test/cli.js', 'test', `--config=${config}`, ...flags, reporters]
  return countReport(
    reportFile,
    () => run(name, command, { env, onProgress }),
    ({ stats }) => ({ passed: stats.expected, failed: stats.unexpected }),
  )
}

const vitestSettings = [...settings, ...loadedBy(imports, ['vitest.config.ts'])]

function unitInputs(test) {
  const setup = test.endsWith('.page.test.ts') ? ['src/testing/page/setup.ts'] : []
  const inputs = passes.inputsOf([test, ...setup])
  // esbuild reads files in a process of its own.
  return inputs.includes('esbuild') ? [anyFile] : [...vitestSettings, ...inputs]
}

/** Returns, for example, "3 of 9 files (api 2, ui 1)". */
function describeSkipped(skipped, tests) {
  const directories = skipped.map((file) => file.split('/')[1])
  const counts = [...new Set(directories)].map(
    (name) => `${name} ${directories.filter((other) => other === name).length}`,
  )
  return `${skipped.length} of ${tests.length} files (${counts.join(', ')})`
}

/** @type {(options: Options) => Promise<Result>} */
async function unit({ tiers, onlyChanged, onProgress }) {
  const tests = files
    .filter((file) => /^src\/.*\.test\.tsx?$/.test(file))
    .filter((file) => tiers.includes(slowTestFiles.includes(file) ? 'slow' : 'quick'))
  const unchanged = tests.filter((test) => onlyChanged && passes.hasPassed(test, unitInputs(test)))
  const skipped = unchanged.length > 0 ? describeSkipped(unchanged, tests) : undefined
  const [reportFile, readsLog, skippedList] = ['vitest.json', 'reads.txt', 'skipped.txt'].map(
    (name) => path.join(cache, name),
  )
  fs.writeFileSync(skippedList, unchanged.join('\n'))
  if (unchanged.length === tests.length) return skip(skipped)
  fs.writeFileSync(readsLog, '')
  const command = [
    'vitest/vitest.mjs',
    'run',
    ...projectFlags(tiers, 'vitest'),
    ...['minimal', 'json', progressReporter].map((name) => `--reporter=${name}`),
    `--outputFile.json=${reportFile}`,
  ]
  const env = { TEST_READS_LOG: readsLog, TEST_SKIPPED_LIST: skippedList }
  const start = () => run('unit', command, { env, onProgress })
  return countReport(reportFile, start, (report, { ok, log }) => {
    const reads = new Set(fs.readFileSync(readsLog, 'utf8').split('\n').slice(0, -1))
    passes.addReads([...reads].map((line) => line.split('\t')))
    // The report doesn't say which file caused an error outside of its tests.
    const isReliable = ok || (!report.success && !log.includes('Unhandled Error'))
    for (const { name, status, assertionResults } of report.testResults) {
      const test = path.relative(root, name).replaceAll('\\', '/')
      const hasEnded = assertionResults.every((result) => result.status !== 'pending')
      passes.record(test, unitInputs(test), isReliable && hasEnded && status === 'passed')
    }
    passes.save()
    const failedToLoad = (file) => file.status === 'failed' && file.assertionResults.length === 0
    const failed = report.numFailedTests + report.testResults.filter(failedToLoad).length
    return { passed: report.numPassedTests, failed, skipped }
  })
}

/** Longer lists of files might not fit on a command line. */
const lintedFilesMax = 200

/** @type {(options: Options) => Promise<Result>} Biome's rules here look at one file at a time. */
async function lint({ onlyChanged }) {
  const changed = files.filter(
    (file) => !onlyChanged || !passes.hasPassed(`lint ${file}`, [...settings, file]),
  )
  if (changed.length === 0) return skip('the whole step')
  const isPartial = changed.length <= lintedFilesMax
  const paths = isPartial ? ['--no-errors-on-unmatched', ...changed] : ['.']
  const options = ['ci', '--colors=off', '--error-on-warnings', ...paths]
  const exit = await run('lint', ['@biomejs/biome/bin/biome', ...options])
  for (const file of changed) passes.record(`lint ${file}`, [...settings, file], exit.ok)
  passes.save()
  const skipped = `${files.length - changed.length} of ${files.length} files`
  return { ...countExit(exit), skipped: isPartial ? skipped : undefined }
}

/** @type {Record<string, (options: Options) => Promise<Result>>} In the order of their results. */
export const steps = {
  // The compiler itself checks only what has changed.
  async types() {
    // Checkers repeat each other's work, so more than one pays off only with idle CPUs.
    const checkers = String(Math.ceil(Math.min(os.availableParallelism(), 16) / 4))
    const command = ['typescript-native/bin/tsc', '--build', '--checkers', checkers]
    return countExit(await run('types', command, { env: { GOGC: '300' } }))
  },
  lint,
  async layers() {
    const errors = layerErrors(imports)
    return countExit({ ok: errors.length === 0, log: errors.map((text) => `${text}\n\n`).join('') })
  },
  'dead-code': (options) =>
    runGroup('dead-code', [...imports.keys()], options, () =>
      run('dead-code', ['knip/bin/knip.js', '--cache', '--cache-location=.cache/knip']).then(
        countExit,
      ),
    ),
  unit,
  e2e(options) {
    const journeys = files.filter((file) => file.startsWith('e2e/'))
    // A journey may read any sample file.
    const data = files.filter((file) => /\/test(data|ing)\//.test(file) && !imports.has(file))
    const inputs = [...sourcesOf('page'), ...loadedBy(imports, journeys), ...data]
    const flags = projectFlags(options.tiers, 'playwright')
    return runGroup(`e2e ${options.tiers}`, inputs, options, () =>
      playwright('e2e', 'e2e/playwright.config.ts', flags, options),
    )
  },
  // These steps are in no tier, so they run only if they are named. `.ci/run` names `engines`.
  engines(options) {
    installOtherBrowsers()
    return playwright('engines', 'e2e/engines.config.ts', [], options)
  },
  pictures: (options) => playwright('pictures', 'e2e/pictures.config.ts', [], options),
}
