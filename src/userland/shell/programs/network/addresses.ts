import { parseIpv6 } from '../../../../api/machinery/ipv6'
import { type Task, wait } from '../../../../sim/task'
import { type Micros, seconds } from '../../../../sim/time'
import { type DnsMessage, decodeMessages, encodeMessage, hasBit } from '../../../dns/message'
import { parseResolvConf, type ResolverSettings } from '../../../dns/resolver'
import { textOf } from '../../../files/bytes'
import type { UserFiles } from '../../../files/file-system'
import type { NetworkError } from '../../../net/network'
import type { Process } from '../../process'

const usualPatience = seconds(30)
const namePort = 53

/** What `/etc/resolv.conf` says. */
export function resolverOf(files: UserFiles): ResolverSettings {
  const read = files.read('/etc/resolv.conf')
  return parseResolvConf(read.ok ? textOf(read.value) : '')
}

export const isAddress = (text: string) =>
  /^\d+(\.\d+){3}$/.test(text) || parseIpv6(text) !== undefined

/** What `-4` or `-6` asks for. */
export type Family = 4 | 6

export const familyOf = (address: string): Family => (address.includes(':') ? 6 : 4)

interface Search {
  readonly address: string | undefined
  /** Why there is none, as the C library says it. */
  readonly why: string
}

/** The first address of a name, of one family if that was asked for. */
export function* findAddress(
  { computer }: Process,
  name: string,
  patience: Micros = usualPatience,
  family?: Family,
): Task<Search> {
  const found = yield* wait(computer.network.resolve(name, patience))
  const isMeant = (address: string) => family === undefined || familyOf(address) === family
  const address = found.ok ? found.value.find(isMeant) : undefined
  if (address !== undefined) return { address, why: '' }
  if (found.ok && found.value.length > 0) {
    const why = isAddress(name)
      ? 'Address family for hostname not supported'
      : 'No address associated with hostname'
    return { address, why }
  }
  const isUnknown = found.ok || found.fault === 'name'
  const why = isUnknown ? 'Name or service not known' : 'Temporary failure in name resolution'
  return { address, why }
}

/** The same for who tells no reason. */
export function* addressOf(process: Process, name: string, patience?: Micros) {
  const { address } = yield* findAddress(process, name, patience)
  return address
}

export interface ServerQuestion {
  readonly server: string
  readonly port?: number
  readonly isTcp?: boolean
  readonly patience: Micros
  readonly message: DnsMessage
}

/** Asks one name server for exactly this; an answer that is too long for a packet by TCP. */
export function* askServer(
  process: Process,
  question: ServerQuestion,
): Task<DnsMessage | NetworkError> {
  const { server, port = namePort, isTcp = false, patience, message } = question
  const protocol = isTcp ? 'dns' : 'udp'
  const talk = { protocol, session: `${message.id}`, text: encodeMessage(message) }
  const outcome = yield* wait(process.computer.network.talk(server, port, talk, patience))
  if (!outcome.ok) return outcome.fault
  const [answer] = decodeMessages(outcome.value) ?? []
  if (!answer) return 'timeout'
  if (isTcp || !hasBit(answer, 'tc')) return answer
  return yield* askServer(process, { ...question, isTcp: true })
}

/** Under what an address is asked for its name. */
export function reverseName(address: string): string {
  const groups = parseIpv6(address)
  if (groups) {
    const digits = groups.map((group) => group.toString(16).padStart(4, '0')).join('')
    return `${[...digits].reverse().join('.')}.ip6.arpa`
  }
  return `${address.split('.').reverse().join('.')}.in-addr.arpa`
}
