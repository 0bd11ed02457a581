import { type Task, wait } from '../../../sim/task'
import { millis } from '../../../sim/time'
import { writeAccess } from '../../files/user'
import type { Process } from '../../shell/process'
import { replaceProcess, runChild } from '../servers/execute'
import { readEnvOrFile } from '../servers/secret'
import { Server, simulateStartup } from '../servers/server'
import { fraction, plainTime } from '../servers/times'
import { SqlData, type SqlRequest } from '../sql/server'

const initScriptDirectory = '/docker-entrypoint-initdb.d'
const socketDirectory = '/var/run/postgresql'
const postgresUser = { uid: 999, gid: 999 }

const missingPassword = `Error: Database is uninitialized and superuser password is not specified.
       You must specify POSTGRES_PASSWORD to a non-empty value for the
       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".

       You may also use "POSTGRES_HOST_AUTH_METHOD=trust" to allow all
       connections without a password. This is *not* recommended.

       See PostgreSQL documentation about "trust":
       https://www.postgresql.org/docs/current/auth-trust.html
`

/**
 * The postgres image's `docker-entrypoint.sh`: initializes the data directory if it has no
 * database, then executes the command.
 */
export function* postgresEntrypoint(process: Process): Task<number> {
  const { args, variables, files } = process
  const commandArgs = args.slice(1)
  const command =
    commandArgs[0]?.startsWith('-') || commandArgs.length === 0
      ? ['postgres', ...commandArgs]
      : commandArgs
  if (command[0] !== 'postgres') return yield* replaceProcess(process, command)
  const dataDirectory = variables.get('PGDATA') ?? '/var/lib/postgresql/data'
  if (files.user.uid === 0) {
    const segments = dataDirectory.split('/').slice(1)
    for (const i of segments.keys()) files.makeDirectory(`/${segments.slice(0, i + 1).join('/')}`)
    files.changeOwner(dataDirectory, postgresUser.uid, postgresUser.gid)
    return yield* replaceProcess(process, [args[0] as string, ...command], postgresUser)
  }
  if (files.exists(`${dataDirectory}/PG_VERSION`)) {
    yield* process.print(
      '\nPostgreSQL Database directory appears to contain a database; Skipping initialization\n\n',
    )
    return yield* replaceProcess(process, command)
  }
  const password = readEnvOrFile(process, 'POSTGRES_PASSWORD')
  if (password === '' && variables.get('POSTGRES_HOST_AUTH_METHOD') !== 'trust') {
    yield* process.errors.write(missingPassword)
    return 1
  }
  yield* process.print(
    'The files belonging to this database system will be owned by user "postgres".\nThis user must also own the server process.\n\n',
  )
  if (!files.canAccess(dataDirectory, writeAccess)) {
    yield* process.errors.write(
      `initdb: error: could not change permissions of directory "${dataDirectory}": Operation not permitted\n`,
    )
    return 1
  }
  const listed = files.list(dataDirectory)
  if (listed.ok && listed.value.length > 0) {
    yield* process.errors.write(
      `initdb: error: directory "${dataDirectory}" exists but is not empty\ninitdb: hint: If you want to create a new database system, either remove or empty the directory "${dataDirectory}" or run initdb with an argument other than "${dataDirectory}".\n`,
    )
    return 1
  }
  yield* wait(process.computer.sleep(millis(1_500)))
  files.changeMode(dataDirectory, 0o700)
  files.write(`${dataDirectory}/PG_VERSION`, `${variables.get('PG_MAJOR') ?? '17'}\n`)
  files.write(
    `${dataDirectory}/postgresql.conf`,
    "listen_addresses = '*'\nmax_connections = 100\nshared_buffers = 128MB\n",
  )
  files.write(
    `${dataDirectory}/pg_hba.conf`,
    'local   all   all                 trust\nhost    all   all   127.0.0.1/32  trust\nhost    all   all   all           scram-sha-256\n',
  )
  files.makeDirectory(`${dataDirectory}/base`)
  yield* process.print(
    'Success. You can now start the database server using:\n\n    pg_ctl -D /var/lib/postgresql/data -l logfile start\n\n',
  )
  const user = variables.get('POSTGRES_USER') || 'postgres'
  const database = variables.get('POSTGRES_DB') || user
  const version = versionText(variables)
  const data = new SqlData(process, `${dataDirectory}/base/tables`, {
    isMysql: false,
    version,
    names: ['postgres', 'template0', 'template1', database],
  })
  data.save()
  const found = files.list(initScriptDirectory)
  for (const name of found.ok ? found.value : []) {
    const path = `${initScriptDirectory}/${name}`
    if (!/\.(sql|sh)$/.test(name)) {
      yield* process.print(`/usr/local/bin/docker-entrypoint.sh: ignoring ${path}\n`)
      continue
    }
    yield* process.print(`/usr/local/bin/docker-entrypoint.sh: running ${path}\n`)
    if (name.endsWith('.sh')) {
      yield* runChild(process, ['bash', path])
      continue
    }
    const read = files.read(path)
    const response = data.run({ user, database, sql: read.ok ? read.value : '' })
    yield* process.print(`${response.results.map(({ tag }) => `${tag}\n`).join('')}\n`)
    if (response.fault) {
      yield* process.errors.write(`psql:${path}:${response.line}: ERROR:  ${response.statement}\n`)
      return 3
    }
  }
  yield* process.print('\nPostgreSQL init process complete; ready for start up.\n\n')
  return yield* replaceProcess(process, command)
}

function versionText(variables: ReadonlyMap<string, string>): string {
  const version = variables.get('PG_VERSION')?.split('-')[0] ?? '17.6'
  return `PostgreSQL ${version} (Debian ${version}-1.pgdg13+1) on x86_64-pc-linux-gnu, compiled by gcc (Debian 14.2.0-19) 14.2.0, 64-bit`
}

/**
 * The PostgreSQL server program. Connections from within the pod are trusted, and others need the
 * password.
 */
export function* postgres(process: Process): Task<number> {
  const { computer, variables, files, pid, args } = process
  const dataDirectory = variables.get('PGDATA') ?? '/var/lib/postgresql/data'
  const log = (level: string, text: string) => {
    const wall = computer.now()
    return `${plainTime(wall)}.${fraction(wall, 3)} UTC [${pid}] ${level}:  ${text}\n`
  }
  const version = versionText(variables)
  if (/^(-V|--version)$/.test(args[1] ?? '')) {
    yield* process.print(`postgres (PostgreSQL) ${version.split(' ')[1]}\n`)
    return 0
  }
  if (files.user.uid === 0) {
    yield* process.errors.write(
      '"root" execution of the PostgreSQL server is not permitted.\nThe server must be started under an unprivileged user ID to prevent\npossible system security compromise.  See the documentation for\nmore information on how to properly start the server.\n',
    )
    return 1
  }
  if (!files.exists(`${dataDirectory}/PG_VERSION`)) {
    yield* process.errors.write(
      `postgres: could not access the server configuration file "${dataDirectory}/postgresql.conf": No such file or directory\n`,
    )
    return 2
  }
  const flag = args.indexOf('-p')
  const port =
    flag > 0 ? Number(args[flag + 1]) : Number(/port=(\d+)/.exec(args.join(' '))?.[1] ?? 5432)
  yield* simulateStartup(process, 40, 150)
  const server = new Server(process)
  const user = variables.get('POSTGRES_USER') || 'postgres'
  const password = readEnvOrFile(process, 'POSTGRES_PASSWORD')
  const trustsAll = variables.get('POSTGRES_HOST_AUTH_METHOD') === 'trust'
  const data = new SqlData(process, `${dataDirectory}/base/tables`, {
    isMysql: false,
    version,
    names: ['postgres', 'template0', 'template1'],
  })
  yield* process.errors.write(log('LOG', `starting ${version}`))
  const isBound = server.listen(port, {
    name: 'postgres',
    onMessage: ({ protocol, text }, from) => {
      if (protocol !== 'postgres') return ''
      const request = JSON.parse(text) as SqlRequest
      const reject = (reason: string) => {
        server.printError(log('FATAL', reason))
        return JSON.stringify({ results: [], database: request.database, refused: reason })
      }
      const isLocal = from === computer.network.address || from.startsWith('127.')
      if (!isLocal && !trustsAll) {
        if (request.password === undefined)
          return JSON.stringify({ results: [], database: '', refused: 'password' })
        if (request.password !== password || request.user !== user) {
          return reject(`password authentication failed for user "${request.user}"`)
        }
      }
      if (request.user !== user) return reject(`role "${request.user}" does not exist`)
      if (!data.databases.has(request.database))
        return reject(`database "${request.database}" does not exist`)
      return JSON.stringify(data.run(request))
    },
  })
  if (!isBound) {
    yield* process.errors.write(
      log('LOG', 'could not bind IPv4 address "0.0.0.0": Address already in use') +
        log(
          'HINT',
          `Is another postmaster already running on port ${port}? If not, wait a few seconds and retry.`,
        ) +
        log('WARNING', 'could not create listen socket for "*"') +
        log('FATAL', 'could not create any TCP/IP sockets'),
    )
    return 1
  }
  if (!files.canAccess(socketDirectory, writeAccess)) {
    const found = files.find(socketDirectory)
    const reason =
      found.ok && found.value.mount.readOnly ? 'Read-only file system' : 'Permission denied'
    yield* process.errors.write(
      log(
        'FATAL',
        `could not create lock file "${socketDirectory}/.s.PGSQL.${port}.lock": ${reason}`,
      ),
    )
    server.close()
    return 1
  }
  const lines = [
    `listening on IPv4 address "0.0.0.0", port ${port}`,
    `listening on Unix socket "${socketDirectory}/.s.PGSQL.${port}"`,
    'database system is ready to accept connections',
  ]
  yield* process.errors.write(lines.map((line) => log('LOG', line)).join(''))
  const logShutdown = (kind: string) => () =>
    server.printError(
      log('LOG', `received ${kind} shutdown request`) + log('LOG', 'database system is shut down'),
    )
  server.exitOnSignal(['INT'], 0, 200, logShutdown('fast'))
  server.exitOnSignal(['TERM'], 0, 200, logShutdown('smart'))
  return yield* server.run()
}
