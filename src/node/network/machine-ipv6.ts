/**
 * The site's IPv6 prefix. A machine's IPv6 address is this prefix followed by the last two bytes of
 * its IPv4 address.
 */
const prefix = 'fd00:192:168::'

/** Returns a machine's IPv6 address: `192.168.1.2` becomes `fd00:192:168::102`. */
export function ipv6OfMachine(ip: string): string {
  const [, , high = 0, low = 0] = ip.split('.').map(Number)
  return `${prefix}${(high * 256 + low).toString(16)}`
}

/**
 * Returns the IPv4 address of the machine with this IPv6 address. Undefined if it is not a
 * machine's address.
 */
export function machineOfIpv6(address: string): string | undefined {
  if (!address.startsWith(prefix)) return undefined
  const end = address.slice(prefix.length)
  if (!/^[\da-f]{1,4}$/.test(end)) return undefined
  const value = Number.parseInt(end, 16)
  return `192.168.${value >> 8}.${value & 255}`
}

/**
 * Returns a machine's IPv4 address for either of its addresses. The simulated network identifies
 * machines by IPv4 address only.
 */
export const machineIpOf = (ip: string): string =>
  ip.includes(':') ? (machineOfIpv6(ip) ?? ip) : ip
