import type { ProcessEnv } from '../../sim/process'
import { newProgram } from '../../userland/files/node'
import { root } from '../../userland/files/user'
import type { Network } from '../../userland/net/network'
import type { Program } from '../../userland/shell/process'
import { HostComputer } from './host-computer'
import { administrationPrograms } from './programs'
import type { EtcdMachine } from './programs/etcdctl'
import type { Ipv6Site } from './programs/ip'

/** What a machine has for people, beside its own files. */
export interface LoginOptions {
  readonly network: (env: ProcessEnv) => Network
  /** Programs that only the cluster can give. */
  readonly programs: (env: ProcessEnv) => { readonly [name: string]: Program }
  /** A part of the control plane runs here, etcd included. */
  readonly isControlPlane: boolean
  /** Where pods are: `10.244.0.0/16`. */
  readonly podRange: string
  /** Missing: there is no IPv6. */
  readonly ipv6?: Ipv6Site
  /** The members of etcd, by their ids from 1. */
  readonly etcd: readonly EtcdMachine[]
  /** The machine behind which everything else is. */
  readonly gateway: string
}

const usual = ['sudo', 'journalctl', 'curl', 'jq', 'less', 'vi', 'ps', 'top', 'free', 'ss', 'ip']

/** A machine as who has logged in sees it: its files, and programs to look after it. */
export function machineComputer(env: ProcessEnv, options: LoginOptions): HostComputer {
  const own = { ...administrationPrograms(env, options), ...options.programs(env) }
  const hostname = env.self.machine
  const computer = new HostComputer(env, { hostname, network: options.network(env), programs: own })
  install(computer, [...usual, ...Object.keys(own)])
  return computer
}

/** What a kubeadm node has beside Debian's programs. */
function install(computer: HostComputer, names: readonly string[]): void {
  const files = computer.files.for(root)
  for (const name of new Set(names)) {
    const found = files.find(`/usr/bin/${name}`)
    if (!found.ok || found.value.node || !computer.program(name)) continue
    const { mount, segments } = found.value
    mount.tree.put(segments.slice(0, -1), name, newProgram(`gnu/${name}`))
  }
}
