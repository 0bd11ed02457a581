import { type Task, wait } from '../../sim/task'
import { seconds } from '../../sim/time'
import { refusedGap } from '../../std/gap'
import type { HttpResponse, NetworkError } from '../../userland/net/network'
import { placeholderAddress } from '../../userland/net/placeholder-sites'
import { hostHeader, type ParsedUrl, parseUrl, resolveRedirect } from '../../userland/net/url'
import type { Process } from '../../userland/shell/process'
import { isPublicUrl, tryDownload } from '../../userland/shell/programs/network/download'
import { verifyServerCertificate } from '../../userland/shell/programs/network/trust'

/** The dial timeout and the redirect limit of Go's `http.DefaultClient`. */
const timeout = seconds(30)
const redirectsMax = 10
const noInternet = 'Pods and machines have no internet access. Run kubectl on your own computer.'

/** Sends a GET for kubectl, like Go's `http.Get`. Returns the response or an error message. */
export function* readUrl(process: Process, text: string): Task<HttpResponse | string> {
  let location = text
  for (let redirects = 0; redirects < redirectsMax; redirects++) {
    const url = parseUrl(location)
    if (!url) return 'http: no Host in request URL'
    const response = yield* get(process, url)
    if (typeof response === 'string') return response
    const { status, headers = {} } = response
    const next = headers.Location ?? headers.location
    if (next === undefined || status < 300 || status >= 400) return response
    location = resolveRedirect(url, next)
  }
  return `stopped after ${redirectsMax} redirects`
}

function* get(process: Process, url: ParsedUrl): Task<HttpResponse | string> {
  const { scheme, host, port, path } = url
  const { computer } = process
  const request = { method: 'GET', path, headers: { host: hostHeader(url) }, body: '' }
  const download = yield* tryDownload(process, url, request)
  if (download) return 'reason' in download ? download.message : download
  if (!computer.download && isPublicUrl(url)) {
    const found = yield* wait(computer.network.resolve(host, timeout))
    if (!found.ok || found.value.every((address) => address === placeholderAddress))
      return computer.recordGap(refusedGap('download', `${scheme}://${host}${path}`, noInternet))
  }
  const outgoing = scheme === 'https' ? { ...request, tls: host } : request
  const result = yield* wait(computer.network.http(host, port, outgoing, timeout))
  if (!result.ok) return dialError(result.fault, url)
  if (scheme !== 'https') return result.value
  const { certificate } = result.value
  if (!certificate) return 'http: server gave HTTP response to HTTPS client'
  return verifyServerCertificate(process, certificate, host, undefined)
    ? 'tls: failed to verify certificate: x509: certificate signed by unknown authority'
    : result.value
}

function dialError(fault: NetworkError, { host, port }: ParsedUrl): string {
  const messages: { readonly [error in NetworkError]: string } = {
    name: `dial tcp: lookup ${host}: no such host`,
    again: `dial tcp: lookup ${host}: server misbehaving`,
    refused: `dial tcp ${host}:${port}: connect: connection refused`,
    unreachable: `dial tcp ${host}:${port}: connect: no route to host`,
    timeout: `dial tcp ${host}:${port}: i/o timeout`,
    reset: 'EOF',
  }
  return messages[fault]
}
