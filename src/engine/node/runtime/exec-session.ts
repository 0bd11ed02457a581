import type { ContainerComputer } from './container-computer'
import type { ExecStart } from './exec-sync'
import { type OutputSink, StreamSession } from './stream-session'

/**
 * Starts a command with interactive streams, and returns an error message if it can't start. If it
 * fails after it has missed a program or a file of a guessed image, its output ends with a notice.
 */
export function openExecSession(
  start: (sink: OutputSink) => ExecStart,
  hasTerminal: boolean,
  getFallback: () => ContainerComputer['fallback'],
): StreamSession | string {
  const session: StreamSession = new StreamSession(
    () => streams,
    () => streams?.hangUp(),
  )
  const started = start(session)
  if (!started.ok) return started.why
  const { streams } = started
  const fallback = getFallback()
  const { missCount } = fallback
  started.process.exited.onDone((code) => {
    const notice = code === 0 ? '' : fallback.explainFailure(missCount)
    if (notice) session.emit(hasTerminal ? 'stdout' : 'stderr', notice)
    session.exited.resolve(code)
  })
  return session
}
