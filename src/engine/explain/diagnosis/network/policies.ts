// Finds the NetworkPolicies that keep a known caller from a Service.

import type { Pod, Service, ServicePort } from '../../../api/generated/core-v1'
import { isReady } from '../../../api/machinery/conditions'
import { matchesBackendPort } from '../../../api/networking/ingress-port'
import { keyOf } from '../../../api/object'
import { isPodActive } from '../../../api/workloads/pod-phase'
import { isStandIn } from '../../../lab/calls/stand-in-images'
import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import { INGRESS_NAMESPACE, isSystemNamespace } from '../../../lab/spec/system-namespaces'
import { groupBy } from '../../../std/group-by'
import { referencesOf } from '../../references/references'
import { isRequired } from '../broken-references'
import { podContainers } from '../containers/containers'
import type { DiagnosisContext } from '../context'
import { stuck } from '../verdict'
import { workloadsOf } from '../workloads/workload-list'
import { requiredCalls, serviceOf } from './calls'
import type { ServingEndpoint } from './endpoints'
import { callBlocker, lookupBlocker } from './policy-blocks'

interface Caller {
  readonly pod: Pod
  /** The key of the Service that it calls. */
  readonly service: string
  /** The number or the name of the Service's port. Undefined if it may be any. */
  readonly port: number | string | undefined
  readonly usesDns: boolean
  readonly isGuess: boolean
}

/** Returns one pod of each workload that calls a Service, and the ingress controller, by Service. */
export function callersOf(context: DiagnosisContext): ReadonlyMap<string, readonly Caller[]> {
  const { objects } = context
  const apps = context
    .once(workloadsOf)
    .filter(({ metadata }) => !isSystemNamespace(metadata.namespace))
    .flatMap(
      (workload) =>
        objects.podsOf(workload).find((pod) => isPodActive(pod) && pod.status?.podIP) ?? [],
    )
    .flatMap(podContainers)
    .filter(
      ({ spec, isInit, status }) =>
        (!isInit || !status?.ready) && (context.machinery?.makesCalls || !isStandIn(spec)),
    )
    .flatMap((container) =>
      requiredCalls(context, container).flatMap((call) => {
        const service = serviceOf(context, call)
        const isGuess = call.source.type !== 'annotation' && isStandIn(container.spec)
        return service
          ? { pod: container.pod, service: keyOf(service), port: call.port, usesDns: true, isGuess }
          : []
      }),
    )
  const controller = objects.listIn<Pod>('Pod', INGRESS_NAMESPACE).find(isReady)
  const routed = objects.list('Ingress').flatMap((ingress) =>
    [...referencesOf(ingress)].filter(isRequired).flatMap(({ type, name, parts }) => {
      const service = `${ingress.metadata.namespace}/${name}`
      const caller = { service, port: parts?.[0]?.value, usesDns: false, isGuess: false }
      return controller && type === 'Service' ? { pod: controller, ...caller } : []
    }),
  )
  return groupBy([...apps, ...routed], ({ service }) => service)
}

function callsPort({ port, usesDns }: Caller, servicePort: ServicePort): boolean {
  if (port === undefined) return true
  // Only the ingress controller finds its endpoints without DNS.
  return usesDns ? port === servicePort.port : matchesBackendPort(servicePort, port)
}

/** Undefined unless a policy blocks a known caller of a Service's port, or that caller's DNS lookup. */
export function policyVerdict(
  context: DiagnosisContext,
  service: Service,
  { port, backend }: { readonly port: ServicePort; readonly backend: ServingEndpoint },
): Verdict | undefined {
  const { machinery, objects } = context
  if (!machinery || !backend.pod || objects.list('NetworkPolicy').length === 0) return undefined
  for (const caller of context.once(callersOf).get(keyOf(service)) ?? []) {
    if (!callsPort(caller, port)) continue
    const { pod, usesDns, isGuess } = caller
    const blocker =
      (usesDns ? lookupBlocker(context, pod) : undefined) ??
      callBlocker(context, pod, { service, port: port.port, protocol: port.protocol ?? 'TCP' })
    if (!blocker) continue
    const { policy, target, source } = blocker
    const names = { policy: policy.metadata.name, caller: context.workloadOf(pod).metadata.name }
    return {
      ...stuck({ type: 'policyBlocks', ...names, target }, source),
      ...(isGuess && { isGuess }),
    }
  }
  return undefined
}
