// Decides a typed line's verdict, and its part in the page's conclusion, from its exit code and its gaps.
import type { GapEntry } from '#engine/sim/gap-record'
import type { Gap } from '#engine/std/gap'
import { unquotedText } from '../format/shell-text'
import { excerptOf, plainOutput } from '../play/lines'
import type { ScriptResult } from '../play/scripts'
import type { Conclusion, Judgment } from './report'
import type { TypedOutcome } from './terminal'

/** A gap that was foreseen, and so not recorded, has no place. */
export type ReachedGap = Gap & Partial<Pick<GapEntry, 'pod' | 'image'>>

export interface WorkshopFinding extends Judgment {
  readonly gaps: readonly ReachedGap[]
  readonly conclusion: Conclusion
  /** The end of its output, if it exited with an error. */
  readonly errorOutput?: string | undefined
  /** The action under which the record has what it leads to later. */
  readonly action?: number | undefined
}

export interface JudgeOptions {
  /** The command as it was typed. Undefined for a script. */
  readonly command?: string | undefined
  /** The URLs that the check wasn't allowed or able to download, although a student's page may be. */
  readonly skippedUrls: ReadonlySet<string>
}

/** Pages offer these for other computers. If what they install is missing, its own call is refused. */
const otherInstaller = /^(brew|choco|scoop|snap|winget)$/

/** A refusal of something that a later step may need. */
export const isObstacle = ({ handling, name, isDisplayOnly }: Gap): boolean =>
  handling === 'refused' && !isDisplayOnly && !otherInstaller.test(name)

export function judge(
  outcome: TypedOutcome,
  { command, skippedUrls }: JudgeOptions,
): WorkshopFinding {
  const { code, output, gaps, action, opensEditor, question } = outcome
  const answer = code === 1 && command ? describeAnswer(command, plainOutput(output)) : undefined
  const hasFailed = code !== undefined && code !== 0 && !answer
  const finding = (verdict: Judgment['verdict'], detail?: string, conclusion?: Conclusion) => ({
    verdict,
    detail,
    gaps,
    action,
    conclusion: conclusion ?? (gaps.length > 0 ? 'works-with-differences' : 'works'),
    errorOutput: hasFailed ? plainOutput(output) : undefined,
  })
  if (opensEditor) return finding('needs-input', 'It opens an editor.', 'look-at-it')
  const download = gaps.find(({ kind, name }) => kind === 'download' && skippedUrls.has(name))
  const refusals = gaps.filter((gap) => gap.handling === 'refused' && !skippedUrls.has(gap.name))
  // A script may go on after a harmless refusal, and fail for another reason.
  const decisive = refusals.filter((gap) =>
    command ? hasFailed || !isTolerated(command, gap) : hasFailed && endsWith(output, gap),
  )
  const obstacle = decisive.findLast(isObstacle)
  // A refusal stops a page only if a later step fails without it, which the ledger finds.
  if (obstacle) return finding('not-simulated', obstacle.notice, 'look-at-it')
  // What a script does after a lost download or package is unknown, even if it exits with 0.
  const unknown = !command && gaps.some(isLostInstallation) ? 'look-at-it' : undefined
  if (download) return finding('needs-download', download.notice, 'look-at-it')
  if (hasFailed && decisive.length === 0)
    return finding('failed', excerptOf(output) || `It exited with ${code}.`, 'look-at-it')
  const missing = refusals[0] ?? gaps.find(isIgnoredArgument)
  if (missing) return finding('not-simulated', missing.notice, unknown)
  if (question) return finding('needs-input', `It asks "${question}"`, 'look-at-it')
  return finding('ok', code === undefined ? 'It keeps running.' : answer)
}

const isLostInstallation = ({ handling, kind }: Gap): boolean =>
  handling === 'refused' && (kind === 'download' || kind === 'package')

const isIgnoredArgument = ({ handling, kind, pod }: GapEntry): boolean =>
  handling === 'ignored' && (kind === 'option' || kind === 'operand') && pod === undefined

/** Whether a command that succeeded has done its job despite a refusal. A pipe only hides a failure. */
const isTolerated = (command: string, { pod }: GapEntry): boolean =>
  pod !== undefined || /\|\||^if /.test(unquotedText(command))

/** Whether a failed script's last words are about the gap, or there are none. */
function endsWith(output: string, { name, notice }: Gap): boolean {
  const end = excerptOf(output)
  return end === '' || end.includes(name) || end.includes(notice.split('\n')[0]!.slice(0, 60))
}

/** Programs whose exit code 1 is an answer, unless they print an error. */
const answers: readonly (readonly [call: RegExp, output: RegExp, detail: string])[] = [
  // kubectl auth can-i delete nodes
  [/\bauth can-i\b/, /^no\b/m, 'It answered no.'],
  // kubectl get pods | grep -c web
  [/(^|\s)[ef]?grep\s/, /^(0\s*)?(command terminated with exit code 1\s*)?$/, 'It found no match.'],
  // kubectl diff -f web.yaml
  [/(^|\s)(diff|cmp)\s/, /^(?![\s\S]*^error)/im, 'It found differences.'],
]

/** The exit code of a program whose reader has stopped reading. */
const brokenPipe = 141

/** Returns the exit code of a pipe's first stage that failed. Undefined if none did, or one only said no. */
export function failedStage(command: string, codes: readonly number[]): number | undefined {
  const stages = unquotedText(command)
    .split(/(?<!\|)\|(?!\|)/)
    .slice(-codes.length)
  const saysNo = (stage = '') => answers.some(([call]) => call.test(stage))
  return codes.find(
    (code, at) => code !== 0 && code !== brokenPipe && !(code === 1 && saysNo(stages[at])),
  )
}

/** Undefined unless the last program of a command has exited with 1 to say no. */
function describeAnswer(command: string, output: string): string | undefined {
  const last =
    unquotedText(command)
      .trim()
      .split(/[|;\n]|&&/)
      .at(-1) ?? ''
  return answers.find(([call, text]) => call.test(last) && text.test(output.trim()))?.[2]
}

interface CheckContext {
  readonly hasSolution: boolean
  /** The place of an earlier step that the check couldn't solve. Undefined if there is none. */
  readonly unsolved: string | undefined
  /** The images that run as stand-ins. Empty unless the script reads logs. */
  readonly standIns: readonly string[]
}

/** Judges a step's check by its result after the step's commands. */
export function judgeCheck(
  result: ScriptResult,
  { hasSolution, unsolved, standIns }: CheckContext,
): WorkshopFinding {
  const { verdict, detail, outcome } = result
  const { gaps = [], code = 0, output = '', action } = outcome ?? {}
  const conclusion = gaps.length > 0 ? 'works-with-differences' : 'works'
  if (verdict === 'passed' && !hasSolution) {
    const detail = unsolved
      ? `The check can't judge this step, because it couldn't solve ${unsolved}.`
      : 'The step has no solution to play, and its check passes without any work.'
    return { verdict: 'ok', detail, gaps, action, conclusion: 'look-at-it' }
  }
  if (verdict === 'passed') return { verdict: 'ok', gaps, action, conclusion }
  if (verdict === 'not-simulated')
    return { verdict, detail, gaps, action, conclusion: code === 0 ? conclusion : 'look-at-it' }
  const advice = 'The step has no solution to play, so solve it and press Check yourself.'
  const caveat =
    standIns[0] &&
    `The script reads logs, and these images run as stand-ins, without their real logs: ${standIns.join(', ')}.`
  return {
    verdict,
    detail: [detail, caveat || (!hasSolution && advice)].filter(Boolean).join('\n') || undefined,
    gaps,
    action,
    conclusion: 'look-at-it',
    errorOutput: hasSolution ? plainOutput(output) : '',
  }
}

/** This many consecutive words of an error must be in the text, for the failure to be intended. */
const quotedWordsMin = 4

const wordsOf = (text: string): readonly string[] => text.toLowerCase().match(/[\p{L}\d]+/gu) ?? []

/** A failure is intended if the following text quotes its error, apart from the command's own words. */
export function judgeIntent(
  finding: WorkshopFinding,
  command: string,
  followingText: string,
): WorkshopFinding {
  if (finding.verdict !== 'failed') return finding
  const supplied = new Set(wordsOf(command))
  const ownWordsOf = (text: string) => wordsOf(text).filter((word) => !supplied.has(word))
  const shown = ` ${ownWordsOf(followingText).join(' ')} `
  // Only the last line counts, because earlier ones may be ordinary output.
  const words = ownWordsOf(finding.detail?.split('\n').at(-1) ?? '')
  const isQuoted = words
    .slice(quotedWordsMin - 1)
    .some((_, at) => shown.includes(` ${words.slice(at, at + quotedWordsMin).join(' ')} `))
  if (!isQuoted) return finding
  return {
    ...finding,
    detail: `${finding.detail}\nThe page shows this error, so it is intended.`,
    conclusion: finding.gaps.length > 0 ? 'works-with-differences' : 'works',
    errorOutput: undefined,
  }
}
