import type { ProcessFactory } from '../../sim/process'
import { millis } from '../../sim/time'
import { kernelNetwork } from './kernel'
import { usualSettings } from './proxy-settings'
import { VirtualServers } from './virtual-servers'

const workTime = millis(200)

/** `kube-proxy --cleanup`: removes the rules of all proxy modes, and exits. */
export const proxyCleanup: ProcessFactory = (env) => ({
  start: () => {
    const kernel = kernelNetwork(env.host)
    kernel.rules.clear()
    kernel.left = undefined
    kernel.proxy = usualSettings
    kernel.servers = new VirtualServers()
    kernel.onFlushed?.()
    env.clock.after(workTime, () => env.exit(0), 'proxy.cleanup')
  },
})
