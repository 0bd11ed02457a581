// Turns the played pages into the report, with a conclusion for each.
import { distinctGaps } from '#engine/lab/inspections/gaps'
import type { GapEntry } from '#engine/sim/gap-record'
import type { Unread, Workshop, WorkshopCommand, WorkshopPage } from '../format/workshop'
import { concludeFromGaps, type LedgerStep, reportOf } from './ledger'
import { reasonOf } from './reasons'
import {
  type CheckReport,
  reportNote,
  type SavedFile,
  type UnservedObject,
  type WorkshopReport,
  worstConclusion,
} from './report'

export interface PlayedPage {
  readonly page: WorkshopPage
  readonly scripts: LedgerStep[]
  readonly commands: (readonly [WorkshopCommand, LedgerStep])[]
  check?: readonly [Pick<CheckReport, 'file' | 'before' | 'after'>, LedgerStep]
  readonly gaps: GapEntry[]
  readonly saved: SavedFile[]
  readonly unread: Unread[]
  readonly stuck: string[]
  isUnreadable?: boolean
}

const findUnfinishedScript = (pages: readonly PlayedPage[]): LedgerStep | undefined =>
  pages
    .flatMap(({ scripts }) => scripts)
    .find(({ finding }) => finding.verdict !== 'ok' && !finding.conclusion.startsWith('works'))

export function buildReport(
  { title, preset }: Workshop,
  played: readonly (PlayedPage & { readonly unserved: readonly UnservedObject[] })[],
  warnings: readonly string[],
): WorkshopReport {
  const isPlayed = ({ commands, check }: PlayedPage) => commands.length > 0 || check !== undefined
  const parts = played.map((one, page) => {
    const { path: file, title, step = 0 } = one.page
    const scripts = one.scripts.map((script) => ({ file: script.place, ...reportOf(script, page) }))
    const commands = one.commands.map(([{ line, text }, step]) => ({
      file,
      line,
      command: text,
      ...reportOf(step, page),
    }))
    const checks = (one.check ? [one.check] : []).map(([results, played]) => {
      const { verdict: _, ...rest } = reportOf(played, page)
      return { step, ...results, ...rest }
    })
    // A page of prose is fine between others, but proves nothing alone.
    const isUnknown = one.isUnreadable || !played.some(isPlayed)
    const unfinished = isPlayed(one) && findUnfinishedScript(played.slice(0, page))
    const { stuck, unserved } = one
    const isUnproven =
      isUnknown || unfinished || one.unread.length > 0 || stuck.length > 0 || unserved.length > 0
    const conclusion = worstConclusion([
      ...scripts,
      ...commands,
      ...checks,
      { conclusion: isUnproven ? 'look-at-it' : concludeFromGaps(one.gaps) },
    ])
    const isProse = !isPlayed(one) && !one.isUnreadable
    const unread = [
      ...(isProse ? [{ line: 0, text: 'It has no commands to play.' }] : []),
      ...(unfinished
        ? [
            {
              line: 0,
              text: `The script ${unfinished.place} didn't do all its work, so the cluster may differ from the text.`,
            },
          ]
        : []),
      ...one.unread,
    ]
    const report = {
      file,
      title,
      conclusion,
      reason: reasonOf({ file, conclusion, unread, stuck, unserved, scripts, commands, checks }),
      stuck,
      unserved,
      gaps: distinctGaps(one.gaps),
      saved: one.saved,
      unread,
    }
    return { report, scripts, commands, checks }
  })
  const pages = parts.map(({ report }) => report)
  const [commands, scripts, checks] = [
    parts.flatMap((part) => part.commands),
    parts.flatMap((part) => part.scripts),
    parts.flatMap((part) => part.checks),
  ]
  const gaps = [...pages, ...commands, ...scripts, ...checks].flatMap((one) => one.gaps)
  const standIns = [...new Set(gaps.filter(({ kind }) => kind === 'image').map(({ name }) => name))]
  return {
    title,
    preset,
    conclusion: worstConclusion(pages),
    pages,
    commands,
    scripts,
    checks,
    standIns: standIns.sort(),
    warnings,
    note: reportNote,
  }
}
