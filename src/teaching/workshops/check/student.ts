import type { DownloadResult } from '#engine/lab/host/download'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import type { GapEntry } from '#engine/sim/gap-record'
import { type Micros, minutes, seconds } from '#engine/sim/time'
import { isComplete } from '#engine/userland/shell/language/source'
import { firstWord, startsCommand } from '../format/commands'
import { clusterTools } from '../format/first-words'
import { callsIn, keepsRunning, opensShell } from '../format/needs'
import { unquotedText } from '../format/shell-text'
import type { WorkshopCommand } from '../format/workshop'
import { carryOver } from '../play/carry-over'
import { foreseeGaps } from '../play/foresee'
import { plainOutput, readGaps } from '../play/lines'
import { variablesIn } from './evidence'
import { failedStage, isObstacle, judge, type WorkshopFinding } from './judge'
import { type CheckedCluster, StudentTerminal, type TypedOutcome } from './terminal'

type Download = (url: string, signal: AbortSignal) => Promise<DownloadResult>

export interface CheckHost {
  startCluster(spec: ClusterSpec, download: Download): CheckedCluster
  readonly download: Download
}

const editorCommand = /^(sudo )?(vim?|vimdiff|nano|code|(kubectl|k) (\S+ ){0,2}edit) /
/** Commands that end by themselves, at the latest with a Deployment's progress deadline. */
const waitingCommand = /rollout status|\bwait\b|--timeout|^sleep \d+m?$/
/** The others get enough time for a TCP connection to time out. */
const limitFor = (command: string): Micros =>
  waitingCommand.test(command) ? minutes(11) : seconds(140)
/** The errors of a command whose predecessor the student was meant to stop. */
const stillRunning = /address already in use|tunnel process is already running/
const incompleteCommand = "It isn't complete. Close its quote, loop or here-document."
// biome-ignore lint/suspicious/noTemplateCurlyInString: the shell expands it
const pipeStatus = '${PIPESTATUS[*]}'
const nestedShellsMax = 4
/** How long a watch or a tunnel gets to fail. */
const startLimit = seconds(3)

/** Types a workshop's commands as a student would, with further terminals for those that keep running. */
export class StudentBot {
  readonly #host: CheckHost
  readonly #beforeReplacement: () => Promise<void>
  #cluster: CheckedCluster
  /** Undefined until the next command needs it. */
  #terminal: StudentTerminal | undefined
  #busyTerminals: StudentTerminal[] = []
  /** The URLs that the host didn't download. */
  readonly #skippedUrls = new Set<string>()
  /** The gap record's `reachedCount` at the last `takeGaps`. */
  #takenCount = 0
  /** Whether the cluster didn't settle last time, as with a pod that keeps crashing. */
  #isRestless = false
  /** The command that was typed last outside any pod or node. */
  #opener = ''
  /** The finding for the commands of a shell that couldn't be opened. */
  #skippedShell: WorkshopFinding | undefined

  /** `beforeReplacement` is called before a command such as `kind create cluster` replaces the cluster. */
  constructor(
    host: CheckHost,
    spec: ClusterSpec,
    beforeReplacement = async (): Promise<void> => {},
  ) {
    this.#beforeReplacement = beforeReplacement
    this.#host = host
    this.#cluster = this.#start(spec)
  }

  get lab(): CheckedCluster['lab'] {
    return this.#cluster.lab
  }

  /** Whether the terminal is in a shell that `ssh` has opened. */
  get isOnNode(): boolean {
    return this.#terminal?.isRemote === true && firstWord(this.#opener) === 'ssh'
  }

  close(): void {
    this.#cluster.close()
  }

  /** Waits until the cluster is idle. */
  async settle(): Promise<void> {
    const [result] = await this.lab.command([
      { type: 'settle', within: this.#isRestless ? '20s' : '90s' },
    ])
    this.#isRestless = !result?.ok
  }

  /** Returns the entries of the gap record that were reached since the last call. */
  async takeGaps(): Promise<readonly GapEntry[]> {
    const { entries, reachedCount } = await readGaps(this.lab, this.#takenCount)
    this.#takenCount = reachedCount
    return entries
  }

  /** The commands below a new heading no longer belong in a shell that couldn't be opened. */
  beginSection(): void {
    this.#skippedShell = undefined
  }

  async run(command: WorkshopCommand): Promise<WorkshopFinding> {
    const { text, line, interrupts } = command
    if (interrupts) await this.stopCommands()
    const tool = callsIn(text).find(([name = '']) => clusterTools.has(name))?.[0]
    const isExit = /^(exit|logout)$/.test(firstWord(text))
    if (tool || isExit) this.#skippedShell = undefined
    if (this.#skippedShell) return this.#skippedShell
    // Many texts leave it to the student to exit a client or a shell.
    const leavesClient =
      this.#terminal?.isInClient && (tool || startsCommand(text)) && !/^(set|type) /.test(text)
    if (this.#terminal?.isRemote && (isExit || leavesClient)) await this.#terminal.press('\x04')
    if (isExit) return { verdict: 'ok', gaps: [], conclusion: 'works' }
    if (tool && this.#terminal?.isRemote && !(await this.#shellHas(tool))) await this.leaveShell()
    if (!this.#terminal?.isRemote) this.#opener = text
    const finding = await this.#attempt(command)
    const { verdict, conclusion } = finding
    const detail = `It belongs in the shell that line ${line} opens.`
    if (verdict !== 'ok' && verdict !== 'failed' && opensShell(text) && !this.#terminal?.isRemote)
      this.#skippedShell = { verdict, detail, gaps: [], conclusion }
    return finding
  }

  /** On the nodes of minikube and kind, a text means only the container runtime. */
  async #shellHas(tool: string): Promise<boolean> {
    if (/^(minikube|docker) /.test(this.#opener))
      return tool === 'docker' && this.#opener.startsWith('minikube')
    const { code, gaps } = await this.type(`command -v ${tool}`)
    return code === 0 && gaps.length === 0
  }

  async #attempt(command: WorkshopCommand): Promise<WorkshopFinding> {
    const { text, placeholders } = command
    if (placeholders.length > 0)
      return this.#skip(command, `The student fills in ${placeholders.join(', ')}.`)
    if (editorCommand.test(text)) return this.#skip(command, 'It opens an editor.')
    if (!isComplete(`${text}\n`))
      return this.judge({ code: 2, output: incompleteCommand, gaps: [] }, text)
    await this.settle()
    const { time } = await this.lab.state()
    let outcome = await this.type(text)
    if (outcome.code && stillRunning.test(outcome.output) && this.#busyTerminals.length > 0) {
      await this.stopCommands()
      outcome = await this.type(text)
    }
    const standIn = outcome.gaps.find(({ kind }) => kind === 'image')
    if (standIn && outcome.code === undefined && opensShell(text)) {
      const detail = `${standIn.name} runs as a stand-in server. Add "-- sh" for a shell.`
      return { ...this.judge(outcome, text), verdict: 'not-simulated', detail }
    }
    const { clusterRequest: request } = await this.lab.state()
    if (!request || request.at < time) return this.#judgeCommand(outcome, text)
    await this.#replaceCluster(request.spec)
    return this.judge(await this.type(request.line), text)
  }

  /** Also asks the shell about the stages of a pipe, and about the variables of a failed command. */
  async #judgeCommand(outcome: TypedOutcome, text: string): Promise<WorkshopFinding> {
    const hasPipe = outcome.code === 0 && /[^|]\|[^|]/.test(unquotedText(text))
    const codes = hasPipe && !this.#terminal?.isRemote ? await this.#ask(pipeStatus) : []
    const finding = this.judge(
      { ...outcome, code: failedStage(text, codes.map(Number)) ?? outcome.code },
      text,
    )
    const names =
      finding.verdict === 'failed' && outcome.code !== undefined ? variablesIn(text) : []
    if (names.length === 0) return finding
    const set = await this.#ask(names.map((name) => `\${${name}+${name}}`).join(' '))
    const unset = names.filter((name) => !set.includes(name)).map((name) => `$${name}`)
    if (unset.length === 0) return finding
    const detail = `Nothing sets ${unset.join(', ')}, so the student fills that in.`
    return { ...finding, verdict: 'needs-input', detail }
  }

  /** Returns the words to which the terminal's shell expands a text. */
  async #ask(text: string): Promise<readonly string[]> {
    const { output } = await this.type(`echo "answer: ${text}"`)
    return /^answer: (.*)/m.exec(plainOutput(output))?.[1]?.match(/\S+/g) ?? []
  }

  /** Judges a command that the student must complete, by what the programs' tables say about it. */
  async #skip(command: WorkshopCommand, detail: string): Promise<WorkshopFinding> {
    const foreseen = this.#terminal?.isRemote ? undefined : await foreseeGaps(this.lab, [command])
    const gaps = foreseen?.get(command) ?? []
    const obstacle = gaps.find(isObstacle)
    const verdict = obstacle ? 'not-simulated' : 'needs-input'
    return { verdict, detail: obstacle?.notice ?? detail, gaps, conclusion: 'look-at-it' }
  }

  /** Types a line. If it keeps running, it keeps a terminal until `stopCommands`. */
  async type(line: string, limit = limitFor(line)): Promise<TypedOutcome> {
    if (!this.#terminal || this.#terminal.hasEnded)
      this.#terminal = new StudentTerminal(this.#cluster)
    const main = this.#terminal
    const isEndless = keepsRunning(line)
    const isBeside = isEndless && !main.isRemote
    // The first terminal keeps its aliases and variables for the commands that follow.
    if (isBeside)
      await main.type(
        `export PWD ${line.match(/(?<=\$\{?)[A-Za-z_]\w*/g)?.join(' ') ?? ''}`.trim(),
        startLimit,
      )
    const wasRemote = main.isRemote
    const terminal = isBeside ? new StudentTerminal(this.#cluster) : main
    const outcome = await terminal.type(line, isEndless ? startLimit : limit)
    const isFree = outcome.code !== undefined || (wasRemote && !isEndless && (await main.press()))
    if (isBeside || !isFree) this.#busyTerminals.push(terminal)
    if (!isBeside && !isFree) this.#terminal = undefined
    return outcome
  }

  /** `command` is undefined for a script. */
  judge(outcome: TypedOutcome, command?: string): WorkshopFinding {
    return judge(outcome, { command, skippedUrls: this.#skippedUrls })
  }

  async stopCommands(): Promise<void> {
    this.#skippedShell = undefined
    if (this.#busyTerminals.length === 0) return
    for (const terminal of this.#busyTerminals.splice(0)) terminal.close()
    // A tunnel cleans up before it exits.
    await this.lab.command([{ type: 'advance', by: '3s' }])
  }

  /** Exits the shell of a pod or a node, if the terminal is in one. */
  async leaveShell(): Promise<void> {
    this.#skippedShell = undefined
    for (let depth = 0; depth < nestedShellsMax && this.#terminal?.isRemote; depth++)
      await this.#terminal.press('\x04')
  }

  async #replaceCluster(spec: ClusterSpec): Promise<void> {
    await this.#beforeReplacement()
    this.#takenCount = 0
    const old = this.#cluster
    this.#cluster = this.#start(spec)
    this.#terminal = undefined
    this.#busyTerminals = []
    await carryOver(old.lab, this.lab).finally(() => old.close())
  }

  #start(spec: ClusterSpec): CheckedCluster {
    return this.#host.startCluster(spec, async (url, signal) => {
      const result = await this.#host.download(url, signal)
      if ('reason' in result && result.reason !== 'size') this.#skippedUrls.add(url)
      return result
    })
  }
}
