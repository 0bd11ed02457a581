// Plays a workshop from its first page to its last, and reports what a student will meet.

import { OpenError } from '#engine/import-export/app/limits'
import { baseName } from '#engine/import-export/app/paths'
import { alarmsOf } from '#engine/lab/diagnosis/alarms'
import { minutes } from '#engine/sim/time'
import { appliedFiles } from '../format/applied-files'
import { readTextOrNone } from '../format/files'
import { isManifest } from '../format/manifests'
import { type ParsedPage, parsePage } from '../format/parse-page'
import { workshopSpec } from '../format/read-workshop'
import {
  type Block,
  commandsOf,
  type Workshop,
  type WorkshopCommand,
  type WorkshopPage,
} from '../format/workshop'
import { install, prepareDirectory, saveCommand } from '../play/install'
import { lineMinutesMax } from '../play/lines'
import { foregroundLine, scriptLine, startScript, verify } from '../play/scripts'
import { buildReport, type PlayedPage } from './build-report'
import { objectLines } from './evidence'
import { judgeCheck, judgeIntent } from './judge'
import { Ledger, type LedgerStep } from './ledger'
import type { WorkshopReport } from './report'
import { type CheckHost, StudentBot } from './student'
import type { TypedOutcome } from './terminal'
import { UnservedObjects } from './unserved'

const endlessScript = `It didn't end within ${lineMinutesMax} minutes of the cluster's time, so the check went on. It may wait for something that doesn't come.`

const onlyReads = ({ text }: WorkshopCommand): boolean =>
  /^(kubectl|k) (get|describe|logs) /.test(text)

/** Whether a checked step means a manifest to be applied, although none of its commands does so. */
function isSolution({ file, text, isInDetails }: Block, blocks: readonly Block[]): boolean {
  const isUnused = file && !commandsOf(blocks).some((one) => one.text.includes(baseName(file.name)))
  const isNamed = file?.origin === 'text' && isUnused && isManifest(text)
  if (file?.origin !== 'made-up' && !isNamed) return false
  return isInDetails || commandsOf(blocks).every((one) => onlyReads(one) || / exec /.test(one.text))
}

/** A sentence may name the command for a file that only the next block writes. */
function inPlayOrder(blocks: readonly Block[]): readonly Block[] {
  const writes = ({ file, text }: Block, name: string) =>
    (file?.origin === 'text' && file.name === name) ||
    text.replace(/> +/g, '>').includes(`>${name}`)
  const ordered = [...blocks]
  for (const [at, block] of blocks.entries()) {
    const [, name] = /^(?:kubectl|k) (?:apply|create) -f (\S+)$/.exec(block.text) ?? []
    const isEarly = name && blocks.findIndex((one) => writes(one, name)) === at + 1
    if (isEarly) ordered.splice(at, 2, blocks[at + 1]!, block)
  }
  return ordered
}

interface CheckOptions extends CheckHost {
  /** `share` goes from 0 to 1. The check ends if this throws. */
  onProgress(share: number, page: WorkshopPage, command?: string): void
}

export async function checkWorkshop(
  workshop: Workshop,
  options: CheckOptions,
): Promise<WorkshopReport> {
  const check = new Check(workshop, options)
  try {
    return await check.run()
  } finally {
    check.student.close()
  }
}

class Check {
  readonly student: StudentBot
  readonly #workshop: Workshop
  readonly #onProgress: CheckOptions['onProgress']
  readonly #ledger = new Ledger()
  readonly #unserved: UnservedObjects
  readonly #pages: PlayedPage[] = []
  /** The text of each block that the check has saved, by its file name. */
  readonly #savedTexts = new Map<string, string>()
  #stuckIds: ReadonlySet<string> = new Set()
  /** The first page whose step the check couldn't solve. */
  #unsolved: string | undefined

  constructor(workshop: Workshop, options: CheckOptions) {
    this.#workshop = workshop
    this.#onProgress = options.onProgress
    this.student = new StudentBot(options, workshopSpec(workshop), async () => {
      await this.#collectGaps()
      this.#ledger.forgetActions()
    })
    this.#unserved = new UnservedObjects(this.student)
  }

  get #played(): PlayedPage {
    return this.#pages.at(-1)!
  }

  async run(): Promise<WorkshopReport> {
    const { pages, setup, warnings } = this.#workshop
    this.#onProgress(0, pages[0]!)
    const error = await install(this.student.lab, this.#workshop)
    for (const [index, page] of pages.entries()) {
      this.#pages.push({
        page,
        scripts: [],
        commands: [],
        gaps: [],
        saved: [],
        unread: [],
        stuck: [],
      })
      this.#ledger.beginPage(this.#unsolved)
      this.#onProgress(index / pages.length, page)
      if (index === 0) await this.#runScripts({ background: setup }, 'setup')
      await this.#runScripts(page, index)
      // A script may break something on purpose, for the student to repair.
      if (page.background ?? page.foreground ?? (index === 0 && setup)) await this.#takeStuck()
      const parsed = this.#parse(page)
      if (parsed) await this.#playPage(page, parsed)
      await this.student.stopCommands()
      this.#played.stuck.push(...(await this.#takeStuck()))
      await this.#collectGaps()
    }
    const played = this.#pages.map((one, at) => ({ ...one, unserved: this.#unserved.ofPage(at) }))
    return buildReport(this.#workshop, played, error ? [...warnings, error] : warnings)
  }

  /** `line` is 0 for scripts. */
  #observeUnserved(line: number, steps: readonly LedgerStep[]): Promise<void> {
    return this.#unserved.observe({ page: this.#pages.length - 1, line }, steps)
  }

  /** Lets the cluster settle, and returns the diagnosis of what has become stuck since the last call. */
  async #takeStuck(): Promise<readonly string[]> {
    await this.student.settle()
    const { lab } = this.student
    const [{ entries }, { time }] = [await lab.diagnosis(), await lab.state()]
    const stuck = entries.filter(({ state }) => state === 'stuck')
    const known = this.#stuckIds
    this.#stuckIds = new Set(stuck.map(({ id }) => id))
    return alarmsOf(
      stuck.filter(({ id }) => !known.has(id)),
      time,
    ).map(({ text }) => text)
  }

  async #collectGaps(): Promise<void> {
    const others = this.#ledger.assign(await this.student.takeGaps())
    // The programs that only the check has run, such as its first try of a step's check, don't count.
    this.#played.gaps.push(...others.filter(({ kind }) => kind === 'image' || kind === 'field'))
  }

  /** Undefined if one of a course's pages can't be read. */
  #parse({ path }: WorkshopPage): ParsedPage | undefined {
    try {
      return parsePage(this.#workshop, path)
    } catch (error) {
      const { pages, scenario } = this.#workshop
      if (!(error instanceof OpenError) || pages.length === 1 || scenario !== undefined) throw error
      this.#played.isUnreadable = true
      return void this.#played.unread.push({ line: 0, text: error.message })
    }
  }

  async #runScripts(
    { background, foreground }: Partial<WorkshopPage>,
    key: string | number,
  ): Promise<void> {
    const [student, workshop] = [this.student, this.#workshop]
    const started =
      background && (await startScript(student.lab, scriptLine(workshop, background), key))
    const outcomes: [string, TypedOutcome][] = []
    if (foreground) {
      await student.leaveShell()
      const line = foregroundLine(workshop, foreground)
      outcomes.push([foreground, await student.type(line, minutes(lineMinutesMax))])
    }
    // The foreground script often waits for the other one, which is therefore the earlier step.
    if (started) outcomes.unshift([background, await started.wait(`${lineMinutesMax}m`)])
    for (const [place, outcome] of outcomes) {
      const judged = student.judge(outcome)
      const isEndless = judged.verdict === 'ok' && outcome.code === undefined
      const finding = isEndless
        ? ({ ...judged, detail: endlessScript, conclusion: 'look-at-it' } as const)
        : judged
      const text = this.#withManifests(readTextOrNone(workshop, place))
      this.#played.scripts.push(this.#ledger.add({ place, text, finding }))
    }
    if (outcomes.length > 0) await this.#observeUnserved(0, this.#played.scripts)
  }

  /** Appends the manifests that a command or a script applies, as evidence of what it makes. */
  #withManifests(text: string, parsed?: ParsedPage): string {
    const saved = [...this.#savedTexts].filter(([name]) => text.includes(`-f ${name}`))
    const stored = appliedFiles(this.#workshop, text, parsed)
    const manifests = [
      ...saved.map(([, content]) => content),
      ...stored.map((path) => readTextOrNone(this.#workshop, path)),
    ]
    return [text, ...[text, ...manifests].flatMap(objectLines)].join('\n')
  }

  async #playPage(page: WorkshopPage, parsed: ParsedPage): Promise<void> {
    const [student, workshop] = [this.student, this.#workshop]
    const blocks = inPlayOrder([...parsed.blocks.values()])
    this.#played.unread.push(...parsed.unread)
    const changeDirectory =
      blocks.length > 0 && (await prepareDirectory(student.lab, workshop, parsed))
    if (changeDirectory) {
      await student.leaveShell()
      await student.type(changeDirectory)
    }
    const runCheck = async (file: string) => {
      await student.settle()
      return verify(student.lab, workshop, file)
    }
    const before = page.verify && (await runCheck(page.verify))
    for (const [index, block] of blocks.entries()) {
      if (block.section !== blocks[index - 1]?.section) student.beginSection()
      const unread = parsed.unread.find(({ line }) => line < block.line)
      if (unread) this.#ledger.noteUndone(`${page.path}:${unread.line}`)
      await this.#playBlock(block, parsed)
    }
    if (!page.verify || !before) return
    const hasSolution = blocks.some(({ parts, file }) => parts.length > 0 || file)
    const after = hasSolution ? await runCheck(page.verify) : before
    const readsLogs = /\b(kubectl|k) .*\blogs\b/.test(readTextOrNone(workshop, page.verify))
    if (readsLogs) await this.#collectGaps()
    const standIns = readsLogs ? this.#ledger.standIns : []
    const step = this.#ledger.add({
      place: page.verify,
      text: '',
      finding: judgeCheck(after, { hasSolution, unsolved: this.#unsolved, standIns }),
    })
    if (!hasSolution && after.verdict !== 'passed') this.#unsolved ??= page.path
    this.#played.check = [{ file: page.verify, before: before.verdict, after: after.verdict }, step]
    await this.#observeUnserved(0, [{ ...step, text: readTextOrNone(workshop, page.verify) }])
  }

  async #playBlock(block: Block, parsed: ParsedPage): Promise<void> {
    const { page } = this.#played
    const { pages } = this.#workshop
    const blocks = [...parsed.blocks.values()]
    const applied = await this.#save(block, page.verify !== undefined && isSolution(block, blocks))
    // Some authors show a transcript, and then the same command with a button.
    const buttons = block.isAnnotated ? [] : commandsOf(blocks.filter((one) => one.isAnnotated))
    const commands = commandsOf([block]).filter(
      ({ text }) => !buttons.some((one) => one.text === text),
    )
    for (const command of [...applied, ...commands]) {
      const share = (pages.indexOf(page) + blocks.indexOf(block) / blocks.length) / pages.length
      this.#onProgress(share, page, command.text)
      const step = this.#ledger.add({
        place: `${page.path}:${command.line}`,
        text: this.#withManifests(command.text, parsed),
        finding: judgeIntent(
          await this.student.run(command),
          command.text,
          this.#textAfter(command, parsed),
        ),
      })
      const isUndone = /^needs-/.test(step.finding.verdict) && !onlyReads(command)
      if (isUndone) this.#ledger.noteUndone(step.place)
      this.#played.commands.push([command, step])
      await this.#observeUnserved(command.line, [step])
    }
  }

  /** Returns the page's text between a command and the next block that has commands, without commands. */
  #textAfter({ text, line }: WorkshopCommand, { blocks }: ParsedPage): string {
    const start = line + text.split('\n').length - 1
    const next = [...blocks.values()].find((one) => one.line > start && one.parts.length > 0)
    const lines = readTextOrNone(this.#workshop, this.#played.page.path).split('\n')
    const following = lines.slice(start, next && next.line - 1).join('\n')
    return commandsOf([...blocks.values()]).reduce(
      (rest, one) => rest.replaceAll(one.text, ''),
      following,
    )
  }

  /** Saves a block whose name the text gives, or that is a solution. Returns the command that applies a solution. */
  async #save(
    { file, text, line }: Block,
    isApplied: boolean,
  ): Promise<readonly WorkshopCommand[]> {
    // The student saves and applies such a block, so it explains a later lack of its objects.
    if (file?.origin === 'template' || (file?.origin === 'made-up' && !isApplied)) {
      const finding = { verdict: 'needs-input', gaps: [], conclusion: 'look-at-it' } as const
      const place = `${this.#played.page.path}:${line}`
      this.#ledger.add({
        place,
        text: [`cat >${file.name}`, ...objectLines(text)].join('\n'),
        finding,
      })
    }
    if (!file || !(file.origin === 'text' || isApplied)) return []
    if (!this.student.isOnNode) await this.student.leaveShell()
    await this.student.type(saveCommand(file.name, text))
    this.#savedTexts.set(file.name, text)
    this.#played.saved.push({ name: file.name, line, isApplied })
    return isApplied ? [{ text: `kubectl apply -f ${file.name}`, line, placeholders: [] }] : []
  }
}
