import type { Task } from '../../../sim/task'
import { textOf } from '../../../std/bytes'
import type { HttpRequest } from '../../net/network'
import type { Process } from '../../shell/process'
import { goLog, reportBindError } from '../servers/go'
import { textResponse } from '../servers/http'
import { Server } from '../servers/server'

const auditApiVersion = 'audit.k8s.io/v1'

/** `agnhost audit-proxy`: receives audit events from an API server and prints one per line. */
export function* auditProxy(process: Process): Task<number> {
  const server = new Server(process)
  const http = ({ body }: HttpRequest) => {
    const events = parseEventList(textOf(body))
    if (!events) {
      goLog(server, `failed decoding buf: ${textOf(body)}, apiVersion: ${auditApiVersion}`)
      return textResponse('', 500)
    }
    for (const event of events)
      server.print(`${JSON.stringify({ kind: 'Event', apiVersion: auditApiVersion, ...event })}\n`)
    return textResponse('')
  }
  if (!server.listen(8080, { name: 'audit-proxy', http }))
    return yield* reportBindError(process, 8080)
  return yield* server.run()
}

/**
 * Parses the events of an audit `EventList`. Undefined if the JSON is invalid or has another kind.
 */
function parseEventList(text: string): readonly object[] | undefined {
  try {
    const list = JSON.parse(text) as { readonly kind?: string; readonly items?: readonly object[] }
    return list.kind === 'EventList' ? (list.items ?? []) : undefined
  } catch {
    return undefined
  }
}
