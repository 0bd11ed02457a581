// Validation of IP addresses and CIDRs, from apimachinery's `util/validation`. It is apart from
// `names.ts`, because the page's first picture needs that, but no parser for IPv6.
import ipaddr from 'ipaddr.js'
import { formatIpv4, parseCidr } from '../../std/ipv4'
import { type Messages, NO_ERRORS } from '../machinery/names'

/**
 * The family of an IP address. Undefined if the string is not a valid address; leading zeros in
 * IPv4 and zones in IPv6 are rejected.
 */
export function ipFamily(text: string): 4 | 6 | undefined {
  if (!text.includes(':')) return isFourPartDecimal(text) ? 4 : undefined
  return !text.includes('%') && ipaddr.IPv6.isValid(text) ? 6 : undefined
}

/** Whether a string is an IPv4 address: four numbers from 0 to 255, without leading zeros. */
function isFourPartDecimal(text: string): boolean {
  let parts = 1
  let value = -1
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i)
    if (code === 46 && value >= 0) {
      parts++
      value = -1
    } else if (code >= 48 && code <= 57 && value !== 0) {
      value = (value < 0 ? 0 : value * 10) + code - 48
      if (value > 255) return false
    } else return false
  }
  return parts === 4 && value >= 0
}

const INVALID_IP = ['must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)']
const INVALID_CIDR = ['must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)']

/**
 * Detects an IPv4 address such as `010.9.8.7`, which Go's older parsers accepted and v1.36 rejects.
 * Call it only for strings that `ipFamily` rejected.
 */
function hasLeadingZeros(text: string): boolean {
  return /^\d+(?:\.\d+){3}$/.test(text) && text.split('.').every((part) => Number(part) <= 255)
}

export function isValidIP(text: string): Messages {
  const family = ipFamily(text)
  if (family === 4) return NO_ERRORS
  if (family === undefined) return hasLeadingZeros(text) ? ['must not have leading 0s'] : INVALID_IP
  return isIpv4Mapped(text) ? ['must not be an IPv4-mapped IPv6 address'] : NO_ERRORS
}

function isIpv4Mapped(text: string): boolean {
  return ipaddr.IPv6.parse(text).isIPv4MappedAddress()
}

/** Validates a CIDR such as `10.9.8.0/24`. No bits may be set beyond the prefix length. */
export function isValidCIDR(text: string): Messages {
  const [address = '', bits = '', ...rest] = text.split('/')
  const family = ipFamily(address)
  const isLegacyIpv4 = family === undefined && hasLeadingZeros(address)
  const bitsMax = family === 6 ? 128 : 32
  if (rest.length > 0 || !/^\d{1,3}$/.test(bits) || Number(bits) > bitsMax) return INVALID_CIDR
  if (isLegacyIpv4 || (family !== undefined && /^0\d/.test(bits))) {
    return ['must not have leading 0s in IP or prefix length']
  }
  if (family === undefined) return INVALID_CIDR
  if (family === 6 && isIpv4Mapped(address)) return ['must not have an IPv4-mapped IPv6 address']
  if (networkOf(text) === canonicalIP(address)) return NO_ERRORS
  return ['must not have bits set beyond the prefix length']
}

/** The network address of a valid CIDR. */
function networkOf(cidr: string): string {
  const { first } = parseCidr(cidr) ?? {}
  if (first !== undefined) return formatIpv4(first)
  return ipaddr.IPv6.networkAddressFromCIDR(cidr).toRFC5952String()
}

/**
 * The canonical form (RFC 5952) of a valid IP address. Only IPv6 addresses have more than one form.
 */
export function canonicalIP(text: string): string {
  return text.includes(':') ? ipaddr.IPv6.parse(text).toRFC5952String() : text
}

/** The canonical form (RFC 5952) of a valid CIDR. */
export function canonicalCIDR(text: string): string {
  const [address = '', bits] = text.split('/')
  return `${canonicalIP(address)}/${bits}`
}
