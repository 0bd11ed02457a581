import type { ProcessEnv } from '../../sim/process'
import { newProgram } from '../../userland/files/node'
import { root } from '../../userland/files/user'
import type { Network } from '../../userland/net/network'
import type { Program } from '../../userland/shell/process'
import { HostComputer } from './host-computer'
import { administrationPrograms } from './programs'
import type { EtcdMachine } from './programs/etcdctl'
import type { MachineIpv6Config } from './programs/ip'

/**
 * The cluster-specific settings of the environment that a user gets after logging in to a machine.
 */
export interface LoginOptions {
  readonly network: (env: ProcessEnv) => Network
  /** Creates the programs that depend on the cluster, such as `kubectl` and `kubeadm`. */
  readonly programs: (env: ProcessEnv) => { readonly [name: string]: Program }
  /**
   * Whether the machine runs a control plane component or an etcd member. Only such machines have
   * `etcdctl`.
   */
  readonly isControlPlane: boolean
  /** The cluster's IPv4 pod CIDR, such as `10.244.0.0/16`. */
  readonly podRange: string
  /** The machine's IPv6 configuration. Undefined in an IPv4-only cluster. */
  readonly ipv6?: MachineIpv6Config
  /** The machines that run etcd, in order of member ID, starting at 1. */
  readonly etcd: readonly EtcdMachine[]
  /** The IP address of the machine's default gateway. */
  readonly gateway: string
}

const standardTools = [
  'sudo',
  'journalctl',
  'curl',
  'jq',
  'less',
  'vi',
  'ps',
  'top',
  'free',
  'ss',
  'ip',
]

/**
 * Creates the `Computer` that a logged-in user works on: the machine's files, plus the
 * administration programs.
 */
export function machineComputer(env: ProcessEnv, options: LoginOptions): HostComputer {
  const adminPrograms = { ...administrationPrograms(env, options), ...options.programs(env) }
  const hostname = env.self.machine
  const computer = new HostComputer(env, {
    hostname,
    network: options.network(env),
    programs: adminPrograms,
  })
  install(computer, [...standardTools, ...Object.keys(adminPrograms)])
  return computer
}

/**
 * Adds executables to `/usr/bin` for the programs that a kubeadm node has in addition to Debian's.
 * Existing files are left unchanged.
 */
function install(computer: HostComputer, names: readonly string[]): void {
  const files = computer.files.for(root)
  for (const name of new Set(names)) {
    const found = files.find(`/usr/bin/${name}`)
    if (!found.ok || found.value.node || !computer.program(name)) continue
    const { mount, segments } = found.value
    mount.tree.put(segments.slice(0, -1), name, newProgram(`gnu/${name}`))
  }
}
