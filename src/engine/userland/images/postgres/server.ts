// The PostgreSQL server program. Clients that `pg_hba.conf` doesn't trust need the password that is
// stored in the data directory.
import { ignoredOptions } from '../../../api/machinery/not-simulated'
import type { Task } from '../../../sim/task'
import { errorText } from '../../files/errno'
import { boundAddress, isLoopbackList } from '../../net/bind-address'
import { keepaliveTimeout } from '../../net/connection'
import type { PortService } from '../../net/network'
import type { Process } from '../../shell/process'
import { lastValueOf, readConfigFiles, settingsIn } from '../servers/config-files'
import {
  flagsOf,
  postgresFileSupport,
  postgresSupport,
  type ServerOption,
  unsimulatedNames,
} from '../servers/option-support'
import { Server, simulateStartup, simulateWork } from '../servers/server'
import { fraction, plainTime } from '../servers/times'
import { bindSocket } from '../servers/unix-socket'
import type { SqlData, SqlRequest } from '../sql/server'
import {
  checkDataDirectory,
  dataDirectoryOf,
  describePreviousRun,
  type LogEntry,
  openData,
  trustedClients,
  unsimulatedRules,
  versionOf,
  versionText,
  writeControlFile,
} from './data-directory'
import { defaultSocketDirectoryOf, socketIn } from './socket'

/** The defaults of the numeric settings. For keepalive, 0 stands for Linux's value. */
const defaults = {
  max_connections: 100,
  reserved_connections: 0,
  superuser_reserved_connections: 3,
  tcp_keepalives_count: 0,
  tcp_keepalives_idle: 0,
  tcp_keepalives_interval: 0,
}
const secondsPerUnit: { readonly [unit: string]: number } = { min: 60, h: 3_600 }

type Limits = Readonly<typeof defaults>

/** Returns the flags on a command line, with `-c name=value` and `--name=value` as settings. */
function settingsOf(args: readonly string[]): readonly ServerOption[] {
  const words = args.map((arg, i) => (args[i - 1] === '-c' ? `--${arg}` : arg))
  return flagsOf(words.filter((word) => word !== '-c')).map(([name = '', ...values]) => [
    name.replace(/^--/, ''),
    ...values,
  ])
}

function readFileSettings(process: Process): readonly ServerOption[] {
  const directory = dataDirectoryOf(process)
  const main = lastValueOf(settingsOf(process.args), 'config_file')
  const paths = [main ?? `${directory}/postgresql.conf`, `${directory}/postgresql.auto.conf`]
  return settingsIn(readConfigFiles(process.files, paths))
}

function isLoopbackOnly(process: Process): boolean {
  const settings = [...readFileSettings(process), ...settingsOf(process.args)]
  return isLoopbackList(
    settings.findLast(([name = '']) => /^(-h|listen.addresses)$/.test(name))?.[1],
  )
}

/** Records the flags, settings and authentication rules without effect, and returns the notices. */
function recordIgnored(process: Process): readonly string[] {
  return [
    ignoredOptions(unsimulatedNames(settingsOf(process.args), postgresSupport)),
    ignoredOptions(
      unsimulatedNames(readFileSettings(process), postgresFileSupport),
      'setting',
      'field',
    ),
    ignoredOptions(unsimulatedRules(process), undefined, 'field'),
  ].flatMap((gap) => (gap ? process.computer.recordGap(gap) : []))
}

function formatLog({ computer, pid }: Process, entries: readonly LogEntry[]): string {
  const wall = computer.now()
  const prefix = `${plainTime(wall)}.${fraction(wall, 3)} UTC [${pid}]`
  return entries.map(([level, text]) => `${prefix} ${level}:  ${text}\n`).join('')
}

export function* postgres(process: Process): Task<number> {
  const { files, args } = process
  if (/^(-V|--version)$/.test(args[1] ?? '')) {
    yield* process.print(`postgres (PostgreSQL) ${versionOf(process)}\n`)
    return 0
  }
  if (files.user.uid === 0) {
    yield* process.errors.write(
      '"root" execution of the PostgreSQL server is not permitted.\nThe server must be started under an unprivileged user ID to prevent\npossible system security compromise.  See the documentation for\nmore information on how to properly start the server.\n',
    )
    return 1
  }
  const directory = dataDirectoryOf(process)
  if (!files.exists(`${directory}/PG_VERSION`)) {
    yield* process.errors.write(
      `postgres: could not access the server configuration file "${directory}/postgresql.conf": No such file or directory\n`,
    )
    return 2
  }
  const defaultPort = Number(process.variables.get('PGPORT')) || 5432
  const flag = args.indexOf('-p')
  const port =
    flag > 0
      ? Number(args[flag + 1])
      : Number(/port=(\d+)/.exec(args.join(' '))?.[1] ?? defaultPort)
  yield* simulateStartup(process, 40, 0)
  yield* simulateWork(process, 150)
  const server = new Server(process)
  const log = (entries: readonly LogEntry[]) => process.errors.write(formatLog(process, entries))
  for (const notice of recordIgnored(process)) yield* log([['WARNING', notice]])
  const data = openData(process)
  const limits = readLimits(process)
  const limitsError = validateLimits(process, limits)
  if (limitsError) {
    yield* process.errors.write(`postgres: ${limitsError}\n`)
    return 1
  }
  for (const [name, value] of Object.entries(limits)) data.sessions.limits.set(name, value)
  let errors = checkDataDirectory(process)
  if (errors.length === 0) {
    yield* log([['LOG', `starting ${versionText(process)}`]])
    errors = start(server, data, { port, limits })
  }
  if (errors.length > 0) {
    server.close()
    yield* log(errors)
    return 1
  }
  const lines = [
    `listening on IPv4 address "${boundAddress(isLoopbackOnly(process))}", port ${port}`,
    ...socketsOf(process, port).map((socket) => `listening on Unix socket "${socket}"`),
    ...describePreviousRun(process),
    'database system is ready to accept connections',
  ]
  writeControlFile(process, 'in production')
  yield* log(lines.map((line) => ['LOG', line]))
  const shutDown = (kind: string) => () => {
    writeControlFile(process, 'shut down')
    for (const connection of data.sessions.keys())
      connection?.close('FATAL:  terminating connection due to administrator command\n')
    const texts = [`received ${kind} shutdown request`, 'database system is shut down']
    server.printError(
      formatLog(
        process,
        texts.map((text) => ['LOG', text]),
      ),
    )
  }
  server.exitOnSignal(['INT'], 0, 200, shutDown('fast'))
  server.exitOnSignal(['TERM'], 0, 200, shutDown('smart'))
  return yield* server.run()
}

const readSettings = (process: Process): readonly ServerOption[] => [
  ...readFileSettings(process),
  ...settingsOf(process.args),
]

function socketsOf(process: Process, port: number): readonly string[] {
  const given = readSettings(process).findLast(([name = '']) =>
    /^(-k|unix.socket.directories)$/.test(name),
  )
  const directories = given
    ? (given.join().match(/\/[^\s,']*/g) ?? [])
    : [defaultSocketDirectoryOf(process)]
  return directories.map((directory) => socketIn(directory, port))
}

function readLimits(process: Process): Limits {
  const settings = readSettings(process)
  const entries = Object.entries(defaults).map(([name, fallback]) => {
    const [, value = fallback, unit = ''] =
      /^(\d+)(min|h)?/.exec(lastValueOf(settings, name) ?? '') ?? []
    return [name, Number(value) * (secondsPerUnit[unit] ?? 1)]
  })
  return Object.fromEntries(entries)
}

const unreservedSlots = (limits: Limits): number =>
  limits.max_connections - limits.superuser_reserved_connections - limits.reserved_connections

/** Returns `PostmasterMain`'s error if all connections are reserved, or else undefined. */
function validateLimits(process: Process, limits: Limits): string | undefined {
  if (unreservedSlots(limits) > 0) return undefined
  const major = Number.parseInt(versionOf(process), 10)
  const format = (name: keyof Limits) => `${major < 17 ? name : `"${name}"`} (${limits[name]})`
  const others = major < 16 ? '' : ` plus ${format('reserved_connections')}`
  return `${format('superuser_reserved_connections')}${others} must be less than ${format('max_connections')}`
}

function newService(server: Server, data: SqlData, limits: Limits): PortService {
  const { process } = server
  const { sessions, firstUser } = data
  const trusted = trustedClients(process)
  const max = limits.max_connections
  const tooMany = 'sorry, too many clients already'
  const log = (refused: string) => {
    if (refused !== 'password') server.printError(formatLog(process, [['FATAL', refused]]))
    return refused
  }
  return {
    name: 'postgres',
    keepaliveTimeout: () =>
      keepaliveTimeout(
        limits.tcp_keepalives_idle,
        limits.tcp_keepalives_interval,
        limits.tcp_keepalives_count,
      ),
    admit: (connection, from) => {
      const login = [firstUser, process.variables.get('POSTGRES_DB') || firstUser, from] as const
      return sessions.admit(connection, max, login) ? undefined : `FATAL: ${log(tooMany)}`
    },
    onMessage: ({ protocol, text, connection }, from) => {
      if (protocol !== 'postgres') return ''
      const request = JSON.parse(text) as SqlRequest
      const { user, database, isLoopback, isSocket } = request
      const refuse = (why: string) => JSON.stringify({ results: [], database, refused: log(why) })
      const isTrusted = trusted === 'all' || (trusted === 'local' && isLoopback === true)
      const refused = sessions.size >= max ? tooMany : checkLogin(data, request, isTrusted)
      if (refused && !sessions.has(connection)) return refuse(refused)
      const limit = user === firstUser ? max : unreservedSlots(limits)
      const session = sessions.admit(connection, limit, [user, database, isSocket ? null : from])
      if (session) return data.respond(request, session)
      const major = Number.parseInt(versionOf(process), 10)
      const superusers =
        major < 16 ? 'non-replication superuser connections' : 'roles with the SUPERUSER attribute'
      const isLast = sessions.size >= max - limits.superuser_reserved_connections
      const roles = isLast
        ? superusers
        : 'roles with privileges of the "pg_use_reserved_connections" role'
      return refuse(`remaining connection slots are reserved for ${roles}`)
    },
  }
}

/** Loads the data and opens the port. Returns the log of a failure, or nothing on success. */
function start(
  server: Server,
  data: SqlData,
  { port, limits }: { readonly port: number; readonly limits: Limits },
): readonly LogEntry[] {
  const { process } = server
  if (!data.load()) return [['FATAL', 'invalid page in block 0 of relation base/tables']]
  const service = { ...newService(server, data, limits), isLoopbackOnly: isLoopbackOnly(process) }
  if (!server.listen(port, service)) {
    return [
      ['LOG', 'could not bind IPv4 address "0.0.0.0": Address already in use'],
      [
        'HINT',
        `Is another postmaster already running on port ${port}? If not, wait a few seconds and retry.`,
      ],
      ['WARNING', 'could not create listen socket for "*"'],
      ['FATAL', 'could not create any TCP/IP sockets'],
    ]
  }
  for (const socket of socketsOf(process, port)) {
    const bound = bindSocket(process, socket, { port })
    if (!bound.ok)
      return [['FATAL', `could not create lock file "${socket}.lock": ${errorText(bound.error)}`]]
  }
  return []
}

/** Returns why a login is refused, which is `password` if the client sent none. */
function checkLogin(data: SqlData, request: SqlRequest, isTrusted: boolean): string | undefined {
  const { user, password, database } = request
  if (!isTrusted) {
    if (password === undefined) return 'password'
    if (password === '' || !data.authenticate(user, password)) {
      return `password authentication failed for user "${user}"`
    }
  }
  if (!data.hasUser(user)) return `role "${user}" does not exist`
  return data.hasDatabase(database) ? undefined : `database "${database}" does not exist`
}
