// Runs the report for the user's cluster, and keeps it until the next one.

import { describeMissed } from '#engine/import-export/app/left-out'
import { describeRefused, errorsIn } from '#engine/import-export/remedies/refused-objects'
import type { RunInput } from '#engine/lab/runs/run'
import { jsonEqual } from '#engine/std/json-equal'
import { startTrialWorker } from '#hosts/worker/trial-worker'
import { changesCluster } from '#teaching/what-if/cluster-changes'
import { TrialPool } from '#teaching/what-if/pool'
import type { Report, VisitTarget } from '#teaching/what-if/report'
import { runReport } from '#teaching/what-if/run-report'
import { findShortcut } from '#teaching/what-if/shortcut'
import { shownStream } from '../commands/visitors'
import type { Run } from '../session/owners/run'
import { runStore } from '../session/owners/stores'
import { appliesStore, lastApplyOf } from '../session/work/last-apply'
import { whatIfStore } from '../session/work/what-if'

interface ReportState {
  /** Undefined until the app has been surveyed, and after a refusal. */
  readonly report?: Report | undefined
  /** Why there is no report. */
  readonly refusal?: string | undefined
  /** The report from before the user's latest change of the cluster. */
  readonly previous?: Report | undefined
  /** Undefined unless experiments are running. */
  readonly pool?: TrialPool | undefined
  /** What the report was started for. */
  readonly subject?: Subject
  /** Whether it replaces a report on another subject. */
  readonly isOutdated?: boolean
  /** The latest report whose experiments have ended. */
  readonly last?: { readonly report: Report; readonly subject: Subject }
}

/** A report holds for one history of changes, and one address. */
interface Subject {
  readonly changes: readonly RunInput[]
  /** Undefined for the app's main entrance. */
  readonly visit: VisitTarget | undefined
}

function subjectOf(run: Run, inputs: readonly RunInput[]): Subject {
  const chosen = shownStream(run.present)
  const visit = chosen && { from: chosen.from, url: chosen.url, otherUrls: chosen.otherUrls }
  return { changes: inputs.filter(changesCluster), visit }
}

export const reportStore = runStore<ReportState>(
  () => ({}),
  (store, run) => {
    run.onClose(() => store.getState().pool?.close())
    const mark = (report?: Report) => whatIfStore(run).setState({ weakSpots: weakSpotsOf(report) })
    store.subscribe(({ report }) => mark(report))
    store.subscribe(({ pool }) => whatIfStore(run).setState({ isRunning: pool !== undefined }))
    appliesStore(run).subscribe(() => mark())
  },
)

/** More workers would need too much of a laptop's or a phone's memory. */
const WORKERS_MAX = 4

/** Starts a new report, unless the last one still holds. */
export async function refreshReport(run: Run): Promise<void> {
  // A crash of the engine is reported by its `onFailure`.
  const past = await run.present.engine.lab.run().catch(() => undefined)
  const { subject, refusal } = reportStore(run).getState()
  if (refusal || !past || !jsonEqual(subject, subjectOf(run, past.inputs))) await startReport(run)
}

export async function startReport(run: Run): Promise<void> {
  const store = reportStore(run)
  const { spec, engine } = run.present
  const old = store.getState()
  old.pool?.close()
  // One core is left to the page, unless there are only two.
  const coreCount = Math.max(2, navigator.hardwareConcurrency - 1)
  const pool = new TrialPool(startTrialWorker, Math.min(WORKERS_MAX, coreCount))
  const update = (change: ReportState) => store.getState().pool === pool && store.setState(change)
  store.setState({ pool, report: undefined, refusal: undefined })
  try {
    const { inputs, time } = await engine.lab.run()
    const subject = subjectOf(run, inputs)
    const { visit } = subject
    const isOutdated = !!old.last && !jsonEqual(old.last.subject, subject)
    update({ subject, isOutdated, previous: isOutdated ? old.last?.report : old.previous })
    const [state, objects] = await Promise.all([
      engine.lab.state(),
      engine.lab.objects(['Pod', 'Node']),
    ])
    const past = { inputs, time }
    const shortcut = findShortcut(past, state, objects)
    const onChange = (report: Report) =>
      update({ report, ...(report.phase === 'fixes' && { last: { report, subject } }) })
    const dropped = droppedIn(run)
    const running = runReport(pool, { spec, past, shortcut, visit, dropped, onChange })
    pool.warmUp({ type: 'survey', spec, past: shortcut?.past ?? past, visit })
    const result = await running
    if (!('refusal' in result)) update({ report: result })
    else if (pool.isClosed) update({ refusal: 'The experiments were cancelled.' })
    else update({ refusal: [...dropped, result.refusal].join(' ') })
  } catch (error) {
    update({ refusal: `The experiments stopped: ${error}` })
  } finally {
    pool.close()
    update({ pool: undefined })
  }
}

function droppedIn(run: Run): readonly string[] {
  const errors = errorsIn(lastApplyOf(run.present).get()?.errors ?? '')
  return [...describeMissed(run.page.editor.leftOutFiles()), ...describeRefused(errors)]
}

function weakSpotsOf(report: Report | undefined): readonly string[] {
  const workloads = report?.weakSpots.map(({ workload }) => workload) ?? []
  return workloads.map(({ kind, namespace, name }) => `${kind} ${namespace}/${name}`)
}
