// The claims that external-provisioner refuses or clones: `prepareProvision` and `getPVCSource`.

import type { PersistentVolume, PersistentVolumeClaim } from '../../../api/generated/core-v1'
import { requestedBytes } from '../../../api/storage/claims'
import type { Result } from '../../../client/request'
import { syncError } from '../../../client/result'
import type { SidecarContext } from './context'

const lacks = (feature: string, capability: string) =>
  `CSI driver does not support ${feature}: controller ${capability} capability is not reported`

/** Whether a volume populator is to fill the claim, instead of the provisioner. */
export function needsPopulator({ spec }: PersistentVolumeClaim): boolean {
  const kind = (spec.dataSourceRef ?? spec.dataSource)?.kind
  return kind !== undefined && kind !== 'PersistentVolumeClaim' && kind !== 'VolumeSnapshot'
}

/** Returns the error for a claim that needs a feature which the driver lacks, or else undefined. */
export function unsupportedFeature({ spec }: PersistentVolumeClaim): string | undefined {
  if ((spec.dataSourceRef ?? spec.dataSource)?.kind === 'VolumeSnapshot') {
    return lacks('snapshot restore', 'CREATE_DELETE_SNAPSHOT')
  }
  if (spec.volumeAttributesClassName) return lacks('VolumeAttributesClass', 'MODIFY_VOLUME')
  return spec.selector ? 'claim Selector is not supported' : undefined
}

/** Returns the volume that a claim is to be a clone of. Its value is undefined for other claims. */
export function cloneSource(
  { claims, volumes, driver }: SidecarContext,
  claim: PersistentVolumeClaim,
): Result<PersistentVolume | undefined> {
  const name = (claim.spec.dataSourceRef ?? claim.spec.dataSource)?.name
  if (name === undefined) return { ok: true, value: undefined }
  const { namespace } = claim.metadata
  const fail = (reason: string) =>
    syncError(
      `error getting handle for DataSource Type PersistentVolumeClaim by Name ${name}: ${reason}`,
    )
  const source = claims.get(`${namespace}/${name}`)
  if (!source) {
    const notFound = `persistentvolumeclaim "${name}" not found`
    return fail(`error getting PVC ${name} (namespace "${namespace}") from api server: ${notFound}`)
  }
  const phase = source.status?.phase
  if (phase !== 'Bound') {
    return fail(`the PVC DataSource ${name} must have a status of Bound.  Got ${phase}`)
  }
  if (source.metadata.deletionTimestamp) {
    return fail(`the PVC DataSource ${name} is currently being deleted`)
  }
  const volume = volumes.get(source.spec.volumeName ?? '')
  if (volume?.spec.csi?.driver !== driver.name) {
    return fail('claim in dataSource not bound or invalid')
  }
  const [requested, size] = [requestedBytes(claim), requestedBytes(source)]
  if (requested < size) {
    const rule = 'must be greater than or equal in size to the specified PVC data source'
    return fail(`error, new PVC request ${rule}, requested ${requested} but source is ${size}`)
  }
  return { ok: true, value: volume }
}
