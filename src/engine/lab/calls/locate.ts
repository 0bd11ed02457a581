// Decides where a call leads: to a Service's port, to a mistake, or to something that isn't simulated.
import type { Service, ServicePort } from '../../api/generated/core-v1'
import { serviceSelects } from '../../api/networking/service-selector'
import type { CallEntry } from './annotation'
import type { Caller, CallTarget, ServiceCall } from './call'
import { isTelemetry, wordsOf } from './keys'
import { namespaceOf, type ServiceIndex, type ServiceName } from './service-index'

export interface Scope {
  readonly caller: Caller
  readonly index: ServiceIndex
}

export interface CallDestination extends Pick<CallEntry, 'host' | 'port'> {
  /** Whether a missing Service is a mistake even without a near match. */
  readonly mustExist: boolean
  /** The port to prefer among the Service's, if `port` is undefined. */
  readonly likelyPort?: number | undefined
}

const notSimulated: CallTarget = { type: 'not simulated' }

/** Identifies a call's target: a Service as `namespace/name`, or else the host. */
export const targetKey = ({ target, host }: ServiceCall): string =>
  target.type === 'not simulated' ? host : `${target.namespace}/${target.name}`

export const isMetricsPort = ({ name = '' }: ServicePort): boolean => isTelemetry(wordsOf(name))

/** Returns the container's name and the pod's label values, which hint at what the program does. */
export const namesOf = ({ container, metadata }: Caller): string =>
  [container.name, ...Object.values(metadata.labels ?? {})].join()

export const selects = (service: Service, { namespace, metadata }: Caller): boolean =>
  serviceSelects(service, { namespace, labels: metadata.labels })

export function locate(
  scope: Scope,
  destination: CallDestination,
): Pick<ServiceCall, 'target' | 'port'> {
  const { host, port, mustExist, likelyPort } = destination
  const resolve = (name: string) => scope.index.resolve(name, scope.caller.namespace)
  const named = resolve(host)
  const { hostAliases = [], dnsConfig, hostname } = scope.caller.spec
  // The pod's /etc/hosts also has its own name, and its search domains may complete any name.
  const isAlias = hostAliases.some((one) => one.hostnames?.includes(host))
  const mayResolve = !named?.service && (host === hostname || Boolean(dnsConfig?.searches?.length))
  if (!named || isAlias || mayResolve) return { target: notSimulated, port }
  const { service, ...name } = named
  if (!service) return { target: missingTarget(scope, named, mustExist), port }
  const { selector, clusterIP, ports = [], externalName } = service.spec ?? {}
  const alias = externalName ? resolve(externalName)?.service : undefined
  if (externalName && alias && !alias.spec?.externalName) {
    return locate(scope, { ...destination, host: externalName })
  }
  // A Service without a selector leads out of the cluster, and UDP has no response.
  const isUdp = ports.length > 0 && ports.every(({ protocol }) => protocol === 'UDP')
  if (!selector || externalName || isUdp) return { target: notSimulated, port }
  // A headless Service translates no ports, so a client uses those of the pods.
  const isHeadless = clusterIP === 'None'
  const open = ports
    .toSorted((a, b) => Number(isMetricsPort(a)) - Number(isMetricsPort(b)))
    .map((one) => (isHeadless && typeof one.targetPort === 'number' ? one.targetPort : one.port))
  const chosen = port ?? open.find((each) => each === likelyPort) ?? open[0] ?? likelyPort
  if (chosen === undefined) return { target: notSimulated, port }
  const type = isHeadless || open.includes(chosen) ? 'service' : 'wrong port'
  return { target: { type, ...name }, port: chosen }
}

function missingTarget(
  { caller, index }: Scope,
  named: ServiceName,
  mustExist: boolean,
): CallTarget {
  const missing = { type: 'missing', namespace: named.namespace, name: named.name } as const
  const near = index.nearMatch(named)
  if (!near || selects(near, caller)) return mustExist ? missing : notSimulated
  const suffix = namespaceOf(near) === caller.namespace ? '' : `.${namespaceOf(near)}`
  return { ...missing, nearMatch: near.metadata.name + suffix }
}
