import { Check, Wrench } from 'lucide-react'
import { useState } from 'react'
import { diffOf } from '#teaching/what-if/fixes/diff'
import type { ManifestChange, Report, WeakSpot } from '#teaching/what-if/report'
import { isSerious, spotText } from '#teaching/what-if/text/spot-text'
import { Button } from '../base/controls/button'
import { Unbroken } from '../base/controls/unbroken'
import { DiffView } from '../marks/diff/diff-view'
import { useRun } from '../session/owners/contexts'
import { acceptedStore, acceptFix, openChanges } from './accepted-fixes'
import { WatchButton } from './experiment-grid'

export function SpotCard({ spot, report }: { readonly spot: WeakSpot; readonly report: Report }) {
  const [showsDiff, setShowsDiff] = useState(false)
  const { title, effect, cause, fix, measured, advice } = spotText(spot, report)
  return (
    <li className="what-if-spot" data-testid="spot" data-tone={isSerious(spot) ? 'red' : 'amber'}>
      <span className="step-number what-if-number">{report.weakSpots.indexOf(spot) + 1}</span>
      <div>
        <h3 className="text-base font-semibold">{title}</h3>
        <p className="font-medium text-(--tone)">
          <Unbroken text={effect} />
        </p>
      </div>
      <WatchButton report={report} row={spot.evidence[0]} />
      <p className="text-muted">
        <Unbroken text={cause} />
      </p>
      {spot.fix ? (
        <div className="callout what-if-fix bg-accent-soft" data-testid="fix">
          <p className="min-w-52 flex-1">
            <b className="block">
              <Unbroken text={fix} />
            </b>
            <Unbroken text={measured} /> <span className="text-muted">{advice}</span>
          </p>
          <div className="flex gap-1 md:flex-col">
            <Button
              className="h-7"
              aria-expanded={showsDiff}
              onClick={() => setShowsDiff(!showsDiff)}
            >
              {showsDiff ? 'Hide diff' : 'Show diff'}
            </Button>
            <AcceptButton id={spot.key} changes={spot.fix.changes} label={fix} />
          </div>
          {showsDiff && (
            <div translate="no" className="w-full">
              <DiffView lines={diffOf(spot.fix.changes, spot.workload)} label={`Diff: ${fix}`} />
            </div>
          )}
          <AcceptProblem id={spot.key} />
        </div>
      ) : (
        report.phase === 'done' &&
        advice && <p className="callout what-if-fix bg-hover">No measured fix. {advice}</p>
      )}
    </li>
  )
}

interface AcceptProps {
  readonly id: string
  readonly changes: readonly ManifestChange[]
  /** Describes a single fix. Undefined for all fixes. */
  readonly label?: string | undefined
}

export function AcceptButton({ id, changes, label }: AcceptProps) {
  const run = useRun((run) => run)
  const isAccepted = acceptedStore.use((state) => openChanges(state, changes).length === 0)
  const verb = isAccepted ? 'Accepted' : 'Accept'
  return (
    <Button
      icon={isAccepted ? Check : Wrench}
      variant={label || isAccepted ? undefined : 'primary'}
      className={label && 'h-7'}
      aria-label={label && `${verb}: ${label}`}
      aria-disabled={isAccepted}
      onClick={() => isAccepted || acceptFix(run, id, changes)}
    >
      {label ? verb : `${verb} all fixes`}
    </Button>
  )
}

/** Shows what to change by hand, if the `AcceptButton` with this id couldn't edit a tab. */
export function AcceptProblem({ id }: { readonly id: string }) {
  const problem = acceptedStore.use((state) => state.problem)
  if (problem?.id !== id) return null
  return (
    <div role="alert" className="w-full">
      {problem.advice}
      <pre translate="no" className="mt-1 whitespace-pre-wrap font-mono text-xs">
        {problem.text}
      </pre>
    </div>
  )
}
