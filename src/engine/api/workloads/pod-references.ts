import type { Pod, Volume } from '../generated/core-v1'
import { containersOf } from './pod-containers'

/** An object in a pod's namespace that the pod refers to. */
export interface PodReference {
  readonly resource:
    | 'serviceaccounts'
    | 'secrets'
    | 'configmaps'
    | 'persistentvolumeclaims'
    | 'resourceclaims'
  /** Undefined if the object has no name yet, such as a claim that is created from a template. */
  readonly name: string | undefined
}

/**
 * Yields the API objects that a pod refers to, like upstream's `VisitPodSecretNames`,
 * `VisitPodConfigmapNames` and `HasAPIObjectReference`.
 */
export function* podReferences(pod: Pod): Generator<PodReference> {
  const { spec, status } = pod
  if (!spec) return
  if (spec.serviceAccountName) yield { resource: 'serviceaccounts', name: spec.serviceAccountName }
  for (const { name } of spec.imagePullSecrets ?? []) yield { resource: 'secrets', name }
  for (const { name, resourceClaimName } of spec.resourceClaims ?? []) {
    const generated = status?.resourceClaimStatuses?.find((claim) => claim.name === name)
    yield { resource: 'resourceclaims', name: resourceClaimName ?? generated?.resourceClaimName }
  }
  for (const volume of spec.volumes ?? []) yield* volumeReferences(pod, volume)
  for (const { envFrom, env } of containersOf(spec)) {
    for (const { secretRef, configMapRef } of envFrom ?? []) {
      yield* configReferences(secretRef, configMapRef)
    }
    for (const { valueFrom } of env ?? []) {
      yield* configReferences(valueFrom?.secretKeyRef, valueFrom?.configMapKeyRef)
    }
  }
}

function* volumeReferences({ metadata }: Pod, volume: Volume): Generator<PodReference> {
  const secret = volume.secret ? { name: volume.secret.secretName } : undefined
  yield* configReferences(secret ?? volume.csi?.nodePublishSecretRef, volume.configMap)
  for (const source of volume.projected?.sources ?? []) {
    yield* configReferences(source.secret, source.configMap)
    if (source.serviceAccountToken) yield { resource: 'serviceaccounts', name: undefined }
  }
  const resource = 'persistentvolumeclaims'
  if (volume.persistentVolumeClaim) yield { resource, name: volume.persistentVolumeClaim.claimName }
  if (volume.ephemeral) yield { resource, name: `${metadata.name}-${volume.name}` }
}

type Named = { readonly name?: string | undefined } | undefined

function* configReferences(secret: Named, configMap: Named): Generator<PodReference> {
  if (secret) yield { resource: 'secrets', name: secret.name }
  if (configMap) yield { resource: 'configmaps', name: configMap.name }
}
