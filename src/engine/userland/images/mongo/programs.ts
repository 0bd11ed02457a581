import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { textOf } from '../../../std/bytes'
import { errorText } from '../../files/errno'
import { parseKnownOptions, reportUnsimulated } from '../../shell/options'
import type { Process } from '../../shell/process'
import { readAll } from '../../shell/streams'
import { readText } from '../servers/data-files'
import { printGap, privilegesGap, skippedGap } from '../servers/gaps'
import { newLineReader } from '../servers/lines'
import { flagsOf, mongodSupport, unsimulatedNames } from '../servers/option-support'
import { readEnvOrFile } from '../servers/secret'
import { Server, simulateStartup } from '../servers/server'
import { isoTime } from '../servers/times'
import { bindSocket, findEndpoint } from '../servers/unix-socket'
import { listInitScripts, runShellScript } from '../sql/init-script'
import { skipWork } from '../stand-ins/typed-command'
import { type MongoResult, runMongoCommand, serverVersion } from './commands'
import { parseConnectionString } from './connection-string'
import { formatShellValue } from './documents'
import { MongoStorage } from './storage'

/** A client's request to the simulated MongoDB server, sent as JSON. */
export interface MongoRequest {
  readonly database: string
  readonly line: string
  readonly user: string | undefined
  readonly password: string | undefined
}

export type MongoReply = MongoResult & { readonly database: string }

/** Matches the input that needs no authentication. */
const publicCommand =
  /\.(runCommand|adminCommand|version|hello|isMaster|auth)\(|^(quit|exit|print|try)\b|^$/

/** Splits each `--flag=value` into two words. */
const splitFlags = (args: readonly string[]) => args.flatMap((arg) => arg.split(/(?<=^--\w+)=/))

const saslPrepError = 'Error preflighting normalization: U_STRINGPREP_PROHIBITED_ERROR'

/**
 * Fails the entrypoint's `createUser` for a password with a control character, which SASLprep
 * prohibits since MongoDB 4. Returns whether the entrypoint continues: the legacy shell exits with
 * 1, but mongosh exits with 0 after an error in its standard input.
 */
function* checkRootPassword(process: Process, storage: MongoStorage, major: number): Task<boolean> {
  const password = readEnvOrFile(process, 'MONGO_INITDB_ROOT_PASSWORD')
  if (major < 4 || ![...password].some((char) => char < ' ' || char === '\x7f')) return true
  storage.disableRoot()
  const isLegacy = major < 6
  const prefix = isLegacy
    ? "uncaught exception: Error: couldn't add user"
    : 'Uncaught MongoServerError[Location50692]'
  yield* process.print(`${prefix}: ${saslPrepError}${isLegacy ? ' :' : ''}\n`)
  return !isLegacy
}

/**
 * The MongoDB server. It evaluates mongosh input itself. `major` is the official image's version,
 * and undefined in other images.
 */
export function* mongod(process: Process, major?: number): Task<number> {
  const { computer, pid } = process
  const args = splitFlags(process.args)
  const flagValue = (name: string) =>
    args.includes(name) ? args[args.indexOf(name) + 1] : undefined
  if (args.some((arg) => /^--?version$/.test(arg))) {
    yield* process.print(`db version v${serverVersion(major)}\n`)
    return 0
  }
  const rolePort = args.includes('--configsvr') ? 27_019 : args.includes('--shardsvr') && 27_018
  const port = Number(flagValue('--port') ?? (rolePort || 27_017))
  const dbPath = flagValue('--dbpath') ?? '/data/db'
  const logLine = (text: string, attr: object = {}) =>
    `${JSON.stringify({ t: { $date: isoTime(computer.now()).replace('Z', '+00:00') }, s: 'I', c: 'NETWORK', id: 23_016, ctx: 'listener', msg: text, attr })}\n`
  yield* reportUnsimulated(process, unsimulatedNames(flagsOf(process.args), mongodSupport))
  yield* simulateStartup(process, 80, 1_500)
  yield* process.print(logLine('MongoDB starting', { pid, port, dbPath, host: computer.hostname }))
  const isNew = !process.files.exists(`${dbPath}/collections`)
  const storage = new MongoStorage(process, dbPath)
  const error = storage.open()
  if (error) {
    yield* process.print(logLine('DBException in initAndListen, terminating', { error }))
    return 100
  }
  if (storage.wasUnclean) {
    const attr = { lockFile: storage.lockFile }
    yield* process.print(logLine('Detected unclean shutdown - Lock file is not empty', attr))
  }
  const isAfterEntrypoint = major && args.includes('--auth') && process.files.user.uid !== 0
  if (isNew && isAfterEntrypoint && !(yield* checkRootPassword(process, storage, major))) return 1
  const hasAuthFlag = args.some((arg) => /^(--auth|--keyFile|--config|-f)$/.test(arg))
  let isOpenToAll = true
  let count = 0
  const newId = () => {
    const time = Math.floor(computer.now() / 1_000_000)
      .toString(16)
      .padStart(8, '0')
    return `${time}${'a1b2c3d4e5'}${(++count).toString(16).padStart(6, '0')}`
  }
  const server = new Server(process)
  const isBound = server.listen(port, {
    name: 'mongod',
    onMessage: ({ protocol, text }) => {
      if (protocol !== 'mongodb') return ''
      const request = JSON.parse(text) as MongoRequest
      const { database } = request
      const isAuthenticated = isOpenToAll || storage.authenticate(request.user, request.password)
      const isPublicCommand = publicCommand.test(request.line)
      if (request.user !== undefined && !isAuthenticated)
        return JSON.stringify({ error: 'MongoServerError: Authentication failed.', database })
      if (!isAuthenticated && !isPublicCommand)
        return JSON.stringify({
          error: 'MongoServerError[Unauthorized]: Command find requires authentication',
          database,
        })
      const context = {
        databases: storage.databases,
        database,
        newId,
        replicaSet: flagValue('--replSet'),
        hostname: computer.hostname,
        version: serverVersion(major),
      }
      const result = runMongoCommand(context, request.line)
      if (request.line.includes('.createUser(')) storage.allowOtherUsers()
      const failure = storage.save()
      const reply = failure ? { error: `MongoServerError: ${failure}` } : result
      return JSON.stringify({ ...reply, database: context.database })
    },
  })
  const hasSocket = isBound && !args.includes('--nounixsocket')
  const bound = hasSocket
    ? bindSocket(process, `/tmp/mongodb-${port}.sock`, { port, mode: 0o700 })
    : undefined
  const socketError = bound?.ok === false && bound.error
  if (!isBound || socketError) {
    const reason = socketError ? errorText(socketError) : 'Address already in use'
    server.close()
    yield* process.print(
      logLine('Failed to set up listener', { error: `SocketException: ${reason}` }),
    )
    return 48
  }
  for (const { path } of isNew ? listInitScripts(process) : []) {
    const code = path.endsWith('.sh') ? yield* runShellScript(process, path) : undefined
    if (code !== undefined) return code
  }
  isOpenToAll = !hasAuthFlag || readEnvOrFile(process, 'MONGO_INITDB_ROOT_USERNAME') === ''
  yield* process.print(logLine('Waiting for connections', { port, ssl: 'off' }))
  server.exitOnSignal(['TERM', 'INT'], 0, 100, () => {
    storage.close()
    server.print(logLine('Received signal', { signal: 15, error: 'Terminated' }))
  })
  return yield* server.run()
}

/** Splits JavaScript at the semicolons and line ends that are outside brackets and strings. */
function splitStatements(code: string): readonly string[] {
  const statements = ['']
  let depth = 0
  for (const [token] of code.matchAll(/"[^"\n]*"|'[^'\n]*'|\/\/.*|\n\s*\.|[\s\S]/g)) {
    if ('([{'.includes(token)) depth++
    if (')]}'.includes(token)) depth--
    if (depth === 0 && ';\n'.includes(token)) statements.push('')
    else if (!token.startsWith('//')) statements[statements.length - 1] += token
  }
  return statements.map((statement) => statement.trim()).filter(Boolean)
}

const shellOptions = {
  short: 'p:u:',
  long: {
    authenticationDatabase: ':',
    eval: ':',
    host: ':',
    norc: '',
    password: 'p',
    port: ':',
    quiet: '',
    username: 'u',
    version: '',
  },
  redundant: 'authenticationDatabase norc quiet',
}

/** The MongoDB shell: sends each line to the server and prints the reply. */
export function* mongosh(process: Process, major?: number): Task<number> {
  const options = yield* parseKnownOptions(process, shellOptions)
  if (typeof options === 'number') return options
  if (options.has('version')) {
    yield* process.print('2.5.9\n')
    return 0
  }
  const words = options.operands
  const script = words.find((word) => word.endsWith('.js'))
  const url = words.find((word) => word !== script) ?? ''
  // A single word is a database, and `--host` may start with the name of a replica set.
  const fromUrl = parseConnectionString(/[:/.]/.test(url) ? url : `/${url}`)
  const fromFlag = parseConnectionString(options.value('host')?.replace(/^[\w-]+\//, '') ?? '')
  const { host, port: hostPort } = options.value('host') === undefined ? fromUrl : fromFlag
  const port = Number(options.value('port') ?? hostPort)
  const user = options.value('u') ?? fromUrl.user
  const password = options.value('p') ?? fromUrl.password
  const path = (options.value('host') ?? host).replace(/%2F/gi, '/')
  const target = findEndpoint(process, path.startsWith('/') ? path : undefined, { host, port })
  if (!target.ok) {
    yield* process.errors.write(`MongoNetworkError: connect ${target.error} ${path}\n`)
    return 1
  }
  let database = fromUrl.database || 'test'
  const send = function* (line: string): Task<MongoReply | undefined> {
    const request: MongoRequest = { database, line, user, password }
    const protocolMessage = { protocol: 'mongodb', session: '', text: JSON.stringify(request) }
    const outcome = yield* wait(
      process.computer.network.sendMessage(
        target.value.host,
        target.value.port,
        protocolMessage,
        seconds(30),
      ),
    )
    if (outcome.ok) {
      const reply = JSON.parse(outcome.value) as MongoReply
      database = reply.database
      if ('value' in reply && /\.(createUser|grantRolesToUser)\(/.test(line))
        yield* printGap(process, privilegesGap)
      return reply
    }
    const reason =
      outcome.fault === 'name'
        ? `getaddrinfo ENOTFOUND ${host}`
        : outcome.fault === 'again'
          ? `getaddrinfo EAI_AGAIN ${host}`
          : outcome.fault === 'timeout'
            ? 'Server selection timed out after 30000 ms'
            : `connect ECONNREFUSED ${host}:${port}`
    yield* process.errors.write(`MongoNetworkError: ${reason}\n`)
    return undefined
  }
  const printReply = function* (reply: MongoReply): Task<boolean> {
    if ('error' in reply) {
      yield* process.errors.write(`${reply.error}\n`)
      return false
    }
    if ('isUnknown' in reply) {
      const gap = skippedGap(
        'operand',
        'JavaScript in mongosh',
        "this JavaScript succeeds. It isn't simulated",
        'some of its JavaScript',
      )
      return (yield* skipWork(process, gap)) === 0
    }
    yield* process.print('text' in reply ? reply.text : `${formatShellValue(reply.value)}\n`)
    return true
  }
  const code = options.value('eval') ?? (script && readText(process.files, script))
  if (code !== undefined) {
    // With `--eval`, mongosh prints only the value of the last statement.
    const statements = splitStatements(code)
    for (const [i, statement] of statements.entries()) {
      const reply = yield* send(statement)
      if (!reply) return 1
      const isPrinted = i === statements.length - 1 || 'error' in reply || 'isUnknown' in reply
      if (isPrinted && !(yield* printReply(reply))) return 1
    }
    return 0
  }
  if (!(yield* send(''))) return 1
  if (!process.terminal) {
    for (const statement of splitStatements(textOf(yield* readAll(process.input)))) {
      const reply = yield* send(statement)
      if (reply && !(yield* printReply(reply)) && 'isUnknown' in reply) return 1
    }
    return 0
  }
  yield* process.print(
    `Current Mongosh Log ID:\t0\nConnecting to:\t\tmongodb://${host}:${port}/?directConnection=true\nUsing MongoDB:\t\t${serverVersion(major)}\nUsing Mongosh:\t\t2.5.9\n\n`,
  )
  const readLine = newLineReader(process.input)
  for (;;) {
    yield* process.print(`${database}> `)
    const line = yield* readLine()
    if (line === undefined || /^\s*(exit|quit)(\(\))?\s*;?$/.test(line)) return 0
    if (line.trim() === '') continue
    const reply = yield* send(line)
    if (reply) yield* printReply(reply)
  }
}
