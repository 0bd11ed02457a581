import { BlockList, isIPv6 } from 'node:net'

/** The blocks of IANA's special-purpose address registries that are not globally reachable. */
const specialBlocks = `0.0.0.0/8 10.0.0.0/8 100.64.0.0/10 127.0.0.0/8 169.254.0.0/16 172.16.0.0/12
  192.0.0.0/24 192.0.2.0/24 192.168.0.0/16 198.18.0.0/15 198.51.100.0/24 203.0.113.0/24 224.0.0.0/3
  2001::/23 2001:db8::/32 2002::/16`

const familyOf = (address: string) => (isIPv6(address) ? 'ipv6' : 'ipv4')

function blockListOf(blocks: string): BlockList {
  const list = new BlockList()
  for (const block of blocks.split(/\s+/)) {
    const [address = '', bits] = block.split('/')
    list.addSubnet(address, Number(bits), familyOf(address))
  }
  return list
}

const special = blockListOf(specialBlocks)
const globalUnicast = blockListOf('2000::/3')

/** Whether an IP address is on the internet: not loopback, private, link-local or multicast. */
export function isPublicAddress(address: string): boolean {
  const family = familyOf(address)
  if (family === 'ipv6' && !globalUnicast.check(address, family)) return false
  return !special.check(address, family)
}
