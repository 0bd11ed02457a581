import type { ProjectedVolumeSource, Volume, VolumeProjection } from '../../generated/core-v1'
import { fillEmpty, fillUnset, mapField, mapItems, put } from '../copy-on-write'
import { fieldRefDefaults } from './container-defaults'
import { imageTag } from './image'

const MODE_DEFAULTS = { defaultMode: 0o644 }
const RBD_DEFAULTS = { pool: 'rbd', user: 'admin', keyring: '/etc/ceph/keyring' }
const SCALE_IO_DEFAULTS = { storageMode: 'ThinProvisioned', fsType: 'xfs' }
const ISCSI_DEFAULTS = { iscsiInterface: 'default' }
const AZURE_DISK_DEFAULTS = {
  cachingMode: 'ReadWrite',
  kind: 'Shared',
  fsType: 'ext4',
  readOnly: false,
}
const tokenExpirationSeconds = 3600

/**
 * Applies the defaults of a volume's source. A volume without a source becomes an emptyDir
 * (`SetDefaults_Volume`).
 */
export function volumeDefaults(volume: Volume): Volume {
  let next = volume
  let hasSource = false
  for (const key in volume) {
    if (key === 'name' || volume[key as keyof Volume] === undefined) continue
    hasSource = true
    next = sourceDefaults(next, key as keyof Volume)
  }
  return hasSource ? next : { ...volume, emptyDir: {} }
}

function sourceDefaults(volume: Volume, key: keyof Volume): Volume {
  switch (key) {
    case 'configMap':
      return mapField(volume, 'configMap', (source) => fillUnset(source, MODE_DEFAULTS))
    case 'secret':
      return mapField(volume, 'secret', (source) => fillUnset(source, MODE_DEFAULTS))
    case 'hostPath':
      return mapField(volume, 'hostPath', (source) => fillUnset(source, { type: '' }))
    case 'projected':
      return mapField(volume, 'projected', projectedDefaults)
    case 'downwardAPI':
      return mapField(volume, 'downwardAPI', (source) => {
        const next = fillUnset(source, MODE_DEFAULTS)
        return mapField(next, 'items', (items) => mapItems(items, fieldRefDefaults))
      })
    case 'rbd':
      return mapField(volume, 'rbd', (source) => fillEmpty(source, RBD_DEFAULTS))
    case 'iscsi':
      return mapField(volume, 'iscsi', (source) => fillEmpty(source, ISCSI_DEFAULTS))
    case 'scaleIO':
      return mapField(volume, 'scaleIO', (source) => fillEmpty(source, SCALE_IO_DEFAULTS))
    case 'azureDisk':
      return mapField(volume, 'azureDisk', (source) => fillUnset(source, AZURE_DISK_DEFAULTS))
    case 'image':
      return mapField(volume, 'image', (source) => {
        if (source.pullPolicy) return source
        const latest = imageTag(source.reference ?? '') === 'latest'
        return put(source, 'pullPolicy', latest ? 'Always' : 'IfNotPresent')
      })
    case 'ephemeral':
      return mapField(volume, 'ephemeral', (source) =>
        mapField(source, 'volumeClaimTemplate', (template) =>
          mapField(template, 'spec', (spec) => fillUnset(spec, { volumeMode: 'Filesystem' })),
        ),
      )
    default:
      return volume
  }
}

function projectedDefaults(source: ProjectedVolumeSource): ProjectedVolumeSource {
  const next = fillUnset(source, MODE_DEFAULTS)
  return mapField(next, 'sources', (sources) => mapItems(sources, projectionDefaults))
}

function projectionDefaults(projection: VolumeProjection): VolumeProjection {
  let next = mapField(projection, 'downwardAPI', (api) =>
    mapField(api, 'items', (items) => mapItems(items, fieldRefDefaults)),
  )
  next = mapField(next, 'serviceAccountToken', (token) =>
    fillUnset(token, { expirationSeconds: tokenExpirationSeconds }),
  )
  return next
}
