import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import type { Process } from '../../shell/process'
import { lines } from '../servers/lines'
import { decode, type Reply, shown, wordsOf } from './resp'

const unsafe =
  "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.\n"

interface Target {
  host: string
  port: number
  password: string | undefined
  database: string | undefined
  isRaw: boolean
}

/** `redis-cli`: runs the command in its arguments, or reads commands from stdin. */
export function* redisCli(process: Process): Task<number> {
  const { variables } = process
  const target: Target = {
    host: '127.0.0.1',
    port: 6379,
    password: undefined,
    database: undefined,
    isRaw: false,
  }
  const args = process.args.slice(1)
  let isWarned = true
  while (args[0]?.startsWith('-') && args[0] !== '-') {
    const flag = args.shift() as string
    if (flag === '-h') target.host = args.shift() ?? ''
    else if (flag === '-p') target.port = Number(args.shift())
    else if (flag === '-a' || flag === '--pass') target.password = args.shift()
    else if (flag === '-n') target.database = args.shift()
    else if (flag === '--raw') target.isRaw = true
    else if (flag === '--no-auth-warning') isWarned = false
    else if (flag === '-v' || flag === '--version') {
      yield* process.print('redis-cli 8.4.0\n')
      return 0
    } else if (flag === '--user' || flag === '-i' || flag === '-r') args.shift()
  }
  if (target.password !== undefined && isWarned) yield* process.errors.write(unsafe)
  target.password ??= variables.get('REDISCLI_AUTH')
  const client = new Client(process, target)
  if (args.length > 0) {
    const reply = yield* client.say(args)
    if (reply === 'gone') return 1
    yield* process.print(shown(reply, client.isPretty))
    return 0
  }
  return yield* client.converse()
}

class Client {
  readonly #process: Process
  readonly #target: Target
  readonly #session: string
  #hasBegun = false

  constructor(process: Process, target: Target) {
    this.#process = process
    this.#target = target
    this.#session = `${process.computer.hostname}-${process.pid}-${process.computer.random(1 << 30)}`
  }

  get isPretty(): boolean {
    return this.#process.terminal !== undefined && !this.#target.isRaw
  }

  get #place(): string {
    return `${this.#target.host}:${this.#target.port}`
  }

  /**
   * Sends a command, after `AUTH` and `SELECT` on first use. Returns `gone` if the connection
   * fails, after printing the error.
   */
  *say(words: readonly string[]): Task<Reply | 'gone'> {
    const { password, database } = this.#target
    if (!this.#hasBegun) {
      this.#hasBegun = true
      if (password !== undefined) {
        const reply = yield* this.#ask(['auth', password])
        const isRefused = typeof reply === 'object' && reply !== undefined && 'error' in reply
        if (isRefused) yield* this.#process.errors.write(`AUTH failed: ${reply.error}\n`)
      }
      if (database !== undefined) yield* this.#ask(['select', database])
    }
    return yield* this.#ask(words)
  }

  *#ask(words: readonly string[]): Task<Reply | 'gone'> {
    const { host, port } = this.#target
    const talk = { protocol: 'redis', session: this.#session, text: JSON.stringify(words) }
    const outcome = yield* wait(this.#process.computer.network.talk(host, port, talk, seconds(30)))
    if (outcome.ok) return outcome.value === '' ? { ok: '' } : decode(outcome.value)
    const why = {
      refused: 'Connection refused',
      timeout: 'Connection timed out',
      reset: 'Connection reset by peer',
      unreachable: 'No route to host',
      name: 'Name or service not known',
      again: 'Temporary failure in name resolution',
    }
    yield* this.#process.errors.write(
      `Could not connect to Redis at ${this.#place}: ${why[outcome.fault]}\n`,
    )
    return 'gone'
  }

  /** Runs commands from stdin, line by line. Prints a prompt if stdin is a terminal. */
  *converse(): Task<number> {
    const { terminal, input } = this.#process
    const prompt = terminal ? `${this.#place}> ` : ''
    const next = lines(input)
    for (;;) {
      if (prompt) yield* this.#process.print(prompt)
      const line = yield* next()
      if (line === undefined || /^\s*(exit|quit)\s*$/i.test(line)) return 0
      const words = wordsOf(line)
      if (words.length === 0) continue
      const reply = yield* this.say(words)
      if (reply !== 'gone') yield* this.#process.print(shown(reply, this.isPretty))
      else if (!terminal) return 1
    }
  }
}
