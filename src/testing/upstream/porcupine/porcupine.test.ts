import path from 'node:path'
import { describe, expect, it } from 'vitest'
import { checkHistory } from './check'
import { checkDirectory } from './check-directory'
import { parseJepsenLog } from './jepsen-log'
import { type RegisterOperation, registers } from './register'

/**
 * Builds a history from rows of `[call, end, type, value, key]`. The type is `r` for a read, `w`
 * for a write, or `w?` for a write whose response was lost.
 */
function history(
  ...rows: readonly (readonly [number, number, 'r' | 'w' | 'w?', number | null, string?])[]
): RegisterOperation[] {
  return rows.map(([call, end, operationType, value, key = 'x']) =>
    operationType === 'r'
      ? { call, end, input: { key, type: 'read' }, output: { type: 'ok', value } }
      : {
          call,
          end: operationType === 'w?' ? Number.POSITIVE_INFINITY : end,
          input: { key, type: 'write', value },
          output: { type: operationType === 'w?' ? 'unknown' : 'ok' },
        },
  )
}

describe('the linearizability checker', () => {
  it.each([
    ['an empty history', history(), 'linearizable'],
    ['a read of what was written', history([0, 1, 'w', 1], [2, 3, 'r', 1]), 'linearizable'],
    ['a stale read', history([0, 1, 'w', 1], [2, 3, 'r', null]), 'not linearizable'],
    ['a read during the write', history([0, 9, 'w', 1], [2, 3, 'r', null]), 'linearizable'],
    [
      'reads that go back in time',
      history([0, 9, 'w', 1], [1, 2, 'r', 1], [3, 4, 'r', null]),
      'not linearizable',
    ],
    [
      'an unacknowledged write that takes effect late',
      history([0, 0, 'w?', 1], [2, 3, 'r', null], [4, 5, 'r', 1]),
      'linearizable',
    ],
    [
      'an unacknowledged write that takes effect twice',
      history([0, 0, 'w?', 1], [1, 2, 'r', 1], [3, 4, 'w', 2], [5, 6, 'r', 1]),
      'not linearizable',
    ],
    [
      'independent keys',
      history([0, 1, 'w', 1, 'x'], [2, 3, 'r', null, 'y'], [4, 5, 'r', 1, 'x']),
      'linearizable',
    ],
  ])('returns the correct verdict for %s', (_, operations, result) => {
    expect(checkHistory(registers, operations, 1000).result).toBe(result)
  })

  it('returns unknown when the time budget runs out', () => {
    const writes = Array.from({ length: 40 }, (_, i) => [0, 0, 'w?', i] as const)
    const impossible = history(...writes, [1, 2, 'r', 99])
    expect(checkHistory(registers, impossible, 50).result).toBe('unknown')
  })

  it('parses a log with a timeout and an unfinished call', () => {
    const log = [
      'INFO  jepsen.util - 0\t:invoke\t:write\t4',
      'INFO  jepsen.util - 1\t:invoke\t:cas\t[4 2]',
      'INFO  jepsen.util - 0 :info :write :timed-out',
      'something else',
      'INFO  jepsen.util - 2 :invoke :read nil',
    ].join('\n')
    expect(parseJepsenLog(log)).toEqual([
      {
        call: 1,
        end: Number.POSITIVE_INFINITY,
        input: { key: '', type: 'write', value: 4 },
        output: { type: 'unknown' },
      },
      {
        call: 2,
        end: Number.POSITIVE_INFINITY,
        input: { key: '', type: 'cas', expected: 4, value: 2 },
        output: { type: 'unknown' },
      },
    ])
  })

  it('checks a directory of histories against their expected verdicts', () => {
    const results = checkDirectory(path.join(import.meta.dirname, 'testdata'), 20_000)
    expect(results.map(({ file, result, isCorrect }) => [file, result, isCorrect])).toEqual([
      ['etcd_000.log', 'linearizable', true],
      ['etcd_001.log', 'not linearizable', true],
      ['etcd_002.log', 'not linearizable', true],
    ])
  })
})
