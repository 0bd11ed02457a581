import { expect, it } from 'vitest'
import { findFailure, speedFor, suiteArguments } from './specs'

const setup = { LeafNodeType: 'SynchronizedBeforeSuite', State: 'passed' }
const unselected = { LeafNodeType: 'It', State: 'skipped' }
const passed = { LeafNodeType: 'It', State: 'passed' }
const Failure = { Message: 'no\n  nodes' }

it.each([
  [undefined, [setup, unselected, passed]],
  ["the spec didn't run", [setup, unselected]],
  ['skipped: no nodes', [setup, { ...unselected, Failure }]],
  ['timedout: no nodes', [setup, { ...passed, State: 'timedout', Failure }]],
  ['failed: no nodes', [{ ...setup, State: 'failed', Failure }, unselected]],
])('finds the failure of a report: %s', (failure, reports) => {
  expect(findFailure(reports)).toBe(failure)
})

it('selects a spec by its literal name', () => {
  expect(suiteArguments('[sig] *not* (a)', '.', 9)).toContain(
    String.raw`--ginkgo.focus=\[sig\] \*not\* \(a\)$`,
  )
})

it('slows the clock only for specs that need it', () => {
  expect(['a failing subpath expansion', 'a pod'].map(speedFor)).toEqual([1, 10])
})
