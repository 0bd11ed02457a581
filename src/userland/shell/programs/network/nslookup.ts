// `nslookup`, in the variants of busybox and BIND.
import type { Task } from '../../../../sim/task'
import { seconds } from '../../../../sim/time'
import { type DnsMessage, type DnsRecord, newDnsQuery } from '../../../dns/message'
import { candidateNames } from '../../../dns/resolver'
import type { NetworkError } from '../../../net/network'
import type { Process, Program } from '../../process'
import { addressOf, askServer, findAddress, isAddress, resolverOf, reverseName } from './addresses'

const unreachable = ';; connection timed out; no servers could be reached\n\n'
const patience = seconds(5)
const attempts = 2

interface Lookup {
  readonly name: string
  readonly server: string
  /** The record type that the user requested. Undefined means address records. */
  readonly type: string | undefined
  readonly head: string
}

export function* nslookup(process: Process): Task<number> {
  const args = process.args.slice(1)
  const [name, given] = args.filter((arg) => !arg.startsWith('-'))
  if (name === undefined) return yield* usage(process)
  const isGnu = process.style === 'gnu'
  const asked = given ?? (resolverOf(process.files).servers[0] as string)
  const server = isAddress(asked) ? asked : yield* addressOf(process, asked)
  if (server === undefined) {
    const why = isGnu ? `couldn't get address for '${asked}': not found` : `bad address '${asked}'`
    yield* process.reportError(why)
    return 1
  }
  const type = args.flatMap((arg) => /^-(?:q|query|type)=(\w+)$/i.exec(arg)?.[1] ?? []).at(-1)
  const lookup: Lookup = {
    name,
    server,
    type: type?.toUpperCase(),
    head: `Server:\t\t${asked}\nAddress:\t${server}${isGnu ? '#' : ':'}53\n\n`,
  }
  if (isAddress(name)) return yield* reverse(process, lookup)
  return isGnu ? yield* bindLookup(process, lookup) : yield* busyboxLookup(process, lookup)
}

function* usage(process: Process): Task<number> {
  yield* process.errors.write(
    'Usage: nslookup [-type=QUERY_TYPE] [-debug] HOST [DNS_SERVER]\n\nQuery DNS about HOST\n',
  )
  return 1
}

/**
 * Queries the name server, with a retry. Returns undefined after printing an error if the server
 * does not respond.
 */
function* ask(
  process: Process,
  { server }: Pick<Lookup, 'server'>,
  name: string,
  type: string,
): Task<DnsMessage | undefined> {
  const isGnu = process.style === 'gnu'
  const whole = name.endsWith('.') ? name : `${name}.`
  const faults: NetworkError[] = []
  while (faults.length < attempts) {
    const message = newDnsQuery(whole, type, process.computer.random(65_536))
    const answer = yield* askServer(process, { server, patience, message })
    if (typeof answer !== 'string') return answer
    faults.push(answer)
  }
  const why = faults.includes('refused') ? 'connection refused' : 'timed out'
  if (isGnu) {
    const lost = `;; communications error to ${server}#53: ${why}\n`
    yield* process.print(`${lost.repeat(attempts)}${unreachable.replace(/connection.*?; /, '')}`)
  } else {
    if (why === 'connection refused') {
      yield* process.errors.write(`nslookup: write to '${server}': Connection refused\n`)
    }
    yield* process.print(unreachable)
  }
  return undefined
}

const bare = (name: string) => name.replace(/\.$/, '')

/**
 * Formats a record as `nslookup` prints it: two lines for an address or an SOA record, and one line
 * for other types.
 */
function shown({ name, type, data }: DnsRecord, isGnu: boolean): string {
  const value = isGnu ? data : bare(data)
  const texts: { readonly [type: string]: string } = {
    CNAME: `canonical name = ${value}`,
    PTR: `name = ${value}`,
    SRV: `service = ${value}`,
    NS: `nameserver = ${value}`,
    MX: `mail exchanger = ${value}`,
    TXT: `text = ${data}`,
  }
  const text = texts[type]
  if (text !== undefined) return `${bare(name)}\t${text}\n`
  return type === 'SOA'
    ? `${bare(name)}\n\torigin = ${bare(data.split(' ')[0] as string)}\n`
    : `Name:\t${bare(name)}\nAddress: ${data}\n`
}

const missing = (name: string, { code }: DnsMessage) =>
  code === 'NOERROR'
    ? `*** Can't find ${name}: No answer\n\n`
    : `** server can't find ${name}: ${code}\n\n`

function* reverse(process: Process, lookup: Lookup): Task<number> {
  const isGnu = process.style === 'gnu'
  const name = reverseName(lookup.name)
  const answer = yield* ask(process, lookup, name, 'PTR')
  if (!answer) return 1
  const head = isGnu ? '' : lookup.head
  const lines = answer.answers.map((record) => shown(record, isGnu)).join('')
  yield* process.print(`${head}${lines ? `${lines}\n` : missing(name, answer)}`)
  return lines ? 0 : 1
}

/**
 * Whether to query AAAA records as well as A records: the computer is dual-stack and the user
 * requested no type.
 */
const asksBoth = ({ computer }: Process, { type }: Lookup): boolean =>
  type === undefined && computer.network.address6 !== undefined

/** BIND's `nslookup`, which tries each name from the search list until one has answer records. */
function* bindLookup(process: Process, lookup: Lookup): Task<number> {
  const { name, type = 'A', head } = lookup
  let last: DnsMessage | undefined
  for (const full of candidateNames(name, resolverOf(process.files))) {
    last = yield* ask(process, lookup, full, type)
    if (!last) return 1
    const six = asksBoth(process, lookup) ? yield* ask(process, lookup, full, 'AAAA') : undefined
    const answers = [...last.answers, ...(six?.answers.filter(({ type: t }) => t === 'AAAA') ?? [])]
    if (answers.length === 0) continue
    yield* process.print(`${head}${answers.map((record) => shown(record, true)).join('')}\n`)
    return 0
  }
  yield* process.print(head + missing(name, last as DnsMessage))
  return 1
}

/**
 * Busybox's `nslookup`, which queries every candidate name and prints all results. It applies the
 * search list only to names without a dot.
 */
function* busyboxLookup(process: Process, lookup: Lookup): Task<number> {
  const { search } = resolverOf(process.files)
  const { name, type, head } = lookup
  const isWord = !name.includes('.') && search.length > 0
  const names = isWord ? search.map((part) => `${name}.${part}`) : [name]
  let first = ''
  let second = ''
  let isMissing = false
  let hasSix = false
  for (const full of names) {
    const answer = yield* ask(process, lookup, full, type ?? 'A')
    if (!answer) return 1
    const lines = answer.answers.map((record) => shown(record, false)).join('')
    const isKnown = answer.code === 'NOERROR'
    first += lines ? `${lines}\n` : missing(full, answer)
    const six = asksBoth(process, lookup) ? yield* ask(process, lookup, full, 'AAAA') : undefined
    const more = six?.answers.map((record) => shown(record, false)).join('') ?? ''
    // The AAAA query prints nothing for a name that exists but has no IPv6 address.
    second += more ? `${more}\n` : isKnown ? '' : missing(full, answer)
    if (!lines && !more) isMissing = true
    if (more) hasSix = true
  }
  const isEmpty = !hasSix && first !== second
  yield* process.print(head + first + (type ? '' : (isEmpty ? '\n' : '') + second))
  return isMissing ? 1 : 0
}

/**
 * The `nslookup` of busybox 1.28, which Kubernetes courses still use. It resolves names like any
 * other program, with the search list.
 */
export const oldNslookup: Program = function* (process) {
  const [name, given] = process.args.slice(1)
  if (name === undefined) return yield* usage(process)
  const server = given ?? (resolverOf(process.files).servers[0] as string)
  const behind = yield* nameBehind(process, server, server)
  const head = `Server:    ${server}\nAddress 1: ${server}${behind}\n\n`
  const { address } = yield* findAddress(process, name)
  if (address === undefined) {
    yield* process.print(head)
    yield* process.errors.write(`nslookup: can't resolve '${name}'\n`)
    return 1
  }
  const own = yield* nameBehind(process, server, address)
  yield* process.print(`${head}Name:      ${name}\nAddress 1: ${address}${own}\n`)
  return 0
}

/** Returns the name in an address's PTR record, with a leading space. Empty if there is none. */
function* nameBehind(process: Process, server: string, address: string): Task<string> {
  const message = newDnsQuery(`${reverseName(address)}.`, 'PTR', process.computer.random(65_536))
  const answer = yield* askServer(process, { server, patience, message })
  const [record] = typeof answer === 'string' ? [] : answer.answers
  return record ? ` ${bare(record.data)}` : ''
}
