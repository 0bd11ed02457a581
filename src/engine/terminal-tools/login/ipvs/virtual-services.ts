// Derives the IPVS virtual servers that kube-proxy would create, as `syncProxyRules` in
// pkg/proxy/ipvs does.
import type { ServiceBackend } from '../../../node/network/endpoints'
import type { ServicePortView } from '../proxy/service-ports'

/** An IPVS virtual server: one protocol, address and port, with its real servers. */
export interface VirtualService {
  readonly protocol: string
  readonly ip: string
  readonly port: number
  readonly servers: readonly ServiceBackend[]
  /**
   * The persistence timeout for session affinity, in seconds, or 0 if the virtual server is not
   * persistent.
   */
  readonly affinitySeconds: number
}

/**
 * Returns the virtual servers for the Service ports, sorted by protocol, address and port as
 * `ipvsadm` lists them. If `servesNodePorts` is set, node ports are included, at `nodeIp`.
 */
export function virtualServices(
  ports: readonly ServicePortView[],
  nodeIp: string,
  servesNodePorts: boolean,
): readonly VirtualService[] {
  const all = ports.flatMap((view): VirtualService[] => {
    const { protocol, affinitySeconds, cluster, local, port, nodePort } = view
    const common = { protocol, affinitySeconds }
    // With a `Local` traffic policy and no local endpoint, fall back to the cluster-wide endpoints.
    const serversFor = (isLocal: boolean) => (isLocal && local.length > 0 ? local : cluster)
    const external = { ...common, servers: serversFor(view.isExternalLocal) }
    return [
      { ...common, ip: view.clusterIp, port, servers: serversFor(view.isInternalLocal) },
      ...[...view.externalIps, ...view.balancerIps].map((ip) => ({ ...external, ip, port })),
      ...(nodePort > 0 && servesNodePorts ? [{ ...external, ip: nodeIp, port: nodePort }] : []),
    ]
  })
  const sortKey = ({ protocol, ip, port }: VirtualService) =>
    [
      protocol,
      ...ip.split('.').map((part) => part.padStart(3, '0')),
      `${port}`.padStart(5, '0'),
    ].join()
  return all.sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1))
}
