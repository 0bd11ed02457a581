import type { RestoreProblem, RestoreReport, RunOutcome } from '#engine/lab/runs/outcome'
import { formatCount } from '../base/words'
import { useSession } from '../session/owners/contexts'
import type { Page } from '../session/owners/page'
import { sessionStore } from '../session/owners/stores'
import { Offer } from '../session/view/offer'
import { notify } from '../session/view/ui-state'

const problemsStore = sessionStore<Pick<RestoreReport, 'problems'>>(() => ({ problems: [] }))

interface Restored {
  /** The engine's report on the restore. Undefined for a run that was replayed exactly. */
  readonly report: RestoreReport | undefined
  /**
   * The final state that was restored instead of the history. Undefined if the history was
   * replayed.
   */
  readonly skippedTo: RunOutcome | undefined
  readonly unopenedTabs: readonly { readonly name: string }[]
}

/**
 * Describes what is lost by skipping a run's history. Runs of format 1 record only the user's own
 * objects, so they lose more.
 */
function skippedHistory({ state }: RunOutcome): RestoreProblem {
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

/** Lists what could not be restored from a run. The message stays until the user hides it. */
export function RestoreProblems() {
  const session = useSession()
  const problems = problemsStore.use((state) => state.problems)
  if (problems.length === 0) return null
  const unsure = problems.filter(({ mayBeOld }) => mayBeOld).length
  const lost = problems.length - unsure
  const sentences = [
    lost > 0 &&
      `${formatCount(lost, 'thing')} couldn't be restored. The original run is unchanged.`,
    unsure > 0 &&
      `${formatCount(unsure, 'command')} failed here, and may have failed in the original run too.`,
  ]
  const content = (
    <ul className="my-1 list-disc pl-5" data-testid="restore-list">
      {problems.map(({ what, why, mayBeOld }) => (
        <li key={`${what} ${why}`}>
          <span className="font-mono">{what}</span>
          {mayBeOld && lost > 0 && ' (may have failed before)'}: {why}
        </li>
      ))}
    </ul>
  )
  return (
    <Offer
      id="restore-problems"
      rank="task"
      tone="warn"
      text={sentences.filter(Boolean).join(' ')}
      rows={{ count: problems.length, content }}
      onClose={() => problemsStore(session).setState({ problems: [] })}
    />
  )
}
