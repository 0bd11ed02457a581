// Name resolution and DNS queries for the network programs.

import { type Task, wait } from '../../../../sim/task'
import { type Micros, seconds } from '../../../../sim/time'
import { textOf } from '../../../../std/bytes'
import { parseIpv6 } from '../../../../std/ipv6'
import { type DnsMessage, decodeMessages, encodeMessage, hasBit } from '../../../dns/message'
import { parseResolvConf, type ResolverSettings } from '../../../dns/resolver'
import type { UserFiles } from '../../../files/file-system'
import { usesMusl } from '../../../files/musl'
import type { NetworkError } from '../../../net/network'
import type { ParsedUrl } from '../../../net/url'
import type { Process } from '../../process'
import { reportNoInternet } from './download'

const defaultTimeout = seconds(30)
const dnsPort = 53

/** Reads the resolver settings from `/etc/resolv.conf`. A missing file gives the defaults. */
export function readResolverSettings(files: UserFiles): ResolverSettings {
  const content = files.read('/etc/resolv.conf')
  return parseResolvConf(content.ok ? textOf(content.value) : '')
}

export const isAddress = (text: string) =>
  /^\d+(\.\d+){3}$/.test(text) || parseIpv6(text) !== undefined

/** An IP address family, as selected by `-4` or `-6`. */
export type AddressFamily = 4 | 6

export const familyOf = (address: string): AddressFamily => (address.includes(':') ? 6 : 4)

interface AddressResult {
  readonly address: string | undefined
  /**
   * The reason that resolution failed, in the words of `gai_strerror`. Empty on success.
   */
  readonly reason: string
}

/** Records for the diagnosis that a client was given no URL, or one without a host. */
export function noteMissingHost({ computer }: Process): void {
  computer.network.noteFailedCall?.({ host: '', port: undefined, error: 'name' })
}

/**
 * Resolves a host name to its first address, like `getaddrinfo`. If `family` is set, only addresses
 * of that family count.
 */
export function* findAddress(
  process: Process,
  target: ParsedUrl | string,
  timeout: Micros = defaultTimeout,
  family?: AddressFamily,
): Task<AddressResult> {
  const { computer, files } = process
  const name = typeof target === 'string' ? target : target.host
  const found = yield* wait(computer.network.resolve(name, timeout))
  yield* reportNoInternet(process, target, found)
  const hasFamily = (address: string) => family === undefined || familyOf(address) === family
  const address = found.ok ? found.value.find(hasFamily) : undefined
  if (address !== undefined) return { address, reason: '' }
  if (found.ok && found.value.length > 0) {
    const reason = isAddress(name)
      ? 'Address family for hostname not supported'
      : 'No address associated with hostname'
    return { address, reason }
  }
  const isUnknown = found.ok || found.fault === 'name'
  if (usesMusl(files)) {
    return { address, reason: isUnknown ? 'Name does not resolve' : 'Try again' }
  }
  const reason = isUnknown ? 'Name or service not known' : 'Temporary failure in name resolution'
  return { address, reason }
}

/** Resolves a host name to its first address. Undefined if resolution fails, for any reason. */
export function* resolveAddress(process: Process, name: ParsedUrl | string, timeout?: Micros) {
  const { address } = yield* findAddress(process, name, timeout)
  return address
}

export interface ServerQuery {
  readonly server: string
  readonly port?: number
  readonly isTcp?: boolean
  readonly timeout: Micros
  readonly message: DnsMessage
  /** Whether a truncated response is returned as it is, as with `dig +ignore`. */
  readonly ignoresTruncation?: boolean
}

export interface ServerResponse extends DnsMessage {
  /** The size of the response packet, in bytes. */
  readonly size: number
  /** Whether the query was repeated over TCP after a truncated response. */
  readonly wasRetried: boolean
}

/**
 * Sends one query to one name server, without the search list. Retries over TCP if the UDP response
 * is truncated.
 */
export function* queryNameServer(
  process: Process,
  query: ServerQuery,
): Task<ServerResponse | NetworkError> {
  const { server, port = dnsPort, isTcp = false, timeout, message } = query
  const protocol = isTcp ? 'dns' : 'udp'
  const protocolMessage = { protocol, session: `${message.id}`, text: encodeMessage(message) }
  const outcome = yield* wait(
    process.computer.network.sendMessage(server, port, protocolMessage, timeout),
  )
  if (!outcome.ok) return outcome.fault
  const [response] = decodeMessages(outcome.value) ?? []
  if (!response) return 'timeout'
  if (response.code === 'NXDOMAIN' && response.type === 'A')
    yield* reportNoInternet(process, message.name.replace(/\.$/, ''), { ok: false, fault: 'name' })
  if (isTcp || query.ignoresTruncation || !hasBit(response, 'tc')) {
    return { ...response, size: outcome.value.length, wasRetried: false }
  }
  const retried = yield* queryNameServer(process, { ...query, isTcp: true })
  return typeof retried === 'string' ? retried : { ...retried, wasRetried: true }
}

/** Returns the `in-addr.arpa` or `ip6.arpa` name under which an address has its PTR record. */
export function reverseName(address: string): string {
  const groups = parseIpv6(address)
  if (groups) {
    const digits = groups.map((group) => group.toString(16).padStart(4, '0')).join('')
    return `${[...digits].reverse().join('.')}.ip6.arpa`
  }
  return `${address.split('.').reverse().join('.')}.in-addr.arpa`
}

/** Prints how to reach a host that has no DNS record, if the computer has advice for it. */
export function* printHostAdvice(
  process: Process,
  url: ParsedUrl,
  program: 'curl' | 'wget',
): Task<void> {
  const advice = process.computer.adviceForHost?.(url, program)
  if (advice) yield* process.errors.write(`kubarium: ${advice}\n`)
}
