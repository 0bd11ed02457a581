// Reads each node's rules for a Service, and compares them with what kube-proxy would write now.

import type { Service } from '../../api/generated/core-v1'
import type { EndpointSlice } from '../../api/generated/discovery-v1'
import { owningServiceKey } from '../../api/networking/endpoint-slice'
import { splitKey } from '../../api/object'
import type { EtcdMember } from '../../control-plane/etcd/member'
import type { NodeRules, ServiceInspection } from '../../lab/inspections/inspection'
import type { ClusterSpec } from '../../lab/spec/spec'
import type { NodeTopology } from '../../node/network/endpoints'
import { kernelNetwork } from '../../node/network/kernel'
import { otherProxyLabel } from '../../node/network/kube-proxy'
import { buildRules, type ServiceRules } from '../../node/network/rules'
import type { Machine } from '../../sim/machine'
import type { Simulation } from '../../sim/simulation'
import { groupBy } from '../../std/group-by'
import { newestMember } from '../etcd-members'
import { programOf } from './programs'

const nodesMax = 8
const targetsMax = 4

/** Undefined if the Service doesn't exist, or kube-proxy ignores it. */
function expectedRules(etcd: EtcdMember, key: string): ServiceRules | undefined {
  const service = etcd.get(`/registry/services/specs/${key}`) as Service | undefined
  if (!service?.metadata || service.metadata.labels?.[otherProxyLabel] !== undefined)
    return undefined
  const slices = etcd
    .peek(`/registry/endpointslices/${splitKey(key).namespace}/`)
    .map(({ value }) => value as EndpointSlice)
    .filter((slice) => slice.metadata && owningServiceKey(slice) === key)
  return buildRules(service, slices)
}

/** Returns a string that is equal for rules with the same addresses, policies and endpoints. */
function signatureOf(rules: ServiceRules | undefined): string {
  const parts = rules?.destinations.map(([key, { endpoints, isLocal, affinitySeconds }]) => {
    const backends = endpoints.readyAddresses || endpoints.terminating.map(({ ip }) => ip)
    return `${key} ${isLocal} ${affinitySeconds} ${backends}`
  })
  return parts?.join('\n') ?? ''
}

/** The addresses that the first port of the cluster IP leads to. Undefined if it has no rule. */
function targetsOf(rules: ServiceRules | undefined, topology: NodeTopology): string[] | undefined {
  const rule = rules?.destinations[0]?.[1]
  const backends = rule?.isLocal
    ? rule.endpoints.localEndpoints(topology.node)
    : rule?.endpoints.clusterEndpoints(topology)
  return backends?.map(({ ip }) => ip)
}

const kernelOf = (machine: Machine) => kernelNetwork(machine.host(machine.bootOwner))

/** Inspects the rules of the Service `namespace/name`. */
export function inspectService(sim: Simulation, spec: ClusterSpec, key: string): ServiceInspection {
  const etcd = newestMember(sim, spec)
  const expected = etcd && expectedRules(etcd, key)
  const signature = signatureOf(expected)
  const nodes = sim.machines.filter(
    (machine) => machine.process('kubelet') ?? etcd?.get(`/registry/minions/${machine.id}`),
  )
  // Nodes share equal rules, so each version is compared only once.
  const byRules = groupBy(
    nodes.filter(({ alive }) => alive),
    (node) => kernelOf(node).rules.get(key),
  )
  const stale = [...byRules].flatMap(([rules, group]) =>
    etcd && signatureOf(rules) !== signature ? group : [],
  )
  const describe = (node: Machine): NodeRules => {
    const common = { machine: node.id, hasProxy: programOf(node, 'kube-proxy') !== undefined }
    if (!node.alive) return { ...common, state: 'off', targetCount: 0 }
    const { rules, topology } = kernelOf(node)
    const state = stale.includes(node) ? 'stale' : etcd ? 'current' : 'unknown'
    const wanted = new Set(targetsOf(expected, topology))
    const targets = targetsOf(rules.get(key), topology)
      ?.map((ip) => ({ ip, isStale: state === 'stale' && !wanted.has(ip) }))
      .sort((a, b) => Number(b.isStale) - Number(a.isStale))
    return {
      ...common,
      state,
      targets: targets?.slice(0, targetsMax),
      targetCount: targets?.length ?? 0,
    }
  }
  return {
    kind: 'service',
    nodeCount: nodes.length,
    staleCount: stale.length,
    nodes: [...new Set([...stale, ...nodes])].slice(0, nodesMax).map(describe),
  }
}
