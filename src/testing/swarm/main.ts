// `npm run swarm`: runs a range of swarm seeds, and prints failures and the counts of rare events.
import { statementKinds } from '#engine/explain/statements/statement'
import { additionEvents, playSequence } from '../additions/play-sequence'
import {
  cloudRareEvents,
  diagnosisRareEvents,
  rareEvents,
  storageRareEvents,
} from '../checkers/reporter'
import { outcomes } from './broken-apps/judge'
import { runMutantsSeed } from './broken-apps/run-seed'
import { runMistakes } from './diagnosis/run-mistakes'
import { runAccountsSeed, runDiagnosisSeed } from './diagnosis/run-seed'
import { runNarratorSeed } from './narrator/run-seed'
import { runSeed, type SeedReport } from './run-seed'
import { runStorageSeed } from './storage/run-seed'

interface Profile {
  /** The flag that selects the profile. Undefined for the default profile. */
  readonly flag?: string
  readonly expectedEvents: readonly string[]
  /** If set, the summary has these counts, and then all others by their size. */
  readonly outcomes?: readonly string[]
  run(seed: number): SeedReport | Promise<SeedReport>
}

const defaultProfile: Profile = { expectedEvents: rareEvents, run: (seed) => runSeed(seed) }
const profiles: readonly Profile[] = [
  {
    flag: '--cloud',
    expectedEvents: [...rareEvents, ...cloudRareEvents],
    run: (seed) => runSeed(seed, 'cloud'),
  },
  { flag: '--storage', expectedEvents: storageRareEvents, run: runStorageSeed },
  { flag: '--diagnosis', expectedEvents: diagnosisRareEvents, run: runDiagnosisSeed },
  {
    flag: '--accounts',
    expectedEvents: ['a result accounted for a long action'],
    run: runAccountsSeed,
  },
  { flag: '--narrator', expectedEvents: statementKinds, run: runNarratorSeed },
  { flag: '--mistakes', expectedEvents: [], run: runMistakes },
  { flag: '--mutants', expectedEvents: [], outcomes, run: runMutantsSeed },
  { flag: '--additions', expectedEvents: additionEvents, run: playSequence },
]

interface Options {
  readonly seed: number
  readonly seeds: number
  readonly profile: Profile
}

function optionsOf(args: readonly string[]): Options | undefined {
  const value = (name: string, fallback: number): number => {
    const index = args.indexOf(`--${name}`)
    return index < 0 ? fallback : Number(args[index + 1])
  }
  const counts = { seed: value('seed', 1), seeds: value('seeds', 20) }
  const profile = profiles.find(({ flag = '' }) => args.includes(flag)) ?? defaultProfile
  const isValid = Object.values(counts).every((n) => Number.isInteger(n) && n >= 0)
  return isValid ? { ...counts, profile } : undefined
}

/** Returns the events whose counts are printed. */
function summaryOf(profile: Profile, counts: ReadonlyMap<string, number>): Iterable<string> {
  if (!profile.outcomes) return profile.expectedEvents
  const bySize = [...counts].toSorted(([, a], [, b]) => b - a).map(([event]) => event)
  return new Set([...profile.outcomes, ...bySize])
}

async function main(args: readonly string[]): Promise<number> {
  const options = optionsOf(args)
  if (!options) {
    const flags = profiles.map(({ flag }) => flag).join(' | ')
    console.error(`usage: npm run swarm -- [${flags}] [--seeds N] [--seed FIRST]`)
    return 1
  }
  const counts = new Map<string, number>()
  const { flag, expectedEvents, run } = options.profile
  let failed = 0
  for (let seed = options.seed; seed < options.seed + options.seeds; seed++) {
    const startedAt = performance.now()
    const elapsed = () => `${((performance.now() - startedAt) / 1000).toFixed(1)} s`
    try {
      const report = await run(seed)
      for (const [event, times] of report.counts)
        counts.set(event, (counts.get(event) ?? 0) + times)
      for (const line of report.findings ?? []) console.log(line)
      if (report.failure) throw new Error(report.failure)
      const virtual = Math.round(report.virtualTime / 1_000_000)
      console.log(`ok   seed ${seed}: ${report.revisions} revisions, ${virtual} s in ${elapsed()}`)
    } catch (error) {
      failed++
      console.log(
        `FAIL seed ${seed}: ${error instanceof Error ? error.message : error} (${elapsed()})`,
      )
      console.log(`     replay: npm run swarm -- ${flag ? `${flag} ` : ''}--seed ${seed} --seeds 1`)
      if (options.seeds === 1 && error instanceof Error) console.log(error.stack)
    }
  }
  for (const event of summaryOf(options.profile, counts))
    console.log(`${String(counts.get(event) ?? 0).padStart(7)}  ${event}`)
  const missing = expectedEvents.filter((event) => !counts.has(event))
  if (missing.length > 0) console.log(`never seen: ${missing.join('; ')}`)
  console.log(`${options.seeds - failed} of ${options.seeds} seeds passed`)
  return failed === 0 && options.seeds > 0 ? 0 : 1
}

process.exitCode = await main(process.argv.slice(2))
