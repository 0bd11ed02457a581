// The routes of the site's router to Services' `externalIPs` and to the addresses of Gateways, as if
// the nodes advertised them over BGP like Calico does.

import { kernelNetwork } from '../../node/network/kernel'
import { type Packet, protocolNameOf } from '../../node/network/packet'
import type { Machine } from '../../sim/machine'
import { type Cidr, parseCidr, parseIpv4 } from '../../std/ipv4'
import { gatewayAddressPool } from '../add-ons/gateway'

const gatewayPool = parseCidr(gatewayAddressPool) as Cidr

/**
 * Returns the addresses of the nodes that advertise a packet's destination for a Service with
 * `externalTrafficPolicy: Local`: those that have a ready endpoint, and a working link to `router`.
 */
export function advertisingNodes(router: Machine, { ip, port, payload }: Packet): string[] {
  const { machines, links } = router.sim
  const protocol = protocolNameOf(payload)
  const offset = (parseIpv4(ip) ?? 0) - gatewayPool.first
  const isInPool = offset >= 0 && offset < gatewayPool.size
  const advertises = (machine: Machine) => {
    if (!machine.alive) return false
    const { rules } = kernelNetwork(machine.host(machine.bootOwner))
    const rule = rules.byAddress(ip, port, protocol)
    const isAdvertised = rule?.reach === 'externalIP' || (isInPool && rule?.reach === 'balancer')
    if (!isAdvertised || !rule.isLocal) return false
    const isLinked = links.canDeliver(router, machine) && links.canDeliver(machine, router)
    const local = rule.endpoints.localEndpoints(machine.id)
    return isLinked && local.some(({ endpoint }) => endpoint.conditions?.ready !== false)
  }
  return machines.filter(advertises).map((machine) => machine.ip)
}
