// Whether each port of a Service has endpoints.

import type { Deployment } from '../../../api/generated/apps-v1'
import type { Pod, Service, ServicePort } from '../../../api/generated/core-v1'
import type { EndpointSlice } from '../../../api/generated/discovery-v1'
import type { ObjectMeta } from '../../../api/generated/meta-v1'
import { isReady } from '../../../api/machinery/conditions'
import {
  selectorTerms,
  serviceSelects,
  usesSelector,
} from '../../../api/networking/service-selector'
import { type KubeObject, keyOf } from '../../../api/object'
import { isPodActive } from '../../../api/workloads/pod-phase'
import { machineId, type Source, type Verdict } from '../../../lab/diagnosis/diagnosis'
import { seconds } from '../../../sim/time'
import { partsOf } from '../../references/parts'
import { predictLabels } from '../../references/pod-template'
import type { DiagnosisContext } from '../context'
import { cloudRouteVerdict, unroutedNodes } from '../machines/cloud-routes'
import { controlPlaneOf } from '../machines/control-plane'
import { slowServiceVerdict } from '../machines/slow-machines'
import { examinePod } from '../pods/pods'
import { fieldSource, ok, remark, stuck, waiting, worst } from '../verdict'
import { sliceWait } from '../workloads/slice-wait'
import { workloadsOf } from '../workloads/workload-list'
import { dnsService } from './dns-service'
import {
  backendsOf,
  deliveryVerdict,
  isAlive,
  isListening,
  listenerVerdict,
  nodeViews,
  type ServingEndpoint,
} from './endpoints'
import { addressVerdict } from './external-addresses'
import { callersOf, policyVerdict } from './policies'
import { guessedPortRemark, mayHaveUnseenCalls } from './stand-in-remarks'

/** kubeadm has installed CoreDNS this long after the cluster's first objects. */
const installTime = seconds(20)

export function serviceVerdict(context: DiagnosisContext, service: Service): Verdict {
  const { type, ports = [] } = service.spec
  if (type === 'ExternalName') return ok
  if (
    ['EndpointSlice', 'Pod'].some((kind) => !context.isListed(kind, service.metadata.namespace))
  ) {
    return { state: 'unknown', cause: { type: 'hidden', kind: 'endpoint' } }
  }
  // While no worker reaches the API, requests follow the rules that the workers last got.
  const { connected, outdated } = context.once(nodeViews)
  const frozen = connected.length === 0 ? outdated[0] : undefined
  const slices = frozen
    ? context.machinery!.slicesOn(frozen, keyOf(service))
    : context.objects.slicesOf(service)
  const verdicts = (ports.length > 0 ? ports : [undefined]).map((port) =>
    portVerdict(context, service, { port, slices }),
  )
  const verdict = worst(verdicts)
  // kube-proxy still writes the rules that it received just before it lost the API.
  const late =
    verdict?.state === 'stuck' &&
    outdated.find((machine) => context.machinery?.isSyncDue(machine, keyOf(service)))
  if (late)
    return waiting(
      { type: 'lateRules', machine: late, service: service.metadata.name },
      'controller',
    )
  if (verdict && verdicts.includes(undefined)) return { ...verdict, isPartial: true }
  return (
    verdict ??
    scaledDownRemark(context, service, slices) ??
    slowServiceVerdict(context, service) ??
    guessedPortRemark(context, service, slices) ??
    addressVerdict(context, service) ??
    ok
  )
}

function scaledDownRemark(
  context: DiagnosisContext,
  service: Service,
  slices: readonly EndpointSlice[],
): Verdict | undefined {
  if (slices.some(({ endpoints }) => endpoints?.some((one) => one.conditions?.ready !== false)))
    return undefined
  const found = selectedWorkloads(context, service).find(
    (one) => (one as Deployment).spec.replicas === 0,
  )
  if (!found) return undefined
  const workload = `${found.kind} ${found.metadata.name}`
  const source = fieldSource(found, ['spec', 'replicas'])
  return mayHaveUnseenCalls(context, service)
    ? remark({ type: 'unseenCalls', service: service.metadata.name }, source)
    : remark({ type: 'scaledToZero', workload }, source)
}

function portVerdict(
  context: DiagnosisContext,
  service: Service,
  {
    port,
    slices,
  }: { readonly port: ServicePort | undefined; readonly slices: readonly EndpointSlice[] },
): Verdict | undefined {
  const backends = backendsOf(context, service, { port, slices })
  if (backends.length === 0) return emptyVerdict(context, service, port)
  if (!usesSelector(service)) return undefined
  const pods = backends.flatMap(({ pod }) => pod ?? [])
  const whole =
    loopingVerdict(context, pods) ??
    (port && policyVerdict(context, service, { port, backend: backends[0] as ServingEndpoint }))
  if (whole) return whole
  const verdict = worst([
    deliveryVerdict(context, service, { port, backends }),
    unroutedCallerVerdict(context, service, backends),
    port && listenerVerdict(context, service, { port, backends }),
  ])
  const { machinery } = context
  const serves = (one: ServingEndpoint) =>
    machinery && isAlive(machinery, one) && (!port || isListening(machinery, one, port))
  return verdict && backends.some(serves) ? { ...verdict, isPartial: true } : verdict
}

/** Finds callers on a node without a cloud route, which get no replies from other nodes. Every pod calls DNS. */
function unroutedCallerVerdict(
  context: DiagnosisContext,
  service: Service,
  backends: readonly ServingEndpoint[],
): Verdict | undefined {
  const unrouted = context.once(unroutedNodes)
  if (unrouted.length === 0) return undefined
  const callers =
    service === dnsService(context)
      ? unrouted.flatMap((node) => context.objects.podsOn(node))
      : (context.once(callersOf).get(keyOf(service)) ?? []).flatMap(({ pod }) =>
          context.objects.podsOf(context.workloadOf(pod)),
        )
  const callsFrom = (node: string) =>
    backends.some(({ machine }) => machine !== node) &&
    callers.some((pod) => pod.spec.nodeName === node && !pod.spec.hostNetwork && isPodActive(pod))
  return worst(unrouted.filter(callsFrom).map((node) => cloudRouteVerdict(context, node)))
}

/** Pods that are ready only between two kills don't make their Service work. */
function loopingVerdict(context: DiagnosisContext, pods: readonly Pod[]): Verdict | undefined {
  const isLooping = (pod: Pod) => {
    const { standing, verdict } = examinePod(context, pod)
    return standing === 'ready' && verdict.state === 'stuck'
  }
  return pods[0] && pods.every(isLooping)
    ? context.inheritFrom(context.workloadOf(pods[0]))
    : undefined
}

/** Returns the workloads that have pods with a Service's labels, or are going to. */
export function selectedWorkloads(
  context: DiagnosisContext,
  service: Service,
): readonly KubeObject[] {
  const { namespace } = service.metadata
  const { objects } = context
  const selects = ({ labels }: Pick<ObjectMeta, 'labels'>) =>
    serviceSelects(service, { namespace, labels })
  const own = context.once(workloadsOf).filter(({ metadata }) => metadata.namespace === namespace)
  const declared = own.filter((workload) => context.once(labelsOf, workload).some(selects))
  // Only a label that was set on the pods themselves needs a search through all of them.
  if (declared.length > 0) return declared
  return own.filter((one) =>
    objects.podsOf(one).some((pod) => isPodActive(pod) && selects(pod.metadata)),
  )
}

const labelsOf = (_: DiagnosisContext, workload: KubeObject) =>
  predictLabels(workload).map((labels) => ({ labels }))

/** Explains a port without endpoints. Undefined if its workloads ask for no pods. */
function emptyVerdict(
  context: DiagnosisContext,
  service: Service,
  port: ServicePort | undefined,
): Verdict | undefined {
  const selector = fieldSource(service, ['spec', 'selector'])
  if (!usesSelector(service)) return stuck({ type: 'noEndpoints' }, selector)
  const workloads = selectedWorkloads(context, service)
  if (workloads.length === 0) {
    return stuck({ type: 'noMatch', selector: selectorTerms(service).join(', ') }, selector)
  }
  const name = port?.targetPort
  const offered = workloads.flatMap((workload) => partsOf(workload, 'port') ?? [])
  if (port && typeof name === 'string' && !offered.includes(name)) {
    const owner = `${workloads[0]?.kind} ${workloads[0]?.metadata.name}`
    const others = [...new Set(offered.filter(Boolean))].map(String)
    const source = fieldSource(service, [
      'spec',
      'ports',
      service.spec.ports?.indexOf(port) ?? 0,
      'targetPort',
    ])
    return stuck({ type: 'missingPart', owner, noun: 'port', value: name, others }, source)
  }
  const pods = workloads
    .flatMap((workload) => context.objects.podsOf(workload))
    .filter((pod) => isPodActive(pod) && serviceSelects(service, pod.metadata))
  const findings = pods.map((pod) => examinePod(context, pod))
  if (findings.some(({ pod, verdict }) => isReady(pod) && verdict.state === 'ok')) {
    return controlPlaneOf(context).api ?? sliceWait(context, service)
  }
  // One pod is enough for a Service, even if its workload's other pods are stuck.
  const inherited = workloads.flatMap((workload) => context.inheritFrom(workload) ?? [])
  const coming = findings.find(({ verdict }) => verdict.state === 'waiting')?.verdict
  const [first] = inherited
  return (
    inherited.find(({ state }) => state === 'waiting') ??
    (coming && first ? { ...coming, via: first.via } : first)
  )
}

/** Returns the verdict of the Service kube-dns. Unlike other Services, it isn't `ok` when it is scaled to zero. */
export function dnsVerdict(context: DiagnosisContext, service: KubeObject | undefined): Verdict {
  if (!context.isListed('Service', 'kube-system')) {
    return { state: 'unknown', cause: { type: 'hidden', kind: 'DNS pod' } }
  }
  if (!service) return controlPlaneOf(context).store ?? missingDnsVerdict(context)
  const verdict = serviceVerdict(context, service as Service)
  if (verdict.cause?.type === 'noMatch') return missingDnsVerdict(context, verdict.source)
  // CoreDNS has no entry, so the machine's entry is the one that already states this cause.
  if (verdict.cause?.type === 'networkFails')
    return { ...verdict, via: machineId(verdict.cause.machine) }
  return verdict.cause?.type === 'scaledToZero' ? stuck({ type: 'noDns' }, verdict.source) : verdict
}

function missingDnsVerdict(context: DiagnosisContext, source?: Source): Verdict {
  const { creationTimestamp } = context.objects.get('Namespace', 'kube-system')?.metadata ?? {}
  const isNew = context.now < context.timeOf(creationTimestamp) + installTime
  if (isNew) return waiting({ type: 'noDns' }, 'boot')
  const hasService = context.objects.get('Service', 'kube-system/kube-dns')
  return stuck(hasService ? { type: 'noDns' } : { type: 'noDns', lacksService: true }, source)
}
