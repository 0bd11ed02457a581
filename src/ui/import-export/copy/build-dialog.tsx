import { useEffect, useState } from 'react'
import type { CopyProgress } from '#engine/import-export/copy/plan'
import { Button } from '../../base/controls/button'
import { DialogFrame } from '../../base/controls/dialog-frame'
import { usePage } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import { ErrorNote } from '../error-note'
import { Progress, type TransferProgress } from '../progress'
import { messageOf } from '../transfer-client'
import { buildCopy } from './build-copy'
import { type CopyBuildRequest, copyBuildStore } from './copy-state'
import { receiveCopy } from './handoff'

/** Each phase fills half of the progress bar. */
function progressOf({ phase, done, total }: CopyProgress): TransferProgress {
  const counts = `${done.toLocaleString('en-US')} of ${total.toLocaleString('en-US')}`
  const half = done / (total || 1) / 2
  return phase === 'creating'
    ? { label: `Creating objects: ${counts}`, fraction: half }
    : { label: `Starting workloads: ${counts}`, fraction: 0.5 + half }
}

const close = (page: Page) => copyBuildStore(page.shown).setState({ request: undefined })

/** Builds a copy and shows its progress. Closing the dialog cancels the copy. */
export default function BuildDialog({ request }: { readonly request: CopyBuildRequest }) {
  const page = usePage()
  const [progress, setProgress] = useState<TransferProgress>({ label: 'Reading…' })
  const [error, setError] = useState<string>()
  useEffect(() => {
    const closed = new AbortController()
    const build = async () => {
      const copy = 'plan' in request ? request : await receiveCopy(request.handoffId)
      setProgress({ label: 'Starting the nodes…' })
      await buildCopy(page, copy, {
        signal: closed.signal,
        onProgress: (next) => setProgress(progressOf(next)),
      })
    }
    build().catch((cause) => setError(`Couldn't build the copy because ${messageOf(cause)}.`))
    return () => closed.abort()
  }, [request])
  return (
    <DialogFrame title="Building the copy" ignoresOutsideClick onClose={() => close(page)}>
      <div className="grid gap-4 text-sm" data-testid="copy-build">
        {error ? <ErrorNote text={error} /> : <Progress {...progress} />}
        <Button className="justify-self-start" onClick={() => close(page)}>
          {error ? 'Close' : 'Cancel'}
        </Button>
      </div>
    </DialogFrame>
  )
}
