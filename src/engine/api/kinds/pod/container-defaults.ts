import type {
  Container,
  ContainerPort,
  EnvVar,
  HTTPGetAction,
  Lifecycle,
  LifecycleHandler,
  ObjectFieldSelector,
  Probe,
  ResourceRequirements,
} from '../../generated/core-v1'
import { compareQuantity, formatQuantity, mustQuantity } from '../../machinery/quantity'
import { fillEmpty, mapField, mapItems, put } from '../copy-on-write'
import { defaultPullPolicy } from './image'

type ResourceList = Readonly<Record<string, string | number>>

const CONTAINER_DEFAULTS: Partial<Container> = {
  terminationMessagePath: '/dev/termination-log',
  terminationMessagePolicy: 'File',
}
const PORT_DEFAULTS: Partial<ContainerPort> = { protocol: 'TCP' }
const HTTP_GET_DEFAULTS: Partial<HTTPGetAction> = { path: '/', scheme: 'HTTP' }
const FIELD_REF_DEFAULTS: Partial<ObjectFieldSelector> = { apiVersion: 'v1' }

/**
 * Applies the defaults of a container in a pod or a template (`SetDefaults_Container` and the
 * defaults of its nested types).
 */
export function containerDefaults(container: Container): Container {
  let next = fillEmpty(container, CONTAINER_DEFAULTS)
  if (!next.imagePullPolicy) {
    next = { ...next, imagePullPolicy: defaultPullPolicy(next.image ?? '') }
  }
  if (next.ports) next = mapField(next, 'ports', portsDefaults)
  if (next.env) next = mapField(next, 'env', envDefaults)
  if (next.resources) next = mapField(next, 'resources', resourcesDefaults)
  if (next.livenessProbe) next = mapField(next, 'livenessProbe', probeDefaults)
  if (next.readinessProbe) next = mapField(next, 'readinessProbe', probeDefaults)
  if (next.startupProbe) next = mapField(next, 'startupProbe', probeDefaults)
  if (next.lifecycle) next = mapField(next, 'lifecycle', lifecycleDefaults)
  return next
}

/** Defaults each missing request of a container to its limit. Applies to pods, not to templates. */
export function requestsFromLimits(container: Container): Container {
  const { limits, requests } = container.resources ?? {}
  if (!limits || Object.keys(limits).every((name) => requests && Object.hasOwn(requests, name))) {
    return container
  }
  return {
    ...container,
    resources: { ...container.resources, requests: { ...limits, ...requests } },
  }
}

/** Defaults each `hostPort` to its `containerPort`, for a container in a host network pod. */
export function hostNetworkPortDefaults(container: Container): Container {
  return mapField(container, 'ports', (ports) =>
    mapItems(ports, (port) => (port.hostPort ? port : { ...port, hostPort: port.containerPort })),
  )
}

/** Defaults the `apiVersion` of a downward API `fieldRef` to `v1`. */
export function fieldRefDefaults<T extends { readonly fieldRef?: ObjectFieldSelector }>(
  item: T,
): T {
  if (!item.fieldRef || item.fieldRef.apiVersion) return item
  return { ...item, fieldRef: fillEmpty(item.fieldRef, FIELD_REF_DEFAULTS) }
}

/** Rounds each quantity up to a whole number of millis (`SetDefaults_ResourceList`). */
export function resourceListDefaults(list: ResourceList): ResourceList {
  let out: Record<string, string | number> | undefined
  for (const name of Object.keys(list)) {
    const value = list[name]!
    if (!/[nu.]|e-/i.test(String(value))) continue
    const quantity = mustQuantity(value)
    if (quantity.exponent10 >= -3) continue
    const divisor = 10n ** BigInt(-3 - quantity.exponent10)
    const truncated = quantity.mantissa / divisor
    const mantissa = truncated * divisor < quantity.mantissa ? truncated + 1n : truncated
    const rounded = { mantissa, exponent10: -3, format: quantity.format }
    if (compareQuantity(rounded, quantity) === 0) continue
    out ??= { ...list }
    out[name] = formatQuantity(rounded)
  }
  return out ?? list
}

/** Rounds the limits and requests of a container or pod up to whole millis. */
export function resourcesDefaults(resources: ResourceRequirements): ResourceRequirements {
  let next = resources
  if (next.limits) next = mapField(next, 'limits', resourceListDefaults)
  if (next.requests) next = mapField(next, 'requests', resourceListDefaults)
  return next
}

function portsDefaults(ports: readonly ContainerPort[]): readonly ContainerPort[] {
  return mapItems(ports, (port) => fillEmpty(port, PORT_DEFAULTS))
}

function envDefaults(env: readonly EnvVar[]): readonly EnvVar[] {
  return mapItems(env, envVarDefaults)
}

function envVarDefaults(variable: EnvVar): EnvVar {
  const from = variable.valueFrom
  if (!from) return variable
  let next = fieldRefDefaults(from)
  if (next.fileKeyRef && next.fileKeyRef.optional === undefined) {
    next = { ...next, fileKeyRef: { ...next.fileKeyRef, optional: false } }
  }
  return put(variable, 'valueFrom', next)
}

function probeDefaults(probe: Probe): Probe {
  let next = probe
  if (!next.timeoutSeconds) next = put(next, 'timeoutSeconds', 1)
  if (!next.periodSeconds) next = put(next, 'periodSeconds', 10)
  if (!next.successThreshold) next = put(next, 'successThreshold', 1)
  if (!next.failureThreshold) next = put(next, 'failureThreshold', 3)
  if (next.httpGet) next = mapField(next, 'httpGet', httpGetDefaults)
  if (next.grpc && next.grpc.service === undefined) {
    next = { ...next, grpc: { ...next.grpc, service: '' } }
  }
  return next
}

function httpGetDefaults(action: HTTPGetAction): HTTPGetAction {
  return fillEmpty(action, HTTP_GET_DEFAULTS)
}

function lifecycleDefaults(lifecycle: Lifecycle): Lifecycle {
  let next = mapField(lifecycle, 'postStart', handlerDefaults)
  next = mapField(next, 'preStop', handlerDefaults)
  return next
}

function handlerDefaults(handler: LifecycleHandler): LifecycleHandler {
  return handler.httpGet ? mapField(handler, 'httpGet', httpGetDefaults) : handler
}
