// Says where a teacher should look first on a page that doesn't simply work, and why.
import type { CheckedScript, CheckReport, CommandReport, Conclusion, PageReport } from './report'

interface PageSteps
  extends Pick<PageReport, 'file' | 'conclusion' | 'unread' | 'stuck' | 'unserved'> {
  readonly scripts: readonly CheckedScript[]
  readonly commands: readonly CommandReport[]
  readonly checks: readonly CheckReport[]
}

/** Continues “The command” and “The script”. */
function predicateOf({
  verdict,
  gaps,
  mayFollowFrom,
  lacks,
}: CommandReport | CheckedScript): string {
  if (mayFollowFrom && lacks) return `lacks ${lacks}, which ${mayFollowFrom} would have made`
  const [refused] = gaps.filter(({ handling }) => handling === 'refused')
  switch (verdict) {
    case 'failed':
      return 'failed'
    case 'not-tried':
      return `failed, but comes after ${mayFollowFrom}, which the check couldn't do`
    case 'needs-input':
      return "needs the student's input, so the check didn't run it"
    case 'needs-download':
      return "needs a download that the check didn't make"
    default:
      return refused
        ? `needs ${refused.name}, which Kubarium doesn't simulate`
        : "didn't run to its end"
  }
}

/** Returns the place, and then the reason. Undefined if the page works. */
export function reasonOf(page: PageSteps): string | undefined {
  const { file, conclusion, unread, stuck, unserved } = page
  if (conclusion.startsWith('works')) return undefined
  const counts = (step: { readonly conclusion: Conclusion }) => step.conclusion === conclusion
  const script = page.scripts.find(counts)
  if (script) return `${script.file}: The script ${predicateOf(script)}.`
  const inText = [
    ...page.commands
      .filter(counts)
      .map((one) => ({ line: one.line, text: `The command ${predicateOf(one)}.` })),
    ...(conclusion === 'look-at-it' ? [...unread, ...unserved] : []),
  ]
  const [first] = inText.sort((a, b) => a.line - b.line)
  if (first) return `${file}${first.line ? `:${first.line}` : ''}: ${first.text}`
  const check = page.checks.find(counts)
  if (check) return `${check.file}: The check of step ${check.step} ${checkPredicateOf(check)}.`
  return `${file}: ${stuck[0] ? `At its end, the cluster has a problem: ${stuck[0]}` : "A pod needs something that Kubarium doesn't simulate."}`
}

function checkPredicateOf({ after, mayFollowFrom, lacks }: CheckReport): string {
  if (mayFollowFrom && lacks) return `lacks ${lacks}, which ${mayFollowFrom} would have made`
  if (after === 'passed') return 'passes, although the step has no solution to play'
  return after === 'failed' ? "doesn't pass" : "needs something that Kubarium doesn't simulate"
}
