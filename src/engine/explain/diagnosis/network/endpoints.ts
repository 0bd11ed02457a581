// Whether a Service's endpoints have power, can be reached, and listen. Nothing is sent to find out.

import type { Pod, Service, ServicePort } from '../../../api/generated/core-v1'
import type { EndpointSlice } from '../../../api/generated/discovery-v1'
import { isReady } from '../../../api/machinery/conditions'
import { serviceSelects } from '../../../api/networking/service-selector'
import { keyOf } from '../../../api/object'
import type { Cause } from '../../../lab/diagnosis/causes'
import type { Verdict, Wait } from '../../../lab/diagnosis/diagnosis'
import { actsAsWorker, onlyNodeOf } from '../../../lab/machine-roles'
import { answerTime, silenceTime, statedDelay } from '../containers/containers'
import { namedPortSource } from '../containers/named-ports'
import { hiddenListener } from '../containers/volume-mistakes'
import type { DiagnosisContext } from '../context'
import type { Machinery } from '../facts'
import { cloudRouteVerdict } from '../machines/cloud-routes'
import { controlPlaneOf, cutLink } from '../machines/control-plane'
import {
  apiAccess,
  cutPeers,
  forwardingVerdict,
  isIsolated,
  nodeTrouble,
  notReadyWait,
} from '../machines/machines'
import { outlookOf } from '../machines/processes'
import { fieldSource, machineSource, stuck, waiting, worst } from '../verdict'

/** An endpoint that gets requests. */
export interface ServingEndpoint {
  /** Undefined if the endpoint isn't a pod's, or its pod is gone. */
  readonly pod: Pod | undefined
  readonly machine: string
  readonly ip: string
  /** The name of a pod outside the Service that has the address now. */
  readonly stranger?: string
  /** Undefined if the Service has no ports. */
  readonly targetPort: number | undefined
}

interface PortBackends {
  readonly port: ServicePort | undefined
  readonly backends: readonly ServingEndpoint[]
}

export function backendsOf(
  context: DiagnosisContext,
  service: Service,
  {
    port,
    slices,
  }: { readonly port: ServicePort | undefined; readonly slices: readonly EndpointSlice[] },
): readonly ServingEndpoint[] {
  const { objects } = context
  const { spec } = service
  return slices.flatMap(({ endpoints, ports }) => {
    const targetPort = ports?.find(({ name }) => (name ?? '') === (port?.name ?? ''))?.port
    if (port && targetPort === undefined) return []
    return (endpoints ?? []).flatMap(
      ({ addresses: [ip = ''], conditions, targetRef, nodeName = '' }) => {
        const pod = targetRef && objects.get<Pod>('Pod', `${targetRef.namespace}/${targetRef.name}`)
        const isListed =
          conditions?.ready !== false && !(spec.publishNotReadyAddresses && !isReady(pod))
        return isListed
          ? withReceiver(context, service, { pod, machine: nodeName, ip, targetPort })
          : []
      },
    )
  })
}

/** Corrects an endpoint to the pod that really has its address, which can be another pod after a reboot. */
function withReceiver(
  { objects, machinery }: DiagnosisContext,
  service: Service,
  backend: ServingEndpoint,
): ServingEndpoint {
  if (!machinery || !Number.isFinite(machinery.disturbedAt())) return backend
  const receives = (pod: Pod) => machinery.hasAddress(pod, backend.ip)
  if (backend.pod && receives(backend.pod)) return backend
  const pod = objects.podsOn(backend.machine).find((one) => !one.spec.hostNetwork && receives(one))
  if (!pod) return backend
  return serviceSelects(service, pod.metadata)
    ? { ...backend, pod }
    : { ...backend, stranger: pod.metadata.name }
}

/** Returns the workers that receive requests, by whether their kube-proxy gets new rules. */
export function nodeViews(context: DiagnosisContext): { connected: string[]; outdated: string[] } {
  const views = { connected: [] as string[], outdated: [] as string[] }
  for (const machine of context.machinery?.state.machines ?? []) {
    const { id, power } = machine
    if (!actsAsWorker(machine) || power !== 'on' || machine.isReset) continue
    // A worker gets no requests until its kube-proxy has written its first rules.
    if (!context.machinery?.slicesOn(id, 'default/kubernetes').length) continue
    if (isIsolated(context, machine)) continue
    const isCurrent =
      !apiAccess(context, machine) && outlookOf(context, id, 'kube-proxy') !== 'down'
    views[isCurrent ? 'connected' : 'outdated'].push(id)
  }
  return views
}

export const isAlive = (machinery: Machinery, { pod, ip }: ServingEndpoint): boolean =>
  pod !== undefined && machinery.runs(pod) && machinery.hasAddress(pod, ip)

/** Finds requests that a worker sends to a pod which doesn't run, or which it can't reach. */
export function deliveryVerdict(
  context: DiagnosisContext,
  service: Service,
  { port, backends }: PortBackends,
): Verdict | undefined {
  const { machinery } = context
  if (!machinery) return undefined
  const { connected, outdated } = context.once(nodeViews)
  const linkTo = (from: readonly string[], { machine }: ServingEndpoint) =>
    context.once(cutPeers).has(machine) ? cutLink(context, from, [machine]) : undefined
  const isDead = (backend: ServingEndpoint) => !isAlive(machinery, backend)
  const current = connected.length > 0 ? connected : outdated.slice(0, 1)
  const verdicts = backends.map((backend) => {
    const link = linkTo(current, backend)
    if (!isDead(backend) && link?.type !== 'link') return undefined
    const trouble = nodeTrouble(context, backend.machine)
    if (link?.type !== 'link' || isDead(backend) || trouble)
      return deadVerdict(context, backend, trouble)
    return stuck({ type: 'endpointCutOff', machine: link.from, other: link.to }, link)
  })
  for (const machine of new Set(backends.map((one) => one.machine)))
    verdicts.push(forwardingVerdict(context, machine), cloudRouteVerdict(context, machine))
  // Most workers have the same rules, so each version of them is checked once.
  const byVersion = new Map<string, { own: readonly ServingEndpoint[]; isBroken: boolean }>()
  const misroutes = (machine: string) => {
    const slices = machinery.slicesOn(machine, keyOf(service))
    const version = slices.map(({ metadata }) => metadata.resourceVersion).join()
    const own = byVersion.get(version)?.own ?? backendsOf(context, service, { port, slices })
    const isBroken = byVersion.get(version)?.isBroken ?? (own.length === 0 || own.some(isDead))
    byVersion.set(version, { own, isBroken })
    return (
      isBroken || (context.once(cutPeers).size > 0 && own.some((one) => linkTo([machine], one)))
    )
  }
  const all = outdated.filter(misroutes)
  for (const machine of all) {
    const access = apiAccess(context, context.machine(machine)!)
    if (access && current.includes(machine)) continue
    const source = access?.source ?? machineSource(machine)
    verdicts.push(
      access?.state === 'waiting' ? access : stuck({ type: 'staleRules', machine, all }, source),
    )
  }
  const verdict = withAllDead(verdicts)
  if (verdict || machinery.disturbedAt() === Number.NEGATIVE_INFINITY) return verdict
  // After a fault, kube-proxy's watches can take a minute to resume.
  const machine = connected.find(misroutes)
  return machine === undefined
    ? undefined
    : waiting({ type: 'lateRules', machine, service: service.metadata.name }, 'controller')
}

/** Returns the worst verdict. If it is one of several dead endpoints, it names all their machines. */
function withAllDead(verdicts: readonly (Verdict | undefined)[]): Verdict | undefined {
  const verdict = worst(verdicts)
  const dead = verdicts.flatMap((one) =>
    one?.cause?.type === 'deadEndpoint' && one.state === verdict?.state ? one.cause.machine : [],
  )
  const all = [...new Set(dead)].sort()
  if (verdict?.cause?.type !== 'deadEndpoint' || all.length < 2) return verdict
  return { ...verdict, cause: { ...verdict.cause, all } }
}

function deadVerdict(
  context: DiagnosisContext,
  { machine, stranger }: ServingEndpoint,
  trouble: Verdict | undefined,
): Verdict {
  const { api, controllers } = controlPlaneOf(context)
  const onlyNode = onlyNodeOf(context.machinery?.state.machines ?? [])
  if (trouble && onlyNode && ['off', 'booting'].includes(onlyNode.power))
    return { ...trouble, cause: { type: 'onlyNodeDown', machine: onlyNode.id } }
  const isSilent = trouble?.state === 'stuck' && isReady(context.node(machine))
  // A kubelet that gets no responses can't renew its Lease, so its Node is NotReady at least once.
  const wait: Wait = isSilent
    ? (notReadyWait(context, machine) ?? { type: 'nodeNotReady' })
    : { type: 'controller' }
  const { connected, outdated } = context.once(nodeViews)
  const isCutOff = (id: string) => apiAccess(context, context.machine(id)!)?.state === 'stuck'
  // Workers that are all cut off from the API keep their rules, whatever the controllers do.
  const isKept = connected.length === 0 && outdated.length > 0 && outdated.every(isCutOff)
  const isRemoved = api?.state !== 'stuck' && controllers?.state !== 'stuck' && !isKept
  const cause: Cause = { type: 'deadEndpoint', machine, isRemoved, ...(stranger && { stranger }) }
  const source = trouble && (trouble.source ?? machineSource(machine))
  const lasts = trouble || context.machine(machine)?.power !== 'on' || api?.state === 'stuck'
  if (!isRemoved && lasts) return stuck(cause, source ?? machineSource(machine))
  return { state: 'waiting', cause, wait, ...(source && { source }) }
}

/** Finds a running endpoint on whose target port nothing listens. */
export function listenerVerdict(
  context: DiagnosisContext,
  service: Service,
  { port, backends }: PortBackends & { readonly port: ServicePort },
): Verdict | undefined {
  const { machinery } = context
  if (!machinery || port.protocol === 'SCTP') return undefined
  const running = backends.filter(({ pod }) => pod && machinery.runs(pod))
  const listens = (backend: ServingEndpoint) => isListening(machinery, backend, port)
  const deaf = running.filter((backend) => !listens(backend))
  if (deaf.length === 0) return undefined
  const serving = new Set(running.filter(listens).map(({ pod }) => context.workloadOf(pod as Pod)))
  return worst(
    deaf.map((backend) => {
      const workload = context.workloadOf(backend.pod as Pod)
      const isStranger = serving.size > 0 && !serving.has(workload)
      const verdict = deafVerdict(context, service, { port, backend, isStranger })
      // A rollout may be replacing the pod with one that listens.
      const update = verdict.state === 'stuck' ? context.inheritFrom(workload) : undefined
      return update?.state === 'waiting' ? update : verdict
    }),
  )
}

/** A stand-in opens each of its ports for TCP, also one that is declared as UDP. */
export function isListening(
  machinery: Machinery,
  backend: ServingEndpoint,
  { protocol = 'TCP' }: ServicePort,
): boolean {
  const { pod, targetPort = 0 } = backend
  if (!pod) return false
  const open = machinery
    .openPorts(pod)
    .filter(({ port, isLoopbackOnly }) => port === targetPort && !isLoopbackOnly)
  if (open.length === 0) return machinery.componentListens(pod, targetPort)
  return open.some((one) => one.protocol === protocol) || isGuessed(machinery, pod)
}

const isGuessed = (machinery: Machinery, pod: Pod) =>
  pod.spec.containers.some(({ name }) => machinery.lastRun(pod, name)?.isGuessed)

/** Whether the manifest leaves out `targetPort`, so that the API server has copied it from `port`. */
function hasDefaultTargetPort({ metadata, spec }: Service): boolean {
  const applied = metadata.annotations?.['kubectl.kubernetes.io/last-applied-configuration']
  const isCopy = spec.ports?.every(({ port, targetPort }) => port === targetPort)
  return isCopy === true && applied?.includes('"targetPort"') === false
}

/** Explains a pod's closed port. `isStranger` if another workload's pods do listen, so the selector is too wide. */
function deafVerdict(
  context: DiagnosisContext,
  service: Service,
  {
    port,
    backend,
    isStranger,
  }: { port: ServicePort; backend: ServingEndpoint; isStranger: boolean },
): Verdict {
  const machinery = context.machinery as Machinery
  const { pod, targetPort = 0 } = backend as ServingEndpoint & { readonly pod: Pod }
  const { name, deletionTimestamp } = pod.metadata
  if (deletionTimestamp || machinery.isStopping(pod))
    return waiting({ type: 'stopping', pod: name }, 'controller')
  const open = machinery.openPorts(pod)
  const starts = (pod.status.containerStatuses ?? []).map(({ state }) =>
    context.timeOf(state?.running?.startedAt),
  )
  const isDeclared = pod.spec.containers.some(({ ports }) =>
    ports?.some((one) => one.containerPort === targetPort),
  )
  const hasSlowerServer = isDeclared && pod.spec.containers.length > 1
  const hidden = hiddenListener(context, pod, targetPort)
  const timeLimit = (hidden || open.length > 0) && !hasSlowerServer ? answerTime : silenceTime
  if (
    context.now <
    Math.max(...starts, context.machine(backend.machine)?.since ?? 0) + statedDelay(pod) + timeLimit
  ) {
    return waiting({ type: 'notListeningYet', pod: name, port: targetPort }, 'start')
  }
  if (hidden) {
    const { source, ...words } = hidden
    return stuck({ type: 'neverListens', pod: name, port: targetPort, ...words }, source)
  }
  const same = open.find((one) => one.port === targetPort)
  const at = ['spec', 'ports', service.spec.ports?.indexOf(port) ?? 0]
  const origin = { pod: keyOf(pod), ...(isGuessed(machinery, pod) && { isGuess: true as const }) }
  if (same?.isLoopbackOnly) {
    const source = context.podSource(pod, ['spec', 'containers'])
    return { ...stuck({ type: 'onlyLoopback', pod: name, port: targetPort }, source), ...origin }
  }
  const portField = same ? ['protocol'] : hasDefaultTargetPort(service) ? [] : ['targetPort']
  const field = isStranger ? ['spec', 'selector'] : [...at, ...portField]
  const others = [
    ...new Set(open.map((one) => (same ? `${one.port}/${one.protocol}` : String(one.port)))),
  ]
  const cause: Cause = {
    type: 'notListening',
    pod: name,
    port: same ? `${targetPort}/${port.protocol}` : String(targetPort),
    others,
  }
  const named = !isStranger && !same && namedPortSource(context, pod, port.targetPort)
  return { ...stuck(cause, named || fieldSource(service, field)), ...origin }
}
