// What lies between a node and an image: /etc/hosts, the name servers, the network and the
// registry's health. A pull checks them when it starts, and sends no packets.
import { splitRegistry } from '../api/images/image-reference'
import { type RegistrySetting, stateOfRegistry } from '../lab/commands/registries'
import { kernelNetwork } from '../node/network/kernel'
import { publicNameServers, siteNameServer } from '../node/network/site-dns'
import { apiHost, type RegistryContact } from '../node/runtime/images/registry'
import type { Machine } from '../sim/machine'
import type { ProcessEnv } from '../sim/process'
import { seconds } from '../sim/time'
import { parseResolvConf } from '../userland/dns/resolver'
import { readInstalledFile } from '../userland/files/machine-files'
import { lookUpHosts } from '../userland/net/hosts-file'

/** containerd's timeout for opening a connection. */
const dialTimeout = seconds(30)
const loopback = /^(127\.|0\.0\.0\.0$|::1?$)/

export class Registries {
  /** The settings in effect, oldest first. Empty if all registries are up. */
  settings: readonly RegistrySetting[] = []

  set({ registry: name, state }: RegistrySetting): void {
    const registry = name && splitRegistry(`${name}/`)[0]
    const others = registry ? this.settings.filter((other) => other.registry !== registry) : []
    const isImplied = stateOfRegistry(others, registry ?? '') === state
    this.settings = isImplied ? others : [...others, registry ? { registry, state } : { state }]
  }

  /** Connects from a machine to a registry, with the errors of Go's resolver and dialer. */
  contact(machine: Machine, env: ProcessEnv, registry: string): RegistryContact {
    const [host = '', port = '443'] = apiHost(registry).split(':')
    const [pinned] = lookUpHosts(readInstalledFile(env, '/etc/hosts'), host)
    if (pinned && (loopback.test(pinned) || pinned === machine.ip))
      return { delay: 0, error: `dial tcp ${pinned}:${port}: connect: connection refused` }
    if (pinned) return { delay: dialTimeout, error: `dial tcp ${pinned}:${port}: i/o timeout` }
    const resolver = parseResolvConf(readInstalledFile(env, '/etc/resolv.conf'))
    let delay = 0
    let error = ''
    for (const server of resolver.servers) {
      if (isNameServer(env, server) && !isIsolated(machine))
        return { delay, state: stateOfRegistry(this.settings, registry) }
      const isLocal = loopback.test(server)
      const read = `read udp ${isLocal ? '127.0.0.1' : machine.ip}:41953->${server}:53`
      error = `dial tcp: lookup ${host} on ${server}:53: ${read}: ${isLocal ? 'read: connection refused' : 'i/o timeout'}`
      if (!isLocal) delay += resolver.timeout
    }
    return { delay: Math.min(delay * resolver.attempts, dialTimeout), error }
  }
}

function isNameServer({ host }: ProcessEnv, address: string): boolean {
  if (address === siteNameServer || publicNameServers.has(address)) return true
  return kernelNetwork(host).rules.byAddress(address, 53, 'UDP')?.endpoints.hasEndpoints === true
}

/** Whether all links of a machine are cut. Newer workers don't count: `isolate` may predate them. */
function isIsolated(machine: Machine): boolean {
  const { links, machines } = machine.sim
  const isCut = (to: Machine) => links.isCut(machine, to) || links.isCut(to, machine)
  const isNewer = ({ spec, index }: Machine) => spec.role === 'worker' && index > machine.index
  return machines.every((other) => other === machine || isCut(other) || isNewer(other))
}
