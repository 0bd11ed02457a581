// The mistakes in a pod's spec that keep MySQL and MariaDB from starting.
import { errorNumber, errorText } from '../../files/errno'
import type { Process } from '../../shell/process'
import { writeErrorOf } from '../servers/data-files'
import { readEnvOrFile, validateEnvFiles } from '../servers/secret'
import { isoTime } from '../servers/times'
import { dataDirectory, type MysqlProduct } from './server'

interface Problem {
  readonly level: 'ERROR' | 'Warn'
  readonly text: string
}

const noPassword = 'Database is uninitialized and password option is not specified'
const mysqlPasswordOptions =
  '    - MYSQL_ROOT_PASSWORD\n    - MYSQL_ALLOW_EMPTY_PASSWORD\n    - MYSQL_RANDOM_ROOT_PASSWORD'
const noPasswordErrors = {
  MySQL: `${noPassword}\n    You need to specify one of the following as an environment variable:\n${mysqlPasswordOptions}`,
  MariaDB: `${noPassword}\n\tYou need to specify one of MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_HASH, MARIADB_ALLOW_EMPTY_ROOT_PASSWORD and MARIADB_RANDOM_ROOT_PASSWORD`,
}
const rootUserErrors = {
  MySQL: `MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user and cannot be used for the root user\n    Remove MYSQL_USER="root" and use one of the following to control the root user password:\n${mysqlPasswordOptions}`,
  MariaDB: "ERROR 1396 (HY000): Operation CREATE USER failed for 'root'@'%'",
}

/** The server options that manifests still carry, each with the MySQL version that removed it. */
const removedOptions: readonly (readonly [pattern: RegExp, version: number])[] = [
  [/^--(ignore-db-dir=.*)/, 8],
  [/^--(query[-_]cache[-_](?:size|type)=.*)/, 8],
  [/^--(default[-_]authentication[-_]plugin=.*)/, 8.4],
]

/** Returns a setting such as `ROOT_PASSWORD` from the environment. MariaDB accepts both prefixes. */
export function settingOf(process: Process, { name }: MysqlProduct, suffix: string): string {
  const own = name === 'MariaDB' ? readEnvOrFile(process, `MARIADB_${suffix}`) : ''
  return own || readEnvOrFile(process, `MYSQL_${suffix}`)
}

/** The entrypoint's `docker_verify_minimum_env`. Undefined if the variables are in order. */
export function checkEnvironment(process: Process, product: MysqlProduct): Problem | undefined {
  const { name } = product
  const setting = (suffix: string) => settingOf(process, product, suffix)
  const fileError = validateEnvFiles(process, ['MYSQL_ROOT_PASSWORD', 'MYSQL_PASSWORD'])
  if (fileError) return { level: 'ERROR', text: fileError.replace('error: both', 'Both').trimEnd() }
  const options = ['ROOT_PASSWORD', 'ALLOW_EMPTY_PASSWORD', 'RANDOM_ROOT_PASSWORD']
  if (name === 'MariaDB') options.push('ALLOW_EMPTY_ROOT_PASSWORD', 'ROOT_PASSWORD_HASH')
  if (!options.some(setting)) return { level: 'ERROR', text: noPasswordErrors[name] }
  const [user, password] = [setting('USER'), setting('PASSWORD')]
  if (user === 'root' && (name === 'MySQL' || password))
    return { level: 'ERROR', text: rootUserErrors[name] }
  if (name === 'MariaDB' || (user === '') === (password === '')) return undefined
  const text = user
    ? 'MYSQL_USER specified, but missing MYSQL_PASSWORD; MYSQL_USER will not be created'
    : 'MYSQL_PASSWORD specified, but missing MYSQL_USER; MYSQL_PASSWORD will be ignored'
  return { level: 'Warn', text }
}

/** The entrypoint's `mysql_check_config`: returns the error for a removed option, or undefined. */
export function checkFlags(
  { computer }: Process,
  { name, version }: MysqlProduct,
  command: readonly string[],
): string | undefined {
  if (name === 'MariaDB') return undefined
  const removed = removedOptions.filter(([, since]) => Number.parseFloat(version) >= since)
  const [option] = command.flatMap((arg) =>
    removed.flatMap(([pattern]) => pattern.exec(arg)?.[1] ?? []),
  )
  if (option === undefined) return undefined
  const line = `${isoTime(computer.now(), 6)} 0 [ERROR] [MY-000067] [Server] unknown variable '${option}'.`
  return `mysqld failed while attempting to check config\n\tcommand was: ${command.join(' ')} --verbose --help\n\t${line}`
}

/**
 * Returns the error output of `mysqld --initialize` for directories that it refuses. MySQL 5.7
 * is the only version that counts `lost+found` as a file, unless `--ignore-db-dir` names it.
 */
export function checkDataDirectory(
  { files, args, computer }: Process,
  { name, version, daemon }: MysqlProduct,
): string | undefined {
  for (const file of [
    `${dataDirectory}/is_writable`,
    '/tmp/ibXXXXXX',
    '/var/run/mysqld/mysqld.pid',
  ]) {
    const error = writeErrorOf(files, file.slice(0, file.lastIndexOf('/')))
    if (!error) continue
    return `${daemon}: Can't create/write to file '${file}' (OS errno ${errorNumber(error)} - ${errorText(error)})\n`
  }
  if (name === 'MariaDB' || /^5\.[56]\b/.test(version)) return undefined
  const ignoresLostFound =
    !version.startsWith('5.') || /--ignore-db-dir[= ]lost\+found/.test(args.join(' '))
  const listed = files.list(dataDirectory)
  const isIgnored = (entry: string) =>
    entry.startsWith('.') || (entry === 'lost+found' && ignoresLostFound)
  if (listed.ok && listed.value.every(isIgnored)) return undefined
  const prefix = `${isoTime(computer.now(), 6)} 0 [ERROR]`
  return `${prefix} --initialize specified but the data directory has files in it. Aborting.\n${prefix} Aborting\n`
}
