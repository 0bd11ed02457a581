import { kernelNetwork } from '../../../node/network/kernel'
import type { ProxyMode } from '../../../node/network/proxy-settings'
import type { RuleTable } from '../../../node/network/rule-table'
import type { MachineHost } from '../../../sim/process'
import { kernelIpSets } from '../ipvs/ip-sets'
import { servicePortsOf } from '../proxy/service-ports'
import { writeIpvsModeRules } from './ipvs-rules'
import { writeIptablesModeRules } from './service-rules'
import {
  comment,
  type IptablesTable,
  inState,
  matchLocalAddress,
  type Rule,
  TableBuilder,
  toPort,
} from './table'

export interface KernelTablesContext {
  readonly host: MachineHost
  readonly nodeIp: string
  readonly podRange: string
}

/**
 * Builds a machine's iptables tables from its simulated network state: the rules of the kubelet and
 * kube-proxy, and the `hostPort` rules of the CNI portmap plugin.
 */
export function kernelTables(context: KernelTablesContext): readonly IptablesTable[] {
  const kernel = kernelNetwork(context.host)
  const { rules, hostPorts, proxy, leftover } = kernel
  const mangle = new TableBuilder('PREROUTING', 'INPUT', 'FORWARD', 'OUTPUT', 'POSTROUTING')
  const filter = new TableBuilder('INPUT', 'FORWARD', 'OUTPUT')
  const nat = new TableBuilder('PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING')
  for (const table of [mangle, filter, nat]) table.add('KUBE-KUBELET-CANARY')
  mangle.add('KUBE-IPTABLES-HINT')
  const write = (mode: ProxyMode, table: RuleTable) => {
    if (mode === 'nftables' || table.isEmpty) return
    const ports = servicePortsOf(table, kernel.topology, context.nodeIp)
    const tables = { nat, filter, podRange: context.podRange }
    if (mode === 'ipvs')
      writeIpvsModeRules(kernelIpSets(kernel.topology, table, context.nodeIp), tables)
    else {
      mangle.add('KUBE-PROXY-CANARY')
      writeIptablesModeRules(ports, tables)
    }
    for (const [port, service] of mode === 'iptables' ? table.healthPorts() : []) {
      const matches = [comment(`${service} health check node port`), toPort('tcp', port)]
      filter.add('KUBE-NODEPORTS', { protocol: 'tcp', matches, target: 'ACCEPT' })
    }
  }
  // Write the rules left over from kube-proxy's previous mode first. The iptables and IPVS modes
  // share some chains, which the current mode then flushes.
  if (leftover) write(leftover.mode, leftover.rules)
  write(proxy.mode, rules)
  const isIpv6 = context.nodeIp.includes(':')
  addKubeletRules(filter, isIpv6)
  // `hostPort` mappings exist only for IPv4.
  if (isIpv6) return [mangle.table('mangle'), filter.table('filter'), nat.table('nat')]
  for (const [key, { ip, port }] of hostPorts) {
    const [, hostIp = '', hostPort, udp] = /^(.*):(\d+)(\/udp)?$/.exec(key) ?? []
    const protocol = udp ? 'udp' : 'tcp'
    const to = `${ip}:${port}`
    nat.add('CNI-HOSTPORT-DNAT', {
      ...(hostIp === '' ? {} : { destination: hostIp }),
      protocol,
      matches: [toPort(protocol, Number(hostPort))],
      target: 'DNAT',
      options: { saved: `--to-destination ${to}`, listed: `to:${to}` },
    })
  }
  if (hostPorts.size > 0) {
    const rule: Rule = { matches: [matchLocalAddress('dst')], target: 'CNI-HOSTPORT-DNAT' }
    for (const chain of ['PREROUTING', 'OUTPUT']) nat.add(chain, rule)
  }
  return [mangle.table('mangle'), filter.table('filter'), nat.table('nat')]
}

function addKubeletRules(filter: TableBuilder, isIpv6: boolean): void {
  for (const chain of ['INPUT', 'OUTPUT']) filter.add(chain, { target: 'KUBE-FIREWALL' })
  if (isIpv6) {
    filter.flush('KUBE-FIREWALL')
    return
  }
  const notTracked = inState('RELATED,ESTABLISHED,DNAT', '! ')
  filter.add('KUBE-FIREWALL', {
    source: '! 127.0.0.0/8',
    destination: '127.0.0.0/8',
    target: 'DROP',
    matches: [comment('block incoming localnet connections'), notTracked],
  })
}
