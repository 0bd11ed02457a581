// Rebuilds a controller from its pods, for a source that has only the pods. Without it, a drain
// would delete them for good, which the real cluster wouldn't.
import type { Deployment } from '../../api/generated/apps-v1'
import type { Pod, PodSpec, PodTemplateSpec } from '../../api/generated/core-v1'
import type { OwnerReference } from '../../api/generated/meta-v1'
import { isReady } from '../../api/machinery/conditions'
import { controllerOf } from '../../api/object'
import { omitUndefined } from '../../std/plain-object'
import { portableManifest } from '../manifests/portable-manifest'
import type { PodController } from './controller'
import type { CopiedSnapshot } from './snapshot'

const hashLabel = 'pod-template-hash'
/** Matches the labels that differ among the pods of one controller. */
const instanceLabel =
  /^(controller-revision-hash|pod-template-generation|(statefulset|apps|topology)\.kubernetes\.io\/.*)$/

/** Returns the controller of pods that all name the same one, with their status. */
export function standInController(snapshot: CopiedSnapshot, pods: readonly Pod[]): PodController {
  const [pod] = pods as [Pod]
  const { apiVersion, kind, name } = controllerOf(pod) as OwnerReference
  const { namespace } = pod.metadata
  const deployment = kind === 'ReplicaSet' ? deploymentOf(snapshot, pod, name) : undefined
  const template = (deployment && currentTemplate(deployment, pod)) ?? templateOfPods(pods)
  const { labels = {} } = template.metadata ?? {}
  const ready = pods.filter(isReady).length
  const owner = { ...deployment?.metadata, apiVersion, kind: 'Deployment', controller: true }
  const metadata = { name, namespace, labels, ...(deployment && { ownerReferences: [owner] }) }
  const selector = kind === 'ReplicationController' ? labels : { matchLabels: labels }
  const spec = { selector, template, ...specFor(kind, pods, template) }
  const status =
    kind === 'DaemonSet'
      ? { desiredNumberScheduled: pods.length, numberReady: ready }
      : { replicas: pods.length, readyReplicas: ready }
  return { apiVersion, kind, metadata, spec, status } as unknown as PodController
}

/** The Deployment that a pod's ReplicaSet is named after. Undefined if the source lacks it. */
function deploymentOf(
  snapshot: CopiedSnapshot,
  pod: Pod,
  replicaSet: string,
): Deployment | undefined {
  const suffix = `-${pod.metadata.labels?.[hashLabel]}`
  if (!replicaSet.endsWith(suffix)) return undefined
  const name = replicaSet.slice(0, -suffix.length)
  return snapshot.find('Deployment.apps', name, pod.metadata.namespace)
}

/** The Deployment's template with the pod's hash. Undefined if the pod has other images. */
function currentTemplate({ spec }: Deployment, pod: Pod): PodTemplateSpec | undefined {
  const images = pod.spec.containers.map(({ image }) => image)
  const { metadata, spec: podSpec } = spec.template
  if (!podSpec?.containers.every(({ image }) => images.includes(image))) return undefined
  const labels = { ...metadata?.labels, [hashLabel]: pod.metadata.labels?.[hashLabel] ?? '' }
  return { metadata: { ...metadata, labels }, spec: podSpec } as PodTemplateSpec
}

function templateOfPods(pods: readonly Pod[]): PodTemplateSpec {
  const { metadata, spec } = portableManifest(pods[0] as Pod) as Pod
  const shared = Object.entries(metadata.labels ?? {}).filter(
    ([key, value]) =>
      !instanceLabel.test(key) && pods.every((pod) => pod.metadata.labels?.[key] === value),
  )
  const { hostname: _, subdomain: __, ...rest } = spec
  return { metadata: { labels: Object.fromEntries(shared) }, spec: rest } as PodTemplateSpec
}

function specFor(kind: string, pods: readonly Pod[], template: PodTemplateSpec): object {
  const spec = template.spec as PodSpec
  if (kind === 'DaemonSet') {
    const nodeAffinity = onlyOnNodes(pods.flatMap((pod) => pod.spec.nodeName ?? []))
    return { template: { ...template, spec: { ...spec, affinity: { nodeAffinity } } } }
  }
  if (kind !== 'StatefulSet') return { replicas: pods.length }
  const [{ metadata, spec: first }] = pods as [Pod]
  const ownVolumes = (spec.volumes ?? []).filter(
    ({ name, persistentVolumeClaim: claim }) => claim?.claimName === `${name}-${metadata.name}`,
  )
  const volumes = spec.volumes?.filter((volume) => !ownVolumes.includes(volume))
  const ordinals = pods.map((pod) => Number(/-(\d{1,4})$/.exec(pod.metadata.name)?.[1] ?? 0))
  return omitUndefined({
    replicas: ordinals.reduce((a, b) => Math.max(a, b)) + 1,
    serviceName: first.subdomain,
    template: { ...template, spec: omitUndefined({ ...spec, volumes }) },
    volumeClaimTemplates: ownVolumes.map(({ name }) => ({
      metadata: { name },
      spec: guessedClaimSpec,
    })),
  })
}

export const guessedClaimSpec = {
  accessModes: ['ReadWriteOnce'],
  resources: { requests: { storage: '1Gi' } },
} as const

/** The node affinity that selects exactly these Nodes. A field requirement takes only one name. */
export function onlyOnNodes(names: readonly string[]): object {
  const nodeSelectorTerms = names.map((name) => ({
    matchFields: [{ key: 'metadata.name', operator: 'In', values: [name] }],
  }))
  return { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } }
}
