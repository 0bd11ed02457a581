import type { ProcessEnv } from '../../../sim/process'
import type { Program } from '../../../userland/shell/process'
import { iptables, iptablesSave } from '../iptables/iptables'
import { ipset } from '../ipvs/ipset'
import { ipvsadm } from '../ipvs/ipvsadm'
import { nft } from '../nftables/nft'
import { crictl } from './crictl'
import { type EtcdMachine, etcdctl } from './etcdctl'
import { type Ipv6Site, ip } from './ip'
import { systemctl } from './systemctl'

/**
 * Creates the administration programs of a cluster machine, such as `crictl`, `systemctl` and
 * `iptables`, by name.
 */
export function administrationPrograms(
  env: ProcessEnv,
  place: {
    readonly isControlPlane: boolean
    readonly podRange: string
    /** The machine's IPv6 configuration. Undefined in an IPv4-only cluster. */
    readonly ipv6?: Ipv6Site
    readonly gateway: string
    readonly etcd: readonly EtcdMachine[]
  },
): { readonly [name: string]: Program } {
  const { etcd, ipv6, isControlPlane, podRange } = place
  const ipv4 = { nodeIp: env.self.ip, podRange }
  const six = ipv6 && { nodeIp: ipv6.addressOf(env.self.ip), podRange: ipv6.podRange }
  return {
    crictl: crictl(env),
    systemctl: systemctl(env),
    ip: ip(env, place),
    iptables: iptables(env, ipv4),
    'iptables-save': iptablesSave(env, ipv4),
    ...(six ? { ip6tables: iptables(env, six), 'ip6tables-save': iptablesSave(env, six) } : {}),
    nft: nft(env, podRange, six),
    ipvsadm: ipvsadm(env, [env.self.ip, ...(six ? [six.nodeIp] : [])]),
    ipset: ipset(env, podRange),
    ...(isControlPlane ? { etcdctl: etcdctl(env, etcd) } : {}),
  }
}
