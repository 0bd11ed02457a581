// Decides which requests of curl, wget and kubectl are downloads from the real network.

import { type Task, wait } from '../../../../sim/task'
import { seconds } from '../../../../sim/time'
import { guessedGap, ignoredGap, refusedGap } from '../../../../std/gap'
import type { DownloadError } from '../../../net/download'
import type { HttpRequest, HttpResponse, NetworkResult } from '../../../net/network'
import { placeholderAddress } from '../../../net/placeholder-sites'
import { hostHeader, type ParsedUrl, parseUrl } from '../../../net/url'
import { reportUnsimulated } from '../../options'
import type { Process } from '../../process'

/** The last labels of names in a cluster or a private network. */
const privateDomains = /^(default|svc|cluster|local|localhost|internal|lan|arpa)$/
/**
 * The top-level domains of plain HTTP URLs that are downloaded, over HTTPS. With any other, the name
 * is more likely a Service and its namespace, as in `web.shop`.
 */
const commonDomains = /^(com|org|net|io|edu|gov|sh|ch|example|test)$/
/** The names of the simulated provider's load balancers, which may have been deleted. */
const balancerName = /\.elb\.amazonaws\.com$/
/** The headers that the programs send by themselves, as `name: value`. */
const defaultHeaders =
  /^(user-agent: (curl|Wget)\/[\d.]+$|accept: \*\/\*$|accept-encoding: |connection: )/

interface DownloadRequest extends Pick<HttpRequest, 'method' | 'headers'> {
  /** The timeout flags on the command line. A download has only the host's own timeout. */
  readonly timeoutFlags?: readonly string[]
}

/** Whether a URL may name a site on the internet, and not a Service, a machine or an address. */
export function isPublicUrl({ scheme, host, port }: ParsedUrl): boolean {
  const domain = /\.([a-z]{2,})$/.exec(host.toLowerCase())?.[1]
  if (domain === undefined || privateDomains.test(domain) || balancerName.test(host)) return false
  return scheme === 'https' || (port === 80 && commonDomains.test(domain))
}

/** The names that RFC 2606 reserves, which the real internet doesn't resolve either. */
const reservedNames = /\.(example|test|invalid|example\.(com|net|org))$/

const urlText = (url: ParsedUrl): string => `${url.scheme}://${hostHeader(url)}${url.path}`

/**
 * Reports the gap if a name server doesn't know a name that the real internet may have. A URL on the
 * user's own computer is left to `tryDownload`.
 */
export function* reportNoInternet(
  process: Process,
  target: ParsedUrl | string,
  found: NetworkResult<unknown>,
): Task<void> {
  const isUrl = typeof target !== 'string'
  const url = isUrl ? target : parseUrl(target)
  if (found.ok || found.fault !== 'name' || (isUrl && process.computer.download)) return
  if (!url || !isPublicUrl(url) || reservedNames.test(url.host)) return
  const gap = refusedGap(
    'download',
    isUrl ? urlText(url) : target,
    `Kubarium doesn't simulate the internet, so ${url.host} is unknown here.`,
  )
  yield* process.errors.write(`kubarium: ${process.computer.recordGap(gap)}\n`)
}

/** Records that a response from `address` was made up, if it is that of the placeholder sites. */
export function recordPlaceholderSite(
  { computer }: Process,
  url: ParsedUrl,
  address: string,
): void {
  if (address !== placeholderAddress) return
  computer.recordGap(
    guessedGap('download', urlText(url), `Kubarium served a placeholder for ${url.host}.`),
  )
}

/** The signing key of Kubernetes' packages, which kubeadm's installation guide downloads. */
const repositoryKeyUrl = /^https:\/\/pkgs\.k8s\.io\/core:\/stable:\/v1\.\d+\/deb\/Release\.key$/

function repositoryKey({ computer }: Process, url: ParsedUrl): string {
  const notice = "This key is a placeholder, because Kubarium's apt checks no signatures."
  computer.recordGap(guessedGap('download', urlText(url), notice))
  return `-----BEGIN PGP PUBLIC KEY BLOCK-----\nComment: ${notice}\n\nS3ViYXJpdW0K\n-----END PGP PUBLIC KEY BLOCK-----\n`
}

/**
 * Downloads a URL through the host. Undefined if the request belongs on the simulated network: the
 * computer is not the user's own, the lab publishes the name, an Ingress or a Gateway declares it, or it
 * exists nowhere.
 */
export function* tryDownload(
  process: Process,
  url: ParsedUrl,
  { method, headers, timeoutFlags = [] }: DownloadRequest,
): Task<HttpResponse | DownloadError | undefined> {
  const { computer, pid } = process
  if (repositoryKeyUrl.test(urlText(url)))
    return { status: 200, headers: {}, body: repositoryKey(process, url) }
  if (!computer.download || !isPublicUrl(url)) return undefined
  if (computer.adviceForHost?.(url, 'curl')) return undefined
  const found = yield* wait(computer.network.resolve(url.host, seconds(30), { isCheck: true }))
  const address = found.ok ? found.value[0] : undefined
  if (address !== undefined && address !== placeholderAddress) return undefined
  const hasCredentials = url.user !== undefined || 'authorization' in headers || 'cookie' in headers
  if (hasCredentials || (method !== 'GET' && method !== 'HEAD')) {
    const gap = refusedGap(
      'download',
      urlText(url),
      'Kubarium sends only GET requests to the internet, without credentials.',
    )
    return { reason: 'denied', message: computer.recordGap(gap) }
  }
  const dropped = Object.entries(headers).flatMap(([name, value]) => {
    const isDefault =
      name === 'host' ? value === hostHeader(url) : defaultHeaders.test(`${name}: ${value}`)
    return isDefault ? [] : name
  })
  if (dropped.length > 0) {
    const names = dropped.join(', ')
    const gap = ignoredGap('option', names, `Headers aren't sent to the internet: ${names}.`)
    yield* process.errors.write(`kubarium: ${computer.recordGap(gap)}\n`)
  }
  const result = yield* wait(computer.download(`https://${hostHeader(url)}${url.path}`, pid))
  if (!('reason' in result) || result.reason === 'timeout') {
    yield* reportUnsimulated(process, timeoutFlags, 'download option')
  }
  if ('reason' in result) return result.reason === 'unresolved' && !address ? undefined : result
  const { status, contentType, body } = result
  const length = { 'Content-Length': String(body.length) }
  return {
    status,
    headers: contentType ? { 'Content-Type': contentType, ...length } : length,
    body,
  }
}
