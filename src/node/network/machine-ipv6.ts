/** The site's network of IPv6. Where it is used, a machine has the end of its IPv4 address in it. */
const prefix = 'fd00:192:168::'

/** `192.168.1.2` has `fd00:192:168::102`. */
export function ipv6OfMachine(ip: string): string {
  const [, , high = 0, low = 0] = ip.split('.').map(Number)
  return `${prefix}${(high * 256 + low).toString(16)}`
}

/** The other way round; undefined for what is no machine's address. */
export function machineOfIpv6(address: string): string | undefined {
  if (!address.startsWith(prefix)) return undefined
  const end = address.slice(prefix.length)
  if (!/^[\da-f]{1,4}$/.test(end)) return undefined
  const value = Number.parseInt(end, 16)
  return `192.168.${value >> 8}.${value & 255}`
}
