import { wait } from '../../../sim/task'
import { millis } from '../../../sim/time'
import type { Process, Program } from '../../shell/process'
import { replaceProcess, runChild } from '../servers/execute'
import { readEnvOrFile } from '../servers/secret'
import { Server, simulateStartup } from '../servers/server'
import { isoTime, plainTime } from '../servers/times'
import { SqlData, type SqlRequest } from '../sql/server'

/** The names and version that distinguish a MySQL server from a MariaDB server. */
export interface MysqlProduct {
  readonly name: 'MySQL' | 'MariaDB'
  readonly version: string
  /** The name of the server binary: `mysqld` or `mariadbd`. */
  readonly daemon: string
}

const dataDirectory = '/var/lib/mysql'
const initScriptDirectory = '/docker-entrypoint-initdb.d'
export const mysqlUser = { uid: 999, gid: 999 }

/**
 * The `docker-entrypoint.sh` of the MySQL and MariaDB images: initializes the data directory if it
 * has no database, then executes the command.
 */
export function mysqlEntrypoint({ name, version, daemon }: MysqlProduct): Program {
  return function* (process) {
    const { args, files, computer, variables } = process
    const commandArgs = args.slice(1)
    const command =
      commandArgs[0]?.startsWith('-') || commandArgs.length === 0
        ? [daemon, ...commandArgs]
        : commandArgs
    if (!/^(mysqld|mariadbd)$/.test(command[0] ?? ''))
      return yield* replaceProcess(process, command)
    const log = (text: string, level = 'Note') =>
      process.errors.write(`${plainTime(computer.now())}+00:00 [${level}] [Entrypoint]: ${text}\n`)
    yield* log(`Entrypoint script for ${name} Server ${version} started.`)
    if (files.user.uid === 0) {
      yield* log("Switching to dedicated user 'mysql'")
      files.changeOwner(dataDirectory, mysqlUser.uid, mysqlUser.gid)
      return yield* replaceProcess(process, [args[0] as string, ...command], mysqlUser)
    }
    if (files.exists(`${dataDirectory}/mysql`)) return yield* replaceProcess(process, command)
    const prefix = name === 'MySQL' ? ['MYSQL'] : ['MARIADB', 'MYSQL']
    const setting = (text: string) =>
      prefix
        .map((item) => readEnvOrFile(process, `${item}_${text}`))
        .find((value) => value !== '') ?? ''
    const hasPasswordOption =
      setting('ROOT_PASSWORD') ||
      setting('ALLOW_EMPTY_PASSWORD') ||
      setting('ALLOW_EMPTY_ROOT_PASSWORD') ||
      setting('RANDOM_ROOT_PASSWORD')
    if (!hasPasswordOption) {
      const allowEmptyOption =
        name === 'MySQL' ? 'ALLOW_EMPTY_PASSWORD' : 'ALLOW_EMPTY_ROOT_PASSWORD'
      const options = ['ROOT_PASSWORD', allowEmptyOption, 'RANDOM_ROOT_PASSWORD'].map(
        (option) => `    - ${prefix[0]}_${option}\n`,
      )
      yield* log('Database is uninitialized and password option is not specified', 'ERROR')
      yield* process.errors.write(
        `    You need to specify one of the following as an environment variable:\n${options.join('')}`,
      )
      return 1
    }
    yield* log('Initializing database files')
    if (!files.makeDirectory(`${dataDirectory}/mysql`).ok) {
      yield* process.errors.write(
        `mkdir: cannot create directory '${dataDirectory}/mysql': Permission denied\n`,
      )
      return 1
    }
    yield* wait(computer.sleep(millis(6_000)))
    yield* log('Database files initialized')
    const database = setting('DATABASE')
    const data = openData(process, version, database)
    data.save()
    if (database) yield* log(`Creating database ${database}`)
    if (setting('USER')) yield* log(`Creating user ${setting('USER')}`)
    const found = files.list(initScriptDirectory)
    for (const script of found.ok ? found.value : []) {
      const path = `${initScriptDirectory}/${script}`
      yield* log(`/usr/local/bin/docker-entrypoint.sh: running ${path}`)
      if (script.endsWith('.sh')) yield* runChild(process, ['bash', path])
      const read = script.endsWith('.sql') ? files.read(path) : undefined
      if (!read?.ok) continue
      const response = data.run({ user: 'root', database, sql: read.value })
      if (!response.fault) continue
      yield* process.errors.write(`ERROR at line ${response.line}: ${response.statement}\n`)
      return 1
    }
    variables.delete('MYSQL_RANDOM_ROOT_PASSWORD')
    yield* log(`${name} init process done. Ready for start up.`)
    return yield* replaceProcess(process, command)
  }
}

function openData(process: Process, version: string, database: string): SqlData {
  const systemDatabases = ['information_schema', 'mysql', 'performance_schema', 'sys']
  const names = database === '' ? systemDatabases : [...systemDatabases, database]
  return new SqlData(process, `${dataDirectory}/ibdata1`, { isMysql: true, version, names })
}

/** Creates the `mysqld` or `mariadbd` server program. */
export function mysqlServer({ name, version, daemon }: MysqlProduct): Program {
  return function* (process) {
    const { computer, args, files } = process
    if (/^(-V|--version)$/.test(args[1] ?? '')) {
      yield* process.print(
        `/usr/sbin/${daemon}  Ver ${version} for Linux on x86_64 (${name} Community Server - GPL)\n`,
      )
      return 0
    }
    const log = (level: string, text: string) =>
      `${isoTime(computer.now(), 6)} 0 [${level}] [Server] ${text}\n`
    if (files.user.uid === 0) {
      yield* process.errors.write(
        log(
          'ERROR',
          `Fatal error: Please read "Security" section of the manual to find out how to run ${daemon} as root!`,
        ),
      )
      return 1
    }
    const port = Number(/port[= ](\d+)/.exec(args.join(' '))?.[1] ?? 3306)
    yield* process.errors.write(
      log(
        'System',
        `/usr/sbin/${daemon} (${daemon} ${version}) starting as process ${process.pid}`,
      ),
    )
    yield* simulateStartup(process, 200, 1_500)
    const setting = (text: string) =>
      readEnvOrFile(process, `MYSQL_${text}`) || readEnvOrFile(process, `MARIADB_${text}`)
    const passwords = new Map([['root', setting('ROOT_PASSWORD')]])
    if (setting('USER')) passwords.set(setting('USER'), setting('PASSWORD'))
    const data = openData(process, version, '')
    const server = new Server(process)
    const isBound = server.listen(port, {
      name: daemon,
      onMessage: ({ protocol, text }, from) => {
        if (protocol !== 'mysql') return ''
        const request = JSON.parse(text) as SqlRequest
        const { user, password = '', database } = request
        const clientHost =
          from === computer.network.address || from === '127.0.0.1' ? 'localhost' : from
        if (passwords.get(user) !== password) {
          const refused = `1045 (28000): Access denied for user '${user}'@'${clientHost}' (using password: ${password === '' ? 'NO' : 'YES'})`
          return JSON.stringify({ results: [], database, refused })
        }
        if (database !== '' && !data.databases.has(database)) {
          return JSON.stringify({
            results: [],
            database,
            refused: `1049 (42000): Unknown database '${database}'`,
          })
        }
        return JSON.stringify(data.run(request))
      },
    })
    if (!isBound) {
      yield* process.errors.write(
        log('ERROR', "Can't start server: Bind on TCP/IP port: Address already in use") +
          log('ERROR', `Do you already have another ${daemon} server running on port: ${port} ?`) +
          log('ERROR', 'Aborting'),
      )
      return 1
    }
    const ready = `/usr/sbin/${daemon}: ready for connections. Version: '${version}'  socket: '/var/run/mysqld/mysqld.sock'  port: ${port}  ${name} Community Server - GPL.`
    yield* process.errors.write(log('System', ready))
    server.exitOnSignal(['TERM'], 0, 1_000, () =>
      server.printError(
        log(
          'System',
          `Received SHUTDOWN from user <via user signal>. Shutting down ${daemon} (Version: ${version}).`,
        ),
      ),
    )
    return yield* server.run()
  }
}
