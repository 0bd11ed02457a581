import type { IptablesTable, Rule, RuleMatch } from '../iptables/table'
import type { NftObject, NftTable } from './table'

const hooks: { readonly [chain: string]: string } = {
  PREROUTING: 'prerouting',
  INPUT: 'input',
  FORWARD: 'forward',
  OUTPUT: 'output',
  POSTROUTING: 'postrouting',
}

/**
 * Returns the nft priority name of a built-in iptables chain, which orders it among the chains on
 * the same hook.
 */
function priorityOf(table: string, chain: string): string {
  if (table !== 'nat') return table
  return /^(PREROUTING|OUTPUT)$/.test(chain) ? 'dstnat' : 'srcnat'
}

/**
 * Converts an iptables table to the form that `nft list` shows. With iptables-nft, the Linux kernel
 * stores both kinds of rules as nftables rules.
 */
export function fromIptables({ name, chains }: IptablesTable): NftTable {
  const objects = chains.map((chain): NftObject => {
    const hook = hooks[chain.name]
    const type = name === 'nat' ? 'nat' : 'filter'
    const head = `type ${type} hook ${hook} priority ${priorityOf(name, chain.name)}; policy accept;`
    return {
      kind: 'chain',
      name: chain.name,
      lines: [...(hook ? [head] : []), ...chain.rules.map(ruleText)],
    }
  })
  return { family: 'ip', name, isManagedByIptables: true, objects }
}

/**
 * Formats an iptables rule in nft syntax. A comment match is not shown and leaves only an extra
 * space.
 */
function ruleText({ source, destination, protocol, matches = [], target, options }: Rule): string {
  const address = (side: string, text: string | undefined) => {
    if (text === undefined) return []
    const [not, range] = text.startsWith('! ') ? ['!= ', text.slice(2)] : ['', text]
    return [`ip ${side} ${not}${range}`]
  }
  return [
    ...(protocol ? [`meta l4proto ${protocol}`] : []),
    ...address('saddr', source),
    ...address('daddr', destination),
    ...matches.map(matchText),
    'counter packets 0 bytes 0',
    ...(target ? [verdict(target, options)] : []),
  ].join(' ')
}

const matchTranslations: readonly (readonly [RegExp, (...parts: string[]) => string])[] = [
  [/^-m comment /, () => ''],
  [/^-m (\w+) --dport (\d+)$/, (protocol = '', port = '') => `${protocol} dport ${port}`],
  [/^-m (tcp|udp|sctp)$/, () => ''],
  [/^-m mark (! )?--mark/, (not) => `meta mark & 0x00004000 ${not ? '!=' : '=='} 0x00004000`],
  [/^-m conntrack --ctstate (\S+)$/, (states = '') => `ct state ${states.toLowerCase()}`],
  [/^-m addrtype --(src|dst)-type/, (side = '') => `fib ${side.charAt(0)}addr type local`],
  [
    /--probability (\S+)$/,
    (probability) => `meta random & 2147483647 < ${Math.round(Number(probability) * 2 ** 31)}`,
  ],
  [/^-m set --match-set (\S+)/, () => 'xt match "set"'],
]

function matchText({ saved }: RuleMatch): string {
  for (const [pattern, translate] of matchTranslations) {
    const [all, ...parts] = pattern.exec(saved) ?? []
    if (all !== undefined) return translate(...parts)
  }
  // nft shows a match that it can't translate as an opaque xtables match.
  return `xt match "${/^-m (\w+)/.exec(saved)?.[1] ?? ''}"`
}

function verdict(target: string, options: RuleMatch | undefined): string {
  const saved = options?.saved ?? ''
  if (target === 'DNAT') return `dnat to ${saved.replace('--to-destination ', '')}`
  if (target === 'MASQUERADE') return saved ? 'masquerade fully-random' : 'masquerade'
  if (target === 'MARK')
    return `meta mark set meta mark ${saved.endsWith('0x0') ? '^' : '|'} 0x00004000`
  if (/^(ACCEPT|DROP|RETURN|REJECT)$/.test(target)) return target.toLowerCase()
  return `jump ${target}`
}
