import { wait } from '../../../sim/task'
import { millis } from '../../../sim/time'
import type { Process, Program } from '../../shell/process'
import { goOnAs, runChild } from '../servers/execute'
import { secretOf } from '../servers/secret'
import { begin, Server } from '../servers/server'
import { isoTime, plainTime } from '../servers/times'
import { SqlData, type SqlQuestion } from '../sql/server'

/** The names and version that distinguish a MySQL server from a MariaDB server. */
export interface MysqlProduct {
  readonly name: 'MySQL' | 'MariaDB'
  readonly version: string
  /** The name of the server binary: `mysqld` or `mariadbd`. */
  readonly daemon: string
}

const folder = '/var/lib/mysql'
const scripts = '/docker-entrypoint-initdb.d'
export const mysqlUser = { uid: 999, gid: 999 }

/**
 * The `docker-entrypoint.sh` of the MySQL and MariaDB images: initializes the data directory if it
 * has no database, then executes the command.
 */
export function mysqlEntrypoint({ name, version, daemon }: MysqlProduct): Program {
  return function* (process) {
    const { args, files, computer, variables } = process
    const given = args.slice(1)
    const command = given[0]?.startsWith('-') || given.length === 0 ? [daemon, ...given] : given
    if (!/^(mysqld|mariadbd)$/.test(command[0] ?? '')) return yield* goOnAs(process, command)
    const note = (text: string, level = 'Note') =>
      process.errors.write(`${plainTime(computer.now())}+00:00 [${level}] [Entrypoint]: ${text}\n`)
    yield* note(`Entrypoint script for ${name} Server ${version} started.`)
    if (files.user.uid === 0) {
      yield* note("Switching to dedicated user 'mysql'")
      files.changeOwner(folder, mysqlUser.uid, mysqlUser.gid)
      return yield* goOnAs(process, [args[0] as string, ...command], mysqlUser)
    }
    if (files.exists(`${folder}/mysql`)) return yield* goOnAs(process, command)
    const prefix = name === 'MySQL' ? ['MYSQL'] : ['MARIADB', 'MYSQL']
    const one = (text: string) =>
      prefix.map((each) => secretOf(process, `${each}_${text}`)).find((value) => value !== '') ?? ''
    const isGiven =
      one('ROOT_PASSWORD') ||
      one('ALLOW_EMPTY_PASSWORD') ||
      one('ALLOW_EMPTY_ROOT_PASSWORD') ||
      one('RANDOM_ROOT_PASSWORD')
    if (!isGiven) {
      const empty = name === 'MySQL' ? 'ALLOW_EMPTY_PASSWORD' : 'ALLOW_EMPTY_ROOT_PASSWORD'
      const options = ['ROOT_PASSWORD', empty, 'RANDOM_ROOT_PASSWORD'].map(
        (option) => `    - ${prefix[0]}_${option}\n`,
      )
      yield* note('Database is uninitialized and password option is not specified', 'ERROR')
      yield* process.errors.write(
        `    You need to specify one of the following as an environment variable:\n${options.join('')}`,
      )
      return 1
    }
    yield* note('Initializing database files')
    if (!files.makeDirectory(`${folder}/mysql`).ok) {
      yield* process.errors.write(
        `mkdir: cannot create directory '${folder}/mysql': Permission denied\n`,
      )
      return 1
    }
    yield* wait(computer.sleep(millis(6_000)))
    yield* note('Database files initialized')
    const database = one('DATABASE')
    const data = dataOf(process, version, database)
    data.save()
    if (database) yield* note(`Creating database ${database}`)
    if (one('USER')) yield* note(`Creating user ${one('USER')}`)
    const found = files.list(scripts)
    for (const script of found.ok ? found.value : []) {
      const path = `${scripts}/${script}`
      yield* note(`/usr/local/bin/docker-entrypoint.sh: running ${path}`)
      if (script.endsWith('.sh')) yield* runChild(process, ['bash', path])
      const read = script.endsWith('.sql') ? files.read(path) : undefined
      if (!read?.ok) continue
      const answer = data.run({ user: 'root', database, sql: read.value })
      if (!answer.fault) continue
      yield* process.errors.write(`ERROR at line ${answer.line}: ${answer.statement}\n`)
      return 1
    }
    variables.delete('MYSQL_RANDOM_ROOT_PASSWORD')
    yield* note(`${name} init process done. Ready for start up.`)
    return yield* goOnAs(process, command)
  }
}

function dataOf(process: Process, version: string, database: string): SqlData {
  const own = ['information_schema', 'mysql', 'performance_schema', 'sys']
  const names = database === '' ? own : [...own, database]
  return new SqlData(process, `${folder}/ibdata1`, { isMysql: true, version, names })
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
    yield* begin(process, 200, 1_500)
    const one = (text: string) =>
      secretOf(process, `MYSQL_${text}`) || secretOf(process, `MARIADB_${text}`)
    const passwords = new Map([['root', one('ROOT_PASSWORD')]])
    if (one('USER')) passwords.set(one('USER'), one('PASSWORD'))
    const data = dataOf(process, version, '')
    const server = new Server(process)
    const isFree = server.listen(port, {
      name: daemon,
      talk: ({ protocol, text }, from) => {
        if (protocol !== 'mysql') return ''
        const question = JSON.parse(text) as SqlQuestion
        const { user, password = '', database } = question
        const place = from === computer.network.address || from === '127.0.0.1' ? 'localhost' : from
        if (passwords.get(user) !== password) {
          const refused = `1045 (28000): Access denied for user '${user}'@'${place}' (using password: ${password === '' ? 'NO' : 'YES'})`
          return JSON.stringify({ results: [], database, refused })
        }
        if (database !== '' && !data.databases.has(database)) {
          return JSON.stringify({
            results: [],
            database,
            refused: `1049 (42000): Unknown database '${database}'`,
          })
        }
        return JSON.stringify(data.run(question))
      },
    })
    if (!isFree) {
      yield* process.errors.write(
        log('ERROR', "Can't start server: Bind on TCP/IP port: Address already in use") +
          log('ERROR', `Do you already have another ${daemon} server running on port: ${port} ?`) +
          log('ERROR', 'Aborting'),
      )
      return 1
    }
    const ready = `/usr/sbin/${daemon}: ready for connections. Version: '${version}'  socket: '/var/run/mysqld/mysqld.sock'  port: ${port}  ${name} Community Server - GPL.`
    yield* process.errors.write(log('System', ready))
    server.endBy(['TERM'], 0, 1_000, () =>
      server.complain(
        log(
          'System',
          `Received SHUTDOWN from user <via user signal>. Shutting down ${daemon} (Version: ${version}).`,
        ),
      ),
    )
    return yield* server.run()
  }
}
