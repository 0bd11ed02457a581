// Runs one file of `/docker-entrypoint-initdb.d`: the images' `docker_process_init_files`.
import type { Task } from '../../../sim/task'
import type { Process } from '../../shell/process'
import { readText } from '../servers/data-files'
import { runChild } from '../servers/execute'
import { Server } from '../servers/server'
import { translateMetaCommands } from './meta-commands'
import type { SqlData, SqlRequest, SqlResponse } from './server'

export interface InitSession {
  readonly data: SqlData
  readonly user: string
  readonly database: string
  /** The port of the temporary server, to which the clients in a shell script connect. */
  readonly port: number
}

/** Runs a shell script or a SQL script. Returns the response to the latter, or else undefined. */
export function* runInitScript(
  process: Process,
  path: string,
  { data, port, ...login }: InitSession,
): Task<SqlResponse | undefined> {
  if (path.endsWith('.sql')) {
    const sql = translateMetaCommands(readText(process.files, path) ?? '')
    const response = data.run({ ...login, sql, isSetup: true })
    if (response.guess) yield* process.errors.write(response.guess)
    return response
  }
  if (!path.endsWith('.sh')) return undefined
  const server = new Server(process)
  server.listen(port, {
    name: 'temporary server',
    onMessage: ({ protocol, text }) => {
      if (protocol !== 'postgres' && protocol !== 'mysql') return ''
      return JSON.stringify(data.run({ ...(JSON.parse(text) as SqlRequest), isSetup: true }))
    },
  })
  yield* runChild(process, ['bash', path])
  server.close()
  return undefined
}
