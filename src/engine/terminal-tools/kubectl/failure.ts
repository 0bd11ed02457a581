// kubectl's errors and their formatting: `CheckErr` and `StandardErrorMessage` in `pkg/cmd/util`.

import type { Status, StatusCause } from '../../api/generated/meta-v1'
import type { ApiResponse } from '../../client/request'
import type { Task } from '../../sim/task'
import { attempt, CliFailure, reword } from '../cobra/failure'

/** An error response from the API server, or a connection error (status code 0). */
export class ServerFailure extends CliFailure {
  readonly status: Status
  /**
   * The server's Status without the context that kubectl prepends, such as `error when creating
   * "web.yaml": `.
   */
  readonly originalStatus: Status

  constructor(status: Status, originalStatus = status) {
    super(formatServerFailure(status))
    this.status = status
    this.originalStatus = originalStatus
  }

  get isNotFound(): boolean {
    return this.status.reason === 'NotFound'
  }
}

/** Runs a request that a command can do without. Undefined if the server responds with 403. */
export function* unlessForbidden<T>(request: Task<T>): Task<T | undefined> {
  try {
    return yield* request
  } catch (error) {
    if (error instanceof ServerFailure && error.status.reason === 'Forbidden') return undefined
    throw error
  }
}

/** A failure that is printed without the `error: ` prefix. */
export class UnprefixedFailure extends CliFailure {}

/**
 * Several failures, one per line, from a command that continued with the next object after each.
 * kubectl's `MultipleErrors`.
 */
export class AggregateFailure extends UnprefixedFailure {
  constructor(all: readonly CliFailure[]) {
    super(reword(all, keepFinalNewline(all.map(lineOf).join('\n'))))
  }
}

/** Printing drops one final newline. In a list of errors, kubectl keeps the one that ends a diff. */
const keepFinalNewline = (text: string) => text.replace(/\n$/, '\n\n')

const lineOf = (failure: CliFailure) =>
  failure instanceof ServerFailure ? formatStatus(failure.status) : failure.message

/**
 * Runs `action` for every item, continues after a `CliFailure`, and throws all collected failures at
 * the end.
 */
export function* tryEach<T>(items: readonly T[], action: (item: T) => Task<unknown>): Task<void> {
  const failures: CliFailure[] = []
  for (const item of items) {
    const result = yield* attempt(action(item))
    if (result instanceof CliFailure) failures.push(result)
  }
  throwAll(failures)
}

/** Throws the failures, one per line. Does nothing if there are none. */
export function throwAll(failures: readonly CliFailure[]): void {
  if (failures.length > 1) throw new AggregateFailure(failures)
  if (failures[0]) throw failures[0]
}

/** Failures with a one-line message, `[first, second]`, that can be embedded in another message. */
export class JoinedFailure extends UnprefixedFailure {
  readonly parts: readonly CliFailure[]

  constructor(parts: readonly CliFailure[]) {
    const text = parts.map(({ message }) => message).join(', ')
    super(reword(parts, parts.length > 1 ? `[${text}]` : text))
    this.parts = parts
  }
}

/** Throws the failures as a `JoinedFailure`. Does nothing if there are none. */
export function throwJoined(failures: readonly CliFailure[]): void {
  if (failures.length > 0) throw new JoinedFailure(failures)
}

/** Returns the body of a 2xx response. Throws a `ServerFailure` for any other status. */
export function bodyOf<T>({ status, body }: ApiResponse<T>): T {
  if (status >= 200 && status < 300) return body as T
  throw new ServerFailure(statusOf(status, body))
}

/** What replaces a body that is no Status, by HTTP code: apimachinery's `NewGenericServerResponse`. */
const genericStatuses: { readonly [code: number]: Pick<Status, 'reason' | 'message'> } = {
  404: { reason: 'NotFound', message: 'the server could not find the requested resource' },
  405: {
    reason: 'MethodNotAllowed',
    message: 'the server does not allow this method on the requested resource',
  },
  503: {
    reason: 'ServiceUnavailable',
    message: 'the server is currently unable to handle the request',
  },
}

/**
 * Returns the Status in an error response's body, or builds a Status if the body is anything else,
 * such as a string.
 */
export function statusOf(code: number, body: unknown): Status {
  if ((body as Status | undefined)?.kind === 'Status') return body as Status
  const message = typeof body === 'string' ? body : 'an unknown error'
  const generic = typeof body === 'string' ? genericStatuses[code] : undefined
  return { kind: 'Status', status: 'Failure', message, reason: '', code, ...generic }
}

/**
 * Formats an error for stderr. Adds the `error: ` prefix unless kubectl prints that kind of message
 * without it.
 */
export function formatFailure(error: Error): string {
  const { message } = error
  if (error instanceof UnprefixedFailure) return message
  const needsNoPrefix =
    /^(error: |Error from server|The .*is invalid|Unable to connect|The connection|command terminated)/
  return needsNoPrefix.test(message) ? message : `error: ${message}`
}

function formatServerFailure(status: Status): string {
  const { reason, details } = status
  if (reason === 'Invalid') {
    const { kind = '', name = '', causes = [] } = details ?? {}
    const isNamed = kind !== '' || name !== ''
    const subject = isNamed ? `The ${kind} "${name}" is invalid` : 'The request is invalid'
    if (causes.length > 0) return formatCauses(`${subject}: `, causes)
    return isNamed || !status.message ? subject : `${subject}: ${status.message}`
  }
  return formatStatus(status)
}

function formatStatus({ code, reason, message = '' }: Status): string {
  if (code === 0) return formatConnectionError(message)
  if (reason === 'Unauthorized') return `error: You must be logged in to the server (${message})`
  return reason ? `Error from server (${reason}): ${message}` : `Error from server: ${message}`
}

function formatCauses(prefix: string, causes: readonly StatusCause[]): string {
  const messages = [...new Set(causes.map(({ field = '', message }) => `${field}: ${message}`))]
  const text = messages.length === 1 ? messages[0] : messages.map((line) => `\n* ${line}`).join('')
  return keepFinalNewline(`${prefix}${text}`)
}

function formatConnectionError(message: string): string {
  const address = /dial tcp ([^ ]+): connect: connection refused/.exec(message)?.[1]
  if (address === undefined) return `Unable to connect to the server: ${withoutUrl(message)}`
  return `The connection to the server ${address} was refused - did you specify the right host or port?`
}

const withoutUrl = (message: string) => message.replace(/^\w+ "[^"]*": /, '')
