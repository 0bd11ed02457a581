// Validates the entries of a stored run's journal.
import type { ConnectionInput } from '../../client/connection'
import type { ApiRequest } from '../../client/request'
import { isPlainObject } from '../../std/plain-object'
import {
  anything,
  boolean,
  bytes,
  type Check,
  type Checks,
  count,
  fields,
  integerBetween,
  oneOf,
  optional,
  validateFields,
} from '../commands/checks'
import { parseCommand } from '../commands/parse-command'
import { hiddenReasonTexts } from '../explanations/hidden-reasons'

const stringMap: Check = (value) =>
  isPlainObject(value) && Object.values(value).every((item) => typeof item === 'string')
    ? undefined
    : 'must be texts by name'
const optionalString = optional((value) =>
  typeof value === 'string' ? undefined : 'must be a text',
)

const isStringList = (value: unknown): boolean =>
  Array.isArray(value) && value.every((item) => typeof item === 'string')

const impersonation: Check = (value) => {
  // The user is empty if a client sent only groups, which the API server refuses.
  if (!isPlainObject(value) || typeof value.user !== 'string') return 'must name a user'
  const { groups = [], uid = '', extra = {} } = value
  const isValidExtra = isPlainObject(extra) && Object.values(extra).every(isStringList)
  if (isStringList(groups) && typeof uid === 'string' && isValidExtra) return undefined
  return 'must have a text as its uid, and lists of texts as its groups and extra values'
}

const actionMark = optional(oneOf('new', 'same'))

const requestChecks: Checks & { readonly [field in Exclude<keyof ApiRequest, 'proxied'>]: Check } =
  {
    method: oneOf('GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'HEAD', 'OPTIONS'),
    path: (value) =>
      typeof value === 'string' && value.startsWith('/') ? undefined : 'must begin with "/"',
    query: optional(stringMap),
    command: optional((value) => (isStringList(value) ? undefined : 'must be a list of words')),
    contentType: optionalString,
    accept: optionalString,
    body: anything,
    bodyFault: optionalString,
    userAgent: optionalString,
    token: optionalString,
    clientCertificate: optionalString,
    impersonate: optional(impersonation),
    isInput: optional((value) => (value === true ? undefined : 'must be true')),
    action: actionMark,
    guesses: optional(boolean),
  }

const channel = count

const connectionInputChecks: { readonly [type in ConnectionInput['type']]: Checks } = {
  bytes: { channel, bytes, hiddenReason: optional(oneOf(...Object.keys(hiddenReasonTexts))) },
  end: { channel },
  resize: { columns: count, rows: count },
  dial: { channel, port: integerBetween(1, 65_535) },
  edited: { id: count, text: optionalString },
  hangUp: {},
}

/**
 * Validates a journal entry that opens an exec, attach or port-forward connection, or sends input
 * over one. Undefined if it is valid.
 */
function validateConnection(
  action: { readonly [field: string]: unknown },
  name: string,
): string | undefined {
  const { open, said } = action
  const error = validateFields(name, action, { connection: count, open: anything, said: anything })
  if (error) return error
  if (isPlainObject(open) && said === undefined)
    return validateFields(`${name}.open`, open, requestChecks)
  if (!isPlainObject(said) || open !== undefined) return `${name} must have an "open" or a "said"`
  const { type } = said
  if (typeof type !== 'string' || !Object.hasOwn(connectionInputChecks, type)) {
    return `${name}.said.type must be one of ${Object.keys(connectionInputChecks).join(', ')}`
  }
  return validateFields(
    `${name}.said`,
    said,
    connectionInputChecks[type as ConnectionInput['type']],
    'type',
  )
}

export const pending: Check = fields({ objects: count, commands: count })

/**
 * Validates a journal entry, except for its time. Returns why this version can't replay it, or
 * undefined if it can.
 */
export function validateInput(input: object, name: string): string | undefined {
  const {
    at: _,
    pending: unfinished,
    drawn = {},
    action: mark,
    ...action
  } = input as { readonly [field: string]: unknown }
  const error = optional(pending)(unfinished)
  if (error) return `${name}.pending ${error}`
  if (actionMark(mark)) return `${name}.action ${actionMark(mark)}`
  if (!isPlainObject(drawn) || !Object.values(drawn).every(isStringList)) {
    return `${name}.drawn must be lists of texts by name`
  }
  if (isPlainObject(action.request) && Object.keys(action).length === 1) {
    return validateFields(`${name}.request`, action.request, requestChecks)
  }
  if ('connection' in action) return validateConnection(action, name)
  if (!('command' in action) || Object.keys(action).length > 1) {
    return `${name} must have a "request" or a "command"`
  }
  const parsed = parseCommand(action.command)
  return parsed.ok ? undefined : `${name}: ${parsed.error}`
}
