// The `docker-entrypoint.sh` of the MySQL and MariaDB images.

import type { Task } from '../../../sim/task'
import { errorText } from '../../files/errno'
import type { Process, Program } from '../../shell/process'
import { makeDirectories } from '../servers/data-files'
import { dropPrivileges } from '../servers/drop-privileges'
import { replaceProcess } from '../servers/execute'
import { simulateWork } from '../servers/server'
import { plainTime } from '../servers/times'
import { listInitScripts, runInitScript } from '../sql/init-script'
import { clientSocketOf, defaultSocketOf, serverSocketOf } from './option-files'
import { dataDirectory, type MysqlProduct, mysqlUser, openData } from './server'
import { checkDataDirectory, checkEnvironment, checkFlags, settingOf } from './startup-checks'

export const systemDatabases = ['information_schema', 'mysql', 'performance_schema', 'sys']
const passwordCharacters = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789'

const log = (process: Process, text: string, level = 'Note') =>
  process.errors.write(
    `${plainTime(process.computer.now())}+00:00 [${level}] [Entrypoint]: ${text}\n`,
  )

/** Creates the entrypoint, which initializes an empty data directory and then executes the command. */
export function mysqlEntrypoint(product: MysqlProduct): Program {
  const { name, version, daemon } = product
  return function* (process) {
    const { args, files } = process
    const commandArgs = args.slice(1)
    const isFlags = commandArgs[0]?.startsWith('-') || commandArgs.length === 0
    const command = isFlags ? [daemon, ...commandArgs] : commandArgs
    if (!/^(mysqld|mariadbd)$/.test(command[0] ?? ''))
      return yield* replaceProcess(process, command)
    yield* log(process, `Entrypoint script for ${name} Server ${version} started.`)
    const flagError = checkFlags(process, product, command)
    if (flagError) {
      yield* log(process, flagError, 'ERROR')
      return 1
    }
    const socket = serverSocketOf(process)
    const socketDirectory = socket.slice(0, socket.lastIndexOf('/') + 1)
    if (socketDirectory) makeDirectories(files, socketDirectory)
    if (files.user.uid === 0) {
      files.changeOwner(socketDirectory, mysqlUser.uid, undefined)
      yield* log(process, "Switching to dedicated user 'mysql'")
      const owner = { user: mysqlUser, directory: dataDirectory }
      return yield* dropPrivileges(process, [args[0] as string, ...command], owner)
    }
    const code = files.exists(`${dataDirectory}/mysql`)
      ? undefined
      : yield* initialize(process, product)
    // The entrypoint's `mysql_socket_fix`.
    if (name === 'MySQL' && socket !== defaultSocketOf(process))
      files.makeSymlink(socket, defaultSocketOf(process))
    return code ?? (yield* replaceProcess(process, command))
  }
}

/** Creates the databases and users and runs the init scripts. Returns the exit code on failure. */
function* initialize(process: Process, product: MysqlProduct): Task<number | undefined> {
  const { files, computer } = process
  const { name } = product
  const setting = (suffix: string) => settingOf(process, product, suffix)
  const problem = checkEnvironment(process, product)
  if (problem) yield* log(process, problem.text, problem.level)
  if (problem?.level === 'ERROR') return 1
  yield* log(process, 'Initializing database files')
  const error = checkDataDirectory(process, product)
  if (error) {
    yield* process.errors.write(error)
    return 1
  }
  yield* simulateWork(process, 6_000)
  const isRandom = setting('RANDOM_ROOT_PASSWORD') !== ''
  const randomCharacter = () => passwordCharacters[computer.random(passwordCharacters.length)]
  const rootPassword = isRandom
    ? Array.from({ length: 32 }, randomCharacter).join('')
    : setting('ROOT_PASSWORD')
  const database = setting('DATABASE')
  const user = setting('PASSWORD') === '' ? '' : setting('USER')
  const passwords = new Map([
    [user, setting('PASSWORD')],
    ['root', rootPassword],
  ])
  passwords.delete('')
  const data = openData(process, product)
  const saved = data.initialize([...systemDatabases, database].filter(Boolean), passwords)
  const made = saved.ok ? files.makeDirectory(`${dataDirectory}/mysql`, 0o750) : saved
  if (!made.ok) {
    yield* log(process, `Unable to initialize ${dataDirectory}: ${errorText(made.error)}`, 'ERROR')
    return 1
  }
  yield* log(process, 'Database files initialized')
  if (isRandom) yield* log(process, `GENERATED ROOT PASSWORD: ${rootPassword}`)
  if (database) yield* log(process, `Creating database ${database}`)
  if (user) yield* log(process, `Creating user ${user}`)
  const session = { data, user: 'root', database, port: 3306, socket: clientSocketOf(process) }
  for (const { path, verb } of listInitScripts(process)) {
    yield* log(process, `/usr/local/bin/docker-entrypoint.sh: ${verb} ${path}`)
    const response = yield* runInitScript(process, path, session)
    if (typeof response === 'number') return response
    if (!response?.fault) continue
    yield* process.errors.write(`ERROR at line ${response.line}: ${response.statement}\n`)
    return 1
  }
  yield* log(process, `${name} init process done. Ready for start up.`)
  return undefined
}
