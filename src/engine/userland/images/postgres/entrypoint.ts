// The postgres image's `docker-entrypoint.sh`, with the `initdb` that it runs.

import type { Task } from '../../../sim/task'
import { errorText } from '../../files/errno'
import { Accounts } from '../../shell/accounts'
import type { Process } from '../../shell/process'
import { makeDirectories } from '../servers/data-files'
import { dropPrivileges } from '../servers/drop-privileges'
import { replaceProcess } from '../servers/execute'
import { readEnvOrFile, validateEnvFiles } from '../servers/secret'
import { simulateWork } from '../servers/server'
import { listInitScripts, runInitScript } from '../sql/init-script'
import type { SqlData } from '../sql/server'
import { dataDirectoryOf, openData, versionOf, writeControlFile } from './data-directory'
import { defaultSocketDirectoryOf, socketIn } from './socket'

const home = '/var/lib/postgresql'

const missingPassword = `Error: Database is uninitialized and superuser password is not specified.
       You must specify POSTGRES_PASSWORD to a non-empty value for the
       superuser. For example, "-e POSTGRES_PASSWORD=password" on "docker run".

       You may also use "POSTGRES_HOST_AUTH_METHOD=trust" to allow all
       connections without a password. This is *not* recommended.

       See PostgreSQL documentation about "trust":
       https://www.postgresql.org/docs/current/auth-trust.html
`

const noPasswordWarning = `****************************************************
WARNING: No password has been set for the database.
         This will allow anyone with access to the
         Postgres port to access your database.
****************************************************
`

/** The first release of each old series whose image requires a password: those of February 2020. */
const firstWithPassword: { readonly [series: string]: number } = {
  '9.4': 26,
  '9.5': 21,
  '9.6': 17,
  '10': 12,
  '11': 7,
  '12': 2,
}

function isPasswordOptional(version: string): boolean {
  const [, series = '', release] = /^(9\.\d|\d\d)\.(\d+)/.exec(version) ?? []
  return /^(8|9\.[0-3])\b/.test(version) || Number(release) < (firstWithPassword[series] ?? 0)
}

const oldDatabasesError = (
  paths: readonly string[],
) => `Error: in 18+, these Docker images are configured to store database data in a
       format which is compatible with "pg_ctlcluster" (specifically, using
       major-version-specific directory names).  This better reflects how
       PostgreSQL itself works, and how upgrades are to be performed.

       See also https://github.com/docker-library/postgres/pull/1259

       Counter to that, there appears to be PostgreSQL data in:
         ${paths.join(' ')}

       This is usually the result of upgrading the Docker image without
       upgrading the underlying database using "pg_upgrade" (which requires both
       versions).

       The suggested container configuration for 18+ is to place a single mount
       at /var/lib/postgresql which will then place PostgreSQL data in a
       subdirectory, allowing usage of "pg_upgrade --link" without mount point
       boundary issues.
`

/** Initializes the data directory if it has no database, then executes the command. */
export function* postgresEntrypoint(process: Process): Task<number> {
  const { args, files } = process
  const commandArgs = args.slice(1)
  const isFlags = commandArgs[0]?.startsWith('-') || commandArgs.length === 0
  const command = isFlags ? ['postgres', ...commandArgs] : commandArgs
  if (command[0] !== 'postgres') return yield* replaceProcess(process, command)
  const envError = validateEnvFiles(process, ['POSTGRES_PASSWORD', 'POSTGRES_USER', 'POSTGRES_DB'])
  if (envError) {
    yield* process.errors.write(envError)
    return 1
  }
  const directory = dataDirectoryOf(process)
  const made = makeDirectories(files, directory)
  if (!made.ok) {
    yield* process.errors.write(
      `mkdir: cannot create directory '${directory}': ${errorText(made.error)}\n`,
    )
    return 1
  }
  const restricted = files.changeMode(directory, 0o700)
  if (!restricted.ok) {
    yield* process.errors.write(
      `chmod: changing permissions of '${directory}': ${errorText(restricted.error)}\n`,
    )
  }
  makeDirectories(files, defaultSocketDirectoryOf(process))
  if (files.user.uid === 0) {
    const { uid = 999, gid = 999 } = new Accounts(files).userNamed('postgres') ?? {}
    files.changeOwner(defaultSocketDirectoryOf(process), uid, undefined)
    return yield* dropPrivileges(process, [args[0] as string, ...command], {
      user: { name: 'postgres', uid, gid },
      directory,
    })
  }
  if (files.exists(`${directory}/PG_VERSION`)) {
    yield* process.print(
      '\nPostgreSQL Database directory appears to contain a database; Skipping initialization\n\n',
    )
    return yield* replaceProcess(process, command)
  }
  const data = yield* initdb(process, directory)
  if (typeof data === 'string') {
    yield* process.errors.write(data)
    return 1
  }
  const code = yield* runInitScripts(process, data)
  if (code !== undefined) return code
  yield* process.print('\nPostgreSQL init process complete; ready for start up.\n\n')
  return yield* replaceProcess(process, command)
}

/** Returns the places where an image before version 18 kept data, or would have kept it. */
function findOldDatabases({ files, variables, computer }: Process, directory: string): string[] {
  if (directory !== `${home}/${variables.get('PG_MAJOR')}/docker`) return []
  const versions = files.list(home)
  const versioned = (versions.ok ? versions.value : []).map((name) => `${home}/${name}/docker`)
  const old = [home, `${home}/data`, ...versioned].filter((path) =>
    files.exists(`${path}/PG_VERSION`),
  )
  if (old.length > 0 || !computer.files.table.has(`${home}/data`)) return old
  return [`${home}/data (unused mount/volume)`]
}

/** Returns initdb's error for a directory that is not empty. Undefined if it is empty. */
function checkEmpty({ files }: Process, directory: string): string | undefined {
  const listed = files.list(directory)
  if (!listed.ok)
    return `initdb: error: could not access directory "${directory}": ${errorText(listed.error)}\n`
  if (listed.value.length === 0) return undefined
  const error = `initdb: error: directory "${directory}" exists but is not empty\n`
  if (listed.value.some((name) => name !== 'lost+found' && !name.startsWith('.'))) {
    return `${error}initdb: hint: If you want to create a new database system, either remove or empty the directory "${directory}" or run initdb with an argument other than "${directory}".\n`
  }
  const entry = listed.value.includes('lost+found')
    ? 'lost+found directory'
    : 'dot-prefixed/invisible file'
  return `${error}initdb: detail: It contains a ${entry}, perhaps due to it being a mount point.\ninitdb: hint: Using a mount point directly as the data directory is not recommended.\nCreate a subdirectory under the mount point.\n`
}

/** Creates the database cluster, with the superuser's password. Returns the error output on failure. */
function* initdb(process: Process, directory: string): Task<SqlData | string> {
  const { files, variables } = process
  // initdb reads only the first line of the password.
  const [password = ''] = readEnvOrFile(process, 'POSTGRES_PASSWORD').split('\n')
  const trustsAll = password === '' && isPasswordOptional(versionOf(process))
  if (trustsAll) yield* process.errors.write(noPasswordWarning)
  const method = trustsAll ? 'trust' : variables.get('POSTGRES_HOST_AUTH_METHOD') || 'scram-sha-256'
  if (password === '' && method !== 'trust') return missingPassword
  const old = findOldDatabases(process, directory)
  if (old.length > 0) return oldDatabasesError(old)
  yield* process.print(
    'The files belonging to this database system will be owned by user "postgres".\nThis user must also own the server process.\n\n',
  )
  const notEmpty = checkEmpty(process, directory)
  if (notEmpty) return notEmpty
  const restricted = files.changeMode(directory, 0o700)
  if (!restricted.ok) {
    return `initdb: error: could not change permissions of directory "${directory}": ${errorText(restricted.error)}\n`
  }
  yield* simulateWork(process, 1_500)
  for (const name of ['base', 'global']) files.makeDirectory(`${directory}/${name}`, 0o700)
  const user = readEnvOrFile(process, 'POSTGRES_USER') || 'postgres'
  const names = [
    'postgres',
    'template0',
    'template1',
    readEnvOrFile(process, 'POSTGRES_DB') || user,
  ]
  const data = openData(process)
  const saved = data.initialize(names, new Map([[user, password]]))
  if (!saved.ok)
    return `initdb: error: could not write file "${directory}/base": ${errorText(saved.error)}\n`
  const write = (name: string, text: string) => files.write(`${directory}/${name}`, text, 0o600)
  write(
    'postgresql.conf',
    "listen_addresses = '*'\nmax_connections = 100\nshared_buffers = 128MB\n",
  )
  write(
    'pg_hba.conf',
    `local   all   all                 trust\nhost    all   all   127.0.0.1/32  trust\nhost    all   all   all           ${method}\n`,
  )
  writeControlFile(process, 'shut down')
  write('PG_VERSION', `${variables.get('PG_MAJOR') ?? '17'}\n`)
  yield* process.print(
    `Success. You can now start the database server using:\n\n    pg_ctl -D ${directory} -l logfile start\n\n`,
  )
  return data
}

/** Runs the init scripts. Returns the exit code if one of them ends the entrypoint. */
function* runInitScripts(process: Process, data: SqlData): Task<number | undefined> {
  const user = readEnvOrFile(process, 'POSTGRES_USER') || 'postgres'
  const database = readEnvOrFile(process, 'POSTGRES_DB') || user
  process.variables.set('POSTGRES_USER', user).set('POSTGRES_DB', database)
  const port = Number(process.variables.get('PGPORT')) || 5432
  for (const { path, verb } of listInitScripts(process)) {
    yield* process.print(`/usr/local/bin/docker-entrypoint.sh: ${verb} ${path}\n`)
    const socket = socketIn(defaultSocketDirectoryOf(process), port)
    const response = yield* runInitScript(process, path, { data, user, database, port, socket })
    if (typeof response === 'number') return response
    if (!response) continue
    yield* process.print(`${response.results.map(({ tag }) => `${tag}\n`).join('')}\n`)
    if (response.fault) {
      yield* process.errors.write(`psql:${path}:${response.line}: ERROR:  ${response.statement}\n`)
      return 3
    }
  }
  return undefined
}
