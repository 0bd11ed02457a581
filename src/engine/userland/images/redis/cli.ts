import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { textOf } from '../../../std/bytes'
import { errorText } from '../../files/errno'
import type { TcpConnection } from '../../net/connection'
import { networkErrorMessages } from '../../net/network'
import { parseKnownOptions } from '../../shell/options'
import type { Process } from '../../shell/process'
import { readAll } from '../../shell/streams'
import { newLineReader } from '../servers/lines'
import { findEndpoint } from '../servers/unix-socket'
import { decodeResp, formatReply, type RedisReply, splitRedisArgs } from './resp'

const passwordWarning =
  "Warning: Using a password with '-a' or '-u' option on the command line interface may not be safe.\n"

const table = {
  short: '+a:ch:i:n:p:r:s:t:u:vx',
  long: { 'no-auth-warning': '', pass: 'a', raw: '', user: ':', version: 'v' },
  ignored: 'i r t user=default',
  redundant: 'c',
}

interface CliOptions {
  host: string
  port: number
  /** The path of the server's socket. Undefined if the client uses TCP. */
  socket?: string | undefined
  password: string | undefined
  database: string | undefined
  isRaw: boolean
}

/** `redis-cli`: runs the command in its arguments, or reads commands from stdin. */
export function* redisCli(process: Process): Task<number> {
  const { variables } = process
  const given = yield* parseKnownOptions(process, table)
  if (typeof given === 'number') return given
  if (given.has('v')) {
    yield* process.print('redis-cli 8.4.0\n')
    return 0
  }
  const options: CliOptions = {
    host: given.value('h') ?? '127.0.0.1',
    port: Number(given.value('p') ?? 6379),
    socket: given.value('s'),
    password: given.value('a'),
    database: given.value('n'),
    isRaw: given.has('raw'),
  }
  for (const uri of given.values('u')) applyUri(options, uri)
  const args = [...given.operands]
  if (options.password !== undefined && !given.has('no-auth-warning'))
    yield* process.errors.write(passwordWarning)
  options.password ??= variables.get('REDISCLI_AUTH')
  const client = new RedisClient(process, options)
  if (args.length > 0) {
    if (given.has('x')) args.push(textOf(yield* readAll(process.input)))
    const reply = yield* client.runCommand(args)
    if (reply === 'gone') return 1
    yield* process.print(formatReply(reply, client.isPretty))
    return 0
  }
  return yield* client.runRepl()
}

/** Applies a URI such as `redis://user:password@host:6379/0`, where `user:` may be left out. */
function applyUri(options: CliOptions, uri: string): void {
  const [, password, host, port, database] =
    /^\w+:\/\/(?:(?:[^:@]*:)?([^@]*)@)?([^:/]*)(?::(\d+))?(?:\/(\d+))?/.exec(uri) ?? []
  options.host = host || options.host
  options.port = Number(port ?? options.port)
  options.password = password ?? options.password
  options.database = database ?? options.database
}

class RedisClient {
  readonly #process: Process
  readonly #options: CliOptions
  /** Undefined before the first command, and after a failure. */
  #connection: TcpConnection | undefined

  constructor(process: Process, options: CliOptions) {
    this.#process = process
    this.#options = options
  }

  get isPretty(): boolean {
    return this.#process.terminal !== undefined && !this.#options.isRaw
  }

  get #address(): string {
    return this.#options.socket ?? `${this.#options.host}:${this.#options.port}`
  }

  /**
   * Sends a Redis command, preceded on first use by `AUTH` and `SELECT` if needed. If the
   * connection fails, prints the error and returns `'gone'`.
   */
  *runCommand(argv: readonly string[]): Task<RedisReply | 'gone'> {
    const { password, database, socket, host, port } = this.#options
    if (!this.#connection) {
      const target = findEndpoint(this.#process, socket, { host, port })
      if (!target.ok) {
        yield* this.#process.errors.write(
          `Could not connect to Redis at ${socket}: ${errorText(target.error)}\n`,
        )
        return 'gone'
      }
      Object.assign(this.#options, target.value)
      this.#connection = this.#process.computer.network.openConnection(this.#process.pid)
      if ((yield* this.#send([])) === 'gone') return 'gone'
      if (password !== undefined) {
        const reply = yield* this.#send(['auth', password])
        const isError = typeof reply === 'object' && reply !== undefined && 'error' in reply
        if (isError) yield* this.#process.errors.write(`AUTH failed: ${reply.error}\n`)
      }
      if (database !== undefined) yield* this.#send(['select', database])
    }
    return yield* this.#send(argv)
  }

  *#send(argv: readonly string[]): Task<RedisReply | 'gone'> {
    const { host, port } = this.#options
    const connection = this.#connection
    if (!connection) return 'gone'
    const session = `${this.#process.computer.hostname} ${connection.id}`
    const protocolMessage = { protocol: 'redis', session, connection, text: JSON.stringify(argv) }
    const outcome = yield* wait(
      this.#process.computer.network.sendMessage(host, port, protocolMessage, seconds(30)),
    )
    if (outcome.ok) return outcome.value === '' ? { ok: '' } : decodeResp(outcome.value)
    this.#connection = undefined
    const errors = { ...networkErrorMessages, reset: 'Server closed the connection' }
    const problem = argv.length === 0 ? `Could not connect to Redis at ${this.#address}` : 'Error'
    yield* this.#process.errors.write(`${problem}: ${errors[outcome.fault]}\n`)
    return 'gone'
  }

  /** Runs commands from stdin, line by line. Prints a prompt if stdin is a terminal. */
  *runRepl(): Task<number> {
    const { terminal, input } = this.#process
    const prompt = terminal ? `${this.#address}> ` : ''
    const readLine = newLineReader(input)
    if ((yield* this.runCommand([])) === 'gone' && !terminal) return 1
    for (;;) {
      if (prompt) yield* this.#process.print(prompt)
      const line = yield* readLine()
      if (line === undefined || /^\s*(exit|quit)\s*$/i.test(line)) return 0
      const argv = splitRedisArgs(line)
      if (argv.length === 0) continue
      const reply = yield* this.runCommand(argv)
      if (reply !== 'gone') yield* this.#process.print(formatReply(reply, this.isPretty))
    }
  }
}
