import { HostPidNamespace } from '../../node/runtime/resources/machine-pids'
import type { ProcessEnv } from '../../sim/process'
import { once } from '../../userland/images/bases/base'
import type { SocketNetwork } from '../../userland/net/network'
import { machineProgramPrefix } from '../../userland/shell/execute'
import { lazyPrograms } from '../../userland/shell/lazy-program'
import type { ListedProcess } from '../../userland/shell/listed-process'
import type { Program } from '../../userland/shell/process'
import { administrationModule } from './administration-module'
import { HostComputer, type HostOptions, type UserTools } from './host-computer'
import { isMachineTool } from './installed-tools'
import type { MachineIpv6Config } from './programs/ip'
import { systemProcesses } from './system-processes'

type Programs = { readonly [name: string]: Program }

/**
 * The cluster-specific settings of the environment that a user gets after logging in to a machine.
 */
export interface LoginOptions {
  readonly network: (env: ProcessEnv) => SocketNetwork
  /** Creates the programs that depend on the cluster, such as `kubectl` and `kubeadm`. */
  readonly programs: (env: ProcessEnv) => Programs
  /** The cluster's IPv4 pod CIDR, such as `10.244.0.0/16`. */
  readonly podRange: string
  /** The machine's IPv6 configuration. Undefined in an IPv4-only cluster. */
  readonly ipv6?: MachineIpv6Config
  /** The IP address of the machine's default gateway. */
  readonly gateway: string
}

const administrationNames = `apt apt-cache apt-get apt-mark containerd crictl dpkg etcdctl etcdutl
  gpg ip ip6tables ip6tables-save ipset iptables iptables-save ipvsadm lsblk nft poweroff reboot
  shutdown systemctl`

/**
 * Creates a machine's administration programs, by the names that the executables of
 * `installed-tools.ts` contain.
 */
export function machinePrograms(env: ProcessEnv, options: LoginOptions): Programs {
  const create = once(() => administrationModule.require().administrationPrograms(env, options))
  const administration = lazyPrograms(administrationModule, administrationNames, create)
  const all = Object.entries({ ...administration, ...options.programs(env) })
  return Object.fromEntries(all.map(([name, program]) => [machineProgramPrefix + name, program]))
}

class MachineComputer extends HostComputer {
  readonly #env: ProcessEnv

  constructor(env: ProcessEnv, options: HostOptions) {
    super(env, { ...options, pidNamespace: new HostPidNamespace(env.host) })
    this.#env = env
  }

  override noteMissingProgram(name: string): void {
    if (!isMachineTool(name)) super.noteMissingProgram(name)
  }

  systemProcesses(wakesContainers: boolean): readonly ListedProcess[] {
    return systemProcesses(this, this.#env, wakesContainers)
  }
}

/**
 * Creates the `Computer` that a logged-in user works on: the machine's files, plus the
 * administration programs.
 */
export function machineComputer(
  env: ProcessEnv,
  options: LoginOptions,
  tools: Pick<HostOptions, 'commands'> & Partial<UserTools>,
): HostComputer {
  return new MachineComputer(env, {
    ...tools,
    adviceForMissing: (name) => (isMachineTool(name) ? undefined : tools.adviceForMissing?.(name)),
    hostname: env.self.machine,
    network: options.network(env),
    programs: { ...tools.programs, ...machinePrograms(env, options) },
  })
}
