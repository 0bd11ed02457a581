// Recognizes the replies with which a server refuses a client's credentials or permissions.

import { textOf } from '../../std/bytes'
import type { HttpResponse, NetworkPayload } from './network'

/** A response, a message of another protocol, or undefined for a bare connection. */
export type PortReply = HttpResponse | string | undefined

/** For each database protocol, the pattern that captures the message of a refused login. */
const loginErrors: { readonly [protocol: string]: RegExp } = {
  mysql: /^\{"results":\[\],.*"refused":"(104[59] .*)"\}$/,
  postgres: /^\{"results":\[\],.*"refused":"(password.*|.* does not exist)"\}$/,
  redis: /^-((?:NOAUTH|WRONGPASS) [^\r"\\]*)/,
  mongodb: /^\{"error":"MongoServerError\S*: (Authentication failed|[^"]* requires authentication)/,
}
/** Captures the message of the API server's `Status` for a 401 or a 403. */
const apiError = /^\{\s*"kind": ?"Status".{0,200}?"message": ?"((?:[^"\\]|\\.)*)"/s

export const isDatabaseProtocol = ({ protocolMessage }: NetworkPayload): boolean =>
  Object.hasOwn(loginErrors, protocolMessage?.protocol ?? '')

/** Returns the message of a database or of the API server. Undefined for any other reply. */
export function refusalIn(payload: NetworkPayload, reply: PortReply): string | undefined {
  const isDenied = typeof reply === 'object' && (reply.status === 401 || reply.status === 403)
  const pattern = loginErrors[payload.protocolMessage?.protocol ?? '']
  const match = isDenied
    ? apiError.exec(textOf(reply.body))
    : typeof reply === 'string' && pattern?.exec(reply)
  if (!match) return undefined
  const message = match[1]?.replaceAll('\\"', '"').replaceAll('\\n', '\n')
  // The simulated PostgreSQL asks for a password with this word, and libpq has the message.
  return message === 'password' ? 'fe_sendauth: no password supplied' : message
}
