// Runs the static checks and the tests: test.mjs [--quick | --slow | --all] [--changed] [STEP …]
// Without arguments it runs the quick tier, and `--all` adds the slow tier and the static checks.
// A named step runs both tiers, unless a flag picks one.
// The last line is "N passed, N failed".
import { spawnSync } from 'node:child_process'
import { ensureDependencies } from '../build/install.ts'
import { root } from '../project-files.ts'
import { startBuild, steps, type TestCounts } from './test-steps.ts'
import type { TestTier } from './tiers.ts'

await ensureDependencies()

type TimedResult = TestCounts & { seconds: number }

const staticChecks = ['types', 'lint', 'layers', 'dead-code']
const tiersByFlag: Record<string, TestTier[]> = {
  '--quick': ['quick'],
  '--slow': ['slow'],
  '--all': ['quick', 'slow'],
}
/** `--changed` selects what differs from this branch. */
const baseBranch = 'main'
/** How often the progress is printed to a pipe or a file. */
const progressIntervalMs = 15_000
/** The latest message of the progress reporter in the current step. */
let progress = ''

/** Exits with 2 on a bad argument. */
function parseArguments(args: string[]) {
  const flags = [...Object.keys(tiersByFlag), '--changed']
  const unknown = args.filter((arg) => !flags.includes(arg) && !Object.hasOwn(steps, arg))
  if (unknown.length > 0) {
    const valid = `the steps are ${Object.keys(steps).join(', ')}; the flags, ${flags.join(', ')}`
    console.error(`unknown step or flag "${unknown.join(', ')}": ${valid}`)
    process.exit(2)
  }
  const named = Object.keys(steps).filter((name) => args.includes(name))
  const flag = args.findLast((arg) => Object.hasOwn(tiersByFlag, arg))
  const tiers = tiersByFlag[flag ?? (named.length > 0 ? '--all' : '--quick')]!
  const tierSteps = [...(flag === '--all' ? staticChecks : []), 'unit', 'e2e']
  const names = named.length > 0 ? named : tierSteps
  return { names, tiers, changedSince: args.includes('--changed') ? baseBranch : undefined }
}

const { names, tiers, changedSince } = parseArguments(process.argv.slice(2))
if (changedSince && spawnSync('git', ['rev-parse', changedSince], { cwd: root }).status !== 0) {
  console.error(`--changed needs Git, and a clone with the branch ${changedSince}: leave it out`)
  process.exit(2)
}

const secondsSince = (start: number) => Math.round((Date.now() - start) / 1000)

/** A step that throws counts as one failure. */
async function runStep(name: string): Promise<TimedResult> {
  const start = Date.now()
  const onProgress = (message: string) => {
    progress = message
  }
  try {
    const result = await steps[name]!({ tiers, changedSince, onProgress })
    return { ...result, seconds: secondsSince(start) }
  } catch (error) {
    const output = `${error instanceof Error ? error.stack : error}\n`
    return { passed: 0, failed: 1, output, seconds: secondsSince(start) }
  }
}

/** Prints a status line until `pending` settles. On a terminal, each one replaces the last. */
async function showProgress(name: string, pending: Promise<TimedResult>) {
  const { isTTY } = process.stdout
  const clearLine = isTTY ? '\r\x1b[K' : ''
  const start = Date.now()
  const print = () => {
    const line = `...  ${name}${progress && `: ${progress}`} (${secondsSince(start)} s)`
    process.stdout.write(isTTY ? clearLine + line : `${line}\n`)
  }
  progress = ''
  const timer = setInterval(print, isTTY ? 500 : progressIntervalMs)
  const result = await pending
  clearInterval(timer)
  process.stdout.write(clearLine)
  return result
}

function printResult(name: string, { passed, failed, output, seconds }: TimedResult) {
  if (failed > 0) process.stdout.write(output)
  const counts = `${passed} passed, ${failed} failed (${seconds} s)`
  console.log(`${failed ? 'FAIL' : 'ok  '} ${name}: ${counts}`)
}

if (names.at(-1) === 'e2e' && !tiers.includes('slow')) process.env.TEST_ONLY_SMOKE = '1'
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
  console.log('That was the quick tier. "npm run check" runs the static checks,')
  console.log('"npm run test:slow" the slow tier, and "npm run test:all" everything.')
}
console.log(`${passed} passed, ${failed} failed`)
// Avoid `process.exit()`, which drops output that a pipe has not read yet.
process.exitCode = failed === 0 && (passed > 0 || changedSince) ? 0 : 1
