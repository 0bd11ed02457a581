import { isInRange, parseRange } from '../../api/networking/address-range'
import { type Datapath, datapathServiceName } from '../../node/network/datapath'
import { siteNameServer } from '../../node/network/site-dns'
import type { ContainerNetworkDeps } from '../../node/runtime/network/container-network'
import type { ProcessEnv } from '../../sim/process'

const loopbackRanges = ['127.0.0.0/8', '::1/128'].flatMap((range) => parseRange(range) ?? [])

/**
 * Sends the packets of programs on the user's computer. Like the lab's `internet`, they reach the
 * nodes and what is exposed, but no cluster IP and no pod.
 */
export function workstationPlugin(env: ProcessEnv): ContainerNetworkDeps['plugin'] {
  const isLocal = (host: string) =>
    ['localhost', env.self.ip, siteNameServer].includes(host) ||
    loopbackRanges.some((range) => isInRange(range, host))
  const datapath = () => env.host.find<Datapath>(datapathServiceName) as Datapath
  return {
    otherFamily: () => undefined,
    startTrace: () => datapath().startTrace('internet'),
    request: (ip, to, payload, timeout) =>
      datapath().send(isLocal(to.host) ? { ip } : 'internet', to, payload, timeout),
  }
}
