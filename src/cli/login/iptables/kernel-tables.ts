import { kernelNetwork } from '../../../node/network/kernel'
import type { ProxyMode } from '../../../node/network/proxy-settings'
import type { RuleTable } from '../../../node/network/rule-table'
import type { MachineHost } from '../../../sim/process'
import { kernelSets } from '../ipvs/ip-sets'
import { servicePortsOf } from '../proxy/service-ports'
import { writeServices } from './service-rules'
import { Chains, comment, inState, ofType, type Rule, type Table, toPort } from './table'
import { writeVirtual } from './virtual-rules'

export interface Around {
  readonly host: MachineHost
  readonly nodeIp: string
  readonly podRange: string
}

/**
 * Builds a machine's iptables tables from its simulated network state: the rules of the kubelet and
 * kube-proxy, and the `hostPort` rules of the CNI portmap plugin.
 */
export function kernelTables(around: Around): readonly Table[] {
  const kernel = kernelNetwork(around.host)
  const { rules, hostPorts, proxy, leftover } = kernel
  const mangle = new Chains('PREROUTING', 'INPUT', 'FORWARD', 'OUTPUT', 'POSTROUTING')
  const filter = new Chains('INPUT', 'FORWARD', 'OUTPUT')
  const nat = new Chains('PREROUTING', 'INPUT', 'OUTPUT', 'POSTROUTING')
  for (const table of [mangle, filter, nat]) table.add('KUBE-KUBELET-CANARY')
  mangle.add('KUBE-IPTABLES-HINT')
  const write = (mode: ProxyMode, table: RuleTable) => {
    if (mode === 'nftables' || table.isEmpty) return
    const ports = servicePortsOf(table, kernel.topology, around.nodeIp)
    const to = { nat, filter, podRange: around.podRange }
    if (mode === 'ipvs') writeVirtual(kernelSets(kernel.topology, table, around.nodeIp), to)
    else {
      mangle.add('KUBE-PROXY-CANARY')
      writeServices(ports, to)
    }
    for (const [port, service] of mode === 'iptables' ? table.healthPorts() : []) {
      const matches = [comment(`${service} health check node port`), toPort('tcp', port)]
      filter.add('KUBE-NODEPORTS', { protocol: 'tcp', matches, target: 'ACCEPT' })
    }
  }
  // Write the previous mode's leftover rules first. The iptables and IPVS modes share some chains,
  // which the current mode then flushes.
  if (leftover) write(leftover.mode, leftover.rules)
  write(proxy.mode, rules)
  const isSix = around.nodeIp.includes(':')
  addKubeletRules(filter, isSix)
  // `hostPort` mappings exist only for IPv4.
  if (isSix) return [mangle.table('mangle'), filter.table('filter'), nat.table('nat')]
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
    const rule: Rule = { matches: [ofType('dst')], target: 'CNI-HOSTPORT-DNAT' }
    for (const chain of ['PREROUTING', 'OUTPUT']) nat.add(chain, rule)
  }
  return [mangle.table('mangle'), filter.table('filter'), nat.table('nat')]
}

function addKubeletRules(filter: Chains, isSix: boolean): void {
  for (const chain of ['INPUT', 'OUTPUT']) filter.add(chain, { target: 'KUBE-FIREWALL' })
  if (isSix) {
    filter.flush('KUBE-FIREWALL')
    return
  }
  const foreign = inState('RELATED,ESTABLISHED,DNAT', '! ')
  filter.add('KUBE-FIREWALL', {
    source: '! 127.0.0.0/8',
    destination: '127.0.0.0/8',
    target: 'DROP',
    matches: [comment('block incoming localnet connections'), foreign],
  })
}
