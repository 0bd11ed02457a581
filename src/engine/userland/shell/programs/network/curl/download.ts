import type { Task } from '../../../../../sim/task'
import { bytesOf } from '../../../../../std/bytes'
import type { DownloadError } from '../../../../net/download'
import type { HttpRequest } from '../../../../net/network'
import type { ParsedUrl } from '../../../../net/url'
import type { Process } from '../../../process'
import { tryDownload } from '../download'
import type { CurlOptions } from './options'
import type { CurlError, Transfer } from './result'

/** curl's exit code and `curl_easy_strerror` text for each reason. */
const errors: { readonly [reason in DownloadError['reason']]: CurlError } = {
  unresolved: { code: 6, text: 'Could not resolve hostname' },
  denied: { code: 7, text: 'Could not connect to server' },
  network: { code: 7, text: 'Could not connect to server' },
  timeout: { code: 28, text: 'Timeout was reached' },
  size: { code: 63, text: 'Maximum file size exceeded' },
}

const timeoutOptions = ['connect-timeout', 'max-time']

/**
 * Transfers a URL from the real network. Undefined if the request belongs on the simulated one. The
 * reason of a failure is printed even with `--silent`, because the real curl might have succeeded.
 */
export function* transferFromInternet(
  process: Process,
  to: ParsedUrl,
  { request, options }: { request: HttpRequest; options: CurlOptions },
): Task<Transfer | CurlError | undefined> {
  const timeoutFlags = timeoutOptions.flatMap((name) => (options.has(name) ? `--${name}` : []))
  const result = yield* tryDownload(process, to, { ...request, timeoutFlags })
  if (!result) return undefined
  if (!('reason' in result)) return { response: result, address: '' }
  yield* process.errors.write(bytesOf(`kubarium: ${result.message}\n`))
  return errors[result.reason]
}
