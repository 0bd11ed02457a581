// The client side of `exec` and `attach` streams: client-go's `remotecommand.Executor`.
import type { Status } from '../../../api/generated/meta-v1'
import type { ConnectionFrame } from '../../../client/connection'
import { ReceiveBuffer } from '../../../client/receive-buffer'
import type { ApiRequest, ApiResponse } from '../../../client/request'
import { type Future, firstOf, type Task, wait } from '../../../sim/task'
import type { Bytes } from '../../../std/bytes'
import type { Input, Output } from '../../../userland/shell/streams'
import { CliFailure } from '../../cobra/failure'
import type { Call } from '../call'
import { ServerFailure, statusOf } from '../failure'
import { BackgroundRead } from './background-read'

export interface LocalStreams {
  readonly input?: Input | undefined
  readonly output: Output
  readonly errors: Output
}

/**
 * Connects the local streams to a process in a container until the process exits, and returns its
 * exit code. Throws if the process could not be started.
 */
export function* streamRemoteCommand(
  call: Call,
  request: ApiRequest,
  streams: LocalStreams,
): Task<number> {
  const { env, client } = call
  // When the receive buffer is full, `exec` pauses the remote command. `attach` can't pause the
  // container, and drops the excess output.
  const isExec = request.command !== undefined
  const received = new ReceiveBuffer<ConnectionFrame>((message) => {
    if (isExec) connection.controlFlow?.(message)
  })
  const isTerminal = request.query?.tty === 'true' && env.terminal !== undefined
  const connection = client.server.connect(request, (frame) => {
    if (frame.type !== 'bytes') received.push(frame)
    else if (isExec || !received.isFull) received.push(frame, frame.bytes.length)
  })
  if (isTerminal && env.terminal) {
    const { terminal } = env
    const sendSize = () =>
      connection.send({ type: 'resize', columns: terminal.columns, rows: terminal.rows })
    terminal.isRaw = true
    sendSize()
    env.onResize?.(sendSize)
  }
  let pendingRead = streams.input && new BackgroundRead(streams.input)
  let isOpen = false
  try {
    let next = received.receive()
    for (;;) {
      if (pendingRead)
        pendingRead = sendInput(pendingRead, streams.input, (bytes) => {
          connection.send(
            bytes === '' ? { type: 'end', channel: 0 } : { type: 'bytes', channel: 0, bytes },
          )
        })
      const futures: Future<unknown>[] = pendingRead?.blockedOn
        ? [next, pendingRead.blockedOn]
        : [next]
      yield* wait(firstOf(...futures))
      pendingRead?.resume()
      if (!next.done) continue
      const frame = next.value as ConnectionFrame
      next = received.receive()
      if (frame.type === 'bytes') {
        yield* (frame.channel === 2 ? streams.errors : streams.output).write(frame.bytes)
      } else if (frame.type === 'open') isOpen = true
      else if (frame.type === 'done') {
        if (!isOpen) throw upgradeFailureOf(frame.response)
        return exitCodeOf(frame.response)
      }
    }
  } finally {
    if (isTerminal && env.terminal) env.terminal.isRaw = false
    env.onResize?.(undefined)
    connection.send({ type: 'hangUp' })
  }
}

/**
 * Sends all input that has been read, and returns the next pending read. Undefined after the end of
 * the input.
 */
function sendInput(
  pendingRead: BackgroundRead,
  input: Input | undefined,
  send: (bytes: Bytes) => void,
): BackgroundRead | undefined {
  let current = pendingRead
  while (current.bytes !== undefined) {
    send(current.bytes)
    if (current.bytes === '' || !input) return undefined
    current = new BackgroundRead(input)
  }
  return current
}

/**
 * Returns kubectl's error for an exec or attach request that failed before its connection was
 * upgraded to a stream.
 */
function upgradeFailureOf({ status, body }: ApiResponse): CliFailure {
  if (status === 0) return new ServerFailure(statusOf(status, body))
  return new CliFailure(`unable to upgrade connection: ${statusOf(status, body).message}`)
}

function exitCodeOf({ status: httpStatus, body }: ApiResponse): number {
  if (httpStatus !== 200) throw new ServerFailure(statusOf(httpStatus, body))
  const status = body as Status
  if (status.status === 'Success') return 0
  const code = status.details?.causes?.find(({ reason }) => reason === 'ExitCode')?.message
  if (code === undefined) throw new CliFailure(status.message ?? '')
  return Number(code)
}

/**
 * Returns 0 for exit code 0. For any other code, throws kubectl's `command terminated with exit
 * code N`.
 */
export function checkRemoteExitCode(code: number): number {
  if (code === 0) return 0
  throw new CliFailure(`command terminated with exit code ${code}`, code)
}
