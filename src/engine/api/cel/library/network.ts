// Kubernetes' `library.IP` and `library.CIDR`.
import { goQuote } from '../../../std/go-text'
import { formatIpv4, parseIpv4 } from '../../../std/ipv4'
import { formatIpv6, parseIpv6 } from '../../../std/ipv6'
import { Boxed, fail } from '../values'
import { type Costs, define, type Overload, READS_STRING, traversal } from './overload'

/** An address with a prefix length. For a single IP, the prefix is the whole address. */
interface Prefix {
  readonly bits: 32 | 128
  readonly address: bigint
  readonly length: number
}

declare module './overload' {
  interface NativeTypes {
    'net.IP': Boxed<Prefix>
    'net.CIDR': Boxed<Prefix>
  }
}

/** Parses an address like Go's `netip.ParseAddr`. Returns Go's error message if it is invalid. */
function parseAddress(text: string): Prefix | string {
  const invalid = (why: string): string => `ParseAddr(${goQuote(text)}): ${why}`
  const separator = /[.:]/.exec(text)?.[0]
  if (!separator) return invalid('unable to parse IP')
  if (separator === '.') {
    const error = ipv4Error(text)
    return error ? invalid(error) : { bits: 32, address: BigInt(parseIpv4(text)!), length: 32 }
  }
  const [, head = text, dotted] = /^([\da-f:]{1,40}:)(\d+\.[\d.]+)$/i.exec(text) ?? []
  const groups = parseIpv6(dotted && !ipv4Error(dotted) ? `${head}0:0` : text)
  if (!groups) return invalid('each colon-separated field must have at least one digit')
  const address = groups.reduce((sum, group) => (sum << 16n) | BigInt(group), 0n)
  return { bits: 128, address: address | BigInt(parseIpv4(dotted ?? '') ?? 0), length: 128 }
}

function ipv4Error(text: string): string | undefined {
  const unexpected = /[^\d.][\s\S]*/.exec(text)?.[0]
  const fields = text.split('.')
  if (fields.some((field) => /^0\d/.test(field))) return 'IPv4 field has octet with leading zero'
  if (fields.some((field) => Number(field) > 255)) return 'IPv4 field has value >255'
  if (unexpected) return `unexpected character (at ${goQuote(unexpected)})`
  if (fields.includes('')) return 'IPv4 field must have at least one digit'
  if (fields.length === 4) return undefined
  return fields.length < 4 ? 'IPv4 address too short' : 'IPv4 address too long'
}

const rejectMapped = (prefix: Prefix, text: string): Prefix | string =>
  prefix.address >> 32n === 0xffffn
    ? `IPv4-mapped IPv6 address ${goQuote(text)} is not allowed`
    : prefix

function parseIp(text: string): Prefix | string {
  if (/^[\da-f:]+%./i.test(text))
    return `IP address ${goQuote(text)} with zone value is not allowed`
  const parsed = parseAddress(text)
  if (typeof parsed !== 'string') return rejectMapped(parsed, text)
  return `IP Address ${goQuote(text)} parse error during conversion from string: ${parsed}`
}

const CIDR_ERROR = 'network address parse error during conversion from string: '

function parseCidr(text: string): Prefix | string {
  const invalid = (why: string): string =>
    `${CIDR_ERROR}netip.ParsePrefix(${goQuote(text)}): ${why}`
  const slash = text.lastIndexOf('/')
  if (slash < 0) return invalid("no '/'")
  const [parsed, length] = [parseAddress(text.slice(0, slash)), text.slice(slash + 1)]
  if (typeof parsed === 'string') return invalid(parsed)
  if (!/^(0|[1-9]\d*)$/.test(length)) return invalid(`bad bits after slash: ${goQuote(length)}`)
  if (Number(length) > parsed.bits) return invalid('prefix length out of range')
  return rejectMapped({ ...parsed, length: Number(length) }, text)
}

function requireIp(text: string): Prefix {
  const parsed = parseIp(text)
  return typeof parsed === 'string' ? fail(parsed) : parsed
}

function requireCidr(text: string): Prefix {
  const parsed = parseCidr(text)
  return typeof parsed === 'string' ? fail(CIDR_ERROR + parsed) : parsed
}

function formatAddress({ bits, address }: Prefix): string {
  if (bits === 32) return formatIpv4(Number(address))
  return formatIpv6(
    Array.from({ length: 8 }, (_, i) => Number((address >> BigInt(112 - 16 * i)) & 0xffffn)),
  )
}

const formatCidr = (prefix: Prefix): string => `${formatAddress(prefix)}/${prefix.length}`
const boxIp = (ip: Prefix): Boxed<Prefix> => new Boxed('net.IP', ip, formatAddress(ip))
const boxCidr = (cidr: Prefix): Boxed<Prefix> => new Boxed('net.CIDR', cidr, formatCidr(cidr))

function mask({ address, bits }: Prefix, length: number): bigint {
  const hostBits = BigInt(bits - length)
  return (address >> hostBits) << hostBits
}

const contains = (outer: Prefix, inner: Prefix): boolean =>
  outer.bits === inner.bits &&
  outer.length <= inner.length &&
  mask(outer, outer.length) === mask(inner, outer.length)

/** Returns a test for the addresses of some ranges. */
function inRanges(...cidrs: readonly string[]): (ip: Prefix) => boolean {
  const ranges = cidrs.map(requireCidr)
  return (ip) => ranges.some((range) => contains(range, ip))
}

function predicates(): { readonly [name: string]: (ip: Prefix) => boolean } {
  const isUnspecified = ({ address }: Prefix): boolean => address === 0n
  const isLoopback = inRanges('127.0.0.0/8', '::1/128')
  const isLinkLocalUnicast = inRanges('169.254.0.0/16', 'fe80::/10')
  const isLinkLocalGroup = inRanges('224.0.0.0/24')
  const isGroup = inRanges('224.0.0.0/4', 'ff00::/8', '255.255.255.255/32')
  return {
    isUnspecified,
    isLoopback,
    isLinkLocalUnicast,
    isLinkLocalMulticast: (ip) =>
      isLinkLocalGroup(ip) || ((ip.address >> 112n) & 0xff0fn) === 0xff02n,
    isGlobalUnicast: (ip) =>
      ![isUnspecified, isLoopback, isLinkLocalUnicast, isGroup].some((is) => is(ip)),
  }
}

/** The costs of a containment test. The estimate assumes IPv6. */
const compares = (base: number, parsesString: boolean): Costs => ({
  cost: (_, other) => 1 + (parsesString ? traversal(other) : 0),
  estimate: (_, other) => base + (parsesString ? traversal(other.size) : 0),
})

export const networks = (): readonly Overload[] => [
  define('ip(string) net.IP', ([text]) => boxIp(requireIp(text)), READS_STRING),
  define('isIP(string) bool', ([text]) => typeof parseIp(text) !== 'string', READS_STRING),
  define('ip.isCanonical(string) bool', ([text]) => formatAddress(requireIp(text)) === text, {
    cost: (size) => traversal(2 * size),
  }),
  define('string(net.IP) string', ([{ value }]) => formatAddress(value)),
  define('(net.IP) family() int', ([{ value }]) => (value.bits === 32 ? 4n : 6n)),
  ...Object.entries(predicates()).map(([name, holds]) =>
    define(`(net.IP) ${name as '_'}() bool`, ([{ value }]) => holds(value)),
  ),
  define('cidr(string) net.CIDR', ([text]) => boxCidr(requireCidr(text)), READS_STRING),
  define('isCIDR(string) bool', ([text]) => typeof parseCidr(text) !== 'string', READS_STRING),
  define('string(net.CIDR) string', ([{ value }]) => formatCidr(value)),
  define('(net.CIDR) ip() net.IP', ([{ value }]) => boxIp({ ...value, length: value.bits })),
  define('(net.CIDR) prefixLength() int', ([{ value }]) => BigInt(value.length)),
  define('(net.CIDR) masked() net.CIDR', ([{ value }]) =>
    boxCidr({ ...value, address: mask(value, value.length) }),
  ),
  define(
    '(net.CIDR) containsIP(net.IP) bool',
    ([a, b]) => contains(a.value, b.value),
    compares(4, false),
  ),
  define(
    '(net.CIDR) containsIP(string) bool',
    ([a, b]) => contains(a.value, requireIp(b)),
    compares(4, true),
  ),
  define(
    '(net.CIDR) containsCIDR(net.CIDR) bool',
    ([a, b]) => contains(a.value, b.value),
    compares(7, false),
  ),
  define(
    '(net.CIDR) containsCIDR(string) bool',
    ([a, b]) => contains(a.value, requireCidr(b)),
    compares(7, true),
  ),
]
