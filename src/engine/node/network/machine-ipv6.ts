/** A machine's IPv6 address: a prefix that names its IPv4 /16, and then the last two bytes. */
const machineAddress = /^fd00:(192:168|172:\d\d)::([\da-f]{1,4})$/

/** Returns a machine's IPv6 address: `192.168.1.2` becomes `fd00:192:168::102`. */
export function ipv6OfMachine(ip: string): string {
  const [first, second, high = 0, low = 0] = ip.split('.').map(Number)
  return `fd00:${first === 172 ? `172:${second}` : '192:168'}::${(high * 256 + low).toString(16)}`
}

/**
 * Returns the IPv4 address of the machine with this IPv6 address. Undefined if it is not a
 * machine's address.
 */
export function machineOfIpv6(address: string): string | undefined {
  const [, network, end] = machineAddress.exec(address) ?? []
  if (!network || !end) return undefined
  const value = Number.parseInt(end, 16)
  return `${network.replace(':', '.')}.${value >> 8}.${value & 255}`
}

/**
 * Returns a machine's IPv4 address for either of its addresses. The simulated network identifies
 * machines by IPv4 address only.
 */
export const machineIpOf = (ip: string): string =>
  ip.includes(':') ? (machineOfIpv6(ip) ?? ip) : ip
