import type { Node, PodSpec, Secret, Taint } from '../../api/generated/core-v1'
import type { KubeObject } from '../../api/object'
import { type Fields, omitUndefined } from '../../std/plain-object'
import { nonEmpty, without } from './fields'

const serverFields = new Set([
  'uid',
  'resourceVersion',
  'generation',
  'creationTimestamp',
  'managedFields',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
  'ownerReferences',
])
/** Annotations that controllers and admission plugins write. */
const systemAnnotations = new Set([
  'deployment.kubernetes.io/revision',
  'deprecated.daemonset.template.generation',
  'kubernetes.io/limit-ranger',
  'kubernetes.io/service-account.uid',
])
/**
 * Matches the labels that the API server generates for a Job and its pods, which are valid in one
 * cluster only.
 */
const jobLabel = /^(batch\.kubernetes\.io\/)?(controller-uid|job-name)$/
/** Labels that the API server copies from a Node to the pods that are bound to it. */
const topologyLabel = /^topology\.kubernetes\.io\/(zone|region)$/
const accountVolume = /^kube-api-access-/

/**
 * Converts a live object to a manifest that can be applied to another cluster, by removing its
 * status and the fields that this cluster generated.
 */
export function manifestOf(object: KubeObject): KubeObject {
  const { apiVersion, kind, metadata, status: _, ...rest } = object as KubeObject & Fields
  const annotations = without(metadata.annotations, (name) => systemAnnotations.has(name))
  const labels = without(metadata.labels, (name) => isSystemLabel(kind, name))
  const kept = without(metadata, (field) => serverFields.has(field))
  const manifest = {
    apiVersion,
    kind,
    metadata: omitUndefined({ ...kept, labels, annotations }),
    ...rest,
  }
  // A CRD, whose group always has a dot, can reuse the name of a built-in kind.
  if (apiVersion?.includes('.')) return manifest as unknown as KubeObject
  const isToken = (object as Secret).type === 'kubernetes.io/service-account-token'
  return omitUndefined({
    ...manifest,
    spec: rest.spec && omitUndefined(specOf(kind ?? '', rest.spec as Fields)),
    data: isToken ? undefined : rest.data,
  }) as unknown as KubeObject
}

/**
 * Whether a taint is maintained by a controller, and so is effectively part of the Node's status.
 */
export function isSystemTaint({ key }: Taint): boolean {
  if (key === 'node.kubernetes.io/out-of-service') return false
  return /^node\.(cloudprovider\.)?kubernetes\.io\/|ClusterAutoscaler$/.test(key)
}

function isSystemLabel(kind: string | undefined, name: string): boolean {
  return (kind === 'Job' && jobLabel.test(name)) || (kind === 'Pod' && topologyLabel.test(name))
}

function specOf(kind: string, spec: Fields): Fields {
  switch (kind) {
    case 'Pod':
      return podSpecOf(spec as unknown as PodSpec)
    case 'Node':
      return {
        ...spec,
        taints: nonEmpty((spec as Node['spec']).taints?.filter((taint) => !isSystemTaint(taint))),
      }
    case 'Service': {
      const { clusterIP, clusterIPs, healthCheckNodePort: _, ...rest } = spec
      return clusterIP === 'None' ? { ...rest, clusterIP, clusterIPs } : rest
    }
    case 'Job': {
      if (spec.manualSelector === true) return spec
      const { selector: _, template, ...rest } = spec as Fields & { template: KubeObject }
      const labels = without(template.metadata?.labels, (name) => jobLabel.test(name))
      const metadata = omitUndefined({ ...template.metadata, labels })
      return { ...rest, template: { ...template, metadata } }
    }
    case 'Namespace':
      return {}
    default:
      return spec
  }
}

/**
 * Returns a pod spec without its ephemeral containers and without the service account volume that
 * admission adds.
 */
function podSpecOf({ ephemeralContainers: _, ...spec }: PodSpec): Fields {
  const isUserVolume = ({ name }: { readonly name: string }) => !accountVolume.test(name)
  const withoutAccountMount = (container: PodSpec['containers'][number]) =>
    omitUndefined({
      ...container,
      volumeMounts: nonEmpty(container.volumeMounts?.filter(isUserVolume)),
    })
  return {
    ...spec,
    containers: spec.containers.map(withoutAccountMount),
    initContainers: spec.initContainers?.map(withoutAccountMount),
    volumes: nonEmpty(spec.volumes?.filter(isUserVolume)),
  }
}
