// `npm run golden`: replays recordings of a real control plane, and prints the percentage of
// matches for each metric.
import fs from 'node:fs'
import { parseArgs } from 'node:util'
import { replayGolden, suites } from './replay'
import type { Floors } from './score'

const usage = `usage: npm run golden -- DIR [--only ${Object.keys(suites).join(',')}]
       [--at-least PERCENT|FLOORS.json] [--raise] [--failures N]`

/**
 * Parses `--at-least`: either one percentage for all metrics, or a JSON file with a floor for each.
 * Keeps only the floors of the selected suites.
 */
function readFloors(text: string, only: readonly string[]): Floors {
  if (/^\d+(\.\d+)?$/.test(text)) return Number(text)
  const floors = JSON.parse(fs.readFileSync(text, 'utf8')) as { [metric: string]: number }
  const selected = Object.entries(floors).filter(([metric]) => only.includes(metric.split(' ')[0]!))
  return Object.fromEntries(selected)
}

/**
 * Raises each metric's required minimum in `file` to its current percentage of matches. Never
 * lowers a minimum.
 */
function raiseFloors(file: string, percents: { readonly [metric: string]: number }): void {
  const floors = readFloors(file, Object.keys(suites))
  if (typeof floors === 'number') throw new Error('--raise requires --at-least to be a file')
  const raised: { [metric: string]: number } = { ...floors }
  for (const [metric, percent] of Object.entries(percents)) {
    raised[metric] = Math.max(percent, raised[metric] ?? 0)
  }
  fs.writeFileSync(file, `${JSON.stringify(raised, null, 2)}\n`)
}

function main(): number {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      only: { type: 'string', default: Object.keys(suites).join(',') },
      'at-least': { type: 'string', default: '100' },
      raise: { type: 'boolean', default: false },
      failures: { type: 'string', default: '20' },
    },
  })
  const [directory, ...others] = positionals
  if (directory === undefined || others.length > 0) throw new Error('expected one directory')
  if (!fs.existsSync(directory)) throw new Error(`no such directory: ${directory}`)
  const only = values.only.split(',')
  const unknown = only.filter((name) => !Object.hasOwn(suites, name))
  if (unknown.length > 0) throw new Error(`unknown suite "${unknown.join(', ')}"`)
  const floors = readFloors(values['at-least'], only)
  const score = replayGolden(directory, only)
  const lines = score.lines()
  if (lines.length === 0) throw new Error(`no recording in ${directory}`)
  console.log([...score.failures.slice(0, Number(values.failures)), ...lines].join('\n'))
  if (values.raise) raiseFloors(values['at-least'], score.percents)
  const regressions = score.belowFloors(floors)
  for (const line of regressions) console.error(`FAIL ${line}`)
  return regressions.length === 0 ? 0 : 1
}

try {
  process.exitCode = main()
} catch (error) {
  console.error(`${(error as Error).message}\n${usage}`)
  process.exitCode = 2
}
