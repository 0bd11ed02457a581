// Describes volume sources: kubectl's `describeVolumes`.
import type {
  PersistentVolumeSpec,
  ProjectedVolumeSource,
  Volume,
} from '../../../api/generated/core-v1'
import type { Description } from './description'
import { sortedKeys } from './values'

type VolumeSourceFields = { readonly [field: string]: unknown }
/**
 * One line in the description of a volume source: its title, and a function that extracts its
 * value.
 */
type Row = readonly [title: string, value: (source: VolumeSourceFields) => unknown]

const fieldGetter =
  (field: string, fallback: unknown = '') =>
  (source: VolumeSourceFields) =>
    source[field] ?? fallback
const booleanGetter = (field: string) => fieldGetter(field, false)

/** The title and the rows of each volume source type, keyed by the type's field name. */
const sources: { readonly [kind: string]: readonly [title: string, ...rows: readonly Row[]] } = {
  hostPath: [
    'HostPath (bare host directory volume)',
    ['Path', fieldGetter('path')],
    ['HostPathType', (source) => source.type ?? '<none>'],
  ],
  emptyDir: [
    "EmptyDir (a temporary directory that shares a pod's lifetime)",
    ['Medium', fieldGetter('medium')],
    ['SizeLimit', fieldGetter('sizeLimit', '<unset>')],
  ],
  secret: [
    'Secret (a volume populated by a Secret)',
    ['SecretName', fieldGetter('secretName')],
    ['Optional', booleanGetter('optional')],
  ],
  configMap: [
    'ConfigMap (a volume populated by a ConfigMap)',
    ['Name', fieldGetter('name')],
    ['Optional', booleanGetter('optional')],
  ],
  nfs: [
    'NFS (an NFS mount that lasts the lifetime of a pod)',
    ['Server', fieldGetter('server')],
    ['Path', fieldGetter('path')],
    ['ReadOnly', booleanGetter('readOnly')],
  ],
  persistentVolumeClaim: [
    'PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)',
    ['ClaimName', fieldGetter('claimName')],
    ['ReadOnly', booleanGetter('readOnly')],
  ],
  local: [
    'LocalVolume (a persistent volume backed by local storage on a node)',
    ['Path', fieldGetter('path')],
  ],
  image: [
    'Image (a container image or OCI artifact)',
    ['Reference', fieldGetter('reference')],
    ['PullPolicy', fieldGetter('pullPolicy')],
  ],
  csi: [
    'CSI (a Container Storage Interface (CSI) volume source)',
    ['Driver', fieldGetter('driver')],
    ['FSType', fieldGetter('fsType')],
    ['ReadOnly', booleanGetter('readOnly')],
  ],
  ephemeral: [
    'EphemeralVolume (an inline specification for a volume that gets created and deleted with the pod)',
  ],
  fc: [
    'FC (a Fibre Channel disk)',
    ['TargetWWNs', ({ targetWWNs }) => (targetWWNs as readonly string[] | undefined)?.join(', ')],
    ['LUN', fieldGetter('lun', '<none>')],
    ['FSType', fieldGetter('fsType')],
    ['ReadOnly', booleanGetter('readOnly')],
  ],
}

export function addVolumes(
  to: Description,
  volumes: readonly Volume[] | undefined,
  isTemplate = false,
): void {
  const level = isTemplate ? 1 : 0
  if (!volumes?.length) {
    to.line(level, 'Volumes:', '<none>')
    return
  }
  to.line(level, 'Volumes:')
  for (const { name, ...source } of volumes) {
    to.line(1, `${isTemplate ? ' ' : ''}${name}:`)
    addVolumeSource(to, source as VolumeSourceFields)
  }
}

/** Describes the source of a pod's volume or of a PersistentVolume. */
export function addVolumeSource(
  to: Description,
  volume: VolumeSourceFields | PersistentVolumeSpec,
): void {
  const all = volume as VolumeSourceFields
  const { projected, downwardAPI } = all
  if (projected) {
    addProjected(to, projected as ProjectedVolumeSource)
    return
  }
  if (downwardAPI) {
    to.line(2, 'Type:', 'DownwardAPI (a volume populated by information about the pod)')
    to.line(2, 'Items:')
    const { items = [] } = downwardAPI as { items?: readonly DownwardApiItem[] }
    for (const { fieldRef, resourceFieldRef, path } of items) {
      to.line(3, `${fieldRef?.fieldPath ?? resourceFieldRef?.resource} -> ${path}`)
    }
    return
  }
  const kind = Object.keys(sources).find((name) => all[name])
  const layout = kind && sources[kind]
  if (!layout) {
    to.line(1, '<unknown>')
    return
  }
  const source = all[kind] as VolumeSourceFields
  const [title, ...rows] = layout
  to.line(2, 'Type:', title)
  for (const [name, value] of rows) {
    // The CSI source of a PersistentVolume also has a `volumeHandle`, the driver's ID for the
    // volume.
    if (kind === 'csi' && name === 'ReadOnly' && source.volumeHandle !== undefined) {
      to.line(2, 'VolumeHandle:', source.volumeHandle)
    }
    to.line(2, `${name}:`, value(source))
  }
  if (kind === 'csi') {
    const attributes = source.volumeAttributes as { [key: string]: string } | undefined
    const lines = sortedKeys(attributes).map((key) => `${key}=${attributes?.[key]}`)
    to.values('VolumeAttributes', lines, 2)
  }
}

interface DownwardApiItem {
  readonly path: string
  readonly fieldRef?: { readonly fieldPath: string }
  readonly resourceFieldRef?: { readonly resource: string }
}

function addProjected(to: Description, { sources: parts = [] }: ProjectedVolumeSource): void {
  to.line(2, 'Type:', 'Projected (a volume that contains injected data from multiple sources)')
  for (const { secret, configMap, downwardAPI, serviceAccountToken } of parts) {
    if (secret) {
      to.line(2, 'SecretName:', secret.name).line(2, 'Optional:', secret.optional === true)
    } else if (downwardAPI) to.line(2, 'DownwardAPI:', true)
    else if (configMap) {
      to.line(2, 'ConfigMapName:', configMap.name)
      to.line(2, 'Optional:', configMap.optional === true)
    } else if (serviceAccountToken) {
      to.line(2, 'TokenExpirationSeconds:', serviceAccountToken.expirationSeconds)
    }
  }
}
