import fs from 'node:fs'
import path from 'node:path'
import { checkHistory, type LinearizabilityVerdict } from './check'
import { parseJepsenLog } from './jepsen-log'
import { registers } from './register'

interface LogResult {
  readonly file: string
  readonly result: LinearizabilityVerdict['result']
  /**
   * The linearizability verdict that EXPECTED.tsv lists for this Jepsen log. Undefined if it lists
   * none.
   */
  readonly expected: LinearizabilityVerdict['result'] | undefined
  /**
   * Whether the verdict is the expected one. If none is expected, any verdict but `unknown` is
   * correct.
   */
  readonly isCorrect: boolean
  readonly ms: number
}

/**
 * Checks every `*.log` in a directory, and compares each verdict with EXPECTED.tsv, whose rows hold
 * a log's number and its verdict.
 */
export function checkDirectory(directory: string, budgetMs: number): LogResult[] {
  const expected = readExpected(path.join(directory, 'EXPECTED.tsv'))
  return fs
    .readdirSync(directory)
    .filter((file) => file.endsWith('.log'))
    .sort()
    .map((file) => {
      const history = parseJepsenLog(fs.readFileSync(path.join(directory, file), 'utf8'))
      const startTime = performance.now()
      const { result } = checkHistory(registers, history, budgetMs)
      const ms = Math.round(performance.now() - startTime)
      const expectedResult = expected.get(Number(/(\d+)\D*$/.exec(file)?.[1] ?? Number.NaN))
      const isCorrect =
        expectedResult === undefined ? result !== 'unknown' : expectedResult === result
      return { file, result, expected: expectedResult, isCorrect, ms }
    })
}

function readExpected(file: string): ReadonlyMap<number, LinearizabilityVerdict['result']> {
  const verdicts = new Map<number, LinearizabilityVerdict['result']>()
  if (!fs.existsSync(file)) return verdicts
  for (const row of fs.readFileSync(file, 'utf8').split('\n')) {
    const [number, verdict] = row.trim().split(/\s+/)
    if (!number || !verdict) continue
    verdicts.set(Number(number), verdict === 'true' ? 'linearizable' : 'not linearizable')
  }
  return verdicts
}
