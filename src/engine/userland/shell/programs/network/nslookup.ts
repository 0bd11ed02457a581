// `nslookup`, in the variants of busybox and BIND.

import { type Task, wait } from '../../../../sim/task'
import { seconds } from '../../../../sim/time'
import { type DnsMessage, type DnsRecord, hasBit, newDnsQuery } from '../../../dns/message'
import { candidateNames } from '../../../dns/resolver'
import type { NetworkError } from '../../../net/network'
import { reportUnsimulated } from '../../options'
import type { Process, Program } from '../../process'
import {
  isAddress,
  queryNameServer,
  readResolverSettings,
  resolveAddress,
  reverseName,
} from './addresses'

const unreachableMessage = ';; connection timed out; no servers could be reached\n\n'
const timeout = seconds(5)
/** BIND waits `timeout` for each attempt, whereas busybox's attempts share it. */
const retries = {
  bind: { attempts: 3, timeout },
  busybox: { attempts: 2, timeout: timeout / 2 },
}

interface Lookup {
  readonly name: string
  readonly server: string
  /** The record type that the user requested. Undefined means address records. */
  readonly type: string | undefined
  readonly head: string
}

export function* nslookup(process: Process): Task<number> {
  const args = process.args.slice(1)
  const [name, serverOperand] = args.filter((arg) => !arg.startsWith('-'))
  if (name === undefined) return yield* printUsage(process)
  const isGnu = process.style === 'gnu'
  const serverName = serverOperand ?? (readResolverSettings(process.files).servers[0] as string)
  const server = isAddress(serverName) ? serverName : yield* resolveAddress(process, serverName)
  if (server === undefined) {
    const reason = isGnu
      ? `couldn't get address for '${serverName}': not found`
      : `bad address '${serverName}'`
    yield* process.reportError(reason)
    return 1
  }
  const type = args.flatMap((arg) => /^-(?:q|query|type)=(\w+)$/i.exec(arg)?.[1] ?? []).at(-1)
  yield* reportUnsimulated(
    process,
    args.filter((arg) => /^-(?!(q|query|type)=)/i.test(arg)),
  )
  const lookup: Lookup = {
    name,
    server,
    type: type?.toUpperCase(),
    head: `Server:\t\t${serverName}\nAddress:\t${server}${isGnu ? '#' : ':'}53\n\n`,
  }
  if (isAddress(name)) return yield* reverseLookup(process, lookup)
  return isGnu ? yield* bindLookup(process, lookup) : yield* busyboxLookup(process, lookup)
}

function* printUsage(process: Process): Task<number> {
  yield* process.errors.write(
    'Usage: nslookup [-type=QUERY_TYPE] [-debug] HOST [DNS_SERVER]\n\nQuery DNS about HOST\n',
  )
  return 1
}

/**
 * Queries the name server, with a retry. Returns undefined after printing an error if the server
 * does not respond.
 */
function* query(
  process: Process,
  { server }: Pick<Lookup, 'server'>,
  name: string,
  type: string,
): Task<DnsMessage | undefined> {
  const isGnu = process.style === 'gnu'
  const absoluteName = name.endsWith('.') ? name : `${name}.`
  const { attempts, timeout } = isGnu ? retries.bind : retries.busybox
  const errors: NetworkError[] = []
  while (errors.length < attempts) {
    const message = newDnsQuery(absoluteName, type, process.computer.random(65_536))
    const response = yield* queryNameServer(process, { server, timeout, message })
    if (typeof response !== 'string') return response
    errors.push(response)
  }
  const reason = errors.includes('refused') ? 'connection refused' : 'timed out'
  if (isGnu) {
    const errorLine = `;; communications error to ${server}#53: ${reason}\n`
    yield* process.print(
      `${errorLine.repeat(attempts)}${unreachableMessage.replace(/connection.*?; /, '')}`,
    )
  } else {
    if (reason === 'connection refused') {
      yield* process.errors.write(`nslookup: write to '${server}': Connection refused\n`)
    }
    yield* process.print(unreachableMessage)
  }
  return undefined
}

const trimDot = (name: string) => name.replace(/\.$/, '')

/**
 * Formats a record as `nslookup` prints it: two lines for an address or an SOA record, and one line
 * for other types.
 */
function formatRecord({ name, type, data }: DnsRecord, isGnu: boolean): string {
  const value = isGnu ? data : trimDot(data)
  const descriptions: { readonly [type: string]: string } = {
    CNAME: `canonical name = ${value}`,
    PTR: `name = ${value}`,
    SRV: `service = ${value}`,
    NS: `nameserver = ${value}`,
    MX: `mail exchanger = ${value}`,
    TXT: `text = ${data}`,
  }
  const text = descriptions[type]
  if (text !== undefined) return `${trimDot(name)}\t${text}\n`
  return type === 'SOA'
    ? `${trimDot(name)}\n\torigin = ${trimDot(data.split(' ')[0] as string)}\n`
    : `Name:\t${trimDot(name)}\nAddress: ${data}\n`
}

const formatAuthority = (response: DnsMessage): string =>
  hasBit(response, 'aa') ? '' : 'Non-authoritative answer:\n'

const formatNotFound = (name: string, { code }: DnsMessage) =>
  code === 'NOERROR'
    ? `*** Can't find ${name}: No answer\n\n`
    : `** server can't find ${name}: ${code}\n\n`

function* reverseLookup(process: Process, lookup: Lookup): Task<number> {
  const isGnu = process.style === 'gnu'
  const name = reverseName(lookup.name)
  const response = yield* query(process, lookup, name, 'PTR')
  if (!response) return 1
  const head = isGnu ? '' : lookup.head
  const lines = response.answers.map((record) => formatRecord(record, isGnu)).join('')
  yield* process.print(`${head}${lines ? `${lines}\n` : formatNotFound(name, response)}`)
  return lines ? 0 : 1
}

/**
 * Whether to query AAAA records as well as A records: the computer is dual-stack and the user
 * requested no type.
 */
const queriesBothFamilies = ({ computer }: Process, { type }: Lookup): boolean =>
  type === undefined && computer.network.address6 !== undefined

/** BIND's `nslookup`, which tries each name from the search list until one has answer records. */
function* bindLookup(process: Process, lookup: Lookup): Task<number> {
  const { name, type = 'A', head } = lookup
  let lastResponse: DnsMessage | undefined
  for (const fullName of candidateNames(name, readResolverSettings(process.files))) {
    lastResponse = yield* query(process, lookup, fullName, type)
    if (!lastResponse) return 1
    const ipv6Response = queriesBothFamilies(process, lookup)
      ? yield* query(process, lookup, fullName, 'AAAA')
      : undefined
    const answers = [
      ...lastResponse.answers,
      ...(ipv6Response?.answers.filter(({ type: t }) => t === 'AAAA') ?? []),
    ]
    if (answers.length === 0) continue
    const lines = answers.map((record) => formatRecord(record, true)).join('')
    yield* process.print(`${head}${formatAuthority(lastResponse)}${lines}\n`)
    return 0
  }
  yield* process.print(head + formatNotFound(name, lastResponse as DnsMessage))
  return 1
}

/**
 * Busybox's `nslookup`, which queries every candidate name and prints all results. It applies the
 * search list only to names without a dot.
 */
function* busyboxLookup(process: Process, lookup: Lookup): Task<number> {
  const { search } = readResolverSettings(process.files)
  const { name, type, head } = lookup
  const usesSearchList = !name.includes('.') && search.length > 0
  const names = usesSearchList ? search.map((part) => `${name}.${part}`) : [name]
  let output = ''
  let ipv6Output = ''
  let isMissing = false
  let hasIpv6 = false
  for (const fullName of names) {
    const response = yield* query(process, lookup, fullName, type ?? 'A')
    if (!response) return 1
    const lines = response.answers.map((record) => formatRecord(record, false)).join('')
    const nameExists = response.code === 'NOERROR'
    output += lines ? `${formatAuthority(response)}${lines}\n` : formatNotFound(fullName, response)
    const ipv6Response = queriesBothFamilies(process, lookup)
      ? yield* query(process, lookup, fullName, 'AAAA')
      : undefined
    const ipv6Lines =
      ipv6Response?.answers.map((record) => formatRecord(record, false)).join('') ?? ''
    // The AAAA query prints nothing for a name that exists but has no IPv6 address.
    ipv6Output += ipv6Lines
      ? `${ipv6Lines}\n`
      : nameExists
        ? ''
        : formatNotFound(fullName, response)
    if (!lines && !ipv6Lines) isMissing = true
    if (ipv6Lines) hasIpv6 = true
  }
  const needsBlankLine = !hasIpv6 && output !== ipv6Output
  yield* process.print(head + output + (type ? '' : (needsBlankLine ? '\n' : '') + ipv6Output))
  return isMissing ? 1 : 0
}

/**
 * The `nslookup` of busybox 1.28, which Kubernetes courses still use. It resolves names like any
 * other program, with the search list.
 */
export const oldNslookup: Program = function* (process) {
  const [name, serverOperand] = process.args.slice(1)
  if (name === undefined) return yield* printUsage(process)
  const server = serverOperand ?? (readResolverSettings(process.files).servers[0] as string)
  const serverName = yield* lookUpPtrName(process, server, server)
  const head = `Server:    ${server}\nAddress 1: ${server}${serverName}\n\n`
  const found = yield* wait(process.computer.network.resolve(name, seconds(30), { isCheck: true }))
  if (!found.ok) {
    yield* process.print(head)
    yield* process.errors.write(`nslookup: can't resolve '${name}'\n`)
    return 1
  }
  yield* process.print(`${head}Name:      ${name}\n`)
  for (const [index, address] of found.value.entries()) {
    const hostName = yield* lookUpPtrName(process, server, address)
    yield* process.print(`Address ${index + 1}: ${address}${hostName}\n`)
  }
  return 0
}

/** Returns the name in an address's PTR record, with a leading space. Empty if there is none. */
function* lookUpPtrName(process: Process, server: string, address: string): Task<string> {
  const message = newDnsQuery(`${reverseName(address)}.`, 'PTR', process.computer.random(65_536))
  const response = yield* queryNameServer(process, { server, timeout, message })
  const [record] = typeof response === 'string' ? [] : response.answers
  return record ? ` ${trimDot(record.data)}` : ''
}
