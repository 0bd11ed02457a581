// Validates the entries of a stored run's journal.
import type { ConnectionInput } from '../client/connection'
import type { ApiRequest } from '../client/request'
import {
  anything,
  bytes,
  type Check,
  type Checks,
  count,
  faultOf,
  fields,
  isPlainObject,
  oneOf,
  optional,
  text,
  wholeNumber,
} from './checks'
import { parseCommand } from './parse-command'

const textMap: Check = (value) =>
  isPlainObject(value) && Object.values(value).every((each) => typeof each === 'string')
    ? undefined
    : 'must be texts by name'
const words = optional((value) => (typeof value === 'string' ? undefined : 'must be a text'))

const requestChecks: Checks & { readonly [field in keyof ApiRequest]-?: Check } = {
  method: oneOf('GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'HEAD', 'OPTIONS'),
  path: (value) =>
    typeof value === 'string' && value.startsWith('/') ? undefined : 'must begin with "/"',
  query: optional(textMap),
  command: optional((value) =>
    Array.isArray(value) && value.every((word) => typeof word === 'string')
      ? undefined
      : 'must be a list of words',
  ),
  contentType: words,
  accept: words,
  body: anything,
  bodyFault: words,
  userAgent: words,
  token: words,
  impersonate: optional((value) =>
    isPlainObject(value) && !text(value.user) ? undefined : 'must name a user',
  ),
}

const channel = count

const saidChecks: { readonly [type in ConnectionInput['type']]: Checks } = {
  bytes: { channel, bytes },
  end: { channel },
  resize: { columns: count, rows: count },
  dial: { channel, port: wholeNumber(1, 65_535) },
  edited: { id: count, text: words },
  hangUp: {},
}

/**
 * Validates a journal entry that opens an exec, attach or port-forward connection, or sends input
 * over one. Undefined if it is valid.
 */
function connectionFault(
  what: { readonly [field: string]: unknown },
  name: string,
): string | undefined {
  const { open, said } = what
  const fault = faultOf(name, what, { connection: count, open: anything, said: anything })
  if (fault) return fault
  if (isPlainObject(open) && said === undefined) return faultOf(`${name}.open`, open, requestChecks)
  if (!isPlainObject(said) || open !== undefined) return `${name} must have an "open" or a "said"`
  const { type } = said
  if (typeof type !== 'string' || !Object.hasOwn(saidChecks, type)) {
    return `${name}.said.type must be one of ${Object.keys(saidChecks).join(', ')}`
  }
  return faultOf(`${name}.said`, said, saidChecks[type as ConnectionInput['type']], 'type')
}

export const pending: Check = fields({ objects: count, commands: count })

/**
 * Validates a journal entry, except for its time. Returns why this version can't replay it, or
 * undefined if it can.
 */
export function inputFault(input: object, name: string): string | undefined {
  const { at: _, pending: unfinished, ...what } = input as { readonly [field: string]: unknown }
  const fault = optional(pending)(unfinished)
  if (fault) return `${name}.pending ${fault}`
  if (isPlainObject(what.request) && Object.keys(what).length === 1) {
    return faultOf(`${name}.request`, what.request, requestChecks)
  }
  if ('connection' in what) return connectionFault(what, name)
  if (!('command' in what) || Object.keys(what).length > 1) {
    return `${name} must have a "request" or a "command"`
  }
  const parsed = parseCommand(what.command)
  return parsed.ok ? undefined : `${name}: ${parsed.error}`
}
