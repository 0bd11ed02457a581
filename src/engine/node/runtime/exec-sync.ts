import type { ProcessEnv } from '../../sim/process'
import { Future } from '../../sim/task'
import type { Micros } from '../../sim/time'
import { textOf } from '../../std/bytes'
import type { UnixProcess } from '../../userland/shell/running-process'
import type { ExecResult } from './cri'
import type { AttachableStreams, OutputSink } from './stream-session'

export type ExecStart =
  | { readonly ok: true; readonly process: UnixProcess; readonly streams: AttachableStreams }
  | { readonly ok: false; readonly why: string }

const outputMax = 10_240
const exitTimedOut = 124

/** The result of a command that is assumed to succeed, without running it. */
export function successfulExec(): Future<ExecResult> {
  return Future.resolved({ exitCode: 0, output: '' })
}

/**
 * Starts a command, and resolves with its exit code and output. The CRI's `ExecSync`. If the
 * command fails by itself, `overrideFailure` returns whether to report a success instead.
 */
export function execSync(
  start: (sink: OutputSink) => ExecStart,
  { clock, timeout }: { readonly clock: ProcessEnv['clock']; readonly timeout: Micros },
  overrideFailure?: () => boolean,
): Future<ExecResult> {
  const result = new Future<ExecResult>()
  let output = ''
  const started = start({
    emit: (_, bytes) => {
      if (output.length < outputMax) output += bytes
    },
  })
  if (!started.ok) {
    result.resolve({ exitCode: 126, output: '', error: started.why })
    return result
  }
  const { process } = started
  const stop = () => {
    result.resolve({ exitCode: exitTimedOut, output: '' })
    process.kill()
  }
  const timer = clock.after(timeout, stop, 'exec.timeout')
  process.exited.onDone((exitCode) => {
    timer.cancel()
    const isOverridden = exitCode !== 0 && !process.terminatedBy && overrideFailure?.()
    result.resolve({ exitCode: isOverridden ? 0 : exitCode, output: textOf(output) })
  })
  return result
}
