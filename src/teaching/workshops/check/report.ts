// The report of `kubarium workshop check`, which is also its JSON.
import type { Gap } from '#engine/std/gap'
import type { Unread } from '../format/workshop'
import type { ScriptResult } from '../play/scripts'

export const verdicts = [
  'ok',
  'failed',
  'needs-input',
  'needs-download',
  'not-simulated',
  'not-tried',
] as const

/** From the best to the worst. A page gets the worst conclusion of its steps. */
export const conclusions = [
  'works',
  'works-with-differences',
  'look-at-it',
  'cannot-be-finished',
] as const

export type Conclusion = (typeof conclusions)[number]

export interface Judgment {
  readonly verdict: (typeof verdicts)[number]
  /** The error, or what is missing. For `ok`, that the command keeps running or has answered no. */
  readonly detail?: string | undefined
}

/** What a command, a script and a step's check have in common. */
export interface CheckedStep {
  /** Its page's index in `pages`. The `setup` of `kubarium.yaml` counts for the first page. */
  readonly page: number
  /** What it reached that isn't simulated, also later in the pods that it created. */
  readonly gaps: readonly Gap[]
  /**
   * The earlier step, as `FILE` or `FILE:LINE`, that would have made what this one lacks. For
   * `not-tried`, the first step that the check couldn't do.
   */
  readonly mayFollowFrom?: string | undefined
  /** The file, object or variable that the step `mayFollowFrom` would have made. */
  readonly lacks?: string | undefined
  /** Its part in the conclusion of its page. */
  readonly conclusion: Conclusion
}

export interface CommandReport extends Judgment, CheckedStep {
  readonly file: string
  readonly line: number
  readonly command: string
}

export interface CheckedScript extends Judgment, CheckedStep {
  readonly file: string
}

export interface CheckReport extends CheckedStep {
  readonly step: number
  readonly file: string
  readonly before: ScriptResult['verdict']
  readonly after: ScriptResult['verdict']
  readonly detail?: string | undefined
}

export interface SavedFile {
  readonly name: string
  /** The line of the block that it came from. */
  readonly line: number
  /** Whether the check also applied it, because the step's check needs that and no command does it. */
  readonly isApplied: boolean
}

/** An Ingress or a route without a controller, or a LoadBalancer Service without an address. */
export interface UnservedObject {
  /** The line of the command that made it. 0 if a script did. */
  readonly line: number
  /** The diagnosis, which names the object. */
  readonly text: string
}

export interface PageReport {
  /** Empty for a scenario's page that has no text. */
  readonly file: string
  readonly title: string
  readonly conclusion: Conclusion
  /** The result line to look at, and why. Undefined if the page works. */
  readonly reason?: string | undefined
  /** What the diagnosis calls stuck at the page's end, and didn't before the page. */
  readonly stuck: readonly string[]
  /** What the page made and no page served. A Service that a command reached isn't listed. */
  readonly unserved: readonly UnservedObject[]
  /** What was reached during the page, but by none of its commands, scripts and checks. */
  readonly gaps: readonly Gap[]
  readonly saved: readonly SavedFile[]
  /** What the check didn't read or play. Line 0 means the whole page. */
  readonly unread: readonly Unread[]
}

export interface WorkshopReport {
  readonly title: string
  readonly preset: string
  /** The worst conclusion of its pages. */
  readonly conclusion: Conclusion
  readonly pages: readonly PageReport[]
  readonly commands: readonly CommandReport[]
  /** The setup, background and foreground scripts. */
  readonly scripts: readonly CheckedScript[]
  readonly checks: readonly CheckReport[]
  readonly standIns: readonly string[]
  readonly warnings: readonly string[]
  readonly note: string
}

export const reportNote =
  "The check doesn't compare a command's output with the text, and does nothing that only the prose asks for."

/** A command that wasn't tried has exited with an error too. */
export const hasFailure = ({ commands, scripts, checks }: WorkshopReport): boolean =>
  [...commands, ...scripts].some(
    ({ verdict }) => verdict === 'failed' || verdict === 'not-tried',
  ) || checks.some(({ after }) => after === 'failed')

export const worstConclusion = (
  parts: readonly { readonly conclusion: Conclusion }[],
): Conclusion =>
  conclusions.findLast((one) => parts.some(({ conclusion }) => conclusion === one)) ?? 'works'
