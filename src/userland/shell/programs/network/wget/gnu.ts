// GNU Wget.
import { type Task, wait } from '../../../../../sim/task'
import { seconds } from '../../../../../sim/time'
import { errorText } from '../../../../files/errno'
import type { HttpResponse, NetworkError } from '../../../../net/network'
import { reasonPhrases } from '../../../../net/statuses'
import type { Options } from '../../../getopt'
import { parseOptions } from '../../../options'
import type { Process } from '../../../process'
import { findAddress, isAddress } from '../addresses'
import { formatTimestamp } from '../calendar'
import { certificateFault } from '../trust'
import { follow, parseUrl, type WebAddress } from '../url'
import { ask, fileName, headerOf, statusLine } from './request'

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
  usage: '[OPTION]... [URL]...',
}

const faults: { readonly [fault in NetworkError]: string } = {
  refused: 'Connection refused',
  reset: 'Connection reset by peer',
  unreachable: 'No route to host',
  timeout: 'Connection timed out',
  name: 'Name or service not known',
  again: 'Temporary failure in name resolution',
}

const triesUsual = 20
const redirectsMax = 20

export function* gnuWget(process: Process): Task<number> {
  const options = yield* parseOptions(process, rules)
  if (typeof options === 'number') return options
  if (options.has('V')) {
    yield* process.print('GNU Wget 1.25.0 built on linux-gnu.\n')
    return 0
  }
  if (options.operands.length === 0) {
    yield* process.errors.write(
      "wget: missing URL\nUsage: wget [OPTION]... [URL]...\n\nTry `wget --help' for more options.\n",
    )
    return 1
  }
  let code = 0
  for (const url of options.operands) code = (yield* fetchOne(process, options, url)) || code
  return code
}

function* fetchOne(process: Process, options: Options, url: string): Task<number> {
  const { computer } = process
  const isQuiet = options.has('q')
  const say = (text: string) => (isQuiet ? nothing() : process.errors.write(text))
  const tries = Number(options.value('t') ?? triesUsual) || Number.POSITIVE_INFINITY
  const patience = seconds(Number(options.value('T') ?? options.value('connect-timeout') ?? 130))
  let to = parseUrl(url)
  for (let tried = 1, redirects = 0; ; ) {
    if (!to || !/^https?$/.test(to.scheme)) {
      yield* process.errors.write(`${url}: Unsupported scheme.\n`)
      return 1
    }
    if (options.has('spider')) yield* say('Spider mode enabled. Check if remote file exists.\n')
    const shown = `${to.scheme}://${to.host}${isUsual(to) ? '' : `:${to.port}`}${to.path}`
    yield* say(`--${formatTimestamp(computer.now())}--  ${shown}\n`)
    const { address, reason: why } = yield* findAddress(process, to.host, patience)
    const place = isAddress(to.host)
      ? `${to.host}:${to.port}`
      : `${to.host} (${to.host})|${address}|:${to.port}`
    if (address === undefined) {
      yield* say(`Resolving ${to.host} (${to.host})... failed: ${why}.\n`)
      yield* say(`wget: unable to resolve host address ‘${to.host}’\n`)
      return 4
    }
    if (!isAddress(to.host)) yield* say(`Resolving ${to.host} (${to.host})... ${address}\n`)
    yield* say(`Connecting to ${place}... `)
    const method = options.value('method') ?? (options.has('spider') ? 'HEAD' : undefined)
    const answer = yield* ask(process, to, options, {
      agent: 'Wget/1.25.0',
      patience,
      ...(method === undefined ? {} : { method }),
    })
    if (typeof answer === 'string') {
      yield* say(`failed: ${faults[answer]}.\n`)
      const isFinal = answer === 'refused' && !options.has('retry-connrefused')
      if (isFinal || tried >= tries) return 4
      yield* say('Retrying.\n\n')
      yield* wait(computer.sleep(seconds(Math.min(10, tried++))))
      continue
    }
    yield* say('connected.\n')
    const distrust =
      to.scheme === 'https' &&
      certificateFault(process, answer.certificate, to.host, options.value('ca-certificate'))
    if (distrust && !options.has('no-check-certificate')) {
      yield* say(
        `ERROR: cannot verify ${to.host}'s certificate, issued by ‘${answer.certificate?.issuer.replaceAll(' = ', '=')}’:\n  ${distrust === 'self-signed certificate' ? 'Self-signed certificate encountered.' : "Unable to locally verify the issuer's authority."}\nTo connect to ${to.host} insecurely, use \`--no-check-certificate'.\n`,
      )
      return 5
    }
    yield* say('HTTP request sent, awaiting response... ')
    const reason = reasonPhrases[answer.status] ?? ''
    if (options.has('S')) {
      const lines = Object.entries(answer.headers ?? {}).map(
        ([name, value]) => `  ${name}: ${value}\n`,
      )
      yield* process.errors.write(`\n  ${statusLine(answer)}\n${lines.join('')}`)
    } else yield* say(`${answer.status} ${reason}\n`)
    const location = headerOf(answer, 'location')
    if (location && answer.status >= 300 && answer.status < 400) {
      yield* say(`Location: ${location} [following]\n`)
      if (++redirects > redirectsMax) {
        yield* say(`${redirectsMax} redirections exceeded.\n`)
        return 8
      }
      to = parseUrl(follow(to, location))
      continue
    }
    if (answer.status >= 400) {
      if (options.has('spider') && answer.status === 404) {
        yield* say('Remote file does not exist -- broken link!!!\n\n')
      } else yield* say(`${formatTimestamp(computer.now())} ERROR ${answer.status}: ${reason}.\n\n`)
      return 8
    }
    return yield* keep(process, options, { to, answer, say })
  }
}

function* nothing(): Task<void> {}

function isUsual({ scheme, port }: WebAddress): boolean {
  return port === (scheme === 'https' ? 443 : 80)
}

interface Arrived {
  readonly to: WebAddress
  readonly answer: HttpResponse
  readonly say: (text: string) => Task<unknown>
}

function* keep(process: Process, options: Options, { to, answer, say }: Arrived): Task<number> {
  const { length } = answer.body
  const type = headerOf(answer, 'content-type')?.split(';')[0]
  yield* say(`Length: ${length} [${type ?? 'text/plain'}]\n`)
  if (options.has('spider')) {
    yield* say('Remote file exists.\n\n')
    return 0
  }
  const given = options.value('O')
  const folder = options.value('P')
  const path = given ?? freeName(process, (folder ? `${folder}/` : '') + fileName(to))
  yield* say(`Saving to: ‘${path === '-' ? 'STDOUT' : path}’\n`)
  if (path === '-') yield* process.write(answer.body)
  else {
    const written = process.files.write(path, answer.body)
    if (!written.ok) {
      yield* process.errors.write(`${path}: ${errorText(written.error)}\n`)
      return 3
    }
  }
  const clock = formatTimestamp(process.computer.now())
  const end = path === '-' ? 'written to stdout' : `‘${path}’ saved`
  yield* say(
    `\n     0K                                                       100% 1.20M=0s\n\n${clock} (1.20 MB/s) - ${end} [${length}/${length}]\n\n`,
  )
  return 0
}

/**
 * Returns a file name that is not in use by appending a number, such as `index.html.1` if
 * `index.html` exists.
 */
function freeName({ files }: Process, name: string): string {
  if (!files.exists(name)) return name
  let number = 1
  while (files.exists(`${name}.${number}`)) number++
  return `${name}.${number}`
}
