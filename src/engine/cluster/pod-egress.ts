import { kernelNetwork } from '../node/network/kernel'
import type { SandboxConfig } from '../node/runtime/cri'
import type { PodProgram } from '../node/runtime/pod-program'
import type { ProcessFactory } from '../sim/process'
import { balancerIp } from './addresses'

/**
 * Subjects a native program's calls and streams to its pod's egress policies. They leave from the
 * machine and not through the datapath, so that watches cost no more than those of other components.
 */
export function inPodNetwork(pod: SandboxConfig, factory: ProcessFactory): ProcessFactory {
  if (pod.hostNetwork) return factory
  return (env) => {
    const { policies, rules } = kernelNetwork(env.host)
    const allows = ({ ip, port }: { readonly ip: string; readonly port: number }) => {
      const destination = { port, protocol: 'TCP' }
      const verdict = policies.evaluate('egress', policies.identity(pod), { ip }, destination)
      return !verdict || verdict.allowedBy !== undefined
    }
    env.network.filter = (ip, port) => {
      if (!policies.isActive) return true
      // A real pod dials the Service `kubernetes`, and policies see the endpoint after DNAT.
      const apiServers = ip === balancerIp && rules.endpoints('default/kubernetes')?.ready
      return apiServers ? apiServers.some(allows) : allows({ ip, port })
    }
    return factory(env)
  }
}

/** Applies `inPodNetwork` to each program. */
export function withEgressPolicies(programs: { readonly [repository: string]: PodProgram }) {
  const confine = ({ start, ...program }: PodProgram): PodProgram => ({
    ...program,
    start: (context) => inPodNetwork(context.pod, start(context)),
  })
  return Object.fromEntries(Object.entries(programs).map(([name, one]) => [name, confine(one)]))
}
