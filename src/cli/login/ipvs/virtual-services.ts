import type { Backend } from '../../../node/network/endpoints'
import type { ServicePortView } from '../proxy/service-ports'

/** One address and port that IPVS serves. */
export interface VirtualService {
  readonly protocol: string
  readonly ip: string
  readonly port: number
  readonly servers: readonly Backend[]
  /** 0: not persistent. */
  readonly affinitySeconds: number
}

/** As `ipvsadm` lists them: by protocol, address and port. `takesNodePorts`: at the machine's address. */
export function virtualServices(
  ports: readonly ServicePortView[],
  nodeIp: string,
  takesNodePorts: boolean,
): readonly VirtualService[] {
  const all = ports.flatMap((view): VirtualService[] => {
    const { protocol, affinitySeconds, cluster, local, port, nodePort } = view
    const common = { protocol, affinitySeconds }
    // Servers elsewhere stand in where the policy is `Local` and none is here.
    const under = (isLocal: boolean) => (isLocal && local.length > 0 ? local : cluster)
    const outside = { ...common, servers: under(view.isOutsideLocal) }
    return [
      { ...common, ip: view.clusterIp, port, servers: under(view.isInsideLocal) },
      ...[...view.externalIps, ...view.balancerIps].map((ip) => ({ ...outside, ip, port })),
      ...(nodePort > 0 && takesNodePorts ? [{ ...outside, ip: nodeIp, port: nodePort }] : []),
    ]
  })
  const order = ({ protocol, ip, port }: VirtualService) =>
    [
      protocol,
      ...ip.split('.').map((part) => part.padStart(3, '0')),
      `${port}`.padStart(5, '0'),
    ].join()
  return all.sort((a, b) => (order(a) < order(b) ? -1 : 1))
}
