import { kernelNetwork } from '../../../node/network/kernel'
import { LazyModule } from '../../../sim/lazy-module'
import type { ProcessEnv } from '../../../sim/process'
import { lazyProgram } from '../../../userland/shell/lazy-program'
import type { Program } from '../../../userland/shell/process'
import { aptCache, aptMark } from '../apt/apt-cache'
import { aptGet } from '../apt/apt-get'
import { dpkg } from '../apt/dpkg'
import { gpg } from '../apt/gpg'
import { iptables, iptablesSave } from '../iptables/iptables'
import { ipset } from '../ipvs/ipset'
import { ipvsadm } from '../ipvs/ipvsadm'
import { nft } from '../nftables/nft'
import { containerd } from './containerd'
import { ip, type MachineIpv6Config } from './ip'
import { lsblk } from './lsblk'
import { powerCommand, shutdown } from './shutdown'
import { systemctl } from './systemctl'

const crictlModule = new LazyModule(() => import('../crictl/crictl'))
const etcdModule = new LazyModule(() => import('../etcd/tools'))

/** The IPv6 addresses of a machine in an IPv4-only cluster. */
const ipv6Loopback = { nodeIp: '::1', podRange: '::1/128' }

/**
 * Creates the administration programs of a cluster machine, such as `crictl`, `systemctl` and
 * `iptables`, by name.
 */
export function administrationPrograms(
  env: ProcessEnv,
  options: {
    readonly podRange: string
    /** The machine's IPv6 configuration. Undefined in an IPv4-only cluster. */
    readonly ipv6?: MachineIpv6Config
    readonly gateway: string
  },
): { readonly [name: string]: Program } {
  const { ipv6 } = options
  /** Creates a program for each run, because `kubeadm init` can change the pods' range. */
  const withAddresses =
    (create: (ipv4: { nodeIp: string; podRange: string }) => Program): Program =>
    (process) => {
      const { podRange = options.podRange } = kernelNetwork(env.host).proxy
      return create({ nodeIp: env.self.ip, podRange })(process)
    }
  const ipv6Addresses = ipv6 && { nodeIp: ipv6.addressOf(env.self.ip), podRange: ipv6.podRange }
  return {
    apt: aptGet,
    'apt-cache': aptCache,
    'apt-get': aptGet,
    'apt-mark': aptMark,
    poweroff: powerCommand(env, 'poweroff'),
    reboot: powerCommand(env, 'reboot'),
    shutdown: shutdown(env),
    dpkg,
    gpg,
    containerd,
    crictl: lazyProgram(crictlModule, ({ crictl }) => crictl(env)),
    systemctl: systemctl(env),
    ip: withAddresses((ipv4) => ip(env, { ...options, ...ipv4 })),
    iptables: withAddresses((ipv4) => iptables(env, ipv4)),
    'iptables-save': withAddresses((ipv4) => iptablesSave(env, ipv4)),
    ip6tables: iptables(env, ipv6Addresses ?? ipv6Loopback),
    'ip6tables-save': iptablesSave(env, ipv6Addresses ?? ipv6Loopback),
    lsblk: lsblk(env),
    nft: withAddresses(({ podRange }) => nft(env, podRange, ipv6Addresses)),
    ipvsadm: ipvsadm(env, [env.self.ip, ...(ipv6Addresses ? [ipv6Addresses.nodeIp] : [])]),
    ipset: withAddresses(({ podRange }) => ipset(env, podRange)),
    etcdctl: lazyProgram(etcdModule, ({ etcdPrograms }) => etcdPrograms(env).etcdctl),
    etcdutl: lazyProgram(etcdModule, ({ etcdPrograms }) => etcdPrograms(env).etcdutl),
  }
}
