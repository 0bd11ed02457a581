// Remarks on Services that work in the simulator, but may fail with the real program in place of a stand-in.

import type { Pod, Service } from '../../../api/generated/core-v1'
import type { EndpointSlice } from '../../../api/generated/discovery-v1'
import { serviceSelects } from '../../../api/networking/service-selector'
import { type KubeObject, keyOf } from '../../../api/object'
import { isOtherProtocol } from '../../../lab/calls/protocol-ports'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import { podContainers } from '../containers/containers'
import type { DiagnosisContext } from '../context'
import { fieldSource, remark } from '../verdict'
import { standInOf } from '../workloads/remarks'
import { workloadsOf } from '../workloads/workload-list'
import { callersOf } from './policies'

/** Finds a `targetPort` that a stand-in opens only as a guess, while no Service uses the declared `containerPort`. */
export function guessedPortRemark(
  context: DiagnosisContext,
  service: Service,
  slices: readonly EndpointSlice[],
): Verdict | undefined {
  const { objects, machinery } = context
  const { namespace, name } = service.metadata
  const endpoint = slices[0]?.endpoints?.[0]?.targetRef
  const pod = endpoint && objects.get<Pod>('Pod', `${namespace}/${endpoint.name}`)
  if (!pod?.spec.containers.every(({ ports }) => ports?.length)) return undefined
  const declared = podContainers(pod).flatMap(({ spec }) => spec.ports ?? [])
  const { ports = [] } = service.spec
  const index = ports.findIndex(
    ({ targetPort }) =>
      typeof targetPort === 'number' && !declared.some((one) => one.containerPort === targetPort),
  )
  if (index < 0 || !standInOf(context, pod)) return undefined
  const targetPort = Number(ports[index]?.targetPort)
  const targets = objects
    .listIn<Service>('Service', namespace)
    .filter((one) => serviceSelects(one, pod.metadata))
    .flatMap(({ spec }) => spec.ports?.map((one) => one.targetPort) ?? [])
  // A program whose port is known doesn't listen on the other one.
  const unused = declared.find(
    ({ name, containerPort }) =>
      !targets.some((one) => one === containerPort || one === name) &&
      machinery?.openPorts(pod).some(({ port }) => port === containerPort),
  )
  if (!unused) return undefined
  return remark(
    { type: 'guessedPort', service: name, targetPort, containerPort: unused.containerPort },
    fieldSource(service, ['spec', 'ports', index, 'targetPort']),
  )
}

/** Whether a stand-in's real program may call a database's Service, although no setting names that Service. */
export function mayHaveUnseenCalls(context: DiagnosisContext, service: Service): boolean {
  const isCandidate = (one: KubeObject) =>
    one.metadata.namespace === service.metadata.namespace && standInOf(context, one)
  return (
    context.machinery?.makesCalls === true &&
    service.spec.ports?.some(({ port }) => isOtherProtocol(port)) === true &&
    !context.once(callersOf).has(keyOf(service)) &&
    context.once(workloadsOf).some(isCandidate)
  )
}
