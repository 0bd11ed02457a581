import { expect, it } from 'vitest'
import { seconds } from '../../sim/time'
import type { Visit } from '../captions/cluster-facts'
import { type Statement, wordsOf } from '../statements/statement'
import { VisitTally } from './visit-tally'

const failure = { status: 0, body: '', latencyMicros: 0 }
const visit: Visit = { number: 1, startedAt: 0, endedAt: seconds(30), failure }
const load: Visit = { ...visit, isLoad: true }

const textOf = (statement?: Statement) => statement && wordsOf(statement).join(' ')

function tallyOf(...visits: readonly Visit[]): VisitTally {
  const tally = new VisitTally()
  for (const one of visits) tally.add(one)
  return tally
}

it('names what it has counted', () => {
  expect(
    [tallyOf(visit), tallyOf(load), tallyOf(load, visit, load)].map((one) => textOf(one.count())),
  ).toEqual(['1 visit failed.', '1 load failed.', '3 requests failed.'])
})

it('never says that no visit failed while visits get a client error', () => {
  const tally = tallyOf({ ...visit, failure: undefined, responses: [{ ...failure, status: 403 }] })
  expect(textOf(tally.count())).toBe('Visits got the status 403.')
  expect(textOf(tally.rejection(seconds(31)))).toBe('Visits get the status 403.')
  expect(tally.rejection(seconds(41))).toBeUndefined()
})

it('stays failing between two loads that hang, but not after one that succeeds', () => {
  const success = { ...load, startedAt: seconds(31), endedAt: seconds(32), failure: undefined }
  expect(tallyOf(load).hasRecentFailure(seconds(60))).toBe(true)
  expect(tallyOf(load, success).hasRecentFailure(seconds(60))).toBe(false)
})
