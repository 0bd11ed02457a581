// Tells a write that kubectl or the API server has refused from any other failure.

import type { WriteEnd } from './environment'

const writeCommand =
  /^kubectl (apply(?! view)|create(?! token)|replace|patch|edit|delete|scale|autoscale|expose|set|label|annotate|taint|(un)?cordon|rollout (undo|restart|pause|resume)|certificate)\b/
/** These can also fail after their write, as with a container's exit code. */
const waitingCommand = /^kubectl (run|debug|drain)$/
const serverRefusal = /^(Error from server|The .* is invalid)/
const readFlag = /^(--dry-run(?!=(none|false)$)|--(local|list|help)(=true)?$|-h$)/
/** A write without a response may have succeeded, and so has a delete whose wait timed out. */
const noResponse =
  /Unable to connect to the server|The connection to the server|failed to download openapi|etcdserver: (request timed out|leader changed)|\(Timeout\)|timed out waiting/

/** `path` is such as `kubectl set image`. Undefined for a read and a dry run. */
export function writeEndOf(
  path: string,
  args: readonly string[],
  error: string | undefined,
): WriteEnd | undefined {
  const flags = args.includes('--') ? args.slice(0, args.indexOf('--')) : args
  const waits = waitingCommand.test(path)
  if (!(waits || writeCommand.test(path)) || flags.some((flag) => readFlag.test(flag)))
    return undefined
  const isRefused = error && !noResponse.test(error) && (!waits || serverRefusal.test(error))
  return { line: ['kubectl', ...args].join(' '), refusal: isRefused ? error : undefined }
}
