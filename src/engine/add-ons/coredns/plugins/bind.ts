// CoreDNS's `bind` plugin, which selects the addresses that a server block listens on.
import type { CorefileDirective } from '../corefile'
import { wrongArgCount } from '../plugin'
import { CorefileError } from '../tokens'
import { isAddress } from '../zones'

/** The addresses of a server block's listeners. */
export interface ListenAddresses {
  /** Whether the block serves the pod's own containers, on the loopback address. */
  readonly hasLoopback: boolean
  /** Whether the block serves the pod's address, and so the Service. */
  readonly hasPodAddress: boolean
  /** An address that the pod doesn't have, so that listening fails. Undefined if there is none. */
  readonly foreign?: string | undefined
}

export const isLoopback = (address: string): boolean => /^(127\.|::1$)/.test(address)
const isWildcard = (address: string): boolean => address === '0.0.0.0' || address === '::'

/** Parses the `bind` directives of a server block. `own` are the addresses of the pod. */
export function parseBinding(
  lines: readonly CorefileDirective[],
  own: () => readonly string[],
): ListenAddresses {
  if (lines.length === 0) return { hasLoopback: true, hasPodAddress: true }
  const expand = (word: string): readonly string[] => {
    if (word === 'lo') return ['127.0.0.1']
    if (word === 'eth0') return own()
    if (isAddress(word)) return [word]
    throw new CorefileError(`not a valid IP address or interface name: "${word}"`)
  }
  const addresses = lines.flatMap(({ args, block }) => {
    if (args.length === 0) {
      throw new CorefileError('at least one address or interface name is expected')
    }
    const excluded = block.flatMap((option) => {
      if (option.name !== 'except') throw new CorefileError(`invalid option "${option.name}"`)
      return option.args.length > 0 ? option.args.flatMap(expand) : wrongArgCount(option)
    })
    return args.flatMap(expand).filter((address) => !excluded.includes(address))
  })
  const hasAll = addresses.some(isWildcard)
  const others = addresses.filter((address) => !isWildcard(address) && !isLoopback(address))
  return {
    hasLoopback: hasAll || addresses.some(isLoopback),
    hasPodAddress: hasAll || others.length > 0,
    foreign: others.find((address) => !own().includes(address)),
  }
}
