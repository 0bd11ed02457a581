import type { Container, Pod, PodSpec, PodTemplateSpec } from '../../generated/core-v1'
import { formatQuantity } from '../../machinery/quantity'
import { containerRequests } from '../../workloads/pod-resources'
import { isPodLevelResource } from '../../workloads/pod-total'
import { fillEmpty, mapField, mapItems, put } from '../copy-on-write'
import {
  containerDefaults,
  hostNetworkPortDefaults,
  requestsFromLimits,
  resourceListDefaults,
  resourcesDefaults,
} from './container-defaults'
import { volumeDefaults } from './volume-defaults'

const SPEC_DEFAULTS: Partial<PodSpec> = {
  dnsPolicy: 'ClusterFirst',
  restartPolicy: 'Always',
  terminationGracePeriodSeconds: 30,
  schedulerName: 'default-scheduler',
}
const EMPTY_SECURITY_CONTEXT = Object.freeze({})

const INIT_CONTAINER_ANNOTATIONS = [
  'pod.beta.kubernetes.io/init-containers',
  'pod.alpha.kubernetes.io/init-containers',
  'pod.beta.kubernetes.io/init-container-statuses',
  'pod.alpha.kubernetes.io/init-container-statuses',
]

/**
 * Applies the pod spec defaults and those that pods get but templates don't (`SetDefaults_Pod`).
 */
export function podDefaults(pod: Pod, old?: Pod): Pod {
  if (old && pod.spec === old.spec) return podMetadataDefaults(pod)
  const input = pod.spec ?? ({} as PodSpec)
  let spec = input
  if (spec.containers)
    spec = mapField(spec, 'containers', (list) => mapItems(list, requestsFromLimits))
  if (spec.initContainers) {
    spec = mapField(spec, 'initContainers', (list) => mapItems(list, requestsFromLimits))
  }
  if (spec.resources) spec = podLevelRequestDefaults(spec)
  if (spec.enableServiceLinks === undefined) spec = { ...spec, enableServiceLinks: true }
  if (spec.hostNetwork) {
    spec = mapField(spec, 'containers', (list) => mapItems(list, hostNetworkPortDefaults))
    spec = mapField(spec, 'initContainers', (list) => mapItems(list, hostNetworkPortDefaults))
  }
  spec = podSpecDefaults(spec)
  return podMetadataDefaults(spec === pod.spec ? pod : { ...pod, spec })
}

/** Drops the obsolete alpha and beta init container annotations from a pod's metadata. */
export function podMetadataDefaults(pod: Pod): Pod {
  return mapField(pod, 'metadata', withoutInitContainerAnnotations)
}

/** Applies the defaults of a workload's pod template. */
export function podTemplateDefaults(template: PodTemplateSpec): PodTemplateSpec {
  const spec = podSpecDefaults(template.spec ?? ({} as PodSpec))
  const next = spec === template.spec ? template : { ...template, spec }
  return mapField(next, 'metadata', withoutInitContainerAnnotations)
}

/** Applies the spec defaults that pods and templates share (`SetDefaults_PodSpec`). */
function podSpecDefaults(input: PodSpec): PodSpec {
  let spec = fillEmpty(input, SPEC_DEFAULTS)
  if (spec.securityContext === undefined) {
    spec = put(spec, 'securityContext', EMPTY_SECURITY_CONTEXT)
  }
  if (spec.serviceAccountName) spec = put(spec, 'serviceAccount', spec.serviceAccountName)
  else if (spec.serviceAccount) spec = put(spec, 'serviceAccountName', spec.serviceAccount)
  if (spec.volumes) spec = mapField(spec, 'volumes', (list) => mapItems(list, volumeDefaults))
  if (spec.containers)
    spec = mapField(spec, 'containers', (list) => mapItems(list, containerDefaults))
  if (spec.initContainers) {
    spec = mapField(spec, 'initContainers', (list) => mapItems(list, containerDefaults))
  }
  if (spec.ephemeralContainers) {
    spec = mapField(spec, 'ephemeralContainers', (list) =>
      mapItems(list, (container) => containerDefaults(container as Container)),
    )
  }
  if (spec.overhead) spec = mapField(spec, 'overhead', resourceListDefaults)
  if (spec.resources) spec = mapField(spec, 'resources', resourcesDefaults)
  return spec
}

function withoutInitContainerAnnotations<
  M extends { readonly annotations?: Readonly<Record<string, string>> },
>(metadata: M): M {
  const annotations = metadata.annotations
  if (!annotations || !INIT_CONTAINER_ANNOTATIONS.some((key) => Object.hasOwn(annotations, key))) {
    return metadata
  }
  const rest = Object.entries(annotations).filter(
    ([key]) => !INIT_CONTAINER_ANNOTATIONS.includes(key),
  )
  return { ...metadata, annotations: Object.fromEntries(rest) }
}

/**
 * Defaults the missing pod-level requests of a pod that has pod-level limits: to the containers'
 * total, or else to the limit (KEP-2837, upstream's `defaultPodRequests`).
 */
function podLevelRequestDefaults(spec: PodSpec): PodSpec {
  const { limits, requests } = spec.resources!
  if (!limits || Object.keys(limits).length === 0) return spec
  const out: Record<string, string | number> = { ...requests }
  for (const [name, sum] of containerRequests(spec)) {
    if (!Object.hasOwn(out, name) && (name === 'cpu' || name === 'memory'))
      out[name] = formatQuantity(sum)
  }
  for (const name of Object.keys(limits)) {
    if (!Object.hasOwn(out, name) && isPodLevelResource(name)) out[name] = limits[name]!
  }
  if (Object.keys(out).length === Object.keys(requests ?? {}).length) return spec
  return { ...spec, resources: { ...spec.resources, requests: out } }
}
