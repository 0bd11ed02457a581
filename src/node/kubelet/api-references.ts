import type { Container, PodSpec, Volume } from '../../api/generated/core-v1'

/**
 * What a pod needs from the API server, by the name of the resource. A static pod may need nothing of
 * it: it runs before there is one.
 */
export function referencedKind(spec: PodSpec): string | undefined {
  if (spec.serviceAccountName) return 'serviceaccounts'
  if (spec.imagePullSecrets?.length) return 'secrets'
  if (spec.resourceClaims?.length) return 'resourceclaims'
  for (const volume of spec.volumes ?? []) {
    const kind = volumeKind(volume)
    if (kind) return kind
  }
  for (const container of [...(spec.initContainers ?? []), ...spec.containers]) {
    const kind = variableKind(container)
    if (kind) return kind
  }
  return undefined
}

function volumeKind(volume: Volume): string | undefined {
  const sources = [volume, ...(volume.projected?.sources ?? [])]
  if (sources.some(({ secret }) => secret)) return 'secrets'
  if (sources.some(({ configMap }) => configMap)) return 'configmaps'
  if (volume.projected?.sources?.some((one) => one.serviceAccountToken)) return 'serviceaccounts'
  if (volume.persistentVolumeClaim || volume.ephemeral) return 'persistentvolumeclaims'
  return undefined
}

function variableKind({ env = [], envFrom = [] }: Container): string | undefined {
  if (envFrom.some(({ secretRef }) => secretRef)) return 'secrets'
  if (envFrom.some(({ configMapRef }) => configMapRef)) return 'configmaps'
  if (env.some(({ valueFrom }) => valueFrom?.secretKeyRef)) return 'secrets'
  return env.some(({ valueFrom }) => valueFrom?.configMapKeyRef) ? 'configmaps' : undefined
}
