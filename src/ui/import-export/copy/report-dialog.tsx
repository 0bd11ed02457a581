import { Check, Download, TriangleAlert } from 'lucide-react'
import { useState } from 'react'
import type { ReplicaComparison } from '#engine/import-export/copy/plan'
import { Button } from '../../base/controls/button'
import { DialogFrame } from '../../base/controls/dialog-frame'
import { downloadText } from '../../base/sharing/download'
import { usePage, useRun } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import { openDialog } from '../../session/view/ui-state'
import { NextSteps } from './next-steps'
import { ReportSections } from './report-sections'
import { replicaCells, replicaSummary, reportMarkdown } from './report-text'

/** How many workloads are shown until the user asks for the rest. */
const SHOWN_WORKLOADS_MAX = 5

const close = (page: Page) => openDialog(page, undefined)

/** The report on the copy that this run began as, and what to try with it. */
export default function ReportDialog() {
  const page = usePage()
  const copy = useRun((run) => run.start.copy)
  if (!copy) return null
  const isSame = copy.replicas.every((workload) => workload.isSame)
  const Icon = isSame ? Check : TriangleAlert
  return (
    <DialogFrame title="Copy report" wide onClose={() => close(page)}>
      <div className="grid gap-4 text-sm" data-testid="copy-report" data-same={isSame}>
        <div
          className={`flex gap-2.5 rounded-lg p-3 ${isSame ? 'bg-green-soft' : 'bg-amber-soft'}`}
        >
          <Icon size={15} aria-hidden className="mt-0.5 shrink-0" />
          <p className="wrap-anywhere">
            This run began as a copy of <strong>{copy.source}</strong>.{' '}
            {replicaSummary(copy.replicas)}
          </p>
        </div>
        <section
          aria-label="Report"
          // biome-ignore lint/a11y/noNoninteractiveTabindex: a long report must scroll by keyboard
          tabIndex={0}
          className="fit-dialog grid content-start gap-3 overflow-auto rounded-lg border border-line bg-stage p-3"
        >
          {copy.replicas.length > 0 && <ReplicaTable replicas={copy.replicas} />}
          <ReportSections report={copy.report} />
        </section>
        <div className="flex flex-wrap items-end gap-x-5 gap-y-2">
          <NextSteps onStart={() => close(page)} />
          <Button
            className="ml-auto"
            onClick={() => downloadText('copy-report.md', reportMarkdown(copy), 'text/markdown')}
          >
            <Download size={15} aria-hidden /> Save report
          </Button>
        </div>
      </div>
    </DialogFrame>
  )
}

function ReplicaTable({ replicas }: { readonly replicas: readonly ReplicaComparison[] }) {
  const [isExpanded, setExpanded] = useState(false)
  const shown = isExpanded ? replicas : replicas.slice(0, SHOWN_WORKLOADS_MAX)
  const hidden = replicas.length - SHOWN_WORKLOADS_MAX
  return (
    <section data-testid="copy-replicas">
      <table className="data-table">
        <thead>
          <tr>
            <th>Ready replicas</th>
            <th className="w-20">Real</th>
            <th className="w-28">Copy</th>
          </tr>
        </thead>
        <tbody>
          {shown.map((workload) => {
            const [name, real, copy] = replicaCells(workload)
            return (
              <tr key={name}>
                <td className="font-mono text-xs wrap-anywhere">{name}</td>
                <td>{real}</td>
                <td>
                  {copy} {!workload.isSame && <strong className="text-amber">differs</strong>}
                </td>
              </tr>
            )
          })}
        </tbody>
      </table>
      {hidden > 0 && (
        <button
          type="button"
          className="link text-[13px]"
          aria-expanded={isExpanded}
          onClick={() => setExpanded(!isExpanded)}
        >
          {isExpanded ? 'Hide' : `Show ${hidden} more`}
        </button>
      )}
    </section>
  )
}
