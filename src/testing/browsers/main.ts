// `npm run browsers`: checks determinism across JavaScript engines. Each browser replays random
// runs recorded in Node, using the page's built engine, and extends them with more actions. Node
// then replays the extended runs. All trace hashes must match.
import path from 'node:path'
import { parseArgs } from 'node:util'
import type { Run } from '../../lab/run'
import { record, replay } from '../journals/journal'
import { type BrowserKind, browsers, programOf } from './browsers'
import { openBrowser } from './open-browser'
import { openRelay } from './relay'
import type { Answer } from './task'

const usage = `usage: npm run browsers -- [--journals N] [--seed FIRST] [--browser NAME …]
  ${browsers.map(({ name }) => name).join(', ')}: by default, every installed browser, with 20 journals each`
/** The number of random actions that a browser adds to each run after replaying it. */
const DEEDS = 4
const LONGEST_MS = 120_000
const TOLD_EVERY = 25

interface Options {
  readonly journals: number
  readonly seed: number
  readonly kinds: readonly BrowserKind[]
}

function optionsOf(args: string[]): Options | undefined {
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
    const isKnown = kinds.length === new Set(values.browser).size
    const isWhole = Number.isInteger(journals) && journals > 0 && Number.isInteger(seed)
    return isKnown && isWhole ? { journals, seed, kinds } : undefined
  } catch {
    return undefined
  }
}

/**
 * Caches the runs recorded in Node by seed, so that every browser replays the same runs. Holds one
 * entry per requested journal.
 */
const recorded = new Map<number, Promise<Run>>()

function journal(seed: number): Promise<Run> {
  const known = recorded.get(seed) ?? record(seed)
  recorded.set(seed, known)
  return known
}

/**
 * Describes how the browser's run diverged from Node's. Returns undefined if the trace hashes match
 * in both directions.
 */
async function faultOf(run: Run, answer: Answer): Promise<string | undefined> {
  if ('error' in answer) return answer.error
  if (answer.traceHash !== run.traceHash) return 'the run recorded in Node diverged in the browser'
  const again = await replay(answer.run)
  return again === answer.run.traceHash
    ? undefined
    : 'the run recorded in the browser diverged in Node'
}

/** Replays the journals in one browser, and returns how many matched. */
async function playIn(kind: BrowserKind, program: string, options: Options): Promise<number> {
  const relay = await openRelay(path.resolve(import.meta.dirname, '../../../dist'))
  const browser = await openBrowser(kind, program, relay.url)
  let same = 0
  try {
    for (let seed = options.seed; seed < options.seed + options.journals; seed++) {
      const run = await journal(seed)
      const isWatched = seed % 4 < 2
      const late = new Promise<Answer>((resolve) => {
        setTimeout(() => resolve({ error: 'timed out' }), LONGEST_MS).unref()
      })
      const played = relay.play({ seed, run, isWatched, deeds: DEEDS })
      const fault = await faultOf(run, await Promise.race([played, late, browser.ended]))
      const done = seed - options.seed + 1
      if (done % TOLD_EVERY === 0) console.log(`     ${kind.name}: ${done} of ${options.journals}`)
      if (fault === undefined) same++
      else {
        console.log(`FAIL ${kind.name}, seed ${seed}: ${fault}`)
        console.log(`     npm run browsers -- --browser ${kind.name} --seed ${seed} --journals 1`)
      }
    }
  } catch (error) {
    console.log(`FAIL ${kind.name}: ${(error as Error).message}`)
  }
  browser.close()
  relay.close()
  return same
}

async function main(options: Options): Promise<boolean> {
  let played = 0
  let isSame = true
  for (const kind of options.kinds) {
    const program = programOf(kind)
    if (program === undefined) {
      const { name, packages, setting } = kind
      console.log(`skip ${name}: not found. apt-get install ${packages}, or set ${setting}`)
      continue
    }
    const began = performance.now()
    const same = await playIn(kind, program, options)
    const took = Math.round((performance.now() - began) / 1000)
    console.log(`${kind.name}: ${same} of ${options.journals} journals match, in ${took} s`)
    played++
    isSame &&= same === options.journals
  }
  return isSame && played > 0
}

for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => process.exit(1))
const options = optionsOf(process.argv.slice(2))
if (!options) {
  console.error(usage)
  process.exit(2)
}
process.exit((await main(options)) ? 0 : 1)
