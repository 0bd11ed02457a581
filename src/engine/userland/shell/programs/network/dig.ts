// BIND's `dig` and `host`.
import { type OptionSupport, unsimulatedOptions } from '../../../../api/machinery/not-simulated'
import type { Task } from '../../../../sim/task'
import { seconds } from '../../../../sim/time'
import {
  type DnsMessage,
  type DnsRecord,
  hasBit,
  headerBits,
  newDnsQuery,
} from '../../../dns/message'
import { recordTypes } from '../../../dns/record-data'
import { candidateNames } from '../../../dns/resolver'
import type { NetworkError } from '../../../net/network'
import { formatDate } from '../../dates'
import { parseKnownOptions, reportUnsimulated } from '../../options'
import type { Process } from '../../process'
import {
  findAddress,
  isAddress,
  queryNameServer,
  readResolverSettings,
  reverseName,
  type ServerResponse,
} from './addresses'

const version = '9.20.11'
/** The EDNS UDP payload size that `dig` advertises by default, in bytes. */
/** The query options, which start with `+`. The redundant ones are dig's defaults. */
export const digSupport: OptionSupport = {
  simulated: `answer bufsize ignore noall nocookie noedns norec norecurse nostats retry search short
    tcp time timeout tries vc`,
  redundant: 'cookie edns nocmd nodnssec nosearch noshort notcp notrace novc rec recurse stats',
}
const defaultUdpSize = 1_232

const truncatedMessage = ';; Truncated, retrying in TCP mode.\n'

interface DigQuery {
  name: string
  type: string
  server: string
  port: number
  readonly flags: Map<string, string>
}

function parseQuery(process: Process): DigQuery {
  const query: DigQuery = {
    name: '',
    type: '',
    port: 53,
    flags: new Map(),
    server: readResolverSettings(process.files).servers[0] as string,
  }
  const args = process.args.slice(1)
  for (let i = 0; i < args.length; i++) {
    const arg = args[i] as string
    if (arg.startsWith('@')) query.server = arg.slice(1)
    else if (arg.startsWith('+')) {
      const [name = '', value = ''] = arg.slice(1).split('=')
      if (name.startsWith('no') && name !== 'noall') query.flags.delete(name.slice(2))
      query.flags.set(name, value)
    } else if (arg === '-x') {
      query.name = reverseName(args[++i] ?? '')
      query.type = 'PTR'
    } else if (arg === '-t') query.type = (args[++i] ?? 'A').toUpperCase()
    else if (arg === '-q') query.name = args[++i] ?? ''
    else if (arg === '-p') query.port = Number(args[++i])
    else if (recordTypes.has(arg.toUpperCase()) && query.type === '') query.type = arg.toUpperCase()
    else if (!arg.startsWith('-') && !/^IN$/i.test(arg)) query.name = arg
  }
  return query
}

/**
 * Queries each name in turn until a response has answer records, and returns the last response. If
 * every attempt for a name fails, returns the errors instead.
 */
function* sendQueries(
  process: Process,
  { name, type, server, port, flags }: DigQuery,
  names: readonly string[],
): Task<ServerResponse | readonly NetworkError[]> {
  const { computer } = process
  const attempts = Number(flags.get('tries') ?? Number(flags.get('retry') ?? 2) + 1) || 1
  const timeout = seconds(Number(flags.get('time') ?? flags.get('timeout') ?? 5) || 5)
  const isWithoutEdns = flags.has('noedns')
  let response: ServerResponse | undefined
  for (const fullName of names) {
    const errors: NetworkError[] = []
    while (errors.length < attempts) {
      const id = computer.random(65_536)
      const cookie = `${hex(computer.random(2 ** 32))}${hex(computer.random(2 ** 32))}`
      const udpSize = Number(flags.get('bufsize')) || defaultUdpSize
      const options = { udpSize, ...(flags.has('nocookie') ? {} : { cookie }) }
      const recursiveQuery = newDnsQuery(
        fullName,
        type || (name === '' ? 'NS' : 'A'),
        id,
        isWithoutEdns ? {} : options,
      )
      const message =
        flags.has('norecurse') || flags.has('norec')
          ? { ...recursiveQuery, bits: 0 }
          : recursiveQuery
      const isTcp = flags.has('tcp') || flags.has('vc')
      const ignoresTruncation = flags.has('ignore')
      const request = { server, port, isTcp, timeout, message, ignoresTruncation }
      const result = yield* queryNameServer(process, request)
      if (typeof result !== 'string') {
        response = result
        break
      }
      errors.push(result)
    }
    if (errors.length === attempts) return errors
    if (response && response.answers.length > 0) break
  }
  return response as ServerResponse
}

const hex = (number: number) => number.toString(16).padStart(8, '0')

const errorMessages: { readonly [error in NetworkError]: string } = {
  refused: 'connection refused',
  timeout: 'timed out',
  reset: 'end of file',
  unreachable: 'host unreachable',
  name: 'not found',
  again: 'not found',
}

/**
 * Formats a line of columns, padded with tabs as `dig` does. Each cell starts at its screen column,
 * or one position after the previous cell if that is too long.
 */
function formatColumns(parts: readonly (readonly [text: string, to: number])[]): string {
  let line = ''
  let position = 0
  for (const [text, column] of parts) {
    const to = Math.max(column, position + 1)
    const tabs = column === 0 ? 0 : Math.max(0, Math.floor(to / 8) - Math.floor(position / 8))
    const from = tabs > 0 ? Math.floor(to / 8) * 8 : position
    if (column > 0) line += '\t'.repeat(tabs) + ' '.repeat(to - from)
    line += text
    position = (column === 0 ? 0 : to) + text.length
  }
  return `${line}\n`
}

const formatRecord = ({ name, ttl, type, data }: DnsRecord) =>
  formatColumns([
    [name, 0],
    [String(ttl), 24],
    ['IN', 32],
    [type, 40],
    [data, 48],
  ])

export function* dig(process: Process): Task<number> {
  const query = parseQuery(process)
  const { flags, port } = query
  const pluses = unsimulatedOptions(flags.keys(), digSupport).map((name) => `+${name}`)
  const dashes = process.args.filter((arg) => /^-[^xtqp4]/.test(arg))
  yield* reportUnsimulated(process, [...dashes, ...pluses])
  const build = process.files.exists('/etc/debian_version') ? '-4-Debian' : ''
  const banner = `\n; <<>> DiG ${version}${build} <<>> ${process.args.slice(1).join(' ')}\n`
  const serverName = query.server
  if (!isAddress(serverName)) {
    const { address } = yield* findAddress(process, serverName)
    if (address === undefined) {
      yield* process.errors.write(`dig: couldn't get address for '${serverName}': not found\n`)
      return 10
    }
    query.server = address
  }
  const { server } = query
  const startTime = process.computer.now()
  const usesSearchList = flags.has('search') && query.name !== ''
  const names = usesSearchList
    ? candidateNames(query.name, readResolverSettings(process.files))
    : [`${query.name.replace(/\.$/, '')}.`]
  const response = yield* sendQueries(process, query, names)
  if (!('code' in response)) {
    const errorLines = response.map(
      (error) => `;; communications error to ${server}#${port}: ${errorMessages[error]}\n`,
    )
    const head = flags.has('short') ? '' : `${banner};; global options: +cmd\n`
    yield* process.print(`${errorLines.join('')}${head};; no servers could be reached\n`)
    return 9
  }
  if (flags.has('short')) {
    yield* process.print(response.answers.map(({ data }) => `${data}\n`).join(''))
    return 0
  }
  if (flags.has('noall')) {
    if (flags.has('answer')) yield* process.print(response.answers.map(formatRecord).join(''))
    return 0
  }
  const elapsedMillis = Math.round((process.computer.now() - startTime) / 1_000)
  const isTcp = response.wasRetried || flags.has('tcp') || flags.has('vc')
  const serverInfo = `${server}#${port}(${serverName}) (${isTcp ? 'TCP' : 'UDP'})`
  yield* process.print(
    [
      response.wasRetried ? truncatedMessage : '',
      `${banner};; global options: +cmd\n;; Got answer:\n`,
      formatResponse(response),
      flags.has('nostats')
        ? ''
        : `;; Query time: ${elapsedMillis} msec\n;; SERVER: ${serverInfo}\n;; WHEN: ${formatDate(process.computer.now(), '%a %b %e %T %Z %Y')}\n;; MSG SIZE  rcvd: ${response.size}\n\n`,
    ].join(''),
  )
  return 0
}

function formatResponse(response: DnsMessage): string {
  const { name, type, code, id, answers, authority, additional, udpSize, cookie } = response
  const bits = (Object.keys(headerBits) as (keyof typeof headerBits)[]).filter((bit) =>
    hasBit(response, bit),
  )
  const additionalCount = additional.length + (udpSize === undefined ? 0 : 1)
  const counts = `QUERY: 1, ANSWER: ${answers.length}, AUTHORITY: ${authority.length}, ADDITIONAL: ${additionalCount}`
  const section = (title: string, records: readonly DnsRecord[]) =>
    records.length > 0 ? `;; ${title} SECTION:\n${records.map(formatRecord).join('')}\n` : ''
  const options = [
    `;; OPT PSEUDOSECTION:\n; EDNS: version: 0, flags:; udp: ${udpSize}\n`,
    cookie ? `; COOKIE: ${cookie} (echoed)\n` : '',
  ].join('')
  return [
    /\.local\.$/.test(name)
      ? ';; WARNING: .local is reserved for Multicast DNS\n;; You are currently testing what happens when an mDNS query is leaked to DNS\n'
      : '',
    `;; ->>HEADER<<- opcode: QUERY, status: ${code}, id: ${id}\n`,
    `;; flags: ${bits.join(' ')}; ${counts}\n`,
    hasBit(response, 'rd') && !hasBit(response, 'ra')
      ? ';; WARNING: recursion requested but not available\n'
      : '',
    `\n${udpSize === undefined ? '' : options}`,
    `;; QUESTION SECTION:\n;${formatColumns([
      [name, 0],
      ['IN', 32],
      [type, 40],
    ])}\n`,
    section('ANSWER', answers),
    section('AUTHORITY', authority),
    section('ADDITIONAL', additional),
  ].join('')
}

const recordPhrases: { readonly [type: string]: string } = {
  A: 'has address',
  AAAA: 'has IPv6 address',
  CNAME: 'is an alias for',
  MX: 'mail is handled by',
  NS: 'name server',
  PTR: 'domain name pointer',
  SOA: 'has SOA record',
  SRV: 'has SRV record',
  TXT: 'descriptive text',
}

export function* host(process: Process): Task<number> {
  const options = yield* parseKnownOptions(process, { short: 'c:N:R:t:W:', ignored: 'c N R W' })
  if (typeof options === 'number') return options
  const type = options.value('t')?.toUpperCase()
  const [name, server] = options.operands
  if (name === undefined) {
    yield* process.errors.write(
      'Usage: host [-aCdilrTvVw] [-c class] [-N ndots] [-t type] hostname [server]\n',
    )
    return 1
  }
  const settings = readResolverSettings(process.files)
  const isReverse = isAddress(name)
  const query: DigQuery = {
    name,
    type: type ?? (isReverse ? 'PTR' : 'A'),
    port: 53,
    flags: new Map([['retry', '1']]),
    server: server ?? (settings.servers[0] as string),
  }
  const names = isReverse ? [`${reverseName(name)}.`] : candidateNames(name, settings)
  const response = yield* sendQueries(process, query, names)
  if (!('code' in response)) {
    const errorLines = response.map(
      (error) => `;; communications error to ${query.server}#53: ${errorMessages[error]}\n`,
    )
    yield* process.print(`${errorLines.join('')};; no servers could be reached\n`)
    return 1
  }
  if (server) {
    yield* process.print(
      `Using domain server:\nName: ${server}\nAddress: ${server}#53\nAliases: \n\n`,
    )
  }
  const trimDot = (text: string) => text.replace(/\.$/, '')
  if (response.code !== 'NOERROR') {
    const displayName = isReverse ? `${reverseName(name)}.` : name
    const number = { FORMERR: 1, SERVFAIL: 2, NXDOMAIN: 3, NOTIMP: 4, REFUSED: 5 }[response.code]
    yield* process.print(`Host ${displayName} not found: ${number}(${response.code})\n`)
    return 1
  }
  const skipsIpv6 = type !== undefined || isReverse || !process.computer.network.address6
  const ipv6Response = skipsIpv6
    ? []
    : yield* sendQueries(process, { ...query, type: 'AAAA' }, [response.name])
  const ipv6Records =
    'code' in ipv6Response ? ipv6Response.answers.filter((record) => record.type === 'AAAA') : []
  const lines = [...response.answers, ...ipv6Records].map(({ name: owner, type: kind, data }) => {
    const isAddressRecord = kind === 'A' || kind === 'AAAA'
    return `${trimDot(owner)} ${recordPhrases[kind] ?? `has ${kind} record`} ${isAddressRecord ? trimDot(data) : data}\n`
  })
  if (lines.length === 0 && type) lines.push(`${trimDot(response.name)} has no ${type} record\n`)
  yield* process.print(lines.join(''))
  return 0
}
