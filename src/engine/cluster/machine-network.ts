import { PodNetwork } from '../node/network/pod-network'
import type { ContainerNetworkDeps } from '../node/runtime/network/container-network'
import { Sockets } from '../node/runtime/network/sockets'
import type { ProcessEnv } from '../sim/process'
import { machineFiles } from '../userland/files/machine-files'
import { root } from '../userland/files/user'
import { LoopbackNetwork } from './loopback-network'

/**
 * Creates the network for a shell that runs directly on a machine, using the machine's /etc/hosts
 * and /etc/resolv.conf.
 */
export function machineNetwork(
  env: ProcessEnv,
  plugin: ContainerNetworkDeps['plugin'] = new PodNetwork(env),
): LoopbackNetwork {
  const read = (path: string) => {
    const found = machineFiles(env).for(root).read(path)
    return found.ok ? found.value : ''
  }
  return new LoopbackNetwork(env, {
    address: env.self.ip,
    now: () => env.clock.monotonic(),
    sandboxId: '',
    plugin,
    sockets: new Sockets(),
    owner: {
      wake: () => {},
      log: (line) => env.note('network.loop', line),
      crash: (error) => env.reportProgramError('the server', error),
    },
    hosts: () => read('/etc/hosts'),
    resolvConf: () => read('/etc/resolv.conf'),
  })
}
