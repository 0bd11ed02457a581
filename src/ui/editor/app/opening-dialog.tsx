import { BookOpen, Files, Layers, ShipWheel } from 'lucide-react'
import { baseName } from '#engine/import-export/app/paths'
import { Button } from '../../base/controls/button'
import { DialogFrame } from '../../base/controls/dialog-frame'
import { formatCount } from '../../base/words'
import type { AppChoice, OpeningStatus } from './opening'

const KINDS = {
  manifests: { label: 'Manifests', Icon: Files },
  kustomization: { label: 'Kustomization', Icon: Layers },
  chart: { label: 'Helm chart', Icon: ShipWheel },
}

export default function OpeningDialog({ text, share, choice, cancel }: OpeningStatus) {
  return (
    <DialogFrame
      title={choice ? 'Choose what to open' : 'Opening files'}
      ignoresOutsideClick
      onClose={cancel}
    >
      <div className="grid grid-cols-1 gap-3 text-sm" data-testid="opening">
        {choice?.openInstructions && (
          <div className="flex flex-wrap items-center justify-between gap-2 rounded-lg bg-accent-soft p-3">
            Is this a course? Do its exercises beside its own cluster.
            <Button variant="primary" icon={BookOpen} onClick={choice.openInstructions}>
              Open instructions
            </Button>
          </div>
        )}
        <p role="status" className="wrap-anywhere text-muted">
          {choice ? describeChoice(choice) : text}
        </p>
        {choice ? (
          <Candidates {...choice} />
        ) : (
          <progress className="w-full" value={share ?? 0} aria-label="Progress" />
        )}
        <Button className="h-9 justify-self-end px-4" onClick={cancel}>
          Cancel
        </Button>
      </div>
    </DialogFrame>
  )
}

function describeChoice({ candidates, openInstructions }: AppChoice): string {
  if (candidates.length === 0) return 'These files have no manifests to open as an app.'
  if (openInstructions) return 'Or open the files as an app. Nothing is applied yet.'
  return 'These files can be applied in several ways. Nothing is applied yet.'
}

function Candidates({ root, candidates, choose }: AppChoice) {
  if (candidates.length === 0) return null
  return (
    <ul className="max-h-[55vh] divide-y divide-line overflow-y-auto rounded-lg border border-line">
      {candidates.map((candidate) => {
        const { label, Icon } = KINDS[candidate.kind]
        const path = candidate.path.slice(root.length + 1)
        return (
          <li key={`${candidate.kind} ${candidate.isShallow} ${path}`}>
            <button
              type="button"
              className="flex w-full items-center gap-3 px-3 py-2 text-left -outline-offset-2 hover:bg-hover"
              onClick={() => choose(candidate)}
              data-testid="candidate"
              data-path={path}
            >
              <Icon size={18} aria-hidden className="shrink-0 text-accent" />
              <span className="grid min-w-0">
                <span translate="no" className="font-medium wrap-anywhere">
                  {path || `${baseName(root)} (top folder)`}
                </span>{' '}
                <span className="text-xs text-muted">
                  {label}, {formatCount(candidate.files.length, 'file')}
                  {candidate.isShallow && ', without subfolders'}
                </span>
              </span>
            </button>
          </li>
        )
      })}
    </ul>
  )
}
