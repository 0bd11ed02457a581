import { FolderOpen, Save } from 'lucide-react'
import { useRef, useState } from 'react'
import { Button } from '../base/controls/button'
import { type Deletion, ignoreSecondClick } from '../base/controls/delete-button'
import { DialogFrame } from '../base/controls/dialog-frame'
import { usePage, useSession } from '../session/owners/contexts'
import { persistenceStatusStore } from '../session/runs/persist-run'
import type { RunStart } from '../session/runs/run-start'
import { type ListedRun, setRunName } from '../session/runs/storage'
import { claimStoredRun, deleteRunIfUnlocked } from '../session/runs/tab-run'
import { openDialog } from '../session/view/ui-state'
import { readRunFile, saveRun } from './run-files'
import { RunRow } from './run-row'
import { useStoredRuns } from './use-stored-runs'

interface Props {
  /** The ID of the run that is open in this tab. */
  readonly current: string | undefined
  onSwitchRun(next: RunStart): void
}

const UNREADABLE = "This browser can't read the run. Reload the page, then try again."

/**
 * The Runs dialog: lists the runs stored in this browser, saves the current run to a file, and
 * opens run files.
 */
export function RunsDialog({ current, onSwitchRun }: Props) {
  const page = usePage()
  const session = useSession()
  const picker = useRef<HTMLInputElement>(null)
  const { runs, lockedIds, refresh } = useStoredRuns()
  const isStored = persistenceStatusStore.use(({ failure }) => failure === undefined)
  const [error, setError] = useState<string>()
  /** Whether the browser granted persistent storage. Undefined until the page has requested it. */
  const [isPersistent, setPersistent] = useState<boolean>()
  /** The ID of the run whose deletion waits for confirmation. */
  const [deletingId, setDeletingId] = useState<string>()
  const summary = useRef<HTMLParagraphElement>(null)
  const close = () => openDialog(page, undefined)
  const openRun = (next: RunStart | string | undefined) => {
    if (next === undefined) setError('Another tab is using this run, or has deleted it.')
    else if (typeof next === 'string') setError(next)
    else onSwitchRun(next)
  }
  const currentRun = runs.find(({ id }) => id === current)
  const others = runs.filter((run) => run !== currentRun)
  const rename = (run: ListedRun) => (name: string) => {
    // Without `persist`, the browser may evict the page's data. Over plain HTTP,
    // `navigator.storage` is undefined.
    if (name !== '') navigator.storage?.persist?.().then(setPersistent, () => {})
    return setRunName(run.id, name).then(refresh)
  }
  const deletionOf = (run: ListedRun): Deletion => ({
    isConfirming: run.id === deletingId,
    onConfirming: (isConfirming) => setDeletingId(isConfirming ? run.id : undefined),
    onDelete() {
      // The pressed button goes with its row.
      summary.current?.focus({ preventScroll: true })
      void deleteRunIfUnlocked(run).then(refresh)
    },
  })
  return (
    <DialogFrame title="Runs" onClose={close}>
      <div
        className="grid grid-cols-[minmax(0,1fr)] gap-4 text-sm"
        onClickCapture={ignoreSecondClick}
        data-testid="runs"
      >
        <p ref={summary} tabIndex={-1} className="text-muted outline-none">
          {isStored
            ? 'This browser keeps your cluster, so reloading the page brings it back.'
            : "This browser can't store your cluster, so reloading the page may lose it."}{' '}
          A saved run has everything that happened, and opens in later versions too.
        </p>
        {currentRun && (
          <section aria-label="This run">
            <h3 className="mb-1 font-semibold">This run</h3>
            <ul>
              <RunRow run={currentRun} onName={rename(currentRun)} />
            </ul>
          </section>
        )}
        {isPersistent === false && (
          <p role="status" className="text-muted" data-testid="not-persistent">
            This browser may delete runs when space is low, or after a week without a visit. Save a
            file too.
          </p>
        )}
        <div className="flex flex-wrap justify-end gap-2">
          <Button onClick={() => picker.current?.click()}>
            <FolderOpen size={15} aria-hidden /> Open a saved run…
          </Button>
          <Button variant="primary" onClick={() => saveRun(session)}>
            <Save size={15} aria-hidden /> Save this run…
          </Button>
          <input
            ref={picker}
            type="file"
            accept=".json"
            hidden
            data-testid="run-file"
            onChange={({ target }) => {
              const [file] = target.files ?? []
              if (file) readRunFile(file).then(openRun)
              target.value = ''
            }}
          />
        </div>
        {error && (
          <p role="alert" className="text-red">
            {error}
          </p>
        )}
        {others.length > 0 && (
          <section aria-label="Earlier runs">
            <h3 className="mb-1 font-semibold">Earlier runs</h3>
            <ul className="grid grid-cols-[minmax(0,1fr)] gap-1">
              {others.map((run) => {
                const isLocked = lockedIds.has(run.id)
                return (
                  <RunRow
                    key={run.id}
                    run={run}
                    note={isLocked ? 'Open in another tab' : undefined}
                    onName={rename(run)}
                    onOpen={
                      isLocked
                        ? undefined
                        : () => claimStoredRun(run.id).then(openRun, () => openRun(UNREADABLE))
                    }
                    deletion={isLocked ? undefined : deletionOf(run)}
                  />
                )
              })}
            </ul>
            <p className="mt-2 text-[13px] text-muted">
              Kubarium keeps all runs with a name, the latest of each course, and the latest 12 of
              the others.
            </p>
          </section>
        )}
      </div>
    </DialogFrame>
  )
}
