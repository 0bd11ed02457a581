import type { Container } from '../../../api/generated/core-v1'
import type { ContainerStatus, LogLine } from '../../runtime/cri'
import type { KubeletPod } from '../pod-view'

const fileCharsMax = 4096
const logLinesMax = 80
const logCharsMax = 2048

/**
 * Returns an exited container's termination message: the runtime's message, followed by the
 * termination log. Under FallbackToLogsOnError, a failed container with an empty termination log
 * gets the tail of its log instead. The kubelet's `getTerminationMessage`.
 */
export function terminationMessage(
  view: KubeletPod,
  { terminationMessagePolicy }: Container,
  { id, state, exitCode, message, terminationLog = '' }: ContainerStatus,
): string {
  if (state !== 'exited') return ''
  let fromContainer = terminationLog.slice(-fileCharsMax)
  if (
    fromContainer === '' &&
    exitCode !== 0 &&
    terminationMessagePolicy === 'FallbackToLogsOnError'
  ) {
    fromContainer = logTail(view.log?.(id) ?? [])
  }
  return message && fromContainer ? `${message}: ${fromContainer}` : message || fromContainer
}

function logTail(lines: readonly LogLine[]): string {
  const last = lines
    .slice(-logLinesMax)
    .map(({ text, isPartial }) => (isPartial ? text : `${text}\n`))
  return last.join('').slice(-logCharsMax)
}
