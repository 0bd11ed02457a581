import { useEffect, useState } from 'react'
import { downloadOwnFile } from '#hosts/worker/download/own-files'
import { routeDownload } from '#hosts/worker/download/route'
import { checkWorkshop } from '#teaching/workshops/check/check-workshop'
import { formatReport } from '#teaching/workshops/check/report-text'
import type { Workshop } from '#teaching/workshops/format/workshop'
import { Button } from '../../base/controls/button'
import { DialogFrame } from '../../base/controls/dialog-frame'
import { downloadText } from '../../base/sharing/download'
import { usePage } from '../../session/owners/contexts'

const noDownloads = {
  reason: 'denied',
  message: 'This check downloads nothing. A student is asked.',
} as const

/** Runs `kubarium workshop check` in a cluster of its own. Closing the dialog cancels it. */
export default function ReportDialog({
  workshop,
  onClose,
}: {
  readonly workshop: Workshop
  onClose(): void
}) {
  const page = usePage()
  const [progress, setProgress] = useState({ share: 0, title: '' })
  const [report, setReport] = useState<string>()
  useEffect(() => {
    const controller = new AbortController()
    const { signal } = controller
    checkWorkshop(workshop, {
      startCluster(spec, download) {
        signal.throwIfAborted()
        const engine = page.startEngine(spec, { speed: 0 })
        engine.serveDownloads?.(download)
        signal.addEventListener('abort', () => engine.close())
        return engine
      },
      async download(url) {
        const route = routeDownload(url, [])
        return (await downloadOwnFile(workshop, url)) ?? ('reason' in route ? route : noDownloads)
      },
      onProgress: (share, { title }) => setProgress({ share, title }),
    })
      .then(formatReport, (error) => `The check stopped. ${error.message}`)
      .then((text) => signal.aborted || setReport(text))
    return () => controller.abort()
  }, [workshop])
  return (
    <DialogFrame title="What a student will meet" wide ignoresOutsideClick onClose={onClose}>
      <div className="grid grid-cols-1 gap-3 text-sm">
        <p role="status" className="truncate text-muted">
          {report
            ? 'The check has ended. Your own cluster is unchanged.'
            : `Playing ${progress.title} in another cluster…`}
        </p>
        {report ? (
          <pre
            className="lesson-block lesson-listing max-h-[60vh] overflow-auto wrap-anywhere"
            // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
            tabIndex={0}
            data-testid="workshop-report"
          >
            {report}
          </pre>
        ) : (
          <progress className="w-full" value={progress.share} aria-label="Progress" />
        )}
        <Button
          className="h-9 justify-self-end px-4"
          onClick={
            report ? () => downloadText(`${workshop.name}.txt`, report, 'text/plain') : onClose
          }
        >
          {report ? 'Save report' : 'Cancel'}
        </Button>
      </div>
    </DialogFrame>
  )
}
