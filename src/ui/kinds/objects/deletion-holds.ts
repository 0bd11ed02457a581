// Explains what keeps a Terminating object in the API.
import type { Namespace, PersistentVolumeClaim, Pod } from '#engine/api/generated/core-v1'
import { type KubeObject, keyOf } from '#engine/api/object'
import { claimKeysOf } from '#engine/api/storage/claims'
import { customKindFor } from '../../session/objects/object-path'
import { trueCondition } from './conditions'

/** One thing that a Terminating object waits for. */
export interface DeletionHold {
  readonly title: string
  readonly sentence: string
  /** The objects that must be deleted or changed first. */
  readonly objects?: readonly KubeObject[] | undefined
  /** The finalizer's name, if no built-in controller removes it. */
  readonly foreignFinalizer?: string | undefined
}

export interface DeletionContext {
  /** All objects that the page watches. */
  readonly objects: readonly KubeObject[]
  /** The status of each Node's Ready condition, keyed by node name. */
  readonly nodeReady: { readonly [node: string]: string }
}

interface KnownFinalizer {
  readonly sentence: string
  /** Whether the finalizer waits for another object. */
  waitsFor?(other: KubeObject, object: KubeObject): boolean
}

const referenceTo = (other: KubeObject, { metadata }: KubeObject) =>
  other.metadata.ownerReferences?.find(({ uid }) => uid === metadata.uid)

const KNOWN_FINALIZERS: ReadonlyMap<string, KnownFinalizer> = new Map(
  Object.entries<KnownFinalizer>({
    foregroundDeletion: {
      sentence: 'The garbage collector removes it after the blocking dependents are deleted.',
      waitsFor: (other, object) => referenceTo(other, object)?.blockOwnerDeletion === true,
    },
    orphan: {
      sentence: 'The garbage collector removes it after it has released the dependents.',
      waitsFor: (other, object) => referenceTo(other, object) !== undefined,
    },
    'customresourcecleanup.apiextensions.k8s.io': {
      sentence: 'The API server removes it after all objects of this kind are deleted.',
      waitsFor: (other, { metadata }) =>
        customKindFor(other)?.definition.metadata.name === metadata.name,
    },
    'kubernetes.io/pvc-protection': {
      sentence: 'The PVC protection controller removes it when no pod uses the claim.',
      waitsFor: (other, claim) => other.kind === 'Pod' && usesClaim(other as Pod, claim),
    },
    'kubernetes.io/pv-protection': {
      sentence: 'The PV protection controller removes it when no claim is bound to the volume.',
      waitsFor: (other, { metadata }) =>
        other.kind === 'PersistentVolumeClaim' &&
        (other as PersistentVolumeClaim).spec.volumeName === metadata.name,
    },
    'external-provisioner.volume.kubernetes.io/finalizer': {
      sentence: "The CSI provisioner removes it after it has deleted the volume's disk.",
    },
    'batch.kubernetes.io/job-tracking': {
      sentence: "The Job controller removes it after it has counted the pod in the Job's status.",
    },
    'service.kubernetes.io/load-balancer-cleanup': {
      sentence: 'The cloud-controller-manager removes it after it has deleted the load balancer.',
    },
    'networking.k8s.io/service-cidr-finalizer': {
      sentence:
        'The ServiceCIDR controller removes it when no Service has an address from the range.',
    },
    'gateway-exists-finalizer.gateway.networking.k8s.io': {
      sentence: 'The Gateway controller removes it when no Gateway uses the class.',
    },
  }),
)

/** The CSI attacher's finalizer on volumes and VolumeAttachments, which ends in its driver's name. */
const ATTACHER_FINALIZER: KnownFinalizer = {
  sentence: 'The CSI attacher removes it after the disk is detached.',
}

function usesClaim(pod: Pod, claim: KubeObject): boolean {
  return !!pod.spec?.nodeName && claimKeysOf(pod).includes(keyOf(claim))
}

/** Returns what a Terminating object waits for. Empty for any other object. */
export function deletionHolds(object: KubeObject, context: DeletionContext): DeletionHold[] {
  const { deletionTimestamp, finalizers = [] } = object.metadata
  if (!deletionTimestamp) return []
  const kind = object.apiVersion === 'v1' ? object.kind : undefined
  return [
    ...(kind === 'Pod' ? kubeletHolds(object as Pod, context) : []),
    ...(kind === 'Namespace' ? namespaceHolds(object as Namespace, context) : []),
    ...[...new Set(finalizers)].map((finalizer) => finalizerHold(finalizer, object, context)),
  ]
}

function finalizerHold(name: string, object: KubeObject, context: DeletionContext): DeletionHold {
  const title = `Finalizer ${name}`
  const known = name.startsWith('external-attacher/')
    ? ATTACHER_FINALIZER
    : KNOWN_FINALIZERS.get(name)
  if (known) {
    const objects = context.objects.filter((other) => known.waitsFor?.(other, object))
    return { title, sentence: known.sentence, objects }
  }
  const manager = managerOf(name, object)
  const origin = manager === undefined ? '' : `It was added by ${manager}. `
  const sentence = `${origin}Kubernetes doesn't remove it. Its own controller should, after cleaning up.`
  return { title, sentence, foreignFinalizer: name }
}

/** Returns the field manager that added a finalizer. Undefined if `managedFields` doesn't have it. */
function managerOf(finalizer: string, { metadata }: KubeObject): string | undefined {
  type Fields = { readonly [field: string]: Fields | undefined }
  return metadata.managedFields?.find(({ fieldsV1 }) => {
    const owned = (fieldsV1 as Fields | undefined)?.['f:metadata']?.['f:finalizers']
    return owned?.[`v:${JSON.stringify(finalizer)}`] !== undefined
  })?.manager
}

/** The kubelet ends a graceful deletion by deleting the pod again, with a grace period of 0. */
function kubeletHolds({ metadata, spec }: Pod, { nodeReady }: DeletionContext): DeletionHold[] {
  const node = spec?.nodeName
  if (!node || !metadata.deletionGracePeriodSeconds) return []
  const title = `The kubelet on ${node}`
  const ready = nodeReady[node]
  if (ready === undefined) {
    return [
      { title, sentence: 'Its Node is deleted, so the pod garbage collector removes the pod.' },
    ]
  }
  const sentence =
    ready === 'Unknown'
      ? "It doesn't report, so it can't confirm that the containers have stopped. Bring the node back, delete its Node, or force delete the pod."
      : 'It stops the containers, and then removes the pod from the API.'
  return [{ title, sentence }]
}

/** The namespace controller's conditions, each with the title of its hold. */
const NAMESPACE_FAILURES = {
  NamespaceDeletionDiscoveryFailure: 'Discovery failed',
  NamespaceDeletionGroupVersionParsingFailure: "An API group can't be parsed",
  NamespaceDeletionContentFailure: 'A deletion failed',
}

function namespaceHolds(namespace: Namespace, { objects }: DeletionContext): DeletionHold[] {
  const failures = Object.entries(NAMESPACE_FAILURES).flatMap(([type, title]) => {
    const message = trueCondition(namespace, type)?.message
    return message === undefined ? [] : { title, sentence: message }
  })
  const messages = ['NamespaceContentRemaining', 'NamespaceFinalizersRemaining'].flatMap((type) => {
    const message = trueCondition(namespace, type)?.message
    return message === undefined ? [] : `${message}.`
  })
  const finalizers = (namespace.spec?.finalizers ?? []).map((name): DeletionHold => {
    const title = `Finalizer ${name}, in spec.finalizers`
    if (name !== 'kubernetes') {
      return {
        title,
        sentence: 'Its own controller should remove it, through the finalize subresource.',
      }
    }
    const lead = 'The namespace controller removes it when the namespace is empty.'
    const content = objects.filter(({ metadata }) => metadata.namespace === namespace.metadata.name)
    return { title, sentence: [lead, ...messages].join(' '), objects: content }
  })
  return [...finalizers, ...failures]
}
