import type { IptablesChain, IptablesTable, Rule } from './table'

export interface RuleListOptions {
  readonly isNumeric: boolean
  readonly isVerbose: boolean
  readonly hasNumbers: boolean
}

const anywhere = '0.0.0.0/0'
const portNames: { readonly [port: string]: string } = { 53: 'domain', 80: 'http', 443: 'https' }

/** Formats chains of a table as `iptables -L` does. Packet and byte counters are always zero. */
export function formatChainList(
  { chains }: IptablesTable,
  selected: readonly IptablesChain[],
  listOptions: RuleListOptions,
): string {
  const jumps = chains.flatMap(({ rules }) => rules.map(({ target }) => target))
  return selected
    .map((chain) => {
      const { name, policy, rules } = chain
      const references = jumps.filter((target) => target === name).length
      const counters = policy && listOptions.isVerbose ? ' 0 packets, 0 bytes' : ''
      const head = policy ? `policy ${policy}${counters}` : `${references} references`
      const columns = listOptions.isVerbose ? columnsVerbose : columnsPlain
      const number = listOptions.hasNumbers ? 'num  ' : ''
      const lines = rules.map((rule, index) => {
        const lineNumber = listOptions.hasNumbers ? `${String(index + 1).padEnd(4)} ` : ''
        return `${lineNumber}${formatListedRule(rule, listOptions)}\n`
      })
      return `Chain ${name} (${head})\n${number}${columns}\n${lines.join('')}`
    })
    .join('\n')
}

const columnsPlain = 'target     prot opt source               destination         '
const columnsVerbose =
  ' pkts bytes target     prot opt in     out     source               destination         '

function formatListedRule(rule: Rule, { isNumeric, isVerbose }: RuleListOptions): string {
  const { source, destination, protocol = 'all', matches = [], target = '', options } = rule
  const address = (text = anywhere) => {
    const plain = text.replace('! ', '!')
    return plain === anywhere && !isNumeric ? 'anywhere' : plain
  }
  const details = [...matches, ...(options ? [options] : [])].map(({ listed }) =>
    isNumeric ? listed : listed.replace(/(?<=dpt:)\d+$/, (port) => portNames[port] ?? port),
  )
  return [
    isVerbose ? '    0     0 ' : '',
    `${target.padEnd(9)}  ${protocol.padEnd(4)} --  `,
    isVerbose ? '*      *       ' : '',
    `${address(source).padEnd(20)} ${address(destination).padEnd(20)}`,
    ...details.map((text) => ` ${text}`),
  ].join('')
}
