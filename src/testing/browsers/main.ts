// `npm run browsers`: checks determinism across JavaScript engines. Each browser replays random
// runs recorded in Node, using the page's built engine, and extends them with more actions. Node
// then replays the extended runs. All trace hashes must match.
import path from 'node:path'
import { parseArgs } from 'node:util'
import type { RecordedRun } from '#engine/lab/runs/run'
import { record, replay } from '../journals/journal'
import { type BrowserKind, browsers, findExecutable, howToInstall } from './browsers'
import { openRelay } from './relay'
import type { ReplayResult } from './task'

const usage = `usage: npm run browsers -- [--journals N] [--seed FIRST] [--browser NAME …]
  ${browsers.map(({ name }) => name).join(', ')}: by default, every installed browser, with 20 journals each`
/** The number of random actions that a browser adds to each run after replaying it. */
const EXTRA_ACTIONS = 4
const JOURNAL_TIMEOUT_MS = 120_000
const PROGRESS_INTERVAL = 25

interface Options {
  readonly journals: number
  readonly seed: number
  readonly kinds: readonly BrowserKind[]
}

function parseOptions(args: string[]): Options | undefined {
  try {
    const { values } = parseArgs({
      args,
      options: {
        journals: { type: 'string', default: '20' },
        seed: { type: 'string', default: '1' },
        browser: { type: 'string', multiple: true, default: browsers.map(({ name }) => name) },
      },
    })
    const [journals, seed] = [Number(values.journals), Number(values.seed)]
    const kinds = browsers.filter(({ name }) => values.browser.includes(name))
    const areBrowsersKnown = kinds.length === new Set(values.browser).size
    const areNumbersValid = Number.isInteger(journals) && journals > 0 && Number.isInteger(seed)
    return areBrowsersKnown && areNumbersValid ? { journals, seed, kinds } : undefined
  } catch {
    return undefined
  }
}

/**
 * Caches the runs recorded in Node by seed, so that every browser replays the same runs. Holds one
 * entry per requested journal.
 */
const runCache = new Map<number, Promise<RecordedRun>>()

function recordedRun(seed: number): Promise<RecordedRun> {
  const run = runCache.get(seed) ?? record(seed)
  runCache.set(seed, run)
  return run
}

/**
 * Describes how the browser's run diverged from Node's. Returns undefined if the trace hashes match
 * in both directions.
 */
async function findMismatch(run: RecordedRun, result: ReplayResult): Promise<string | undefined> {
  if ('error' in result) return result.error
  if (result.traceHash !== run.traceHash) return 'the run recorded in Node diverged in the browser'
  const nodeTraceHash = await replay(result.run)
  return nodeTraceHash === result.run.traceHash
    ? undefined
    : 'the run recorded in the browser diverged in Node'
}

/** Replays the journals in one browser, and returns how many matched. */
async function replayInBrowser(
  kind: BrowserKind,
  executable: string,
  options: Options,
): Promise<number> {
  const relay = await openRelay(path.resolve(import.meta.dirname, '../../../dist'))
  const browser = await kind.open(executable)
  let matched = 0
  try {
    await browser.goto(relay.url)
    for (let seed = options.seed; seed < options.seed + options.journals; seed++) {
      const run = await recordedRun(seed)
      const isWatched = seed % 4 < 2
      const timeout = new Promise<ReplayResult>((resolve) => {
        setTimeout(() => resolve({ error: 'timed out' }), JOURNAL_TIMEOUT_MS).unref()
      })
      const result = relay.play({ seed, run, isWatched, actionCount: EXTRA_ACTIONS })
      const mismatch = await findMismatch(run, await Promise.race([result, timeout]))
      const done = seed - options.seed + 1
      if (done % PROGRESS_INTERVAL === 0)
        console.log(`     ${kind.name}: ${done} of ${options.journals}`)
      if (mismatch === undefined) matched++
      else {
        console.log(`FAIL ${kind.name}, seed ${seed}: ${mismatch}`)
        console.log(`     npm run browsers -- --browser ${kind.name} --seed ${seed} --journals 1`)
      }
    }
  } catch (error) {
    console.log(`FAIL ${kind.name}: ${(error as Error).message}`)
  }
  await browser.close()
  relay.close()
  return matched
}

async function main(options: Options): Promise<boolean> {
  let browsersTested = 0
  let allMatched = true
  for (const kind of options.kinds) {
    const executable = findExecutable(kind)
    if (executable === undefined) {
      console.log(`skip ${howToInstall(kind)}`)
      continue
    }
    const startTime = performance.now()
    const matched = await replayInBrowser(kind, executable, options)
    const elapsedSeconds = Math.round((performance.now() - startTime) / 1000)
    console.log(
      `${kind.name}: ${matched} of ${options.journals} journals match, in ${elapsedSeconds} s`,
    )
    browsersTested++
    allMatched &&= matched === options.journals
  }
  return allMatched && browsersTested > 0
}

for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => process.exit(1))
const options = parseOptions(process.argv.slice(2))
if (!options) {
  console.error(usage)
  process.exit(2)
}
process.exit((await main(options)) ? 0 : 1)
