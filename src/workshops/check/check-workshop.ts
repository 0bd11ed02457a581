// Plays a workshop from its first page to its last, and reports what a student will meet.
import { OpenError } from '../../transfer/app/limits'
import { type ParsedPage, parsePage } from '../format/parse-page'
import { workshopSpec } from '../format/read-workshop'
import { type Block, commandsOf, type Workshop, type WorkshopPage } from '../format/workshop'
import { install, prepareDirectory, saveCommand } from '../play/install'
import { lineMinutesMax } from '../play/lines'
import { foregroundLine, scriptLine, startScript, verify } from '../play/scripts'
import { type Judgment, reportNote, type WorkshopReport } from './report'
import { type CheckHost, Student } from './student'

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
  /** The latest command or script that couldn't run, in this page or this scenario. */
  #skipped: string | undefined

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

  /** Undefined, with a warning, if one of several pages can't be read. */
  #parse({ path }: WorkshopPage): ParsedPage | undefined {
    try {
      return parsePage(this.#workshop, path)
    } catch (error) {
      if (!(error instanceof OpenError) || this.#workshop.pages.length === 1) throw error
      return void this.#report.warnings.push(error.message)
    }
  }

  async #runScripts(
    { background, foreground }: Partial<WorkshopPage>,
    key: string | number,
  ): Promise<void> {
    const [student, workshop] = [this.#student, this.#workshop]
    const add = (file: string, judgment: Judgment) => {
      const isEndless = judgment.verdict === 'ok' && judgment.detail
      const detail = isEndless
        ? "It didn't end, and the check went on without waiting. Make it exit, unless it has to keep running."
        : judgment.detail
      this.#report.scripts.push({ file, ...judgment, detail })
      if (judgment.verdict !== 'ok') this.#skipped = file
    }
    const started =
      background && (await startScript(student.lab, scriptLine(workshop, background), key))
    if (foreground) await student.leaveShell()
    const typed = foreground && (await student.type(foregroundLine(workshop, foreground)))
    if (started) add(background, student.judge(await started.wait(`${lineMinutesMax}m`)))
    if (typed) add(foreground, student.judge(typed))
  }

  async #playPage(page: WorkshopPage, parsed: ParsedPage): Promise<void> {
    const [student, workshop] = [this.#student, this.#workshop]
    const blocks = [...parsed.blocks.values()]
    const runCheck = async (file: string) => {
      await student.settle()
      return verify(student.lab, workshop, file)
    }
    const changeDirectory =
      blocks.length > 0 && (await prepareDirectory(student.lab, workshop, parsed))
    if (changeDirectory) {
      this.#skipped = undefined
      await student.leaveShell()
      await student.type(changeDirectory)
    }
    const before = page.verify && (await runCheck(page.verify))
    for (const block of blocks) await this.#playBlock(page, block, blocks)
    if (!page.verify || !before) return
    const { verdict: after, detail } = await runCheck(page.verify)
    const hasSolution = blocks.some(({ parts, file }) => parts.length > 0 || file)
    const cause = hasSolution
      ? this.#skipped && `This may follow from ${this.#skipped}, which didn't run in full.`
      : 'The step has no solution to play.'
    const lines = after === 'passed' ? [] : [detail, after === 'failed' && cause]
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
    const { file, text, isAnnotated, isInDetails } = block
    const { pages } = this.#workshop
    const commands = commandsOf([block])
    // A solution that is only a manifest is meant to be applied.
    const isSolution = file?.origin === 'made-up' && isInDetails && page.verify
    if (file && (file.origin === 'text' || isSolution)) {
      if (this.#workshop.scenario === undefined) await this.#student.leaveShell()
      await this.#student.type(saveCommand(file.name, text))
    }
    if (isSolution) await this.#student.type(`kubectl apply -f ${file.name}`)
    // Some authors show a transcript, and then the same command with a button.
    const buttons = isAnnotated ? [] : commandsOf(blocks.filter((other) => other.isAnnotated))
    for (const command of commands.filter(
      (one) => !buttons.some((other) => other.text === one.text),
    )) {
      const share = (pages.indexOf(page) + blocks.indexOf(block) / blocks.length) / pages.length
      this.#onProgress(share, page, command.text)
      const judgment = await this.#student.run(command)
      const mayFollowFrom = judgment.verdict === 'failed' ? this.#skipped : undefined
      this.#report.commands.push({
        file: page.path,
        line: command.line,
        command: command.text,
        ...judgment,
        mayFollowFrom,
      })
      const onlyReads = /^(kubectl|k) (get|describe|logs) /.test(command.text)
      if (!/^(ok|failed)$/.test(judgment.verdict) && !onlyReads)
        this.#skipped = `${page.path}:${command.line}`
    }
  }
}
