import { seconds } from '../../../sim/time'
import type { Process } from '../../shell/process'
import type { SqlRequest, SqlResponse } from '../sql/server'

const timeout = seconds(60)
const socketErrors: { readonly [fault: string]: string } = {
  name: '-2 Name does not resolve',
  again: '-3 Try again',
  timeout: '110 Operation timed out',
}

/** Sends an application's query. A network error is reported as `refused`, as by Connector/Python. */
export function queryMysql(
  { computer }: Process,
  { host, port, request }: { host: string; port: number; request: SqlRequest },
  onResponse: (response: SqlResponse) => void,
): void {
  const message = { protocol: 'mysql', session: '', text: JSON.stringify(request) }
  computer.network.sendMessage(host, port, message, timeout).onDone((outcome) => {
    if (outcome.ok && outcome.value.startsWith('{"results"'))
      return onResponse(JSON.parse(outcome.value))
    const reason = (!outcome.ok && socketErrors[outcome.fault]) || '111 Connection refused'
    const refused = `2003: Can't connect to MySQL server on '${host}:${port}' (${reason})`
    onResponse({ results: [], database: request.database, refused })
  })
}
