import type { Status, StatusCause } from '../../api/generated/meta-v1'
import type { ApiResponse } from '../../client/request'
import type { Task } from '../../sim/task'

/**
 * Ends a command from wherever it is, as a real command line tool does: the one place in the engine
 * where what is expected is thrown. `runKubectl` catches it, writes `text` and exits with `code`.
 */
export class Failure extends Error {
  readonly code: number

  constructor(text: string, code = 1) {
    super(text)
    this.code = code
  }
}

/** The server said no, or nobody answered. */
export class ServerFailure extends Failure {
  readonly status: Status
  /** The same before it was said what was being done: `error when creating "web.yaml": …`. */
  readonly answered: Status

  constructor(status: Status, answered = status) {
    super(serverText(status))
    this.status = status
    this.answered = answered
  }

  get isNotFound(): boolean {
    return this.status.reason === 'NotFound'
  }
}

/** Told without `error: ` before it. */
export class BareFailure extends Failure {}

/** Several at once: a command goes on with the next object after one has failed. */
export class Failures extends BareFailure {
  constructor(all: readonly Failure[]) {
    super(all.map(lineOf).join('\n'))
  }
}

const lineOf = (failure: Failure) =>
  failure instanceof ServerFailure ? answerText(failure.status) : failure.message

/** Does it for each, goes on after a failure, and ends with all that went wrong. */
export function* forEach<T>(items: readonly T[], act: (item: T) => Task<unknown>): Task<void> {
  const failures: Failure[] = []
  for (const item of items) {
    try {
      yield* act(item)
    } catch (error) {
      if (!(error instanceof Failure)) throw error
      failures.push(error)
    }
  }
  throwAll(failures)
}

export function throwAll(failures: readonly Failure[]): void {
  if (failures.length > 1) throw new Failures(failures)
  if (failures[0]) throw failures[0]
}

/** All in one line, as part of a sentence: `[one, two]`. */
export function throwListed(failures: readonly Failure[]): void {
  const texts = failures.map(({ message }) => message)
  if (texts.length > 0)
    throw new BareFailure(texts.length > 1 ? `[${texts.join(', ')}]` : texts[0]!)
}

/** The body of a good answer; any other ends the command. */
export function bodyOf<T>({ status, body }: ApiResponse<T>): T {
  if (status >= 200 && status < 300) return body as T
  throw new ServerFailure(statusOf(status, body))
}

/** Of an answer that is a Status, or only a text. */
export function statusOf(code: number, body: unknown): Status {
  if ((body as Status | undefined)?.kind === 'Status') return body as Status
  const message = typeof body === 'string' ? body : 'an unknown error'
  return { kind: 'Status', status: 'Failure', message, reason: '', code }
}

/** What is told of an error, with the words that kubectl puts before it. */
export function complaintOf(error: Error): string {
  const { message } = error
  if (error instanceof BareFailure) return message
  const isWhole =
    /^(error: |Error from server|The .*is invalid|Unable to connect|The connection|command terminated)/
  return isWhole.test(message) ? message : `error: ${message}`
}

function serverText(status: Status): string {
  const { reason, details } = status
  if (reason === 'Invalid') {
    const { kind = '', name = '', causes = [] } = details ?? {}
    const isNamed = kind !== '' || name !== ''
    const subject = isNamed ? `The ${kind} "${name}" is invalid` : 'The request is invalid'
    if (causes.length > 0) return manyLines(`${subject}: `, causes)
    return isNamed || !status.message ? subject : `${subject}: ${status.message}`
  }
  return answerText(status)
}

function answerText({ code, reason, message = '' }: Status): string {
  if (code === 0) return connectionText(message)
  if (reason === 'Unauthorized') return `error: You must be logged in to the server (${message})`
  return reason ? `Error from server (${reason}): ${message}` : `Error from server: ${message}`
}

function manyLines(prefix: string, causes: readonly StatusCause[]): string {
  const texts = [...new Set(causes.map(({ field, message }) => `${field}: ${message}`))]
  if (texts.length === 1) return `${prefix}${texts[0]}`
  return `${prefix}\n${texts.map((text) => `* ${text}`).join('\n')}`
}

function connectionText(message: string): string {
  const address = /dial tcp ([^ ]+): connect: connection refused/.exec(message)?.[1]
  if (address === undefined) return `Unable to connect to the server: ${withoutUrl(message)}`
  return `The connection to the server ${address} was refused - did you specify the right host or port?`
}

const withoutUrl = (message: string) => message.replace(/^\w+ "[^"]*": /, '')
