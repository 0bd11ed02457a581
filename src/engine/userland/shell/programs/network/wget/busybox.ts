// Busybox's `wget`.

import type { Task } from '../../../../../sim/task'
import { type Micros, seconds } from '../../../../../sim/time'
import { errorText } from '../../../../files/errno'
import { headerOf } from '../../../../net/network'
import { type ParsedUrl, parseUrl, resolveRedirect } from '../../../../net/url'
import { parseOptions, reportUsageError } from '../../../options'
import type { Process } from '../../../process'
import { noteMissingHost, resolveAddress } from '../addresses'
import { connectErrorText } from '../connect-errors'
import { recordPlaceholderSite } from '../download'
import { verifyServerCertificate } from '../trust'
import { defaultFileName, sendWgetRequest, statusLine } from './request'

const rules = {
  short: 'cqSO:o:P:T:U:Y:',
  long: {
    spider: '',
    header: ':',
    'post-data': ':',
    'post-file': ':',
    'no-check-certificate': '',
    quiet: 'q',
    timeout: 'T',
    'output-document': 'O',
    'user-agent': 'U',
    continue: 'c',
    'directory-prefix': 'P',
    'server-response': 'S',
  },
  ignored: 'o',
  redundant: 'Y',
  usage:
    '[-cqS] [--spider] [-O FILE] [-o LOGFILE] [--header STR]\n\t[--post-data STR | --post-file FILE] [-Y on/off]\n\t[--no-check-certificate] [-P DIR] [-U AGENT] [-T SEC] URL...\n\nRetrieve files via HTTP or FTP',
}

const redirectsMax = 5
/** The default timeout of busybox's `wget`, which `-T` overrides. */
const defaultTimeoutSeconds = 900

export function* busyboxWget(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  if (!parseUrl(options.operands[0] ?? '')) noteMissingHost(process)
  if (options.operands.length === 0) return yield* reportUsageError(process, rules)
  const isQuiet = options.has('q')
  const log = (text: string) => (isQuiet ? noop() : process.errors.write(text))
  const timeoutOption = options.value('T')
  const timeout: Micros = seconds(Number(timeoutOption ?? defaultTimeoutSeconds))
  for (const url of options.operands) {
    let to = parseUrl(url)
    for (let redirects = 0; ; redirects++) {
      if (!to || !/^https?$/.test(to.scheme)) {
        yield* process.reportError(`not an http or ftp url: ${url}`)
        return 1
      }
      const startTime = process.computer.now()
      const address = yield* resolveAddress(process, to, timeout)
      if (address === undefined) {
        yield* process.reportError(`bad address '${authorityOf(to)}'`)
        return 1
      }
      yield* log(`Connecting to ${authorityOf(to)} (${address}:${to.port})\n`)
      const timeLeft = timeout - (process.computer.now() - startTime)
      const response = yield* sendWgetRequest(process, to, options, {
        agent: 'Wget',
        timeout: timeLeft,
      })
      if (typeof response !== 'string') recordPlaceholderSite(process, to, address)
      if (typeof response === 'string') {
        const hasTimedOut = response === 'timeout' && timeoutOption !== undefined
        yield* process.reportError(
          hasTimedOut
            ? 'download timed out'
            : `can't connect to remote host (${address}): ${connectErrorText(process, response)}`,
        )
        return 1
      }
      if (to.scheme === 'https' && !response.certificate) {
        yield* process.errors.write(
          'wget: TLS error from peer (alert code 80): 80\nwget: error getting response: Connection reset by peer\n',
        )
        return 1
      }
      const certificateError = verifyServerCertificate(
        process,
        response.certificate,
        to.host,
        undefined,
      )
      if (certificateError && !options.has('no-check-certificate')) {
        yield* process.errors.write(
          'ssl_client: SSL_connect: certificate verify failed\nwget: error getting response: Connection reset by peer\n',
        )
        return 1
      }
      if (options.has('S')) {
        const lines = Object.entries(response.headers ?? {}).map(
          ([name, value]) => `  ${name}: ${value}\n`,
        )
        yield* process.errors.write(`  ${statusLine(response)}\n${lines.join('')}  \n`)
      }
      const location = headerOf(response, 'location')
      if (location && response.status >= 300 && response.status < 400) {
        if (redirects === redirectsMax) {
          yield* process.reportError('too many redirections')
          return 1
        }
        to = parseUrl(resolveRedirect(to, location))
        continue
      }
      if (response.status >= 300 || response.status < 200) {
        yield* process.reportError(`server returned error: ${statusLine(response)}`)
        return 1
      }
      if (options.has('spider')) {
        yield* log('remote file exists\n')
        break
      }
      const isSaved = yield* saveBody(
        process,
        options.value('O') ?? inDirectory(options.value('P'), defaultFileName(to)),
        {
          bytes: response.body,
          isForced: options.has('O') || options.has('c'),
          log,
        },
      )
      if (!isSaved) return 1
      break
    }
  }
  return 0
}

function* noop(): Task<void> {}

function inDirectory(directory: string | undefined, name: string): string {
  return directory === undefined ? name : `${directory}/${name}`
}

/** Returns the host and the port as the URL has them. busybox neither adds nor drops a default port. */
function authorityOf({ text }: ParsedUrl): string {
  return /^(?:[\w+.-]+:\/\/)?(?:[^/@?#]*@)?([^/?#]*)/.exec(text)?.[1] ?? ''
}

interface SaveOptions {
  readonly bytes: string
  readonly isForced: boolean
  readonly log: (text: string) => Task<unknown>
}

function* saveBody(
  process: Process,
  path: string,
  { bytes, isForced, log }: SaveOptions,
): Task<boolean> {
  const name = path === '-' ? '-' : (path.split('/').at(-1) as string)
  const size = bytes.length < 100_000 ? String(bytes.length) : `${Math.floor(bytes.length / 1024)}k`
  const bar = `\r${name.padEnd(20).slice(0, 20)} 100% |********************************| ${size.padStart(5)}  0:00:00 ETA\n`
  if (path === '-') {
    yield* log('writing to stdout\n')
    yield* process.write(bytes)
    yield* log(`${bar}written to stdout\n`)
    return true
  }
  const wouldOverwrite = process.files.exists(path) && !isForced
  const written = wouldOverwrite ? undefined : process.files.write(path, bytes)
  if (!written?.ok) {
    const reason = written ? errorText(written.error) : 'File exists'
    yield* process.reportError(`can't open '${path}': ${reason}`)
    return false
  }
  yield* log(`saving to '${path}'\n${bar}'${path}' saved\n`)
  return true
}
