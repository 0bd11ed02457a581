import { kernelNetwork } from '../../../node/network/kernel'
import type { ProcessEnv } from '../../../sim/process'
import type { Process, Program } from '../../../userland/shell/process'
import type { PacketRules } from '../iptables/iptables'
import { kernelTables } from '../iptables/kernel-tables'
import { proxyTable } from './proxy-table'
import { type NftTable, tableText } from './table'
import { translated } from './translated'

const version = 'nftables v1.1.3 (Commodore Bullmoose #4)'
const kinds = /^(chain|set|map|counter)$/

/**
 * Creates the `nft` program, which can only list rules. In the simulation, users can't change the
 * rules of the kubelet and kube-proxy.
 */
export function nft(env: ProcessEnv, podRange: string, ipv6?: PacketRules): Program {
  const nodeIp = env.self.ip
  const tables = (family: string): readonly NftTable[] => {
    if (family === 'ip6' && ipv6) return tables6(env, ipv6)
    if (family !== 'ip') return []
    const { host, clock } = env
    const now = clock.monotonic()
    const own = proxyTable(kernelNetwork(host), { nodeIp, podRange, now })
    return [...kernelTables({ host, nodeIp, podRange }).map(translated), ...(own ? [own] : [])]
  }
  return function* (process) {
    const words = process.args.slice(1).flatMap((word) => word.split(/\s+/))
    if (words.some((word) => /^(-v|--version|-V)$/.test(word))) {
      yield* process.print(`${version}\n`)
      return 0
    }
    const [verb, what = 'ruleset', ...rest] = words.filter((word) => !word.startsWith('-'))
    if (verb === undefined) {
      return yield* complain(process, 'No command was given: try nft list ruleset')
    }
    if (verb !== 'list') {
      return yield* complain(process, 'Rules can only be listed here: nft list ruleset')
    }
    const [family = 'ip', name = '', object] = /^(ip6?|inet|arp|bridge|netdev)$/.test(rest[0] ?? '')
      ? rest
      : ['ip', ...rest]
    const isWhole = (what === 'ruleset' || what === 'tables') && rest.length === 0
    const all = isWhole ? [...tables('ip'), ...tables('ip6')] : tables(family)
    if (what === 'ruleset') {
      yield* process.print(all.map((table) => tableText(table)).join(''))
      return 0
    }
    if (what === 'tables') {
      yield* process.print(all.map((table) => `table ${table.family} ${table.name}\n`).join(''))
      return 0
    }
    const many = /^(chain|set|map|counter)s$/.exec(what)?.[1]
    if (many !== undefined) {
      const texts = all.map((table) => {
        const heads = table.objects
          .filter(({ kind }) => kind === many)
          .map((each) => `\t${many} ${each.name} {\n\t}\n`)
        return `table ${table.family} ${table.name} {\n${heads.join('')}}\n`
      })
      yield* process.print(texts.join(''))
      return 0
    }
    const table = all.find((one) => one.name === name)
    const only = table?.objects.find((one) => one.kind === what && one.name === object)
    const isKnown = what === 'table' || kinds.test(what)
    if (!isKnown) return yield* complain(process, `syntax error, unexpected ${what}`)
    if (!table || (what !== 'table' && !only)) {
      const line = words.join(' ')
      const missing = (table ? object : name) || what
      const marks = ' '.repeat(Math.max(0, line.indexOf(missing))) + '^'.repeat(missing.length)
      return yield* complain(process, `No such file or directory\n${line}\n${marks}`)
    }
    yield* process.print(tableText(table, only))
    return 0
  }
}

/**
 * Builds kube-proxy's nftables table for IPv6 Services, which has the IPv4 table's rules in `ip6`
 * syntax.
 */
function tables6({ host, clock }: ProcessEnv, of: PacketRules): readonly NftTable[] {
  const table = proxyTable(kernelNetwork(host), { ...of, now: clock.monotonic() })
  if (!table) return []
  const worded = (line: string) =>
    line
      .replace(/\bip (?=[ds]addr\b)/g, 'ip6 ')
      .replaceAll('ipv4_addr', 'ipv6_addr')
      .replaceAll('127.0.0.0/8', '::1')
  const objects = table.objects.map((each) => ({ ...each, lines: each.lines.map(worded) }))
  return [{ ...table, family: 'ip6', objects }]
}

function* complain(process: Process, text: string) {
  yield* process.errors.write(`Error: ${text}\n`)
  return 1
}
