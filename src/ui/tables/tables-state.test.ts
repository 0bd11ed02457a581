import { expect, it } from 'vitest'
import { endSession } from '../base/stores'
import { useTables, useTree } from './tables-state'

it("a reset keeps the selected table and restores the tree's default expansion", () => {
  const { expanded } = useTree.getState()
  useTables.getState().show('pods')
  useTree.getState().expand(['workers', 'machine:worker-1'])
  endSession()
  expect(useTables.getState().tab).toBe('pods')
  expect(useTree.getState().expanded).toEqual(expanded)
})
