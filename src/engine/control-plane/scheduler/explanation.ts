// Summarizes a scheduling decision for the cause record, which keeps thousands of them.
import { constraintPlugins, type DecisionRule } from '../../client/rules'
import type { Decision, DecisionTable } from '../../sim/causes'
import type { NodeScores, SchedulingDecision } from './cycle'
import { formatReasonCounts } from './diagnosis'
import type { Rejection } from './framework'

/** The most nodes that a decision's table lists. */
const tableRowsMax = 10

const formatNodes = (count: number): string => (count === 1 ? '1 node' : `${count} nodes`)

/** Explains the choice of a node. `nominated` is the node that preemption reserved, if any. */
export function explainPlacement(
  decision: SchedulingDecision,
  nominated: string | undefined,
): Decision {
  const { node, nodes, feasible, filtered, scores, isPartial } = decision
  if (node === nominated) return { saw: `found that the nominated node ${node} now had room` }
  const fit = isPartial
    ? `stopped searching when ${feasible.length} of ${formatNodes(nodes)} fit`
    : `found that ${feasible.length} of ${formatNodes(nodes)} fit`
  const rule = placementRule(filtered)
  if (!scores) return { saw: fit, rule, table: filterTable(node, filtered, filtered.length) }
  const { table, tied } = scoreTable(decision, scores)
  const result = tied > 1 ? `${tied} tied for the highest score` : `${node} scored highest`
  return { saw: `${fit}, and ${result}`, rule, table }
}

function placementRule(filtered: SchedulingDecision['filtered']): DecisionRule | undefined {
  for (const [, { plugin }] of filtered) {
    const found = constraintPlugins.find((one) => one === plugin)
    if (found) return { kind: 'constraint', plugin: found }
  }
  return undefined
}

/** Explains why no node fits. */
export function explainFailure({ nodes, podRejection, rejected }: SchedulingDecision): Decision {
  if (nodes === 0) return { saw: 'found no nodes' }
  if (podRejection) return { saw: `found that no node can fit (${podRejection.reason})` }
  const reasons = formatReasonCounts([...rejected.values()].map((rejection) => rejection.reasons))
  const table = filterTable(undefined, rejected, rejected.size)
  return { saw: `found that 0 of ${formatNodes(nodes)} fit (${reasons})`, table }
}

/** Lists the node that fits, if there is one, and the first of the `count` rejected nodes. */
function filterTable(
  chosen: string | undefined,
  rejections: Iterable<readonly [string, Rejection]>,
  count: number,
): DecisionTable {
  const rows = chosen === undefined ? [] : [[chosen, 'Fits']]
  const total = rows.length + count
  for (const [node, { reasons }] of rejections) {
    if (rows.length === tableRowsMax) break
    rows.push([node, reasons.join(', ')])
  }
  return { title: titleOf('Filters', total), columns: filterColumns, rows }
}

const filterColumns = ['Node', 'Result']

/** Lists the best nodes, the chosen one first, and counts the nodes that have the highest score. */
function scoreTable(
  { node, feasible }: SchedulingDecision,
  { plugins, points, totals }: NodeScores,
): { readonly table: DecisionTable; readonly tied: number } {
  const totalOf = (index: number) => totals[index] as number
  const chosen = feasible.findIndex(({ name }) => name === node)
  const best = [chosen]
  let tied = 1
  for (let index = 0; index < totals.length; index++) {
    if (index === chosen) continue
    if (totalOf(index) === totalOf(chosen)) tied++
    let position = best.length
    while (totalOf(best[position - 1] as number) < totalOf(index)) position--
    if (position === tableRowsMax) continue
    best.splice(position, 0, index)
    if (best.length > tableRowsMax) best.pop()
  }
  const rows = best.map((index) => [
    feasible[index]?.name ?? '',
    totalOf(index),
    ...points.map((row) => row[index] as number),
  ])
  const columns = ['Node', 'Total', ...plugins]
  return { table: { title: titleOf('Scores', totals.length), columns, rows }, tied }
}

function titleOf(subject: string, nodes: number): string {
  return nodes > tableRowsMax ? `${subject} (${tableRowsMax} of ${nodes} nodes)` : subject
}
