import type { Volume, VolumeProjection } from '../../generated/core-v1'
import type { Path } from '../../machinery/field'
import { warnOfClaimSpec } from './quantities'

/** The deprecated or removed volume plugins, each with its warning. */
const DEPRECATED: readonly (readonly [field: keyof Volume, message: string])[] = [
  ['photonPersistentDisk', 'deprecated in v1.11, non-functional in v1.16+'],
  ['gitRepo', 'deprecated in v1.11, and disabled by default in v1.33+'],
  ['scaleIO', 'deprecated in v1.16, non-functional in v1.22+'],
  ['flocker', 'deprecated in v1.22, non-functional in v1.25+'],
  ['storageos', 'deprecated in v1.22, non-functional in v1.25+'],
  ['quobyte', 'deprecated in v1.22, non-functional in v1.25+'],
  ['glusterfs', 'deprecated in v1.25, non-functional in v1.26+'],
  ['cephfs', 'deprecated in v1.28, non-functional in v1.31+'],
  ['rbd', 'deprecated in v1.28, non-functional in v1.31+'],
]

export function warnOfVolumes(volumes: readonly Volume[], path: Path, warnings: string[]): void {
  volumes.forEach((volume, i) => {
    const at = path.index(i)
    for (const [field, message] of DEPRECATED) {
      // Upstream spells this field path `storageOS`, after the Go field name.
      const name = field === 'storageos' ? 'storageOS' : field
      if (volume[field] !== undefined) warnings.push(`${at.child(name)}: ${message}`)
    }
    const claim = volume.ephemeral?.volumeClaimTemplate
    if (claim) {
      const spec = at.child('ephemeral', 'volumeClaimTemplate', 'spec')
      warnOfClaimSpec(claim.spec, spec, warnings)
    }
  })
  for (const volume of volumes) warnOfOverlaps(volume, warnings)
}

interface VolumeFile {
  readonly path: string
  /**
   * The source in a projected volume that provides the file, as warnings name it. Empty for other
   * volume types.
   */
  readonly source: string
}

/**
 * Warns about files in one volume that have the same path, or where one file's path is a parent
 * directory of another's (upstream's `warningsForOverlappingVirtualPaths`).
 */
function warnOfOverlaps(volume: Volume, warnings: string[]): void {
  const { name, configMap, secret, downwardAPI, projected } = volume
  const warn = (kind: string, files: readonly VolumeFile[]) => {
    for (const overlap of overlapsOf(files)) {
      warnings.push(`volume "${name}" (${kind}): overlapping paths: ${overlap}`)
    }
  }
  const files = (items: readonly { readonly path: string }[] | undefined, source = '') =>
    (items ?? []).map(({ path }) => ({ path, source }))
  if (configMap) warn(`ConfigMap "${configMap.name ?? ''}"`, files(configMap.items))
  if (secret) warn(`Secret "${secret.secretName ?? ''}"`, files(secret.items))
  if (downwardAPI) warn('DownwardAPI', files(downwardAPI.items))
  if (!projected) return
  const all: VolumeFile[] = []
  for (const source of projected.sources ?? []) {
    if (Object.keys(source).length === 0) {
      warnings.push(`volume "${name}" (Projected) has no sources provided`)
    }
    all.push(...projectedFiles(source))
  }
  warn('Projected', all)
}

function projectedFiles(projection: VolumeProjection): VolumeFile[] {
  const { configMap, secret, downwardAPI, serviceAccountToken, clusterTrustBundle } = projection
  const files = (items: readonly { readonly path: string }[] | undefined, source: string) =>
    (items ?? []).map(({ path }) => ({ path, source }))
  if (configMap?.items) return files(configMap.items, `ConfigMap "${configMap.name ?? ''}"`)
  if (secret?.items) return files(secret.items, `Secret "${secret.name ?? ''}"`)
  if (downwardAPI?.items) return files(downwardAPI.items, 'DownwardAPI')
  if (serviceAccountToken) return files([serviceAccountToken], 'ServiceAccountToken')
  if (clusterTrustBundle) {
    const name = clusterTrustBundle.name ?? clusterTrustBundle.signerName
    return files([clusterTrustBundle], `ClusterTrustBundle "${name}"`)
  }
  const { certificateChainPath, keyPath, credentialBundlePath } = projection.podCertificate ?? {}
  return [
    { path: certificateChainPath ?? '', source: 'PodCertificate chain' },
    { path: keyPath ?? '', source: 'PodCertificate key' },
    { path: credentialBundlePath ?? '', source: 'PodCertificate credential bundle' },
  ].filter(({ path }) => path !== '')
}

function overlapsOf(files: readonly VolumeFile[]): string[] {
  const overlaps: string[] = []
  const earlier: VolumeFile[] = []
  for (const { path, source } of files) {
    const file = { path: path.replace(/\/+$/, ''), source }
    for (const other of earlier) {
      if (isWithin(file.path, other.path) || isWithin(other.path, file.path)) {
        overlaps.push(`${formatFile(file)} with ${formatFile(other)}`)
      }
    }
    if (file.path !== '') earlier.push(file)
  }
  return overlaps
}

function isWithin(path: string, directory: string): boolean {
  return path !== '' && `${path}/`.startsWith(`${directory}/`)
}

function formatFile({ path, source }: VolumeFile): string {
  return source === '' ? `"${path}"` : `"${path}" (${source})`
}
