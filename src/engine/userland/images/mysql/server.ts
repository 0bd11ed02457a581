// The server programs of MySQL and MariaDB, `mysqld` and `mariadbd`.

import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { errorText } from '../../files/errno'
import { isLoopbackList } from '../../net/bind-address'
import { reportUnsimulated } from '../../shell/options'
import type { Process, Program } from '../../shell/process'
import { lastValueOf, readConfigFiles, settingsIn } from '../servers/config-files'
import { readText, tryLock } from '../servers/data-files'
import { replaceProcess } from '../servers/execute'
import {
  flagsOf,
  mysqlFileSupport,
  mysqlSupport,
  unsimulatedNames,
} from '../servers/option-support'
import { Server, simulateStartup } from '../servers/server'
import { isoTime } from '../servers/times'
import { bindSocket } from '../servers/unix-socket'
import { SqlData, type SqlRequest } from '../sql/server'
import { configPaths, readOptions, serverSocketOf } from './option-files'

/** The names and version that distinguish a MySQL server from a MariaDB server. */
export interface MysqlProduct {
  readonly name: 'MySQL' | 'MariaDB'
  readonly version: string
  /** The name of the server binary: `mysqld` or `mariadbd`. */
  readonly daemon: string
  /** The image's `datadir`. Undefined means `dataDirectory`. */
  readonly datadir?: string
}

export const dataDirectory = '/var/lib/mysql'
export const mysqlUser = { name: 'mysql', uid: 999, gid: 999 }
/** The server locks this file, and leaves it empty after a clean shutdown. */
const systemTablespaceOf = ({ datadir = dataDirectory }: MysqlProduct) => `${datadir}/ibdata1`
/** InnoDB tries to lock its files once a second, this many times. */
const lockAttemptsMax = 100

export function openData(process: Process, product: MysqlProduct): SqlData {
  const { version, datadir = dataDirectory } = product
  const variable = (name: string) => {
    if (name === 'server_id') return readServerId(process)
    return name === 'hostname'
      ? process.computer.hostname
      : name === 'version'
        ? version
        : undefined
  }
  return new SqlData(process, `${datadir}/mysql.ibd`, { isMysql: true, version, variable })
}

/** Returns the `server-id` from the arguments or an option file, which identifies a replica. */
function readServerId({ files, args }: Process): number {
  const texts = readConfigFiles(files, configPaths).map(({ text }) => text)
  return Number(/^(?:--)?server[-_]id *= *(\d+)/m.exec([...args, ...texts].join('\n'))?.[1] ?? 1)
}

const logLine = ({ computer }: Process, level: string, text: string, subsystem = 'Server') =>
  `${isoTime(computer.now(), 6)} 0 [${level}] [${subsystem}] ${text}\n`

export function mysqlServer(product: MysqlProduct): Program {
  const { name, version, daemon } = product
  return function* (process) {
    const { args, files, pid } = process
    if (/^(-V|--version)$/.test(args[1] ?? '')) {
      yield* process.print(
        `/usr/sbin/${daemon}  Ver ${version} for Linux on x86_64 (${name} Community Server - GPL)\n`,
      )
      return 0
    }
    const log = (level: string, text: string) => process.errors.write(logLine(process, level, text))
    // The configuration file of MySQL 8 names the user.
    const namesUser = /^(8|9)\./.test(version) || args.includes('--user=mysql')
    if (files.user.uid === 0 && namesUser) return yield* replaceProcess(process, args, mysqlUser)
    if (files.user.uid === 0) {
      const advice = `Please read "Security" section of the manual to find out how to run ${daemon} as root!`
      yield* log('ERROR', `Fatal error: ${advice}`)
      return 1
    }
    yield* reportUnsimulated(process, unsimulatedNames(flagsOf(args), mysqlSupport))
    const settings = settingsIn(readConfigFiles(files, configPaths))
    yield* reportUnsimulated(process, unsimulatedNames(settings, mysqlFileSupport), 'setting')
    const port = Number(/ (?:--port[= ]|-P ?)(\d+)/.exec(args.join(' '))?.[1] ?? 3306)
    yield* log('System', `/usr/sbin/${daemon} (${daemon} ${version}) starting as process ${pid}`)
    yield* simulateStartup(process, 200, 1_500)
    const data = yield* startInnoDb(process, product)
    const limit = Number(lastValueOf([...settings, ...flagsOf(args)], 'max_connections')) || 151
    data?.sessions.limits.set('max_connections', Math.max(limit, name === 'MariaDB' ? 10 : 1))
    const server = new Server(process)
    if (!data || !listen(server, data, { port, daemon })) {
      if (data) {
        yield* log('ERROR', "Can't start server: Bind on TCP/IP port: Address already in use")
        yield* log(
          'ERROR',
          `Do you already have another ${daemon} server running on port: ${port} ?`,
        )
      }
      yield* log('ERROR', 'Aborting')
      return 1
    }
    const socket = serverSocketOf(process)
    const bound = bindSocket(process, socket, { port })
    if (!bound.ok) {
      yield* log('ERROR', `Can't start server : Bind on unix socket: ${errorText(bound.error)}`)
      yield* log('ERROR', 'Aborting')
      return 1
    }
    const ready = `/usr/sbin/${daemon}: ready for connections. Version: '${version}'  socket: '${socket}'  port: ${port}  ${name} Community Server - GPL.`
    yield* log('System', ready)
    server.exitOnSignal(['TERM'], 0, 1_000, () => {
      files.write(systemTablespaceOf(product), '')
      const text = `Received SHUTDOWN from user <via user signal>. Shutting down ${daemon} (Version: ${version}).`
      server.printError(logLine(process, 'System', text))
    })
    return yield* server.run()
  }
}

/** Locks the data directory and loads the data. Undefined on failure, after logging the reason. */
function* startInnoDb(process: Process, product: MysqlProduct): Task<SqlData | undefined> {
  const { files, computer } = process
  const log = (level: string, text: string, subsystem = 'InnoDB') =>
    process.errors.write(logLine(process, level, text, subsystem))
  const systemTablespace = systemTablespaceOf(product)
  let lock = tryLock(process, systemTablespace)
  for (let attempt = 1; lock.ok && !lock.value && attempt < lockAttemptsMax; attempt++) {
    yield* log('ERROR', 'Unable to lock ./ibdata1 error: 11')
    yield* wait(computer.sleep(seconds(1)))
    lock = tryLock(process, systemTablespace)
  }
  if (!lock.ok || !lock.value) {
    yield* log(
      'ERROR',
      `Cannot open datafile './ibdata1'${lock.ok ? '' : `: ${errorText(lock.error)}`}`,
    )
    return undefined
  }
  const data = openData(process, product)
  if (!data.load()) {
    yield* log('ERROR', 'Data Dictionary initialization failed.', 'Server')
    return undefined
  }
  if (readText(files, systemTablespace)) {
    const isMysql = product.name === 'MySQL'
    yield* log('System', `Starting ${isMysql ? 'XA' : 'table'} crash recovery...`, 'Server')
    yield* log('System', `${isMysql ? 'XA crash' : 'Crash table'} recovery finished.`, 'Server')
  }
  files.write(systemTablespace, 'in use\n')
  return data
}

function listen(
  server: Server,
  data: SqlData,
  { port, daemon }: { port: number; daemon: string },
): boolean {
  const { network } = server.process.computer
  const { sessions } = data
  const limitFor = (user: string) =>
    sessions.limits.get('max_connections')! + Number(user === 'root')
  const tooMany = '1040 (08004): Too many connections'
  const options = [...readOptions(server.process, 'server'), ...flagsOf(server.process.args)]
  return server.listen(port, {
    name: daemon,
    isLoopbackOnly: isLoopbackList(lastValueOf(options, 'bind_address')),
    admit: (connection, from) =>
      sessions.admit(connection, limitFor('root'), ['root', '', from]) ? undefined : tooMany,
    onMessage: ({ protocol, text, connection }, from) => {
      if (protocol !== 'mysql') return ''
      const request = JSON.parse(text) as SqlRequest
      const { user, password = '', database } = request
      const refuse = (refused: string) => JSON.stringify({ results: [], database, refused })
      const host = request.isSocket ? 'localhost' : from === network.address ? '127.0.0.1' : from
      const isNew = !sessions.has(connection)
      if (isNew && !data.authenticate(user, password)) {
        const usesPassword = password === '' ? 'NO' : 'YES'
        return refuse(
          `1045 (28000): Access denied for user '${user}'@'${host}' (using password: ${usesPassword})`,
        )
      }
      if (isNew && database !== '' && !data.hasDatabase(database))
        return refuse(`1049 (42000): Unknown database '${database}'`)
      const session = sessions.admit(connection, limitFor(user), [user, database, host])
      return session ? data.respond(request, session) : refuse(tooMany)
    },
  })
}
