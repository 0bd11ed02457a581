// Busybox's `wget`.
import type { Task } from '../../../../../sim/task'
import { type Micros, seconds } from '../../../../../sim/time'
import { errorText } from '../../../../files/errno'
import type { NetworkError } from '../../../../net/network'
import { parseOptions, reportUsageError } from '../../../options'
import type { Process } from '../../../process'
import { resolveAddress } from '../addresses'
import { certificateFault } from '../trust'
import { follow, parseUrl, type WebAddress } from '../url'
import { ask, fileName, headerOf, statusLine } from './request'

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
  usage:
    '[-cqS] [--spider] [-O FILE] [-o LOGFILE] [--header STR]\n\t[--post-data STR | --post-file FILE] [-Y on/off]\n\t[--no-check-certificate] [-P DIR] [-U AGENT] [-T SEC] URL...\n\nRetrieve files via HTTP or FTP',
}

const redirectsMax = 5
/** The timeout that applies without `-T`. */
const usualTimeout = 900

const faults: { readonly [fault in NetworkError]: string } = {
  refused: 'Connection refused',
  reset: 'Connection reset by peer',
  unreachable: 'Host is unreachable',
  timeout: 'Operation timed out',
  name: '',
  again: '',
}

export function* busyboxWget(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  if (options.operands.length === 0) return yield* reportUsageError(process, rules)
  const isQuiet = options.has('q')
  const say = (text: string) => (isQuiet ? nothing() : process.errors.write(text))
  const given = options.value('T')
  const patience: Micros = seconds(Number(given ?? usualTimeout))
  for (const url of options.operands) {
    let to = parseUrl(url)
    for (let redirects = 0; ; redirects++) {
      if (!to || !/^https?$/.test(to.scheme)) {
        yield* process.reportError(`not an http or ftp url: ${url}`)
        return 1
      }
      const began = process.computer.now()
      const address = yield* resolveAddress(process, to.host, patience)
      if (address === undefined) {
        yield* process.reportError(`bad address '${to.host}${to.port === 80 ? '' : `:${to.port}`}'`)
        return 1
      }
      yield* say(`Connecting to ${to.host}${portText(to)} (${address}:${to.port})\n`)
      const left = patience - (process.computer.now() - began)
      const answer = yield* ask(process, to, options, { agent: 'Wget', patience: left })
      if (typeof answer === 'string') {
        const isOver = answer === 'timeout' && given !== undefined
        yield* process.reportError(
          isOver
            ? 'download timed out'
            : `can't connect to remote host (${address}): ${faults[answer]}`,
        )
        return 1
      }
      if (to.scheme === 'https' && !answer.certificate) {
        yield* process.errors.write(
          'wget: TLS error from peer (alert code 80): 80\nwget: error getting response: Connection reset by peer\n',
        )
        return 1
      }
      const distrust = certificateFault(process, answer.certificate, to.host, undefined)
      if (distrust && !options.has('no-check-certificate')) {
        yield* process.errors.write(
          'ssl_client: SSL_connect: certificate verify failed\nwget: error getting response: Connection reset by peer\n',
        )
        return 1
      }
      if (options.has('S')) {
        const lines = Object.entries(answer.headers ?? {}).map(
          ([name, value]) => `  ${name}: ${value}\n`,
        )
        yield* process.errors.write(`  ${statusLine(answer)}\n${lines.join('')}  \n`)
      }
      const location = headerOf(answer, 'location')
      if (location && answer.status >= 300 && answer.status < 400) {
        if (redirects === redirectsMax) {
          yield* process.reportError('too many redirections')
          return 1
        }
        to = parseUrl(follow(to, location))
        continue
      }
      if (answer.status >= 300 || answer.status < 200) {
        yield* process.reportError(`server returned error: ${statusLine(answer)}`)
        return 1
      }
      if (options.has('spider')) {
        yield* say('remote file exists\n')
        break
      }
      const kept = yield* keep(
        process,
        options.value('O') ?? inFolder(options.value('P'), fileName(to)),
        {
          bytes: answer.body,
          isForced: options.has('O') || options.has('c'),
          say,
        },
      )
      if (!kept) return 1
      break
    }
  }
  return 0
}

function* nothing(): Task<void> {}

function inFolder(folder: string | undefined, name: string): string {
  return folder === undefined ? name : `${folder}/${name}`
}

function portText({ port }: WebAddress): string {
  return port === 80 ? '' : `:${port}`
}

interface Kept {
  readonly bytes: string
  readonly isForced: boolean
  readonly say: (text: string) => Task<unknown>
}

function* keep(process: Process, path: string, { bytes, isForced, say }: Kept): Task<boolean> {
  const name = path === '-' ? '-' : (path.split('/').at(-1) as string)
  const size = bytes.length < 100_000 ? String(bytes.length) : `${Math.floor(bytes.length / 1024)}k`
  const bar = `\r${name.padEnd(20).slice(0, 20)} 100% |********************************| ${size.padStart(5)}  0:00:00 ETA\n`
  if (path === '-') {
    yield* say('writing to stdout\n')
    yield* process.write(bytes)
    yield* say(`${bar}written to stdout\n`)
    return true
  }
  const isThere = process.files.exists(path) && !isForced
  const written = isThere ? undefined : process.files.write(path, bytes)
  if (!written?.ok) {
    const why = written ? errorText(written.error) : 'File exists'
    yield* process.reportError(`can't open '${path}': ${why}`)
    return false
  }
  yield* say(`saving to '${path}'\n${bar}'${path}' saved\n`)
  return true
}
