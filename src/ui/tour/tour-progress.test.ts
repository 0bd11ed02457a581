// @vitest-environment jsdom
import { afterEach, beforeEach, expect, it } from 'vitest'
import { endSession } from '../base/stores'
import { useShell } from '../commands/shell/shell-state'
import { useUndoHistory } from '../commands/undo-history'
import { useStory } from '../session/story-state'
import { useUi } from '../session/ui-state'
import { trackTourProgress } from './tour-progress'
import { useTour } from './tour-state'

let stop: () => void

beforeEach(() => {
  useTour.setState({ open: true, seen: false, step: 0 })
  stop = trackTourProgress()
})

afterEach(() => {
  stop()
  useStory.getState().close()
  endSession()
})

it('moves on when Follow opens, and ends when the user has stepped through a few rows', () => {
  useStory.getState().follow({ type: 'input', since: 0 })
  expect(useTour.getState()).toMatchObject({ open: true, step: 2 })
  const place = { type: 'machine', machine: 'master-1' } as const
  useStory.setState({ arrow: { from: place, to: place, number: 3 } })
  expect(useTour.getState()).toMatchObject({ open: false, seen: true, step: 0 })
})

const action = { notice: 1, undoes: 'Apply', undo: async () => {} }

it.each([
  ['opens the terminal', () => useShell.getState().open()],
  ['selects a machine', () => useUi.getState().select({ kind: 'machine', key: 'worker-1' })],
  ['changes the cluster', () => useUndoHistory.setState({ actions: [action] })],
])('closes when the user %s, and can be resumed', (_, act) => {
  useTour.getState().goTo(1)
  act()
  expect(useTour.getState()).toMatchObject({ open: false, seen: true, step: 1 })
})

it('resumes a later step at the one that opens Follow', () => {
  stop()
  useTour.setState({ step: 4 })
  stop = trackTourProgress()
  expect(useTour.getState().step).toBe(1)
})
