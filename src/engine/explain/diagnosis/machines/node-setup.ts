// Finds wrong addresses in a node's own configuration: its kubelet's API server, and its port mappings.

import type { Service } from '../../../api/generated/core-v1'
import { hostPortsOf } from '../../../api/workloads/host-ports'
import { isPodActive } from '../../../api/workloads/pod-phase'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import type { DiagnosisContext } from '../context'
import { machineSource, remark, stuck } from '../verdict'
import { controlPlaneOf, cutLink } from './control-plane'

const apiPortSuffix = ':6443'

/** Undefined unless a kubelet can't reach the server in its kubeconfig, although the API works. */
export function kubeletServerVerdict(context: DiagnosisContext, id: string): Verdict | undefined {
  const server = context.machinery?.kubeletServer(id)
  if (!server) return undefined
  const { address, machine: target = '' } = server
  const { masters, endpoint } = controlPlaneOf(context)
  const cause = { type: 'kubeletServer', machine: id, address } as const
  const isServer = target === endpoint || context.machine(target)?.role === 'master'
  if (!isServer || !address.endsWith(apiPortSuffix)) {
    // A kubelet that has registered since its start shows that an unusual address works.
    return context.machinery?.hasRegistered(id) ? undefined : stuck(cause, machineSource(id))
  }
  if (target === endpoint || target === id) return undefined
  const source = masters.includes(target) ? cutLink(context, [id], [target]) : machineSource(target)
  return source && stuck({ ...cause, master: target }, source)
}

/** Finds a port mapping that has just refused a request, and whose port is still no nodePort or hostPort. */
export function mappingRemark(
  { objects, machinery }: DiagnosisContext,
  machine: string,
): Verdict | undefined {
  for (const { hostPort, port } of machinery?.refusedMappings(machine) ?? []) {
    const ports = objects
      .list<Service>('Service')
      .filter(({ spec }) => spec.selector || spec.type !== 'ClusterIP')
      .flatMap(({ metadata, spec }) =>
        (spec.ports ?? []).map((one) => ({ ...one, service: metadata.name })),
      )
    const pods = objects.podsOn(machine).filter(isPodActive)
    const isHostPort = pods.some(({ spec }) =>
      hostPortsOf(spec).some((one) => one.endsWith(`/${port}`)),
    )
    if (isHostPort || ports.some(({ nodePort }) => nodePort === port)) continue
    const exposed = ports.filter(({ nodePort }) => nodePort)
    const near =
      [...exposed, ...ports].find((one) => one.port === port || one.targetPort === port) ??
      (exposed.length === 1 ? exposed[0] : undefined)
    const meant = near && { service: near.service, nodePort: near.nodePort }
    return remark({ type: 'deadMapping', machine, hostPort, port, meant }, machineSource(machine))
  }
  return undefined
}
