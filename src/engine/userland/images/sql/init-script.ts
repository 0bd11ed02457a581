// Runs the files of `/docker-entrypoint-initdb.d`: the images' `docker_process_init_files`.

import type { Task } from '../../../sim/task'
import { textOf } from '../../../std/bytes'
import { executeAccess } from '../../files/user'
import { gunzipBytes } from '../../shell/gzip'
import type { Process } from '../../shell/process'
import { runChild } from '../servers/execute'
import { printGap, skippedGap } from '../servers/gaps'
import { Server } from '../servers/server'
import { bindSocket } from '../servers/unix-socket'
import { translateMetaCommands } from './meta-commands'
import type { SqlData, SqlRequest, SqlResponse } from './server'

export interface InitSession {
  readonly data: SqlData
  readonly user: string
  readonly database: string
  /** The port and the socket of the temporary server, for the clients in a shell script. */
  readonly port: number
  readonly socket: string
}

/** Returns the scripts, each with what the entrypoint logs about it, such as `running`. */
export function listInitScripts({ files }: Process) {
  const listed = files.list('/docker-entrypoint-initdb.d')
  const names = (listed.ok ? listed.value : []).filter((name) => !name.startsWith('.'))
  return names.map((name) => {
    const path = `/docker-entrypoint-initdb.d/${name}`
    const isSourced = name.endsWith('.sh') && !files.canAccess(path, executeAccess)
    const verb = /\.(sh|sql(\.(gz|xz|zst))?)$/.test(name) ? 'running' : 'ignoring'
    return { path, verb: isSourced ? 'sourcing' : verb }
  })
}

/**
 * Runs a shell script under the entrypoint's `set -e`. Returns the entrypoint's exit code, which is
 * 0 after `exit 0` in a sourced script. Undefined if the entrypoint goes on.
 */
export function* runShellScript(process: Process, path: string, functions = '') {
  const source = process.files.canAccess(path, executeAccess) ? '' : '.'
  const script = `set -eo pipefail; ${functions} ${source} "$0"; exit 251`
  const code = yield* runChild(process, ['bash', '-c', script, path])
  return code === 251 ? undefined : code
}

/** Returns the response to a SQL script, or the exit code if a script ends the entrypoint. */
export function* runInitScript(
  process: Process,
  path: string,
  { data, port, socket, ...login }: InitSession,
): Task<SqlResponse | number | undefined> {
  if (/\.sql\.(xz|zst)$/.test(path))
    yield* printGap(process, skippedGap('operand', path, `${path} succeeds. It has no effect here`))
  if (/\.sql(\.gz)?$/.test(path)) {
    const read = process.files.read(path)
    const stored = read.ok ? read.value : ''
    const bytes = path.endsWith('.gz') ? gunzipBytes(stored) : stored
    if (bytes === undefined) {
      yield* process.errors.write(`gzip: ${path}: not in gzip format\n`)
      return 1
    }
    const sql = translateMetaCommands(textOf(bytes))
    const response = data.run({ ...login, sql, isSetup: true })
    if (response.notices) yield* process.errors.write(response.notices)
    return response
  }
  if (!path.endsWith('.sh')) return undefined
  const server = new Server(process)
  server.listen(port, {
    name: 'temporary server',
    onMessage: ({ protocol, text, connection }) => {
      if (protocol !== 'postgres' && protocol !== 'mysql') return ''
      const request = { ...(JSON.parse(text) as SqlRequest), isSetup: true }
      return JSON.stringify(data.run(request, connection))
    },
  })
  bindSocket(process, socket, { port })
  const isPostgres = process.variables.has('PG_MAJOR')
  const client = isPostgres ? 'psql -U' : '$(command -v mariadb || echo mysql) -u'
  const sql = `docker_process_sql() { ${client} ${login.user} ${login.database} "$@"; }`
  const code = yield* runShellScript(process, path, `${sql}; mysql_note() { echo "$@"; };`)
  server.close()
  process.files.remove(socket)
  return code
}
