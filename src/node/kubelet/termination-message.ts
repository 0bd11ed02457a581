import type { Container } from '../../api/generated/core-v1'
import type { ContainerStatus, LogLine } from '../runtime/cri'
import type { PodView } from './pod-view'

const fileCharsMax = 4096
const logLinesMax = 80
const logCharsMax = 2048

/**
 * What is told of a container's end: the runtime's message, then what the container left in its
 * termination log; if that is empty and its policy says so, the end of its log after a failure.
 */
export function terminationMessage(
  view: PodView,
  { terminationMessagePolicy }: Container,
  { id, state, exitCode, message, terminationLog = '' }: ContainerStatus,
): string {
  if (state !== 'exited') return ''
  let own = terminationLog.slice(-fileCharsMax)
  if (own === '' && exitCode !== 0 && terminationMessagePolicy === 'FallbackToLogsOnError') {
    own = endOfLog(view.log?.(id) ?? [])
  }
  return message && own ? `${message}: ${own}` : message || own
}

function endOfLog(lines: readonly LogLine[]): string {
  const last = lines
    .slice(-logLinesMax)
    .map(({ text, isPartial }) => (isPartial ? text : `${text}\n`))
  return last.join('').slice(-logCharsMax)
}
