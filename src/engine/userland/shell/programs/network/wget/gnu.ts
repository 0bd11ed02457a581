// GNU Wget.

import { formatName } from '../../../../../api/pki/name'
import { type Task, wait } from '../../../../../sim/task'
import { seconds } from '../../../../../sim/time'
import { bytesOf } from '../../../../../std/bytes'
import { errorText } from '../../../../files/errno'
import {
  type HttpResponse,
  headerOf,
  type NetworkError,
  networkErrorMessages,
} from '../../../../net/network'
import { placeholderAddress } from '../../../../net/placeholder-sites'
import { reasonPhrases } from '../../../../net/statuses'
import { type ParsedUrl, parseUrl, resolveRedirect } from '../../../../net/url'
import { formatDate } from '../../../dates'
import type { Options } from '../../../getopt'
import { parseOptions } from '../../../options'
import type { Process } from '../../../process'
import { findAddress, isAddress, noteMissingHost, printHostAdvice } from '../addresses'
import { recordPlaceholderSite, tryDownload } from '../download'
import { verifyServerCertificate } from '../trust'
import { buildWgetRequest, defaultFileName, sendWgetRequest, statusLine } from './request'

const rules = {
  short: 'cqvdnSO:o:P:T:U:t:NrkKpEHl:A:R:bi:xVhe:Q:w:',
  long: {
    spider: '',
    header: ':',
    method: ':',
    'post-data': ':',
    'post-file': ':',
    'body-data': ':',
    'body-file': ':',
    'no-check-certificate': '',
    'ca-certificate': ':',
    'no-verbose': '',
    'show-progress': '',
    'retry-connrefused': '',
    'connect-timeout': ':',
    'read-timeout': ':',
    'dns-timeout': ':',
    waitretry: ':',
    'no-proxy': '',
    user: ':',
    password: ':',
    'http-user': ':',
    'http-password': ':',
    'max-redirect': ':',
    'content-on-error': '',
    progress: ':',
    quiet: 'q',
    timeout: 'T',
    tries: 't',
    'output-document': 'O',
    'output-file': 'o',
    'user-agent': 'U',
    continue: 'c',
    'directory-prefix': 'P',
    'server-response': 'S',
    version: 'V',
    recursive: 'r',
  },
  ignored: `c d o N r k K p E H l A R b i x h e Q w read-timeout dns-timeout waitretry
    content-on-error user password http-user http-password`,
  redundant: 'v n no-verbose show-progress no-proxy progress',
  usage: '[OPTION]... [URL]...',
}

const timeoutOptions = ['T', 'connect-timeout']
const defaultTries = 20
const redirectsMax = 20

export function* gnuWget(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  if (options.has('V')) {
    yield* process.print('GNU Wget 1.25.0 built on linux-gnu.\n')
    return 0
  }
  if (!parseUrl(options.operands[0] ?? '')) noteMissingHost(process)
  if (options.operands.length === 0) {
    yield* process.errors.write(
      "wget: missing URL\nUsage: wget [OPTION]... [URL]...\n\nTry `wget --help' for more options.\n",
    )
    return 1
  }
  let code = 0
  for (const url of options.operands) code = (yield* fetchUrl(process, options, url)) || code
  return code
}

function* fetchUrl(process: Process, options: Options, url: string): Task<number> {
  const { computer } = process
  const isQuiet = options.has('q')
  const log = (text: string) => (isQuiet ? noop() : process.errors.write(text))
  const tries = Number(options.value('t') ?? defaultTries) || Number.POSITIVE_INFINITY
  let to = parseUrl(url)
  for (let attempt = 1, redirects = 0; ;) {
    if (!to || !/^https?$/.test(to.scheme)) {
      yield* process.errors.write(`${url}: Unsupported scheme.\n`)
      return 1
    }
    if (options.has('spider')) yield* log('Spider mode enabled. Check if remote file exists.\n')
    const displayUrl = `${to.scheme}://${to.host}${hasDefaultPort(to) ? '' : `:${to.port}`}${to.path}`
    yield* log(`--${formatDate(computer.now(), '%F %T')}--  ${displayUrl}\n`)
    const response = yield* send(process, options, { to, log })
    if (typeof response === 'number') return response
    if (typeof response === 'string') {
      yield* log(`failed: ${networkErrorMessages[response]}.\n`)
      const isFinal = response === 'refused' && !options.has('retry-connrefused')
      if (isFinal || attempt >= tries) return 4
      yield* log('Retrying.\n\n')
      yield* wait(computer.sleep(seconds(Math.min(10, attempt++))))
      continue
    }
    yield* log('HTTP request sent, awaiting response... ')
    const reason = reasonPhrases[response.status] ?? ''
    if (options.has('S')) {
      const lines = Object.entries(response.headers ?? {}).map(
        ([name, value]) => `  ${name}: ${value}\n`,
      )
      yield* process.errors.write(`\n  ${statusLine(response)}\n${lines.join('')}`)
    } else yield* log(`${response.status} ${reason}\n`)
    const location = headerOf(response, 'location')
    if (location && response.status >= 300 && response.status < 400) {
      yield* log(`Location: ${location} [following]\n`)
      const limit = Math.min(
        redirectsMax,
        Number(options.value('max-redirect') ?? redirectsMax) || 0,
      )
      if (++redirects > limit) {
        yield* log(`${limit} redirections exceeded.\n`)
        return 8
      }
      to = parseUrl(resolveRedirect(to, location))
      continue
    }
    if (response.status >= 400) {
      if (options.has('spider') && response.status === 404) {
        yield* log('Remote file does not exist -- broken link!!!\n\n')
      } else
        yield* log(
          `${formatDate(computer.now(), '%F %T')} ERROR ${response.status}: ${reason}.\n\n`,
        )
      return 8
    }
    return yield* saveBody(process, options, { to, response, log })
  }
}

/** Sends one request. Returns the response, an error that may be retried, or the exit code. */
function* send(
  process: Process,
  options: Options,
  { to, log }: Omit<Download, 'response'>,
): Task<HttpResponse | NetworkError | number> {
  const timeout = seconds(Number(options.value('T') ?? options.value('connect-timeout') ?? 130))
  const method = options.value('method') ?? (options.has('spider') ? 'HEAD' : undefined)
  const settings = { agent: 'Wget/1.25.0', timeout, ...(method === undefined ? {} : { method }) }
  const timeoutFlags = options.entries.flatMap(({ name, spelling }) =>
    timeoutOptions.includes(name) ? spelling : [],
  )
  const request = buildWgetRequest(process, to, options, settings)
  const download = yield* tryDownload(process, to, { ...request, timeoutFlags })
  if (download && 'reason' in download) {
    yield* process.errors.write(bytesOf(`kubarium: ${download.message}\n`))
    return 4
  }
  if (download) return download
  const { address, reason: resolveError } = yield* findAddress(process, to, timeout)
  const endpoint = isAddress(to.host)
    ? `${to.host}:${to.port}`
    : `${to.host} (${to.host})|${address}|:${to.port}`
  if (address === undefined) {
    yield* log(`Resolving ${to.host} (${to.host})... failed: ${resolveError}.\n`)
    yield* log(`wget: unable to resolve host address ‘${to.host}’\n`)
    yield* printHostAdvice(process, to, 'wget')
    return 4
  }
  if (address === placeholderAddress) yield* printHostAdvice(process, to, 'wget')
  if (!isAddress(to.host)) yield* log(`Resolving ${to.host} (${to.host})... ${address}\n`)
  yield* log(`Connecting to ${endpoint}... `)
  const response = yield* sendWgetRequest(process, to, options, settings)
  if (typeof response === 'string') return response
  recordPlaceholderSite(process, to, address)
  yield* log('connected.\n')
  const certificateError =
    to.scheme === 'https' &&
    verifyServerCertificate(process, response.certificate, to.host, options.value('ca-certificate'))
  if (certificateError && !options.has('no-check-certificate')) {
    yield* log(
      `ERROR: cannot verify ${to.host}'s certificate, issued by ‘${formatName(response.certificate?.issuer ?? [], ',', '=')}’:\n  ${certificateError.text === 'self-signed certificate' ? 'Self-signed certificate encountered.' : "Unable to locally verify the issuer's authority."}\nTo connect to ${to.host} insecurely, use \`--no-check-certificate'.\n`,
    )
    return 5
  }
  return response
}

function* noop(): Task<void> {}

function hasDefaultPort({ scheme, port }: ParsedUrl): boolean {
  return port === (scheme === 'https' ? 443 : 80)
}

interface Download {
  readonly to: ParsedUrl
  readonly response: HttpResponse
  readonly log: (text: string) => Task<unknown>
}

function* saveBody(
  process: Process,
  options: Options,
  { to, response, log }: Download,
): Task<number> {
  const { length } = response.body
  const type = headerOf(response, 'content-type')?.split(';')[0]
  yield* log(`Length: ${length} [${type ?? 'text/plain'}]\n`)
  if (options.has('spider')) {
    yield* log('Remote file exists.\n\n')
    return 0
  }
  const outputPath = options.value('O')
  const directory = options.value('P')
  const path =
    outputPath ?? uniqueFileName(process, (directory ? `${directory}/` : '') + defaultFileName(to))
  yield* log(`Saving to: ‘${path === '-' ? 'STDOUT' : path}’\n`)
  if (path === '-') yield* process.write(response.body)
  else {
    const written = process.files.write(path, response.body)
    if (!written.ok) {
      yield* process.errors.write(`${path}: ${errorText(written.error)}\n`)
      return 3
    }
  }
  const timestamp = formatDate(process.computer.now(), '%F %T')
  const end = path === '-' ? 'written to stdout' : `‘${path}’ saved`
  yield* log(
    `\n     0K                                                       100% 1.20M=0s\n\n${timestamp} (1.20 MB/s) - ${end} [${length}/${length}]\n\n`,
  )
  return 0
}

/**
 * Returns a file name that is not in use by appending a number, such as `index.html.1` if
 * `index.html` exists.
 */
function uniqueFileName({ files }: Process, name: string): string {
  if (!files.exists(name)) return name
  let number = 1
  while (files.exists(`${name}.${number}`)) number++
  return `${name}.${number}`
}
