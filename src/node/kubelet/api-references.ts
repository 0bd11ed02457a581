import type { Container, PodSpec, Volume } from '../../api/generated/core-v1'

/**
 * Returns the first resource in the API server that a pod spec refers to, such as `secrets`, or
 * undefined. A static pod may refer to none, because it runs before there is an API server.
 * Kubernetes' `HasAPIObjectReference`.
 */
export function referencedResource(spec: PodSpec): string | undefined {
  if (spec.serviceAccountName) return 'serviceaccounts'
  if (spec.imagePullSecrets?.length) return 'secrets'
  if (spec.resourceClaims?.length) return 'resourceclaims'
  for (const volume of spec.volumes ?? []) {
    const resource = volumeResource(volume)
    if (resource) return resource
  }
  for (const container of [...(spec.initContainers ?? []), ...spec.containers]) {
    const resource = envResource(container)
    if (resource) return resource
  }
  return undefined
}

function volumeResource(volume: Volume): string | undefined {
  const sources = [volume, ...(volume.projected?.sources ?? [])]
  if (sources.some(({ secret }) => secret)) return 'secrets'
  if (sources.some(({ configMap }) => configMap)) return 'configmaps'
  if (volume.projected?.sources?.some((source) => source.serviceAccountToken))
    return 'serviceaccounts'
  if (volume.persistentVolumeClaim || volume.ephemeral) return 'persistentvolumeclaims'
  return undefined
}

function envResource({ env = [], envFrom = [] }: Container): string | undefined {
  if (envFrom.some(({ secretRef }) => secretRef)) return 'secrets'
  if (envFrom.some(({ configMapRef }) => configMapRef)) return 'configmaps'
  if (env.some(({ valueFrom }) => valueFrom?.secretKeyRef)) return 'secrets'
  return env.some(({ valueFrom }) => valueFrom?.configMapKeyRef) ? 'configmaps' : undefined
}
