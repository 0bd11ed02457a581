import { useEffect, useState } from 'react'
import { Radio, RadioGroup } from 'react-aria-components/RadioGroup'
import { useSession } from '../../session/owners/contexts'
import { readRevisions, rollBack, type TemplateRevision } from '../workloads/rollout'
import { shownName, type Workload } from '../workloads/workload'
import { PromptDialog } from './prompt-dialog'

/**
 * Lists a workload's revisions and rolls back to one, like `kubectl rollout history` and `kubectl
 * rollout undo --to-revision`.
 */
export function RevisionsDialog({ workload }: { readonly workload: Workload }) {
  const session = useSession()
  const [revisions, setRevisions] = useState<readonly TemplateRevision[]>()
  const [selected, setSelected] = useState<number>()
  useEffect(() => {
    let isStale = false
    void readRevisions(session, workload).then((found) => {
      if (isStale) return
      setRevisions(found)
      setSelected(found[1]?.number)
    })
    return () => {
      isStale = true
    }
  }, [session, workload])
  const current = revisions?.[0]?.number
  return (
    <PromptDialog
      title={`Revisions of ${shownName(session, workload)}`}
      submitLabel={selected === undefined ? 'Roll back' : `Roll back to ${selected}`}
      disabled={selected === undefined || selected === current}
      onSubmit={() => void rollBack(session, workload, selected)}
    >
      {revisions?.length === 0 && <p className="text-sm text-muted">No revisions yet</p>}
      {!revisions && <p className="text-sm text-muted">Loading revisions…</p>}
      {revisions && revisions.length > 0 && (
        <RadioGroup
          aria-label="Revision"
          value={String(selected ?? current)}
          onChange={(value) => setSelected(Number(value))}
          className="max-h-72 space-y-1 overflow-auto"
        >
          {revisions.map((revision) => (
            <RevisionRow
              key={revision.number}
              revision={revision}
              isCurrent={revision.number === current}
              isPrevious={revision === revisions[1]}
            />
          ))}
        </RadioGroup>
      )}
      <p className="mt-3 text-[13px] text-muted">
        Rolling back creates a new revision from the old template and replaces the pods.
      </p>
    </PromptDialog>
  )
}

interface RevisionRowProps {
  readonly revision: TemplateRevision
  readonly isCurrent: boolean
  readonly isPrevious: boolean
}

function RevisionRow({ revision, isCurrent, isPrevious }: RevisionRowProps) {
  return (
    <Radio
      value={String(revision.number)}
      isDisabled={isCurrent}
      autoFocus={isPrevious}
      className={({ isSelected, isFocusVisible }) =>
        `flex items-baseline gap-3 rounded-lg border px-3 py-1.5 text-[13px] ${isSelected ? 'border-accent bg-accent-soft' : 'border-line'} ${isFocusVisible ? 'outline-2 outline-offset-1 outline-accent' : ''}`
      }
    >
      <b className="w-6 shrink-0 tabular-nums">{revision.number}</b>
      <span className="min-w-0 flex-1">
        <span className="block truncate font-mono text-xs">{revision.images.join(', ')}</span>
        {revision.cause && <span className="block truncate text-muted">{revision.cause}</span>}
      </span>
      <span className="shrink-0 text-muted">{isCurrent ? 'current' : ''}</span>
    </Radio>
  )
}
