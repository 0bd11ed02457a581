// The shell scripts that write and read a record inside a store's container.

import { type DatabaseServer, settingOf } from '#engine/lab/calls/data-directory'
import { formatCommandLine } from '#engine/std/command-line'
import type { DataStore } from '../../databases'

/** `read` prints the value if the record exists, and fails only if that can't be determined. */
export interface DataScripts {
  readonly record: NonNullable<DataStore['record']>
  readonly write: string
  readonly read: string
}

const name = 'kubarium_what_if'
const quote = (text: string) => formatCommandLine([text])

export function fileScripts(directory: string, value: string, isPerHost: boolean): DataScripts {
  const file = `${directory}/.${name}${isPerHost ? '@$(hostname)' : ''}`
  return {
    record: 'file',
    write: `mkdir -p ${directory} && echo ${value} > ${file}`,
    read: `if [ -e ${file} ]; then cat ${file}; fi`,
  }
}

/** Undefined if the product has no simulated client. */
export function clientScripts(server: DatabaseServer, value: string): DataScripts | undefined {
  const { product, container } = server
  /** Returns a shell word for the first matching variable, or for the file that `…_FILE` names. */
  const variable = (names: string, fallback = "''") => {
    const pattern = new RegExp(`^(${names})(_FILE)?$`)
    const found = container.env?.find((one) => one.value && pattern.test(one.name))?.name
    if (!found) return fallback
    return found.endsWith('_FILE') ? `"$(cat "$${found}")"` : `"$${found}"`
  }
  const port = Number(settingOf(server, '(?:--|^)port|PGPORT|PORT_NUMBER')) || product.port
  const sql = (client: string, prefix = ''): DataScripts => {
    const start = `${client} "${prefix}CREATE TABLE IF NOT EXISTS ${name} (mark text);`
    const write = `${start} INSERT INTO ${name} VALUES ('${value}')"`
    return { record: 'row', write, read: `${start} SELECT mark FROM ${name}"` }
  }
  switch (product.family) {
    case 'postgres': {
      const user = variable('POSTGRES(QL)?_USER(NAME)?', 'postgres')
      const password = variable('POSTGRES(QL)?_PASSWORD')
      return sql(`PGPASSWORD=${password} psql -h 127.0.0.1 -p ${port} -U ${user} -d postgres -c`)
    }
    case 'mysql': {
      const password = variable('(MYSQL|MARIADB)_ROOT_PASSWORD')
      const client = `$(command -v mysql || echo mariadb) -h 127.0.0.1 -P ${port} -u root -e`
      return sql(
        `MYSQL_PWD=${password} ${client}`,
        `CREATE DATABASE IF NOT EXISTS ${name}; USE ${name}; `,
      )
    }
    case 'mongo': {
      const password = variable('MONGO(_INIT)?DB_ROOT_PASSWORD', '')
      const user = variable('MONGO(_INIT)?DB_ROOT_USER(NAME)?', 'root')
      const login = password && `-u ${user} -p ${password} --authenticationDatabase admin`
      const start = `$(command -v mongosh || echo mongo) --port ${port} ${login} --eval "db.${name}`
      return {
        record: 'document',
        write: `${start}.insertOne({mark: '${value}'})"`,
        read: `${start}.find()"`,
      }
    }
    case 'redis': {
      const stated = settingOf(server, 'requirepass')
      const password =
        stated && !stated.startsWith('$') ? quote(stated) : variable('REDIS_PASSWORD', '')
      const client = `redis-cli -p ${port} ${password && `-a ${password}`}`
      // redis-cli exits with 0 after an error reply.
      const read = `${client} PING | grep -q PONG && ${client} GET ${name}`
      return { record: 'key', write: `${client} SET ${name} ${value} && ${client} SAVE`, read }
    }
    default:
      return undefined
  }
}
