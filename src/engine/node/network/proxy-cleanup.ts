import type { ProcessFactory } from '../../sim/process'
import { millis } from '../../sim/time'
import { kernelNetwork } from './kernel'
import { defaultProxySettings } from './proxy-settings'
import { VirtualServers } from './virtual-servers'

const cleanupDuration = millis(200)

/** `kube-proxy --cleanup`: removes the rules of all proxy modes, and exits. */
export const proxyCleanup: ProcessFactory = (env) => ({
  start: () => {
    const kernel = kernelNetwork(env.host)
    kernel.rules.clear()
    kernel.leftover = undefined
    kernel.proxy = defaultProxySettings
    kernel.servers = new VirtualServers()
    kernel.onFlushed?.()
    env.clock.after(cleanupDuration, () => env.exit(0), 'proxy.cleanup')
  },
})
