// Makes room for the pods of an app with many workloads, by dropping detail from the other rows.
import { serviceRowCount } from './service-row'
import type { StageInput } from './stage-layout'
import { planStage, SMALL_WORKERS_MAX, screenHeight } from './stage-plan'

const LARGE_APP_WORKLOADS_MIN = 5
/** With more rows of Services, their wires can't be followed. */
const SERVICE_ROWS_MAX = 2

/**
 * Returns the cells that a worker needs to name each of its workloads, also while another worker is
 * off. `replicas` has each workload's desired pods. Undefined for a small app or a large cluster.
 */
export function appCellsOf(replicas: readonly number[], workers: number): number | undefined {
  if (replicas.length < LARGE_APP_WORKLOADS_MIN || workers > SMALL_WORKERS_MAX) return undefined
  const remaining = Math.max(1, workers - 1)
  // A stopped workload keeps its cell, so that stopping it moves no card.
  const cells = replicas.reduce((sum, count) => sum + Math.min(count || 1, remaining), 0)
  return Math.ceil(cells / remaining)
}

/**
 * Drops detail until a large app's pods fit: the second line of chips, the masters' cards, and then
 * the Services' cards. `foldedMasters` is the change that folds the masters, if they may be folded.
 */
export function reduceForApp(input: StageInput, foldedMasters?: Partial<StageInput>): StageInput {
  if (input.appCells === undefined) return input
  const { width, height } = input
  const plan = planStage(input)
  const row = { width: width / plan.scale, y: 0, m: 1, density: plan.density }
  let reduced = { ...input, foldsServices: serviceRowCount(input, row) > SERVICE_ROWS_MAX }
  for (const change of [{ hasOneChipLine: true }, foldedMasters, { foldsServices: true }]) {
    if (screenHeight(reduced, planStage(reduced)) <= height) break
    reduced = { ...reduced, ...change }
  }
  return reduced
}
