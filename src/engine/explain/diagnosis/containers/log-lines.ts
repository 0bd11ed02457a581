// Picks the line of a log that a cause quotes.

import type { Pod } from '../../../api/generated/core-v1'
import { shortenMiddle } from '../../../std/shorten'
import type { DiagnosisContext } from '../context'
import { type PodContainer, podContainers } from './containers'

const quotedStartLength = 70
const quotedEndLength = 130
const errorWords =
  /error|fatal|fail|can't|cannot|could ?n.t|unable|refused|denied|timed out|not found|bad |no response|no such|invalid|unrecognized|illegal|unknown (option|flag|command)|missing|exception/i
/** What follows an error: stack frames, a usage text with its options, and hints. */
const errorTrailer =
  /^\s+(at |from |File "|-)|^\t|^usage:|^(try|see|run) .*help|^npm error A complete log/i

export const shortenLine = (line: string): string =>
  shortenMiddle(line.trim(), quotedStartLength, quotedEndLength)

/** Returns the last line that reads like an error, or else the last line. Undefined if there is none. */
export function lastErrorLine(log = ''): string | undefined {
  const lines = log.split('\n').filter((one) => /\w/.test(one))
  const messages = lines.filter((one) => !errorTrailer.test(one))
  return messages.findLast((one) => errorWords.test(one)) ?? messages.at(-1) ?? lines.at(-1)
}

/** Like `lastErrorLine`, but short enough to quote. */
export function lastErrorIn(log = ''): string | undefined {
  const line = lastErrorLine(log)
  return line && shortenLine(withoutHeader(line))
}

/** Removes klog's or etcd's header from a log line, because its time would change the cause with every restart. */
function withoutHeader(line: string): string {
  const text = line
    .replace(/^[IWEF]\d{4} .*?\] (?:"command failed" err="(.*)"$)?/, '$1')
    .replace(/^\{"level":"fatal","ts":.*"msg":"(.*?)","error":"(.*)"\}$/, '$1: $2')
  return text === line ? line : text.replaceAll('\\"', '"')
}

/** Returns gRPC's warning that an API server can't reach etcd. Undefined unless the log ends with that warning. */
export function etcdErrorIn(log = ''): { address: string; logLine: string } | undefined {
  const last = log.split('\n').findLast((line) => line && !line.includes('Error creating leases'))
  const [, address, error] = /\{Addr: "(.*?)".* desc = "(.*)"$/.exec(last ?? '') ?? []
  return address && error ? { address, logLine: shortenLine(error) } : undefined
}

/** Returns the last error line, or else the last line, of a container's latest exited run. Undefined if none. */
export const lastWordsOf = (
  { machinery }: DiagnosisContext,
  { pod, spec }: PodContainer,
): string | undefined => lastErrorIn(machinery?.logTail(pod, spec.name, 'exited'))

/** Returns the ends of the logs of a container's last run that ended, and of its current one. */
export const recentLog = ({ machinery }: DiagnosisContext, { pod, spec }: PodContainer): string =>
  (['exited', 'running'] as const).map((one) => machinery?.logTail(pod, spec.name, one)).join('\n')

/** Returns the last error line of the container that made a pod fail. Undefined if there is no such line. */
export function failureLineOf(context: DiagnosisContext, pod: Pod): string | undefined {
  const failed = podContainers(pod).find(({ status }) => status?.state?.terminated?.exitCode)
  return failed && !pod.status.reason ? lastWordsOf(context, failed) : undefined
}
