// Why the calls fail that a simulated server has made for its requests and probes.

import type { Service } from '../../../api/generated/core-v1'
import { resolveServiceHost, serviceSuffix } from '../../../api/machinery/service-host'
import type { ServerCall } from '../../../lab/calls/call'
import type { Source, Verdict } from '../../../lab/diagnosis/diagnosis'
import { seconds } from '../../../sim/time'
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
import { readySince } from './ready-since'

/** A server in the same pod listens this long after its start. */
const neighborStartTime = seconds(90)

/** Undefined unless the latest call to an address failed for a reason that still holds. */
export function serverCallVerdict(
  context: DiagnosisContext,
  container: PodContainer,
): Verdict | undefined {
  const { pod, spec, status } = container
  const calls = context.machinery?.serverCalls(pod, spec.name) ?? []
  // An earlier run may have had other settings. Its calls count only if a probe may have ended it.
  const isKillable = spec.livenessProbe || spec.startupProbe
  const since = context.timeOf(isKillable ? undefined : status?.state?.running?.startedAt)
  return worst(calls.map((call) => call.at >= since && callVerdict(context, container, call)))
}

function callVerdict(
  context: DiagnosisContext,
  container: PodContainer,
  call: ServerCall,
): Verdict | undefined {
  const { objects, machinery } = context
  const { pod, path } = container
  const { host, port, error, refusal } = call
  if (call.hasSucceeded) return undefined
  const unexpanded = unexpandedVerdict(context, container, `${host} ${refusal ?? ''}`)
  if (unexpanded) return unexpanded
  const meanings = resolveServiceHost(host, pod.metadata.namespace ?? '')
  const service =
    meanings
      .map(({ namespace, name }) => objects.get<Service>('Service', `${namespace}/${name}`))
      .find(Boolean) ?? objects.list<Service>('Service').find(({ spec }) => spec.clusterIP === host)
  // A database that has started since may have other accounts.
  if (refusal && service && readySince(context, service) > call.at) return undefined
  if (refusal)
    return loginVerdict(context, container, { ...call, host: service?.metadata.name ?? host })
  const isLocal = host === 'localhost' || host === '127.0.0.1'
  const words = isLocal ? [`${port}`, host] : [service?.metadata.name ?? host]
  // An address that no setting names came with the request, unless it is a database's default.
  const mention = mentionOf(context, container, words)
  const source = mention ?? (call.isDatabase ? context.podSource(pod, [...path, 'env']) : undefined)
  if (!source) return undefined
  if (isLocal) {
    const others = machinery?.openPorts(pod).map((one) => `${one.port}`) ?? []
    const startedAt = Math.max(
      ...podContainers(pod).map(({ status }) => context.timeOf(status?.state?.running?.startedAt)),
    )
    const mayOpen =
      pod.spec.containers.length > 1 &&
      context.now < startedAt + statedDelay(pod) + neighborStartTime
    if (!error || mayOpen || others.includes(`${port}`)) return undefined
    return stuck({ type: 'notListening', pod: pod.metadata.name, port: `${port}`, others }, source)
  }
  if (!service) {
    // A host on the internet may exist, although the simulator doesn't resolve it.
    const isInternal =
      serviceSuffix.test(host) || objects.get('Namespace', meanings[0]?.namespace ?? '')
    if (error !== 'name' || !isInternal) return undefined
    if (mention) return stuck(missingObject(context, 'Service', host), source)
    return stuck({ type: 'noDatabase', container: container.spec.name, host }, source)
  }
  const { clusterIP = 'None', ports = [] } = service.spec
  if (clusterIP === 'None' || ports.some((one) => one.port === port)) return undefined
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

/** A server doesn't reveal whether the user or the password is wrong, so the source is the likelier. */
function loginVerdict(
  context: DiagnosisContext,
  container: PodContainer,
  { host, refusal = '' }: ServerCall,
): Verdict {
  const { pod, spec, path } = container
  const variables = variablesIn(context, container)
  const [, noun, name] = /(user|database) '([^']*)'/.exec(refusal) ?? []
  const key = noun === 'user' ? /USER/i : /NAME|DATABASE/i
  const named = variables.find((one) => one.value === name && key.test(one.key))
  const password = variables.find((one) => /PASS/i.test(one.key))
  const isNameWrong = noun === 'database' || name?.endsWith('\n') || (!named && name !== 'root')
  const variable = isNameWrong ? named : password
  // A password may have a dollar sign by chance, so only a whole reference counts.
  const [reference] = /(?<==)\$[({]?\w+[)}]?$/.exec(variable?.line ?? '') ?? []
  const unexpanded = unexpandedVerdict(context, container, reference)
  if (unexpanded) return unexpanded
  const source = variable
    ? variableSource(context, container, variable)
    : context.podSource(pod, [...path, 'env'])
  const message = refusal.replace(/^\d+ \(\w+\): |@'.*/g, '')
  const withNewline = variable?.value.endsWith('\n') ? variable.key : undefined
  return stuck({ type: 'loginRefused', container: spec.name, host, message, withNewline }, source)
}
