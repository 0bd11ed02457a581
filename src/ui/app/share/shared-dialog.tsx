import { useEffect, useState } from 'react'
import { formatBuild } from '#engine/lab/runs/build'
import type { RunFile } from '#engine/lab/runs/run-file'
import { describeSize } from '#engine/lab/spec/listed-nodes'
import { Button } from '../../base/controls/button'
import { DialogFrame } from '../../base/controls/dialog-frame'
import { clockText } from '../../base/time'
import { isRunLink } from '../../runs/link'
import { runStartFrom } from '../../runs/run-files'
import { parseRunLink } from '../../runs/run-link'
import { parseSharedPage } from '../../runs/shared-page'
import { usePage } from '../../session/owners/contexts'
import type { RunStart } from '../../session/runs/run-start'
import { ENGINE_VERSION } from '../../session/runs/tab-run'
import { recordedWorkerCount } from '../../session/runs/worker-count'
import { leaveWelcome } from '../../welcome/welcome-state'

type Shared = RunFile | 'damaged' | undefined

/**
 * Parses the run in the URL fragment, and removes the fragment so that a reload resumes the tab's
 * own run.
 */
function useSharedRun(): readonly [Shared, (shared: Shared) => void] {
  const page = usePage()
  const [shared, setShared] = useState<Shared>()
  useEffect(() => {
    const readFragment = async () => {
      const { hash, pathname, search } = location
      if (!isRunLink(hash)) return
      history.replaceState(history.state, '', pathname + search)
      leaveWelcome(page)
      const parsed = await parseRunLink(hash)
      setShared(parsed.ok ? parsed.run : 'damaged')
    }
    readFragment()
    addEventListener('hashchange', readFragment)
    return () => removeEventListener('hashchange', readFragment)
  }, [])
  return [shared, setShared]
}

/** Previews a shared link, and asks the user before opening it. */
export function SharedDialog({ onSwitchRun }: { onSwitchRun(next: RunStart): void }) {
  const [shared, setShared] = useSharedRun()
  if (shared === undefined) return null
  const close = () => setShared(undefined)
  if (shared === 'damaged') {
    return (
      <DialogFrame title="This link doesn't work" onClose={close}>
        <p className="text-sm text-muted" data-testid="shared">
          It's incomplete, or a later version of Kubarium made it. Ask for it again.
        </p>
      </DialogFrame>
    )
  }
  const { note, isExercise, workers = recordedWorkerCount(shared) } = parseSharedPage(shared)
  const open = async () => {
    const next = await runStartFrom(shared)
    close()
    onSwitchRun(next)
  }
  const { spec, time } = shared
  return (
    <DialogFrame title="Open the shared cluster?" onClose={close}>
      <div className="grid gap-4 text-sm" data-testid="shared">
        {note && (
          <p className="max-h-60 overflow-auto rounded-lg bg-accent-soft p-3 text-base text-accent">
            {note}
          </p>
        )}
        <p className="text-muted">
          {describeSize({ ...spec, workers })}, after {clockText(time, 0)}. Your own cluster and
          manifests are kept.
        </p>
        {isExercise && (
          <p className="text-muted">
            This is an exercise. It opens paused, with explanations hidden.
          </p>
        )}
        {shared.engine !== ENGINE_VERSION && (
          <p className="text-muted">
            Another version of Kubarium made this link: {formatBuild(shared)}. Pods may get other
            names and nodes. Anything that can't be restored will be listed.
          </p>
        )}
        <div className="flex gap-2">
          <Button variant="primary" onClick={open}>
            Open
          </Button>
          <Button onClick={close}>Cancel</Button>
        </div>
      </div>
    </DialogFrame>
  )
}
