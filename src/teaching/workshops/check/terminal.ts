import type { Connection, ConnectionFrame } from '#engine/client/connection'
import type { Transport } from '#engine/client/transport'
import type { Diagnosis } from '#engine/lab/diagnosis/diagnosis'
import type { LineOutcome } from '#engine/lab/inspections/lines'
import { type LabChannel, shellPath } from '#engine/lab/lab'
import { type Micros, millis, seconds } from '#engine/sim/time'
import { bytesOf, textOf } from '#engine/std/bytes'
import { formatDuration, send } from '../../lessons/play/send'
import { plainOutput, readGaps, readLines } from '../play/lines'

/** A paused cluster of its own. */
export interface CheckedCluster {
  readonly lab: LabChannel & { diagnosis(): Promise<Diagnosis> }
  readonly transport: Transport
  close(): void
}

/** `code` is undefined if the command still runs. */
export interface TypedOutcome extends Pick<LineOutcome, 'code' | 'output' | 'gaps' | 'action'> {
  readonly opensEditor?: boolean
  /** What it has asked and still waits for, such as a password. */
  readonly question?: string | undefined
}

const outputBytesMax = 4_000
const pollIntervalMax = seconds(5)
/** The prompt of a shell or of a database's client, but not that of an unfinished command. */
const promptEnd = /([$#]|[^\s>]>) $/
const clientPromptEnd = /(>|=#) $/
/** kubectl attaches after a shell's first prompt, and apt offers a default. */
const asksForEnter = /(try pressing enter\.|\[Y\/n\])$/
const questionLine = /^.*(password.*:|\[y\/n\]:?|[:?] ) ?$/i

/** A terminal like the page's, so that commands can also be typed into the shell of a pod or a node. */
export class StudentTerminal {
  readonly #lab: LabChannel
  readonly #connection: Connection
  #output = ''
  #isRaw = false
  #opensEditor = false
  #exitCode: number | undefined
  /** The action of the latest line that reported an outcome. The lines in a pod's shell share it. */
  #action: number | undefined

  /** It has the directory and exported variables of the terminal that was used last. */
  constructor({ lab, transport }: CheckedCluster) {
    this.#lab = lab
    const query = { stdin: 'true', stdout: 'true', tty: 'true', resume: 'true' }
    this.#connection = transport.connect({ method: 'POST', path: shellPath, query }, (frame) =>
      this.#receive(frame),
    )
  }

  /** At a prompt, whether that is the prompt of a pod or a node. */
  get isRemote(): boolean {
    return this.#isRaw
  }

  /** Whether it is at the prompt of a database's client. */
  get isInClient(): boolean {
    return this.#isRaw && clientPromptEnd.test(plainOutput(this.#output))
  }

  get hasEnded(): boolean {
    return this.#exitCode !== undefined
  }

  /** Types a command, and runs the clock until the next prompt, for at most `limit`. */
  async type(command: string, limit: Micros): Promise<TypedOutcome> {
    if (this.#output === '') await this.#runUntil(() => this.#isAtPrompt, seconds(5))
    const { lastId } = await readLines(this.#lab)
    const { reachedCount } = await readGaps(this.#lab)
    const wasRemote = this.#isRaw
    const readOutcome = async () =>
      (await readLines(this.#lab, lastId)).lines.findLast(({ line }) => command.startsWith(line))
    this.#enter(wasRemote ? command.replaceAll('\t', '  ') : command)
    const isDone = await this.#runUntil(async () => {
      if (this.#isRaw && asksForEnter.test(this.#output.trimEnd())) this.#enter('')
      return this.#isAtPrompt || (await readOutcome())?.code !== undefined
    }, limit)
    const output = textOf(this.#output)
    const outcome = await readOutcome()
    this.#action = outcome?.action ?? this.#action
    const { entries } = await readGaps(this.#lab, reachedCount)
    const gaps = entries.filter(({ action }) => action !== undefined && action === this.#action)
    const reached = { output, gaps, action: outcome?.action }
    if (this.#opensEditor) return { ...reached, opensEditor: true }
    const question = questionLine.exec(plainOutput(output).split('\n').at(-1)!)?.[0].trim()
    if (!isDone) return { ...reached, question }
    if (outcome) return { ...outcome, code: this.#exitCode ?? outcome.code ?? 0 }
    const code = this.#exitCode ?? (wasRemote && this.#isRaw ? await this.#askForCode() : 0)
    return { code, output: output.replace(/^.*\r?\n|.*$/g, ''), gaps }
  }

  /** Presses Ctrl+C, or with `\x04` Ctrl+D. Returns whether a prompt followed. */
  press(key = '\x03'): Promise<boolean> {
    this.#output = ''
    this.#connection.send({ type: 'bytes', channel: 0, bytes: key })
    return this.#runUntil(() => this.#isAtPrompt, seconds(60))
  }

  close(): void {
    this.#connection.send({ type: 'hangUp' })
  }

  get #isAtPrompt(): boolean {
    return this.hasEnded || this.#opensEditor || promptEnd.test(plainOutput(this.#output))
  }

  /** A pod's shell reports no outcomes, and a database's client has no exit codes. */
  async #askForCode(): Promise<number> {
    if (this.isInClient) return 0
    this.#enter('echo "code $?"')
    await this.#runUntil(() => this.#isAtPrompt, seconds(5))
    return Number(/code (\d+)/.exec(this.#output)?.[1] ?? 0)
  }

  #enter(text: string): void {
    this.#output = ''
    this.#opensEditor = false
    this.#connection.send({ type: 'bytes', channel: 0, bytes: bytesOf(`${text}\n`) })
  }

  async #runUntil(isDone: () => boolean | Promise<boolean>, limit: Micros): Promise<boolean> {
    for (let [elapsed, step] = [0, millis(20)]; elapsed < limit; elapsed += step) {
      step = Math.min(2 * step, pollIntervalMax)
      await send(this.#lab, { type: 'advance', by: formatDuration(step) })
      if (await isDone()) return true
    }
    return false
  }

  #receive(frame: ConnectionFrame): void {
    if (frame.type === 'bytes') this.#output = (this.#output + frame.bytes).slice(-outputBytesMax)
    else if (frame.type === 'mode') this.#isRaw = frame.isRaw
    else if (frame.type === 'edit') this.#opensEditor = true
    else if (frame.type === 'done')
      this.#exitCode = (frame.response.body as { code?: number }).code ?? 1
  }
}
