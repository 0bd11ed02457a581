// BIND's `dig` and `host`.
import type { Task } from '../../../../sim/task'
import { seconds } from '../../../../sim/time'
import {
  type DnsMessage,
  type DnsRecord,
  encodeMessage,
  hasBit,
  headerBits,
  newDnsQuery,
} from '../../../dns/message'
import { recordTypes } from '../../../dns/record-data'
import { candidateNames } from '../../../dns/resolver'
import type { NetworkError } from '../../../net/network'
import type { Process } from '../../process'
import { askServer, findAddress, isAddress, resolverOf, reverseName } from './addresses'
import { clock } from './clock'

const version = '9.20.11-4-Debian'
/** The EDNS UDP payload size that `dig` advertises by default, in bytes. */
const packetMax = 1_232

interface Question {
  name: string
  type: string
  server: string
  port: number
  readonly flags: Map<string, string>
}

function readQuestion(process: Process): Question {
  const question: Question = {
    name: '',
    type: '',
    port: 53,
    flags: new Map(),
    server: resolverOf(process.files).servers[0] as string,
  }
  const args = process.args.slice(1)
  for (let i = 0; i < args.length; i++) {
    const arg = args[i] as string
    if (arg.startsWith('@')) question.server = arg.slice(1)
    else if (arg.startsWith('+')) {
      const [name = '', value = ''] = arg.slice(1).split('=')
      if (name.startsWith('no') && name !== 'noall') question.flags.delete(name.slice(2))
      question.flags.set(name, value)
    } else if (arg === '-x') {
      question.name = reverseName(args[++i] ?? '')
      question.type = 'PTR'
    } else if (arg === '-t') question.type = (args[++i] ?? 'A').toUpperCase()
    else if (arg === '-q') question.name = args[++i] ?? ''
    else if (arg === '-p') question.port = Number(args[++i])
    else if (recordTypes.has(arg.toUpperCase()) && question.type === '')
      question.type = arg.toUpperCase()
    else if (!arg.startsWith('-') && !/^IN$/i.test(arg)) question.name = arg
  }
  return question
}

/**
 * Queries each name in turn until a response has answer records, and returns the last response. If
 * every attempt for a name fails, returns the errors instead.
 */
function* ask(
  process: Process,
  { name, type, server, port, flags }: Question,
  names: readonly string[],
): Task<DnsMessage | readonly NetworkError[]> {
  const { computer } = process
  const attempts = Number(flags.get('tries') ?? Number(flags.get('retry') ?? 2) + 1) || 1
  const patience = seconds(Number(flags.get('time') ?? flags.get('timeout') ?? 5) || 5)
  const isPlain = flags.has('noedns')
  let answer: DnsMessage | undefined
  for (const full of names) {
    const faults: NetworkError[] = []
    while (faults.length < attempts) {
      const id = computer.random(65_536)
      const cookie = `${hex(computer.random(2 ** 32))}${hex(computer.random(2 ** 32))}`
      const options = { udpSize: packetMax, ...(flags.has('nocookie') ? {} : { cookie }) }
      const asked = newDnsQuery(
        full,
        type || (name === '' ? 'NS' : 'A'),
        id,
        isPlain ? {} : options,
      )
      const message = flags.has('norecurse') || flags.has('norec') ? { ...asked, bits: 0 } : asked
      const isTcp = flags.has('tcp') || flags.has('vc')
      const told = yield* askServer(process, { server, port, isTcp, patience, message })
      if (typeof told !== 'string') {
        answer = told
        break
      }
      faults.push(told)
    }
    if (faults.length === attempts) return faults
    if (answer && answer.answers.length > 0) break
  }
  return answer as DnsMessage
}

const hex = (number: number) => number.toString(16).padStart(8, '0')

const faultWords: { readonly [fault in NetworkError]: string } = {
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
function columns(parts: readonly (readonly [text: string, to: number])[]): string {
  let line = ''
  let at = 0
  for (const [text, column] of parts) {
    const to = Math.max(column, at + 1)
    const tabs = column === 0 ? 0 : Math.max(0, Math.floor(to / 8) - Math.floor(at / 8))
    const from = tabs > 0 ? Math.floor(to / 8) * 8 : at
    if (column > 0) line += '\t'.repeat(tabs) + ' '.repeat(to - from)
    line += text
    at = (column === 0 ? 0 : to) + text.length
  }
  return `${line}\n`
}

const recordLine = ({ name, ttl, type, data }: DnsRecord) =>
  columns([
    [name, 0],
    [String(ttl), 24],
    ['IN', 32],
    [type, 40],
    [data, 48],
  ])

export function* dig(process: Process): Task<number> {
  const question = readQuestion(process)
  const { flags, port } = question
  const banner = `\n; <<>> DiG ${version} <<>> ${process.args.slice(1).join(' ')}\n`
  const asked = question.server
  if (!isAddress(asked)) {
    const { address } = yield* findAddress(process, asked)
    if (address === undefined) {
      yield* process.errors.write(`dig: couldn't get address for '${asked}': not found\n`)
      return 10
    }
    question.server = address
  }
  const { server } = question
  const began = process.computer.now()
  const isSearching = flags.has('search') && question.name !== ''
  const names = isSearching
    ? candidateNames(question.name, resolverOf(process.files))
    : [`${question.name.replace(/\.$/, '')}.`]
  const answer = yield* ask(process, question, names)
  if (!('code' in answer)) {
    const lost = answer.map(
      (fault) => `;; communications error to ${server}#${port}: ${faultWords[fault]}\n`,
    )
    const head = flags.has('short') ? '' : `${banner};; global options: +cmd\n`
    yield* process.print(`${lost.join('')}${head};; no servers could be reached\n`)
    return 9
  }
  if (flags.has('short')) {
    yield* process.print(answer.answers.map(({ data }) => `${data}\n`).join(''))
    return 0
  }
  if (flags.has('noall')) {
    if (flags.has('answer')) yield* process.print(answer.answers.map(recordLine).join(''))
    return 0
  }
  const spent = Math.round((process.computer.now() - began) / 1_000)
  const place = `${server}#${port}(${asked}) (${flags.has('tcp') || flags.has('vc') ? 'TCP' : 'UDP'})`
  yield* process.print(
    [
      `${banner};; global options: +cmd\n;; Got answer:\n`,
      told(answer),
      flags.has('nostats')
        ? ''
        : `;; Query time: ${spent} msec\n;; SERVER: ${place}\n;; WHEN: ${clock(process.computer.now())}\n;; MSG SIZE  rcvd: ${encodeMessage(answer).length}\n\n`,
    ].join(''),
  )
  return 0
}

function told(answer: DnsMessage): string {
  const { name, type, code, id, answers, authority, additional, udpSize, cookie } = answer
  const bits = (Object.keys(headerBits) as (keyof typeof headerBits)[]).filter((bit) =>
    hasBit(answer, bit),
  )
  const extra = additional.length + (udpSize === undefined ? 0 : 1)
  const counts = `QUERY: 1, ANSWER: ${answers.length}, AUTHORITY: ${authority.length}, ADDITIONAL: ${extra}`
  const section = (title: string, records: readonly DnsRecord[]) =>
    records.length > 0 ? `;; ${title} SECTION:\n${records.map(recordLine).join('')}\n` : ''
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
    hasBit(answer, 'rd') && !hasBit(answer, 'ra')
      ? ';; WARNING: recursion requested but not available\n'
      : '',
    `\n${udpSize === undefined ? '' : options}`,
    `;; QUESTION SECTION:\n;${columns([
      [name, 0],
      ['IN', 32],
      [type, 40],
    ])}\n`,
    section('ANSWER', answers),
    section('AUTHORITY', authority),
    section('ADDITIONAL', additional),
  ].join('')
}

const hostWords: { readonly [type: string]: string } = {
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
  const words: string[] = []
  let type: string | undefined
  const args = process.args.slice(1)
  for (let i = 0; i < args.length; i++) {
    if (args[i] === '-t') type = args[++i]?.toUpperCase()
    else if (!args[i]?.startsWith('-')) words.push(args[i] as string)
  }
  const [name, server] = words
  if (name === undefined) {
    yield* process.errors.write(
      'Usage: host [-aCdilrTvVw] [-c class] [-N ndots] [-t type] hostname [server]\n',
    )
    return 1
  }
  const settings = resolverOf(process.files)
  const isReverse = isAddress(name)
  const question: Question = {
    name,
    type: type ?? (isReverse ? 'PTR' : 'A'),
    port: 53,
    flags: new Map([['retry', '1']]),
    server: server ?? (settings.servers[0] as string),
  }
  const names = isReverse ? [`${reverseName(name)}.`] : candidateNames(name, settings)
  const answer = yield* ask(process, question, names)
  if (!('code' in answer)) {
    const lost = answer.map(
      (fault) => `;; communications error to ${question.server}#53: ${faultWords[fault]}\n`,
    )
    yield* process.print(`${lost.join('')};; no servers could be reached\n`)
    return 1
  }
  if (server) {
    yield* process.print(
      `Using domain server:\nName: ${server}\nAddress: ${server}#53\nAliases: \n\n`,
    )
  }
  const bare = (text: string) => text.replace(/\.$/, '')
  if (answer.code !== 'NOERROR') {
    const shown = isReverse ? `${reverseName(name)}.` : name
    const number = { FORMERR: 1, SERVFAIL: 2, NXDOMAIN: 3, NOTIMP: 4, REFUSED: 5 }[answer.code]
    yield* process.print(`Host ${shown} not found: ${number}(${answer.code})\n`)
    return 1
  }
  const isWhole = type !== undefined || isReverse || !process.computer.network.address6
  const second = isWhole ? [] : yield* ask(process, { ...question, type: 'AAAA' }, [answer.name])
  const six = 'code' in second ? second.answers.filter((record) => record.type === 'AAAA') : []
  const lines = [...answer.answers, ...six].map(({ name: owner, type: kind, data }) => {
    const isNumber = kind === 'A' || kind === 'AAAA'
    return `${bare(owner)} ${hostWords[kind] ?? `has ${kind} record`} ${isNumber ? bare(data) : data}\n`
  })
  if (lines.length === 0 && type) lines.push(`${bare(answer.name)} has no ${type} record\n`)
  yield* process.print(lines.join(''))
  return 0
}
