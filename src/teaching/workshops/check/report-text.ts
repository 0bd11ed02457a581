// The report as text: a conclusion for each page, and then the lines behind each conclusion.
import { describeGap } from '#engine/lab/inspections/gaps'
import {
  type CheckedStep,
  type Conclusion,
  type PageReport,
  verdicts,
  type WorkshopReport,
} from './report'

const conclusionWords: { readonly [conclusion in Conclusion]: string } = {
  works: 'Works',
  'works-with-differences': 'Works, with differences',
  'look-at-it': 'Look at it',
  'cannot-be-finished': "Can't be finished here",
}

const lookAtItNote =
  '"Look at it" means that the check couldn\'t show that the page works. A failure may be intended, need a step from the prose, or be a mistake of the course or of Kubarium.'

/** Returns a head with indented details, like a compiler's error. */
const entry = (head: string, ...details: (string | undefined)[]): string =>
  [head, ...details.flatMap((text) => text?.match(/.+/g) ?? [])].join('\n    ')

export function formatReport(report: WorkshopReport): string {
  const { title, preset, pages, commands, standIns, warnings, note } = report
  const counts = verdicts
    .map((verdict) => `${commands.filter((one) => one.verdict === verdict).length} ${verdict}`)
    .filter((text) => !text.startsWith('0 '))
  const width = Math.max(...pages.map(({ conclusion }) => conclusionWords[conclusion].length))
  const sections = [
    [
      `${title}, on the preset ${preset}`,
      ...pages.map(
        ({ conclusion, file, title }) =>
          `  ${conclusionWords[conclusion].padEnd(width)}  ${file || title}`,
      ),
    ],
    [`Commands: ${counts.join(', ') || 'none found'}`, ...warnings],
    ...pages.map((page, index) => formatPage(report, page, index)),
    standIns.length > 0
      ? [entry('These images run as stand-ins, without their own programs:', ...standIns)]
      : [],
    [note, ...(pages.some((page) => page.conclusion === 'look-at-it') ? [lookAtItNote] : [])],
  ]
  return sections.flatMap((lines) => lines.join('\n') || []).join('\n\n')
}

/** Returns no lines if the page has nothing to remark. */
function formatPage(
  { commands, scripts, checks }: WorkshopReport,
  page: PageReport,
  index: number,
): string[] {
  const { file, gaps, saved, unread, stuck, unserved, reason } = page
  const inOrder: (readonly [line: number, text: string])[] = [
    ...[...unread, ...unserved].map(
      ({ line, text }) => [line, line ? `${file}:${line}: ${text}` : text] as const,
    ),
    ...saved.map(({ line, name, isApplied }) => {
      const applied = isApplied ? ', and applied it, although no command does' : ''
      return [line, `${file}:${line}: The check saved this block as ${name}${applied}.`] as const
    }),
    ...commands
      .filter((one) => one.page === index && (one.verdict !== 'ok' || one.gaps.length > 0))
      .map((one) => {
        const head = `${file}:${one.line}: ${one.verdict}: ${one.command.replace(/\n.*/s, ' …')}`
        return [one.line, formatStep(head, one)] as const
      }),
  ]
  const lines = [
    ...scripts
      .filter((one) => one.page === index && (one.detail || one.gaps.length > 0))
      .map((one) => formatStep(`${one.file}: ${one.verdict}`, one)),
    ...inOrder.sort(([a], [b]) => a - b).map(([, text]) => text),
    ...checks
      .filter((one) => one.page === index)
      .map((one) => {
        const { step, before, after } = one
        return formatStep(
          `Check of step ${step}: ${before} before its commands, ${after} after them`,
          one,
        )
      }),
    ...(stuck.length > 0 ? [entry("Stuck at the page's end:", ...stuck)] : []),
    ...(gaps.length > 0 ? [entry('In the cluster meanwhile:', ...gaps.map(describeGap))] : []),
  ]
  return lines.length > 0
    ? [
        `== ${file || page.title}: ${conclusionWords[page.conclusion]}`,
        ...(reason ? [`First look at ${reason}`] : []),
        ...lines,
      ]
    : []
}

type Step = CheckedStep & { readonly detail?: string | undefined }

function formatStep(
  head: string,
  { detail, gaps, mayFollowFrom, lacks, conclusion }: Step,
): string {
  return entry(
    conclusion === 'cannot-be-finished' ? `${head}  (stops the page)` : head,
    gaps.some(({ notice }) => notice === detail) ? undefined : detail,
    lacks && `It lacks ${lacks}, which ${mayFollowFrom} would have made.`,
    !lacks && mayFollowFrom
      ? `It comes after ${mayFollowFrom}, which the check couldn't do. That may or may not be the reason.`
      : undefined,
    ...gaps.map(describeGap),
  )
}
