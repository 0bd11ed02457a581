import { kernelNetwork } from '../../../node/network/kernel'
import type { ProcessEnv } from '../../../sim/process'
import { refusedGap } from '../../../std/gap'
import { reportUnsimulated } from '../../../userland/shell/options'
import type { Process, Program } from '../../../userland/shell/process'
import type { FamilyAddresses } from '../iptables/iptables'
import { kernelTables } from '../iptables/kernel-tables'
import { fromIptables } from './from-iptables'
import { proxyTable } from './proxy-table'
import { formatNftTable, type NftTable } from './table'

const version = 'nftables v1.1.3 (Commodore Bullmoose #4)'
const objectKindPattern = /^(chain|set|map|counter)$/

/**
 * Creates the `nft` program, which can only list rules. In the simulation, users can't change the
 * rules of the kubelet and kube-proxy.
 */
export function nft(env: ProcessEnv, podRange: string, ipv6?: FamilyAddresses): Program {
  const nodeIp = env.self.ip
  const tables = (family: string): readonly NftTable[] => {
    if (family === 'ip6' && ipv6) return ipv6Tables(env, ipv6)
    if (family !== 'ip') return []
    const { host, clock } = env
    const now = clock.monotonic()
    const kubeProxyTable = proxyTable(kernelNetwork(host), { nodeIp, podRange, now })
    return [
      ...kernelTables({ host, nodeIp, podRange }).map(fromIptables),
      ...(kubeProxyTable ? [kubeProxyTable] : []),
    ]
  }
  return function* (process) {
    const args = process.args.slice(1).flatMap((arg) => arg.split(/\s+/))
    if (args.some((arg) => /^(-v|--version|-V)$/.test(arg))) {
      yield* process.print(`${version}\n`)
      return 0
    }
    const [verb, subject = 'ruleset', ...rest] = args.filter((arg) => !arg.startsWith('-'))
    if (verb === undefined) {
      return yield* fail(process, 'No command was given: try nft list ruleset')
    }
    if (verb !== 'list') {
      const gap = refusedGap(
        'program',
        `nft ${verb}`,
        "Kubarium doesn't simulate changes to rules: try nft list ruleset",
      )
      return yield* fail(process, process.computer.recordGap(gap))
    }
    yield* reportUnsimulated(
      process,
      args.filter((arg) => /^-(?!n+$|-numeric$)/.test(arg)),
    )
    const [family = 'ip', name = '', object] = /^(ip6?|inet|arp|bridge|netdev)$/.test(rest[0] ?? '')
      ? rest
      : ['ip', ...rest]
    const isAllFamilies = (subject === 'ruleset' || subject === 'tables') && rest.length === 0
    const all = isAllFamilies ? [...tables('ip'), ...tables('ip6')] : tables(family)
    if (subject === 'ruleset') {
      yield* process.print(all.map((table) => formatNftTable(table)).join(''))
      return 0
    }
    if (subject === 'tables') {
      yield* process.print(all.map((table) => `table ${table.family} ${table.name}\n`).join(''))
      return 0
    }
    const listedKind = /^(chain|set|map|counter)s$/.exec(subject)?.[1]
    if (listedKind !== undefined) {
      const outputs = all.map((table) => {
        const heads = table.objects
          .filter(({ kind }) => kind === listedKind)
          .map((object) => `\t${listedKind} ${object.name} {\n\t}\n`)
        return `table ${table.family} ${table.name} {\n${heads.join('')}}\n`
      })
      yield* process.print(outputs.join(''))
      return 0
    }
    const table = all.find((nftTable) => nftTable.name === name)
    const selected = table?.objects.find(
      (nftObject) => nftObject.kind === subject && nftObject.name === object,
    )
    const isKnown = subject === 'table' || objectKindPattern.test(subject)
    if (!isKnown) return yield* fail(process, `syntax error, unexpected ${subject}`)
    if (!table || (subject !== 'table' && !selected)) {
      const line = args.join(' ')
      const missing = (table ? object : name) || subject
      const underline = ' '.repeat(Math.max(0, line.indexOf(missing))) + '^'.repeat(missing.length)
      return yield* fail(process, `No such file or directory\n${line}\n${underline}`)
    }
    yield* process.print(formatNftTable(table, selected))
    return 0
  }
}

/**
 * Builds kube-proxy's nftables table for IPv6 Services, which has the IPv4 table's rules in `ip6`
 * syntax.
 */
function ipv6Tables({ host, clock }: ProcessEnv, addresses: FamilyAddresses): readonly NftTable[] {
  const table = proxyTable(kernelNetwork(host), { ...addresses, now: clock.monotonic() })
  if (!table) return []
  const toIpv6Syntax = (line: string) =>
    line
      .replace(/\bip (?=[ds]addr\b)/g, 'ip6 ')
      .replaceAll('ipv4_addr', 'ipv6_addr')
      .replaceAll('127.0.0.0/8', '::1')
  const objects = table.objects.map((object) => ({
    ...object,
    lines: object.lines.map(toIpv6Syntax),
  }))
  return [{ ...table, family: 'ip6', objects }]
}

function* fail(process: Process, text: string) {
  yield* process.errors.write(`Error: ${text}\n`)
  return 1
}
