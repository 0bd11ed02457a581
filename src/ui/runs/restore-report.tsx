import { TriangleAlert, X } from 'lucide-react'
import type { Outcome, RestoreProblem, RestoreReport } from '../../lab/runs/outcome'
import { IconButton } from '../base/icon-button'
import { formatCount } from '../base/words'
import { useSession } from '../session/owners/contexts'
import type { Page } from '../session/owners/page'
import { sessionStore } from '../session/owners/stores'
import { notify } from '../session/view/ui-state'

const problemsStore = sessionStore<Pick<RestoreReport, 'problems'>>(() => ({ problems: [] }))

interface Restored {
  /** The engine's report on the restore. Undefined for a run that was replayed exactly. */
  readonly report: RestoreReport | undefined
  /**
   * The final state that was restored instead of the history. Undefined if the history was
   * replayed.
   */
  readonly skippedTo: Outcome | undefined
  readonly unopenedTabs: readonly { readonly name: string }[]
}

/**
 * Describes what is lost by skipping a run's history. Runs of format 1 record only the user's own
 * objects, so they lose more.
 */
function skippedHistory({ state }: Outcome): RestoreProblem {
  const why = state
    ? 'earlier revisions, events, and changes inside containers and machines were skipped'
    : 'faults, files, earlier revisions, and changes to nodes, containers and system objects were skipped'
  return { what: 'History', why }
}

export function showRestoreReport(page: Page, { report, skippedTo, unopenedTabs }: Restored): void {
  const why = 'too many tabs are open. Close some, then open the run again'
  const problems = [
    ...(report && skippedTo ? [skippedHistory(skippedTo)] : []),
    ...unopenedTabs.map(({ name }) => ({ what: `Tab ${name}`, why })),
    ...(report?.problems ?? []),
  ]
  if (problems.length > 0) problemsStore(page.shown).setState({ problems })
  if (!report) return
  const text = skippedTo
    ? 'Restored this run without its history'
    : 'Replayed this run from another version of Kubarium'
  notify(page, text)
}

/** A banner that lists what could not be restored from a run. It stays until the user hides it. */
export function RestoreProblems() {
  const session = useSession()
  const problems = problemsStore.use((state) => state.problems)
  if (problems.length === 0) return null
  const lost = problems.filter(({ mayBeOld }) => !mayBeOld)
  const unsure = problems.filter(({ mayBeOld }) => mayBeOld)
  return (
    <section
      aria-label="Problems while restoring"
      data-testid="restore-problems"
      className="enlarged flex shrink-0 items-start gap-2.5 border-b border-line bg-amber-soft px-3 py-1.5 text-sm text-amber"
    >
      <TriangleAlert size={16} aria-hidden className="mt-1.5 shrink-0" />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a long list must scroll by keyboard */}
      <div tabIndex={0} role="status" className="max-h-32 min-w-0 flex-1 overflow-auto py-1">
        <ProblemList
          title={`${formatCount(lost.length, 'thing')} couldn't be restored. The original run is unchanged.`}
          problems={lost}
        />
        <ProblemList
          title={`${formatCount(unsure.length, 'command')} failed here, and may have failed in the original run too.`}
          problems={unsure}
        />
      </div>
      <IconButton
        icon={X}
        label="Hide problems"
        onClick={() => problemsStore(session).setState({ problems: [] })}
      />
    </section>
  )
}

interface ListProps {
  readonly title: string
  readonly problems: readonly RestoreProblem[]
}

function ProblemList({ title, problems }: ListProps) {
  if (problems.length === 0) return null
  return (
    <>
      <p className="font-semibold">{title}</p>
      <ul className="mb-1 list-disc pl-5 wrap-anywhere last:mb-0">
        {problems.map(({ what, why }) => (
          <li key={`${what} ${why}`}>
            <span className="font-mono text-[13px]">{what}</span>: {why}
          </li>
        ))}
      </ul>
    </>
  )
}
