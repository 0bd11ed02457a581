// Why the calls fail that a simulated server has made for its requests and probes.

import type { Pod, Service } from '../../../api/generated/core-v1'
import { resolveServiceHost, serviceSuffix } from '../../../api/networking/service-host'
import type { FailedCall } from '../../../lab/calls/call'
import type { Source, Verdict } from '../../../lab/diagnosis/diagnosis'
import { seconds } from '../../../sim/time'
import { editDistance } from '../../../std/closest-word'
import { missingObject } from '../broken-references'
import {
  commandFields,
  commandLineOf,
  mountedFiles,
  type PodContainer,
  podContainers,
  statedDelay,
} from '../containers/containers'
import { unexpandedVerdict } from '../containers/unexpanded'
import { variableSource, variablesIn } from '../containers/variables'
import type { DiagnosisContext } from '../context'
import { fieldSource, stuck, worst } from '../verdict'
import { backendsOf } from './endpoints'
import { loginVerdict } from './logins'
import { readySince } from './ready-since'

/** A server in the caller's own pod gets this long after its start to open its port. */
const neighborStartTime = seconds(90)

/** Undefined unless the latest call to an address failed for a reason that still holds. */
export function serverCallVerdict(
  context: DiagnosisContext,
  container: PodContainer,
): Verdict | undefined {
  const { pod, spec, status } = container
  const calls = context.machinery?.failedCalls(pod, spec.name) ?? []
  // An earlier run may have had other settings. Its calls count only if a probe may have ended it.
  const isKillable = spec.livenessProbe || spec.startupProbe
  const since = context.timeOf(isKillable ? undefined : status?.state?.running?.startedAt)
  return worst(
    calls.map(
      (call) => call.isForRequest && call.at >= since && callVerdict(context, container, call),
    ),
  )
}

/** Returns the Service that a host names, or whose address it is. Undefined if there is none. */
export function serviceAt(
  { objects }: DiagnosisContext,
  pod: Pod,
  host: string,
): Service | undefined {
  return (
    resolveServiceHost(host, pod.metadata.namespace ?? '')
      .map(({ namespace, name }) => objects.get<Service>('Service', `${namespace}/${name}`))
      .find(Boolean) ?? objects.list<Service>('Service').find(({ spec }) => spec.clusterIP === host)
  )
}

/** Returns one of a Service's ready pods. Undefined if it has none. */
export function servingPod(context: DiagnosisContext, service: Service): Pod | undefined {
  return backendsOf(context, service, {
    port: undefined,
    slices: context.objects.slicesOf(service),
  })[0]?.pod
}

/** Undefined unless a call has a wrong name, port or login. */
export function callVerdict(
  context: DiagnosisContext,
  container: PodContainer,
  call: FailedCall,
): Verdict | undefined {
  const { objects, machinery } = context
  const { pod, path } = container
  const { host, port, error, refusal } = call
  const unexpanded = unexpandedVerdict(context, container, `${host} ${refusal ?? ''}`)
  if (unexpanded) return unexpanded
  const meanings = resolveServiceHost(host, pod.metadata.namespace ?? '')
  const service = serviceAt(context, pod, host)
  // A database that has started since may have other accounts.
  if (refusal && service && readySince(context, service) > call.at) return undefined
  if (refusal) {
    const server = service && servingPod(context, service)
    return loginVerdict(context, container, {
      host: service?.metadata.name ?? host,
      refusal,
      server,
    })
  }
  const isLocal = host === 'localhost' || host === '127.0.0.1'
  const words = isLocal ? [`${port}`, host] : [service?.metadata.name ?? host]
  // If no setting names the address, it came with the request, unless it is a database client's default.
  const mention = mentionOf(context, container, words)
  const fields = call.isDatabase ? [[...path, 'env']] : commandFields(container)
  const hasSource = call.isDatabase || !call.isForRequest
  const source = mention ?? (hasSource ? context.podSource(pod, ...fields) : undefined)
  if (!source) return undefined
  if (isLocal) {
    const others = machinery?.openPorts(pod).map((one) => `${one.port}`) ?? []
    const startedAt = Math.max(
      ...podContainers(pod).map(({ status }) => context.timeOf(status?.state?.running?.startedAt)),
    )
    // An image's entrypoint may poll the server that it has started.
    const mayOpen =
      (pod.spec.containers.length > 1 || (!call.isForRequest && !container.spec.command)) &&
      context.now < startedAt + statedDelay(pod) + neighborStartTime
    if (!error || mayOpen || others.includes(`${port}`)) return undefined
    return stuck({ type: 'notListening', pod: pod.metadata.name, port: `${port}`, others }, source)
  }
  if (!service) {
    const { namespace = '' } = meanings[0] ?? {}
    // In a host such as `shop.io`, a short second label may be a top-level domain, and not a misspelled namespace.
    const isNamespace = (name: string) =>
      editDistance(name, namespace) <= (namespace.length > 3 && !call.isForRequest ? 1 : 0)
    // A host on the internet may exist, although the simulator doesn't resolve it.
    const isInternal =
      serviceSuffix.test(host) ||
      objects.list('Namespace').some(({ metadata }) => isNamespace(metadata.name))
    if (error !== 'name' || !isInternal) return undefined
    if (mention || !call.isForRequest) return stuck(missingObject(context, 'Service', host), source)
    return stuck({ type: 'noDatabase', container: container.spec.name, host }, source)
  }
  const { clusterIP = 'None', ports = [] } = service.spec
  // A client of a headless Service connects to the pod's own port.
  const server =
    clusterIP === 'None' &&
    error === 'refused' &&
    !call.isForRequest &&
    servingPod(context, service)
  const open = server ? (machinery?.openPorts(server).map((one) => `${one.port}`) ?? []) : []
  if (server && open[0] && !open.includes(`${port}`))
    return stuck(
      { type: 'notListening', pod: server.metadata.name, port: `${port}`, others: open },
      source,
    )
  if (clusterIP === 'None' || !port || ports.some((one) => one.port === port)) return undefined
  const [owner, others] = [`Service ${service.metadata.name}`, ports.map((one) => `${one.port}`)]
  return stuck({ type: 'missingPart', owner, noun: 'port', value: `${port}`, others }, source)
}

/** Returns the variable, file or command that has one of the words. Undefined if none has. */
function mentionOf(
  context: DiagnosisContext,
  container: PodContainer,
  words: readonly string[],
): Source | undefined {
  const mentions = (text: string) =>
    text.split(/[^\w.-]+/).some((one) => words.some((word) => `${one}.`.startsWith(`${word}.`)))
  const variables = variablesIn(context, container).filter(({ value }) => mentions(value))
  const variable = variables.find(({ key }) => /HOST|URL|ADDR/i.test(key))
  if (variable) return variableSource(context, container, variable)
  const file = mountedFiles(context.objects, container).find(({ text }) => mentions(text))
  if (file) return fieldSource(file.map, ['data', file.key])
  if (mentions(commandLineOf(container.spec)))
    return context.podSource(container.pod, ...commandFields(container))
  return variables[0] && variableSource(context, container, variables[0])
}
