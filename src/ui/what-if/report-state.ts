// Runs the report for the user's cluster, and keeps it until the next one.
import { startTrialWorker } from '../../hosts/engine/trial-worker'
import { Pool } from '../../what-if/pool'
import type { Report } from '../../what-if/report'
import { runReport } from '../../what-if/run-report'
import { changesCluster, findShortcut } from '../../what-if/shortcut'
import { shownStream } from '../commands/visitors'
import type { Run } from '../session/owners/run'
import { runStore } from '../session/owners/stores'
import { whatIfStore } from '../session/work/what-if'

interface ReportState {
  /** Undefined until the app has been surveyed, and after a refusal. */
  readonly report?: Report | undefined
  /** Why there is no report. */
  readonly refusal?: string | undefined
  /** The report from before the user's latest change of the cluster. */
  readonly previous?: Report | undefined
  /** Undefined unless experiments are running. */
  readonly pool?: Pool | undefined
  /** How many inputs had changed the cluster when the report began. */
  readonly changeCount?: number
  /** The latest report whose experiments have ended, with its `changeCount`. */
  readonly last?: { readonly report: Report; readonly changeCount: number }
}

export const reportStore = runStore<ReportState>(
  () => ({}),
  (store, run) => {
    run.onClose(() => store.getState().pool?.close())
    store.subscribe(({ report }) => whatIfStore(run).setState({ weakSpots: weakSpotsOf(report) }))
  },
)

/** More workers would need too much of a laptop's or a phone's memory. */
const WORKERS_MAX = 4

/** Starts a new report, unless the cluster hasn't been changed since the last one. */
export async function refreshReport(run: Run): Promise<void> {
  const { pool, report } = reportStore(run).getState()
  if (pool && !report) return
  // A crash of the engine is reported by its `onFailure`.
  const past = await run.present.engine.lab.run().catch(() => undefined)
  const { changeCount, refusal } = reportStore(run).getState()
  if (refusal || past?.inputs.filter(changesCluster).length !== changeCount) await startReport(run)
}

export async function startReport(run: Run): Promise<void> {
  const store = reportStore(run)
  const session = run.present
  const { spec, engine } = session
  const old = store.getState()
  old.pool?.close()
  // One core is left to the page, unless there are only two.
  const coreCount = Math.max(2, navigator.hardwareConcurrency - 1)
  const pool = new Pool(startTrialWorker, Math.min(WORKERS_MAX, coreCount))
  const update = (change: ReportState) => store.getState().pool === pool && store.setState(change)
  store.setState({ pool, report: undefined, refusal: undefined })
  try {
    const { inputs, time } = await engine.lab.run()
    const [state, objects] = await Promise.all([
      engine.lab.state(),
      engine.lab.objects(['Pod', 'Node']),
    ])
    const changeCount = inputs.filter(changesCluster).length
    const isChanged = old.last && old.last.changeCount !== changeCount
    update({ changeCount, previous: isChanged ? old.last.report : old.previous })
    const chosen = shownStream(session)
    const visit = chosen && { from: chosen.from, url: chosen.url, otherUrls: chosen.otherUrls }
    const past = { inputs, time }
    const shortcut = findShortcut(past, state, objects)
    const onChange = (report: Report) =>
      update({ report, ...(report.phase === 'fixes' && { last: { report, changeCount } }) })
    const running = runReport(pool, { spec, past, shortcut, visit, onChange })
    pool.warmUp({ type: 'survey', spec, past: shortcut?.past ?? past, visit })
    const result = await running
    if (!('refusal' in result)) update({ report: result })
    else update({ refusal: pool.isClosed ? 'The experiments were cancelled.' : result.refusal })
  } catch (error) {
    update({ refusal: `The experiments stopped: ${error}` })
  } finally {
    pool.close()
    update({ pool: undefined })
  }
}

function weakSpotsOf(report: Report | undefined): readonly string[] {
  const culprits = report?.rows.flatMap(({ outcome }) => outcome?.culprits ?? []) ?? []
  return culprits.flatMap(({ workload, symptom }) =>
    symptom === 'no pod' ? graphIdOf(workload) : [],
  )
}

/** Converts `default/Deployment/web` to `Deployment default/web`. */
export const graphIdOf = (workload: string): string => workload.replace(/^(.*?)\/(.*?)\//, '$2 $1/')
