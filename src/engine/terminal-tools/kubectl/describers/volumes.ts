// Describes volume sources: kubectl's `describeVolumes`.
import type {
  PersistentVolumeClaim,
  PersistentVolumeSpec,
  ProjectedVolumeSource,
  Volume,
} from '../../../api/generated/core-v1'
import { classNameOf, formatAccessModes } from '../../../api/storage/claims'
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

const diskRows: readonly Row[] = [
  ['FSType', fieldGetter('fsType')],
  ['Partition', fieldGetter('partition', 0)],
  ['ReadOnly', booleanGetter('readOnly')],
]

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
  awsElasticBlockStore: [
    'AWSElasticBlockStore (a Persistent Disk resource in AWS)',
    ['VolumeID', fieldGetter('volumeID')],
    ...diskRows,
  ],
  gcePersistentDisk: [
    'GCEPersistentDisk (a Persistent Disk resource in Google Compute Engine)',
    ['PDName', fieldGetter('pdName')],
    ...diskRows,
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
  const template = source.volumeClaimTemplate as Partial<PersistentVolumeClaim> | undefined
  if (template) addClaimTemplate(to, { metadata: {}, ...template } as PersistentVolumeClaim)
  if (kind === 'csi') {
    const lines = pairLines(source.volumeAttributes as StringMap, '=')
    if (lines.length === 0) to.line(2, 'VolumeAttributes:', '<none>')
    else addNestedValues(to, 'VolumeAttributes', lines)
  }
}

type StringMap = { readonly [key: string]: string } | undefined

const pairLines = (map: StringMap, separator: string): string[] =>
  sortedKeys(map).map((key) => `${key}${separator}${map?.[key]}`)

/** kubectl indents each part of these lines, so the values are indented within their column. */
function addNestedValues(to: Description, title: string, values: readonly string[]): void {
  to.line(2, `${title}:`, `    ${values[0] ?? '<none>'}`)
  for (const value of values.slice(1)) to.line(4, '', `    ${value}`)
}

/** Adds the lines that a claim and the claim template of an ephemeral volume end with. */
export function addClaimSpec(
  to: Description,
  { spec, status }: PersistentVolumeClaim,
  level: number,
): void {
  const isBound = Boolean(spec.volumeName)
  to.line(level, 'Capacity:', isBound ? (status?.capacity?.storage ?? '0') : '')
  to.line(level, 'Access Modes:', isBound ? formatAccessModes(status?.accessModes) : '')
  if (spec.volumeMode) to.line(level, 'VolumeMode:', spec.volumeMode)
  if (spec.dataSource) {
    const { apiGroup, kind, name } = spec.dataSource
    to.line(level, 'DataSource:')
    if (apiGroup) to.line(level + 1, 'APIGroup:', apiGroup)
    to.line(level + 1, 'Kind:', kind).line(level + 1, 'Name:', name)
  }
}

function addClaimTemplate(to: Description, claim: PersistentVolumeClaim): void {
  to.line(2, 'StorageClass:', classNameOf(claim)).line(2, 'Volume:', claim.spec.volumeName ?? '')
  addNestedValues(to, 'Labels', pairLines(claim.metadata.labels, '='))
  addNestedValues(to, 'Annotations', pairLines(claim.metadata.annotations, ': '))
  addClaimSpec(to, claim, 2)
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
