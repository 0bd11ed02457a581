// Writes measured fixes into the user's manifests, and runs the report again after the next Apply.
import { editsOf, targetOf } from '#teaching/what-if/fixes/changes'
import type { ManifestChange } from '#teaching/what-if/report'
import type { ManifestEdit } from '../session/owners/features'
import type { Run } from '../session/owners/run'
import { runStore } from '../session/owners/stores'
import { openDialog } from '../session/view/ui-state'
import { appliesStore } from '../session/work/last-apply'
import { offersWhatIf } from '../session/work/what-if'
import { reportStore, startReport } from './report-state'

interface AcceptedState {
  /** The edits since the last Apply, oldest first. */
  readonly edits: readonly (ManifestEdit & { readonly changes: readonly ManifestChange[] })[]
  /** Why the last fix wasn't written, with the text to add by hand. */
  readonly problem?:
    | { readonly id: string; readonly advice: string; readonly text: string }
    | undefined
}

export const acceptedStore = runStore<AcceptedState>(
  () => ({ edits: [] }),
  (store, run) => {
    appliesStore(run).subscribe(() => {
      if (store.getState().edits.length === 0 || run.isRewind) return
      store.setState({ edits: [], problem: undefined })
      if (!offersWhatIf(run.present)) return
      void startReport(run)
      openDialog(run.page, 'what-if')
    })
    reportStore(run).subscribe(({ report }) => report || store.setState({ problem: undefined }))
  },
)

/** Returns the changes that no accepted fix has made yet. */
export function openChanges(
  { edits }: AcceptedState,
  changes: readonly ManifestChange[],
): readonly ManifestChange[] {
  const made = edits.flatMap((edit) => edit.changes)
  return changes.filter(
    ({ workload, kind }) => !made.some((one) => one.workload === workload && one.kind === kind),
  )
}

export async function acceptFix(
  run: Run,
  id: string,
  all: readonly ManifestChange[],
): Promise<void> {
  const store = acceptedStore(run)
  const changes = openChanges(store.getState(), all)
  const { workloads = [] } = reportStore(run).getState().report ?? {}
  const result = await run.page.editor.editObjects(
    changes.flatMap((change) => {
      const workload = workloads.find((one) => one.id === change.workload)
      if (!workload) return []
      const live = targetOf(change, workload).object
      const target = `${live.kind} ${workload.namespace}/${live.metadata.name}`
      return { id: target, live, edit: (object) => editsOf(change, object) }
    }),
  )
  if (!result) return
  if ('advice' in result) store.setState({ problem: { id, ...result } })
  else
    store.setState(({ edits }) => ({
      edits: [...edits, { ...result, changes }],
      problem: undefined,
    }))
}

export async function undoLastFix(run: Run): Promise<void> {
  const store = acceptedStore(run)
  const last = store.getState().edits.at(-1)
  if (await last?.undo())
    store.setState(({ edits }) => ({ edits: edits.filter((one) => one !== last) }))
}
