// The Services that a container is known to call, and whether those calls can work.

import type { Container, Service } from '../../../api/generated/core-v1'

import { callsAnnotation } from '../../../lab/calls/annotation'
import type { CallSource, ServiceCall } from '../../../lab/calls/call'
import { findCalls } from '../../../lab/calls/find-calls'
import { mayCreate } from '../../../lab/calls/operators'
import { isStandIn } from '../../../lab/calls/stand-in-images'
import type { Source, Verdict } from '../../../lab/diagnosis/diagnosis'
import type { Micros } from '../../../sim/time'
import { missingObject } from '../broken-references'
import {
  commandFields,
  commandLineOf,
  mountedFiles,
  type PodContainer,
} from '../containers/containers'
import { callerOf, variableSource } from '../containers/variables'
import type { DiagnosisContext } from '../context'
import type { IndexedObjects } from '../object-store'
import { inherit, stuck, worst } from '../verdict'
import { dnsService } from './dns-service'
import { serverCallVerdict } from './failed-calls'
import { runningCallVerdict } from './own-calls'
import { readySince } from './ready-since'

/**
 * Caches the calls of each container spec, with the lists of objects that were searched. It is keyed weakly. A search
 * takes about a millisecond, and its inputs rarely change.
 */
const callsCache = new WeakMap<
  Container,
  { lists: readonly unknown[]; calls: readonly ServiceCall[] }
>()

/** Matches the commands with which scripts wait for a host, and captures its name. */
const hostCheck =
  /\b(?:nslookup|getent hosts|nc(?: -\w+(?: \d+)?)*|pg_isready -h|ping(?: -c ?\d+)?) ([a-z][a-z\d-]*)(\.\S*)?/g
/** Matches an `nslookup` whose exit code a script depends on, and captures a name without the cluster's domain. */
const shortLookup =
  /\bnslookup ([a-z][a-z\d-]*)(?:\.([a-z][a-z\d-]*)(?:\.svc)?)?(?: *[\d&]?> ?[^\s;]+)* *(?:[;\n]\s*do\b|&&|\|\| exit|$)/g
/** Matches the images whose `nslookup` is that of BusyBox 1.29 or later. */
const newBusybox = /(^|\/)(busybox(?!:1\.(1\d|2[0-8])\b)|alpine(?!:3\.(\d|10)\b))(:|$)/

/** Returns the calls without which a container doesn't work. */
export function requiredCalls(
  { objects }: DiagnosisContext,
  container: PodContainer,
): readonly ServiceCall[] {
  const { spec } = container
  const services = objects.list<Service>('Service')
  const lists = [services, objects.list('ConfigMap'), objects.list('Secret')]
  const cached = callsCache.get(spec)
  if (cached?.lists.every((list, index) => list === lists[index])) return cached.calls
  const found = findCalls(callerOf(objects, container), services).filter(
    ({ isOptional, target }) => !isOptional && target.type !== 'not simulated',
  )
  const isNew = (call: ServiceCall) => !found.some(({ host }) => host.split('.')[0] === call.host)
  const calls = [
    ...found,
    ...[...checkedHosts(objects, container), ...namedServices(objects, container)].filter(isNew),
  ]
  callsCache.set(spec, { lists, calls })
  return calls
}

function callTo(
  objects: IndexedObjects,
  { namespace, name }: { namespace: string; name: string },
  source: Pick<Extract<CallSource, { path: unknown }>, 'path' | 'from'>,
): ServiceCall {
  const type = objects.get('Service', `${namespace}/${name}`) ? 'service' : 'missing'
  const target = { type, namespace, name } as const
  return {
    host: name,
    port: undefined,
    isOptional: false,
    target,
    source: { type: 'file', name: '', line: undefined, ...source },
  }
}

/** Returns the Services that a container's script waits for. */
function checkedHosts(
  objects: IndexedObjects,
  { pod, spec }: PodContainer,
): readonly ServiceCall[] {
  const { namespace = 'default' } = pod.metadata
  return [...commandLineOf(spec).matchAll(hostCheck)].flatMap(([, name = '', rest]) => {
    const isLocal = !rest || rest.startsWith('.$') || rest.startsWith(`.${namespace}`)
    const path = [spec.args ? 'args' : 'command']
    return isLocal && name !== 'localhost' ? callTo(objects, { namespace, name }, { path }) : []
  })
}

/** Returns the existing Services that a container's mounted ConfigMaps name in full. Empty for a stand-in. */
function namedServices(objects: IndexedObjects, container: PodContainer): readonly ServiceCall[] {
  return (isStandIn(container.spec) ? [] : mountedFiles(objects, container))
    .flatMap(({ map, key, text }) =>
      Array.from(
        text.matchAll(/\b([a-z][a-z\d-]*)\.([a-z][a-z\d-]*)\.svc\b/g),
        ([, name = '', namespace = '']) =>
          callTo(
            objects,
            { namespace, name },
            { path: [], from: { kind: 'ConfigMap', name: map.metadata.name, key } },
          ),
      ),
    )
    .filter(({ target }) => target.type === 'service')
}

/** Undefined if the call's Service doesn't exist. */
export function serviceOf(
  { objects }: DiagnosisContext,
  { target }: ServiceCall,
): Service | undefined {
  return 'name' in target ? objects.get('Service', `${target.namespace}/${target.name}`) : undefined
}

function callSource(
  context: DiagnosisContext,
  container: PodContainer,
  { source }: ServiceCall,
): Source {
  const { pod, path } = container
  if (source.type === 'annotation') {
    return context.podSource(pod, ['metadata', 'annotations', callsAnnotation])
  }
  if (source.type === 'demo') return context.podSource(pod, [...path, 'image'])
  return variableSource(context, container, source)
}

/** Finds a call to a Service or a port that doesn't exist. Undefined if there is none. */
export function brokenCallVerdict(
  context: DiagnosisContext,
  container: PodContainer,
): Verdict | undefined {
  if (!context.isListed('Service', container.pod.metadata.namespace)) return undefined
  const call = requiredCalls(context, container).find(({ target }) => target.type !== 'service')
  if (!call || !('name' in call.target)) return undefined
  const service = serviceOf(context, call)
  const source = callSource(context, container, call)
  const { target } = call
  const isOperated = !service && context.customObjects().some((one) => mayCreate(one, target))
  // An operator may be meant to create this Service, so the setting that names it isn't blamed.
  if (isOperated)
    return stuck({ type: 'notOperated', name: target.name }, context.podSource(container.pod))
  if (!service) return stuck(missingObject(context, 'Service', target.name), source)
  const others = (service.spec.ports ?? []).map(({ port }) => String(port))
  const owner = `Service ${target.name}`
  return stuck(
    { type: 'missingPart', owner, noun: 'port', value: String(call.port), others },
    source,
  )
}

/** False if a command only looks up a Service's name, which resolves without endpoints. */
function needsPods({ spec }: PodContainer, { metadata, spec: { clusterIP } }: Service): boolean {
  const uses = commandLineOf(spec)
    .split(/[;&|\n]/)
    .filter((part) => part.split(/[^\w-]+/).includes(metadata.name) && !/\becho\b/.test(part))
  return clusterIP === 'None' || !uses[0] || uses.some((part) => !/nslookup|getent/.test(part))
}

/** Undefined unless a script depends on BusyBox's `nslookup` of an existing Service's short name. */
function shortLookupVerdict(context: DiagnosisContext, container: PodContainer) {
  const { pod, spec } = container
  const line = commandLineOf(spec)
  if (!newBusybox.test(spec.image ?? '') || /apk add.*bind/.test(line)) return undefined
  const source = context.podSource(pod, ...commandFields(container))
  for (const [, name = '', namespace = `${pod.metadata.namespace}`] of line.matchAll(shortLookup)) {
    if (context.objects.get('Service', `${namespace}/${name}`))
      return stuck({ type: 'shortLookup', name, namespace }, source)
  }
  return undefined
}

/** Returns why something that a failing container calls doesn't work. Undefined if all of it does. */
export function dependencyVerdict(
  context: DiagnosisContext,
  container: PodContainer,
): Verdict | undefined {
  const services = requiredCalls(context, container).flatMap(
    (call) => serviceOf(context, call) ?? [],
  )
  const dns = services.length > 0 ? dnsService(context) : undefined
  const found = worst(
    [
      serverCallVerdict(context, container),
      brokenCallVerdict(context, container),
      ...services.filter((one) => needsPods(container, one)).map((one) => context.inheritFrom(one)),
      dns && inherit(context.verdictOf(dns), 'dns'),
      shortLookupVerdict(context, container),
    ].map((verdict) => !verdict?.isPartial && verdict),
  )
  // An init container that waits in a loop holds up its pod for as long as its call fails.
  const isWaiting =
    container.isInit &&
    container.status?.state?.running &&
    /\b(until|while)\b/.test(commandLineOf(container.spec))
  const own = isWaiting && !found ? runningCallVerdict(context, container) : undefined
  return own ? { ...own, state: 'stuck' } : found
}

/** Returns the latest `readySince` of the Services that a container calls and of DNS. -Infinity if it calls none. */
export function dependenciesReadyAt(context: DiagnosisContext, container: PodContainer): Micros {
  const called = requiredCalls(context, container).flatMap((call) => serviceOf(context, call) ?? [])
  const dns = called.length > 0 ? dnsService(context) : undefined
  return Math.max(...[...called, ...(dns ? [dns] : [])].map((one) => readySince(context, one)))
}
