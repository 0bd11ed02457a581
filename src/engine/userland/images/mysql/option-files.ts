// MySQL's option files, and the path of the socket, which the server and its clients read from them.
import type { Process } from '../../shell/process'
import { lastValueOf, readConfigFiles, settingsIn } from '../servers/config-files'
import { flagsOf, type ServerOption } from '../servers/option-support'

/** The option files of the official images and of Bitnami's, and the directories with them. */
export const configPaths = [
  '/etc/my.cnf',
  '/etc/my.cnf.d',
  '/etc/mysql/my.cnf',
  '/etc/mysql/conf.d',
  '/etc/mysql/mariadb.conf.d',
  '/etc/mysql/mysql.conf.d',
  '/opt/bitnami/mariadb/conf',
  '/opt/bitnami/mysql/conf',
]

const groupHeaders = {
  server: /^\[(mysqld|mariadbd?|server|client-server)]/,
  client: /^\[(client|client-server)]/,
}

/** Returns the settings in the option groups for the server or for its clients. */
export function readOptions(
  { files }: Process,
  side: keyof typeof groupHeaders,
): readonly ServerOption[] {
  const groups = readConfigFiles(files, configPaths).flatMap((file) =>
    file.text.split(/^[ \t]*(?=\[)/m).map((text) => ({ ...file, text })),
  )
  return settingsIn(groups.filter(({ text }) => groupHeaders[side].test(text)))
}

export function defaultSocketOf({ variables }: Process): string {
  const app = variables.get('BITNAMI_APP_NAME')
  const builtIn = app ? `/opt/bitnami/${app}/tmp/mysql.sock` : '/var/run/mysqld/mysqld.sock'
  return variables.get('MYSQL_UNIX_PORT') ?? builtIn
}

export const serverSocketOf = (process: Process): string =>
  lastValueOf([...readOptions(process, 'server'), ...flagsOf(process.args)], 'socket') ||
  defaultSocketOf(process)

export const clientSocketOf = (process: Process): string =>
  lastValueOf(readOptions(process, 'client'), 'socket') || defaultSocketOf(process)
