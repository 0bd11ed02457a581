// Folds a script's latest reconciles into the few rows that the close-up has room for.
import { countOf, displayName, shortenPodNames } from '#engine/explain/stories/names'
import type { Reconcile, ScriptCall, ScriptReport } from '#engine/lab/inspections/scripts'
import { groupBy } from '#engine/std/group-by'

const ROWS_MAX = 6

export interface CallGroup extends Pick<ScriptCall, 'method' | 'status'> {
  readonly text: string
}

export interface ReconcileRow extends Omit<Reconcile, 'outcome'> {
  readonly outcome: Reconcile['outcome'] | 'interrupted'
  readonly pod: string
  readonly reads: readonly CallGroup[]
  readonly writes: readonly CallGroup[]
  /** The number of earlier, similar reconciles that were merged into this row. */
  folded: number
}

export const keyText = (key: string): string => shortenPodNames(key.replace(/^default\//, ''))

const isRead = ({ method }: ScriptCall) => method === 'get' || method === 'list'

function callText({ method, kind, name, count, node }: ScriptCall): string {
  if (method === 'list' && count !== undefined) return countOf(count, kind)
  const shown = displayName({ kind, name, namespace: '' })
  return node ? `${shown} to ${node}` : `${count === 0 ? 'no ' : ''}${kind} ${shown}`
}

function groupCalls(calls: readonly ScriptCall[]): readonly CallGroup[] {
  const groups = groupBy(calls, ({ method, kind, status, count }) =>
    [method, kind, status, count].join(),
  )
  return Array.from(groups.values(), (group) => {
    const call = group[0]!
    const { size } = new Set(group.map(({ name }) => name))
    const text =
      size > 1 ? countOf(size, call.kind, call.count === 0 ? 'missing' : undefined) : callText(call)
    return { method: call.method, status: call.status, text }
  })
}

/** Consecutive rows with the same signature are merged. All reconciles that succeeded without a write share one. */
function signatureOf({ pod, key, reads, writes, outcome, callCount, calls }: ReconcileRow): string {
  const isIdle = writes.length === 0 && outcome === 'done' && callCount === calls.length
  return isIdle ? '' : JSON.stringify([pod, key, reads, writes, outcome])
}

/** Returns the rows of all replicas, newest first. */
export function reconcileRows(reports: readonly ScriptReport[]): readonly ReconcileRow[] {
  const all = reports.flatMap(({ pod, state, reconciles }) =>
    reconciles.map(
      (each): ReconcileRow => ({
        ...each,
        pod,
        outcome: state === 'ended' && each.outcome === 'running' ? 'interrupted' : each.outcome,
        reads: groupCalls(each.calls.filter(isRead)),
        writes: groupCalls(each.calls.filter((call) => !isRead(call))),
        folded: 0,
      }),
    ),
  )
  const rows: ReconcileRow[] = []
  for (const row of all.sort((a, b) => b.startedAt - a.startedAt)) {
    const newer = rows.at(-1)
    if (newer && signatureOf(newer) === signatureOf(row)) newer.folded++
    else rows.push(row)
  }
  return rows.slice(0, ROWS_MAX)
}
