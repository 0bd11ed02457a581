import { lastAppliedAnnotationKey } from '../../api/apply/last-applied'
import type {
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  Service,
  Toleration,
} from '../../api/generated/core-v1'
import type { ClusterRole } from '../../api/generated/rbac-v1'
import type { KubeObject } from '../../api/object'
import { hasAnnotation, storageAnnotations } from '../../api/storage/claims'
import { type Fields, omitUndefined } from '../../std/plain-object'
import { nonEmpty, without } from './fields'
import { groupKindOf } from './group-kind'
import { manifestOf } from './manifest-of'

/** Annotations in which kubectl, Helm and controllers record their own state. */
const bookkeepingAnnotations: ReadonlySet<string> = new Set([
  lastAppliedAnnotationKey,
  ...Object.values(storageAnnotations).filter((key) => key !== storageAnnotations.betaClass),
  'autoscaling.alpha.kubernetes.io/conditions',
  'autoscaling.alpha.kubernetes.io/current-metrics',
  'batch.kubernetes.io/job-tracking',
  'cloud.google.com/neg-status',
  'control-plane.alpha.kubernetes.io/leader',
  'endpoints.kubernetes.io/last-change-trigger-time',
  'meta.helm.sh/release-name',
  'meta.helm.sh/release-namespace',
  'metallb.io/ip-allocated-from-pool',
  'volume.kubernetes.io/storage-resizer',
])

/** Matches the finalizers that admission, Kubernetes' controllers and CSI sidecars add. */
const systemFinalizer =
  /^(orphan$|foregroundDeletion$|external-attacher\/|([a-z0-9.-]+\.)?(kubernetes|k8s)\.io(\/|$))/

/**
 * Like `manifestOf`, but also removes what ties an object to its own cluster: bookkeeping
 * annotations, system finalizers, a pod's node and what admission added to it, a claim's binding,
 * and a Service's IP families. Defaults and node ports remain.
 */
export function portableManifest(object: KubeObject): KubeObject {
  const manifest = manifestOf(object)
  const { generateName: _, selfLink: __, ...metadata } = manifest.metadata
  const isNameLabel = (name: string) =>
    name === 'kubernetes.io/metadata.name' && groupKindOf(object) === 'Namespace'
  return omitUndefined({
    ...manifest,
    metadata: omitUndefined({
      ...metadata,
      labels: without(metadata.labels, isNameLabel),
      annotations: without(metadata.annotations, (name) => bookkeepingAnnotations.has(name)),
      finalizers: nonEmpty(metadata.finalizers?.filter((name) => !systemFinalizer.test(name))),
    }),
    ...portableFields(manifest),
  }) as unknown as KubeObject
}

/** The top-level fields to replace in a manifest. A field that is undefined is to be removed. */
function portableFields(manifest: KubeObject): Fields {
  const isBoundByController = hasAnnotation(manifest, storageAnnotations.boundByController)
  switch (groupKindOf(manifest)) {
    case 'Pod':
      return { spec: podSpecOf(manifest as Pod) }
    case 'Service':
      return { spec: serviceSpecOf(manifest as Service) }
    case 'Namespace':
      return { spec: undefined }
    case 'PersistentVolumeClaim': {
      const { spec } = manifest as PersistentVolumeClaim
      return { spec: without(spec, (name) => name === 'volumeName' && isBoundByController) }
    }
    case 'PersistentVolume': {
      const { claimRef, ...spec } = (manifest as PersistentVolume).spec ?? {}
      if (!claimRef || isBoundByController) return { spec }
      return { spec: { ...spec, claimRef: { namespace: claimRef.namespace, name: claimRef.name } } }
    }
    case 'ClusterRole.rbac.authorization.k8s.io':
      return (manifest as ClusterRole).aggregationRule ? { rules: undefined } : {}
    default:
      return {}
  }
}

/** The fields of a pod's spec that the scheduler and admission plugins set. */
const assignedPodFields = ['nodeName', 'overhead', 'preemptionPolicy', 'priority', 'serviceAccount']

function podSpecOf({ spec }: Pod): Fields {
  return omitUndefined({
    ...without(spec, (name) => assignedPodFields.includes(name)),
    tolerations: nonEmpty(spec?.tolerations?.filter((each) => !isDefaultToleration(each))),
  })
}

/** Whether a toleration is one of those that the DefaultTolerationSeconds plugin adds. */
function isDefaultToleration({ key = '', effect, tolerationSeconds }: Toleration): boolean {
  const isNodeProblem = /^node\.kubernetes\.io\/(not-ready|unreachable)$/.test(key)
  return isNodeProblem && effect === 'NoExecute' && tolerationSeconds === 300
}

function serviceSpecOf({ spec }: Service): Fields | undefined {
  const isSingleStack = spec?.ipFamilyPolicy === 'SingleStack'
  return without(
    spec,
    (name) =>
      name === 'clusterIPs' ||
      name === 'ipFamilies' ||
      (name === 'ipFamilyPolicy' && isSingleStack),
  )
}
