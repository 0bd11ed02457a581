import type { Future } from '../../../sim/task'
import type { HttpRequest, HttpResponse, NetworkError } from '../../net/network'
import type { Process } from '../../shell/process'

/** A PHP script reimplemented in TypeScript, because it is too complex for `renderPhpPage`. */
export type PhpScript = (
  process: Process,
  request: HttpRequest,
) => Future<HttpResponse> | HttpResponse

export function phpPage(
  body: string,
  status = 200,
  extraHeaders: HttpResponse['headers'] = {},
): HttpResponse {
  return { status, headers: { 'Content-Type': 'text/html; charset=UTF-8', ...extraHeaders }, body }
}

/** Returns PHP's error message for a failed connection to another server. */
export function formatPhpSocketError(error: NetworkError): string {
  if (error === 'name' || error === 'again') {
    const reason =
      error === 'name' ? 'Name or service not known' : 'Temporary failure in name resolution'
    return `php_network_getaddresses: getaddrinfo failed: ${reason}`
  }
  return error === 'refused' ? 'Connection refused' : 'Connection timed out'
}
