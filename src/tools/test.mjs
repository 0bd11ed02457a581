// Runs the static checks and the tests: test.mjs [--quick | --slow | --all] [--changed] [STEP …]
// Without arguments it runs the quick tier. A named step runs both tiers, unless a flag picks one.
// The last line is "N passed, N failed".
import { ensureDependencies } from './install.mjs'
import { slowTestFiles } from './tiers.mjs'

await ensureDependencies()
// The steps import installed packages.
const { startBuild, steps } = await import('./test-steps.mjs')

/** @typedef {import('./test-steps.mjs').Result & { seconds: number }} Result */

const staticChecks = ['types', 'lint', 'layers', 'dead-code']
const tiersByFlag = { '--quick': ['quick'], '--slow': ['slow'], '--all': ['quick', 'slow'] }
/** The latest message of the progress reporter in the current step. */
let progress = ''

/** Exits with 2 on a bad argument. */
function parseArguments(args) {
  const flags = [...Object.keys(tiersByFlag), '--changed']
  const unknown = args.filter((arg) => !flags.includes(arg) && !Object.hasOwn(steps, arg))
  if (unknown.length > 0) {
    const valid = `the steps are ${Object.keys(steps).join(', ')}; the flags, ${flags.join(', ')}`
    console.error(`unknown step or flag "${unknown.join(', ')}": ${valid}`)
    process.exit(2)
  }
  const named = Object.keys(steps).filter((name) => args.includes(name))
  const flag = args.findLast((arg) => Object.hasOwn(tiersByFlag, arg))
  const tiers = tiersByFlag[flag ?? (named.length > 0 ? '--all' : '--quick')]
  const tierSteps = [...(tiers.includes('quick') ? staticChecks : []), 'unit', 'e2e']
  const names = named.length > 0 ? named : tierSteps
  return { names, tiers, onlyChanged: args.includes('--changed') }
}

const { names, tiers, onlyChanged } = parseArguments(process.argv.slice(2))

const secondsSince = (start) => Math.round((Date.now() - start) / 1000)

/** @returns {Promise<Result>} A step that throws counts as one failure. */
async function runStep(name) {
  const start = Date.now()
  const onProgress = (message) => {
    progress = message
  }
  try {
    const result = await steps[name]({ tiers, onlyChanged, onProgress })
    return { ...result, seconds: secondsSince(start) }
  } catch (error) {
    const output = `${error instanceof Error ? error.stack : error}\n`
    return { passed: 0, failed: 1, output, seconds: secondsSince(start) }
  }
}

/** On a terminal, keeps a status line up to date until `pending` settles. */
async function showProgress(name, pending) {
  if (!process.stdout.isTTY) return pending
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

/** @type {(name: string, result: Result) => void} */
function printResult(name, { passed, failed, output, seconds, skipped }) {
  if (failed > 0) process.stdout.write(output)
  const counts = `${passed} passed, ${failed} failed (${seconds} s)`
  if (!skipped || passed + failed > 0) console.log(`${failed ? 'FAIL' : 'ok  '} ${name}: ${counts}`)
  if (skipped) console.log(`skip ${name}: ${skipped}, unchanged since the last pass`)
}

// Each of these leaves CPUs idle, so they run side by side.
if (names.includes('e2e')) startBuild()
const started = new Map(
  names
    .filter((name) => [...staticChecks, 'unit'].includes(name))
    .map((name) => [name, runStep(name)]),
)
let passed = 0
let failed = 0
for (const name of names) {
  const result = await showProgress(name, started.get(name) ?? runStep(name))
  printResult(name, result)
  passed += result.passed
  failed += result.failed
}
if (!tiers.includes('slow')) {
  const slowFiles = `${slowTestFiles.length} slow unit test files (src/tools/slow-tests.txt)`
  console.log(`Left out: ${slowFiles} and the journeys without @smoke.`)
  console.log('"npm run test:slow" runs those, and "npm run test:all" runs everything.')
}
console.log(`${passed} passed, ${failed} failed`)
// Avoid `process.exit()`, which drops output that a pipe has not read yet.
process.exitCode = failed === 0 && (passed > 0 || onlyChanged) ? 0 : 1
