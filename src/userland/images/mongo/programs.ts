import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { bytesOf, textOf } from '../../files/bytes'
import type { Process } from '../../shell/process'
import { readAll } from '../../shell/streams'
import { lines } from '../servers/lines'
import { secretOf } from '../servers/secret'
import { begin, Server } from '../servers/server'
import { isoTime } from '../servers/times'
import { type Databases, type MongoResult, runMongoCommand } from './commands'
import { formatShellValue } from './documents'

/** A client's request to the simulated MongoDB server, sent as JSON. */
export interface MongoQuestion {
  readonly database: string
  readonly line: string
  readonly user: string | undefined
  readonly password: string | undefined
}

export type MongoReply = MongoResult & { readonly database: string }

const folder = '/data/db'
const file = `${folder}/collections`

/**
 * The MongoDB server. It evaluates mongosh input itself, and stores all databases in one JSON file.
 */
export function* mongod(process: Process): Task<number> {
  const { computer, files, args, pid } = process
  const value = (name: string) => args[args.indexOf(name) + 1]
  const port = args.includes('--port') ? Number(value('--port')) : 27_017
  const line = (text: string, attr: object = {}) =>
    `${JSON.stringify({ t: { $date: isoTime(computer.now()).replace('Z', '+00:00') }, s: 'I', c: 'NETWORK', id: 23_016, ctx: 'listener', msg: text, attr })}\n`
  yield* begin(process, 80, 1_500)
  yield* process.print(
    line('MongoDB starting', { pid, port, dbPath: folder, host: computer.hostname }),
  )
  const read = files.read(file)
  const databases: Databases = read.ok ? (JSON.parse(textOf(read.value)) as Databases) : {}
  const user = secretOf(process, 'MONGO_INITDB_ROOT_USERNAME')
  const password = secretOf(process, 'MONGO_INITDB_ROOT_PASSWORD')
  let count = 0
  const newId = () => {
    const time = Math.floor(computer.now() / 1_000_000)
      .toString(16)
      .padStart(8, '0')
    return `${time}${'a1b2c3d4e5'}${(++count).toString(16).padStart(6, '0')}`
  }
  const server = new Server(process)
  const isFree = server.listen(port, {
    name: 'mongod',
    talk: ({ protocol, text }) => {
      if (protocol !== 'mongodb') return ''
      const question = JSON.parse(text) as MongoQuestion
      const { database } = question
      const isKnown = user === '' || (question.user === user && question.password === password)
      const isOpen = /^(db\.(runCommand|adminCommand|version|hello)|$)/.test(question.line)
      if (question.user !== undefined && !isKnown)
        return JSON.stringify({ error: 'MongoServerError: Authentication failed.', database })
      if (!isKnown && !isOpen)
        return JSON.stringify({
          error: 'MongoServerError[Unauthorized]: Command find requires authentication',
          database,
        })
      const place = {
        databases,
        database,
        newId,
        replicaSet: args.includes('--replSet') ? value('--replSet') : undefined,
        hostname: computer.hostname,
      }
      const answer = runMongoCommand(place, question.line)
      files.write(file, bytesOf(JSON.stringify(databases)))
      return JSON.stringify({ ...answer, database: place.database })
    },
  })
  if (!isFree) {
    yield* process.print(
      line('Failed to set up listener', { error: 'SocketException: Address already in use' }),
    )
    return 48
  }
  yield* process.print(line('Waiting for connections', { port, ssl: 'off' }))
  server.endBy(['TERM', 'INT'], 0, 100, () =>
    server.print(line('Received signal', { signal: 15, error: 'Terminated' })),
  )
  return yield* server.run()
}

/** The MongoDB shell: sends each line to the server and prints the reply. */
export function* mongosh(process: Process): Task<number> {
  const args = process.args.slice(1)
  const value = (...names: readonly string[]) => {
    const at = args.findIndex((arg) => names.includes(arg))
    return at < 0 ? undefined : args[at + 1]
  }
  if (args.includes('--version')) {
    yield* process.print('2.5.9\n')
    return 0
  }
  const flags = /^(--host|--port|-u|--username|-p|--password|--eval|--authenticationDatabase)$/
  const url = args.find((arg, i) => !arg.startsWith('-') && !flags.test(args[i - 1] ?? ''))
  const [, urlUser, urlPassword, urlHost, urlPort, urlDatabase] =
    /^(?:mongodb(?:\+srv)?:\/\/)(?:([^:@/]*):([^@/]*)@)?([^:/?]+)(?::(\d+))?(?:\/([^?]*))?/.exec(
      url ?? '',
    ) ?? []
  const host = value('--host') ?? urlHost ?? '127.0.0.1'
  const port = Number(value('--port') ?? urlPort ?? 27_017)
  const user = value('-u', '--username') ?? urlUser
  const password = value('-p', '--password') ?? urlPassword
  let database = urlDatabase || (url && !url.includes(':') ? url : 'test')
  const ask = function* (line: string): Task<MongoReply | undefined> {
    const question: MongoQuestion = { database, line, user, password }
    const talk = { protocol: 'mongodb', session: '', text: JSON.stringify(question) }
    const outcome = yield* wait(process.computer.network.talk(host, port, talk, seconds(30)))
    if (outcome.ok) {
      const reply = JSON.parse(outcome.value) as MongoReply
      database = reply.database
      return reply
    }
    const why =
      outcome.fault === 'name'
        ? `getaddrinfo ENOTFOUND ${host}`
        : outcome.fault === 'again'
          ? `getaddrinfo EAI_AGAIN ${host}`
          : outcome.fault === 'timeout'
            ? 'Server selection timed out after 30000 ms'
            : `connect ECONNREFUSED ${host}:${port}`
    yield* process.errors.write(`MongoNetworkError: ${why}\n`)
    return undefined
  }
  const tell = function* (reply: MongoReply): Task<boolean> {
    if ('error' in reply) {
      yield* process.errors.write(`${reply.error}\n`)
      return false
    }
    yield* process.print('text' in reply ? reply.text : `${formatShellValue(reply.value)}\n`)
    return true
  }
  const code = value('--eval')
  if (code !== undefined) {
    // With `--eval`, mongosh prints only the value of the last statement.
    const statements = code.split(/;(?![^{(]*[)}])/).filter((one) => one.trim() !== '')
    for (const [i, statement] of statements.entries()) {
      const reply = yield* ask(statement)
      if (!reply) return 1
      if ((i === statements.length - 1 || 'error' in reply) && !(yield* tell(reply))) return 1
    }
    return 0
  }
  if (!(yield* ask(''))) return 1
  if (!process.terminal) {
    for (const line of textOf(yield* readAll(process.input)).split('\n')) {
      const reply = line.trim() === '' ? undefined : yield* ask(line)
      if (reply) yield* tell(reply)
    }
    return 0
  }
  yield* process.print(
    `Current Mongosh Log ID:\t0\nConnecting to:\t\tmongodb://${host}:${port}/?directConnection=true\nUsing MongoDB:\t\t8.0.15\nUsing Mongosh:\t\t2.5.9\n\n`,
  )
  const next = lines(process.input)
  for (;;) {
    yield* process.print(`${database}> `)
    const line = yield* next()
    if (line === undefined || /^\s*(exit|quit)(\(\))?\s*;?$/.test(line)) return 0
    if (line.trim() === '') continue
    const reply = yield* ask(line)
    if (reply) yield* tell(reply)
  }
}
