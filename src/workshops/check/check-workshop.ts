// Plays a workshop from its first page to its last, and reports what a student will meet.
import { minutes } from '../../sim/time'
import { OpenError } from '../../transfer/app/limits'
import { readTextOrNone } from '../format/files'
import { type ParsedPage, parsePage } from '../format/parse-page'
import { workshopSpec } from '../format/read-workshop'
import {
  type Block,
  type Command,
  commandsOf,
  type Workshop,
  type WorkshopPage,
} from '../format/workshop'
import { install, prepareDirectory, saveCommand } from '../play/install'
import { lineMinutesMax } from '../play/lines'
import { type CheckResult, foregroundLine, scriptLine, startScript, verify } from '../play/scripts'
import { describeCause, type Judgment, reportNote, type WorkshopReport } from './report'
import { type CheckHost, Student } from './student'
import type { TypedOutcome } from './terminal'

const endlessScript = `It didn't end within ${lineMinutesMax} minutes of the cluster's time, so the check went on. Make it exit, unless it has to keep running.`

const isSkipped = ({ verdict }: Judgment): boolean => verdict !== 'ok' && verdict !== 'failed'
const onlyReads = ({ text }: Command): boolean => /^(kubectl|k) (get|describe|logs) /.test(text)

/** Whether a checked step means a manifest to be applied, although none of its commands does so. */
function isSolution({ file, isInDetails }: Block, blocks: readonly Block[]): boolean {
  if (file?.origin !== 'made-up') return false
  return isInDetails || commandsOf(blocks).every((one) => onlyReads(one) || / exec /.test(one.text))
}

interface CheckOptions extends CheckHost {
  /** `share` goes from 0 to 1. The check ends if this throws. */
  onProgress(share: number, page: WorkshopPage, command?: string): void
}

export async function checkWorkshop(
  workshop: Workshop,
  options: CheckOptions,
): Promise<WorkshopReport> {
  const student = new Student(options, workshopSpec(workshop))
  try {
    return await new Check(workshop, student, options.onProgress).run()
  } finally {
    student.close()
  }
}

class Check {
  readonly #workshop: Workshop
  readonly #student: Student
  readonly #onProgress: CheckOptions['onProgress']
  readonly #report: WorkshopReport
  /** The latest command that couldn't run, in this page or this scenario. */
  #skipped: string | undefined
  /** The latest script that didn't succeed. It is a likelier cause than any command. */
  #skippedScript: string | undefined

  constructor(workshop: Workshop, student: Student, onProgress: CheckOptions['onProgress']) {
    const { title, preset, warnings } = workshop
    this.#workshop = workshop
    this.#student = student
    this.#onProgress = onProgress
    this.#report = {
      title,
      preset,
      commands: [],
      scripts: [],
      checks: [],
      standIns: [],
      warnings: [...warnings],
      note: reportNote,
    }
  }

  async run(): Promise<WorkshopReport> {
    const { pages, setup } = this.#workshop
    this.#onProgress(0, pages[0]!)
    const error = await install(this.#student.lab, this.#workshop)
    if (error) this.#report.warnings.push(error)
    await this.#runScripts({ background: setup }, 'setup')
    for (const [index, page] of pages.entries()) {
      this.#onProgress(index / pages.length, page)
      await this.#runScripts(page, index)
      const parsed = this.#parse(page)
      if (parsed) await this.#playPage(page, parsed)
      await this.#student.stopCommands()
    }
    await this.#student.settle()
    return { ...this.#report, standIns: [...this.#student.standIns].sort() }
  }

  /** Undefined, with a warning, if one of a course's pages can't be read. */
  #parse({ path }: WorkshopPage): ParsedPage | undefined {
    try {
      return parsePage(this.#workshop, path)
    } catch (error) {
      const { pages, scenario } = this.#workshop
      if (!(error instanceof OpenError) || pages.length === 1 || scenario !== undefined) throw error
      return void this.#report.warnings.push(error.message)
    }
  }

  async #runScripts(
    { background, foreground }: Partial<WorkshopPage>,
    key: string | number,
  ): Promise<void> {
    const [student, workshop] = [this.#student, this.#workshop]
    const started =
      background && (await startScript(student.lab, scriptLine(workshop, background), key))
    const outcomes: [string, TypedOutcome][] = []
    if (foreground) {
      await student.leaveShell()
      const line = foregroundLine(workshop, foreground)
      outcomes.push([foreground, await student.type(line, minutes(lineMinutesMax))])
    }
    if (started) outcomes.push([background, await started.wait(`${lineMinutesMax}m`)])
    // A failed download counts for the script that is judged first.
    if (!readTextOrNone(workshop, foreground ?? '').includes('https://')) outcomes.reverse()
    for (const [file, outcome] of outcomes) {
      const judgment = student.judge(outcome)
      const isEndless = judgment.verdict === 'ok' && outcome.code === undefined
      this.#report.scripts.push({ file, ...judgment, ...(isEndless && { detail: endlessScript }) })
      if (judgment.verdict !== 'ok') this.#skippedScript = file
    }
  }

  /** Runs a step's check. Without a file that it couldn't download, its result means nothing. */
  async #verify(file: string): Promise<CheckResult> {
    await this.#student.settle()
    const result = await verify(this.#student.lab, this.#workshop, file)
    const { verdict, detail = '' } = this.#student.judge({ code: 0, output: '' })
    const lacksFile = verdict === 'needs-download' && result.verdict === 'failed'
    return lacksFile ? { verdict: 'not-simulated', detail } : result
  }

  /** Returns the likeliest reason why a check fails after the commands of its step. */
  #explainFailure(blocks: readonly Block[]): string {
    if (this.#skippedScript) return describeCause(this.#skippedScript)
    if (!blocks.some(({ parts, file }) => parts.length > 0 || file))
      return 'The step has no solution to play.'
    if (this.#skipped) return describeCause(this.#skipped)
    const standIn = this.#student.standIns.size > 0 ? ', or the real program of a stand-in' : ''
    return `It may need an edit or another step in prose${standIn}.`
  }

  async #playPage(page: WorkshopPage, parsed: ParsedPage): Promise<void> {
    const [student, workshop] = [this.#student, this.#workshop]
    const blocks = [...parsed.blocks.values()]
    const changeDirectory =
      blocks.length > 0 && (await prepareDirectory(student.lab, workshop, parsed))
    if (changeDirectory) {
      this.#skipped = undefined
      await student.leaveShell()
      await student.type(changeDirectory)
    }
    const before = page.verify && (await this.#verify(page.verify))
    for (const block of blocks) await this.#playBlock(page, block, blocks)
    if (!page.verify || !before) return
    const { verdict: after, detail } = await this.#verify(page.verify)
    const lines =
      after === 'passed' ? [] : [detail, after === 'failed' && this.#explainFailure(blocks)]
    const text = lines.filter(Boolean).join('\n') || undefined
    this.#report.checks.push({
      step: page.step ?? 0,
      file: page.verify,
      before: before.verdict,
      after,
      detail: text,
    })
  }

  async #playBlock(page: WorkshopPage, block: Block, blocks: readonly Block[]): Promise<void> {
    const { file, text, isAnnotated } = block
    const { pages } = this.#workshop
    const commands = commandsOf([block])
    const isApplied = file && page.verify && isSolution(block, blocks)
    if (file && (file.origin === 'text' || isApplied)) {
      if (!this.#student.isOnNode) await this.#student.leaveShell()
      await this.#student.type(saveCommand(file.name, text))
    }
    if (isApplied)
      this.#report.warnings.push(
        `${page.path}:${block.line}: The check applied this manifest, although no command does.`,
      )
    if (isApplied && (await this.#student.type(`kubectl apply -f ${file.name}`)).code !== 0)
      this.#skipped = `${page.path}:${block.line}`
    // Some authors show a transcript, and then the same command with a button.
    const buttons = isAnnotated ? [] : commandsOf(blocks.filter((other) => other.isAnnotated))
    for (const command of commands.filter(
      (one) => !buttons.some((other) => other.text === one.text),
    )) {
      const share = (pages.indexOf(page) + blocks.indexOf(block) / blocks.length) / pages.length
      this.#onProgress(share, page, command.text)
      const judgment = await this.#student.run(command)
      const mayFollowFrom =
        judgment.verdict === 'failed' ? (this.#skippedScript ?? this.#skipped) : undefined
      this.#report.commands.push({
        file: page.path,
        line: command.line,
        command: command.text,
        ...judgment,
        mayFollowFrom,
      })
      if (isSkipped(judgment) && !onlyReads(command)) this.#skipped = `${page.path}:${command.line}`
    }
  }
}
