// What kube-controller-manager's in-tree volume plugins can do. Upstream's
// `findProvisionablePlugin`, `findDeletablePlugin` and `FindRecyclablePluginBySpec`.
import type { PersistentVolume } from '../../../api/generated/core-v1'
import { hasAnnotation, storageAnnotations } from '../../../api/storage/claims'
import { migratedDriverOf } from '../../../api/storage/migration'
import { goQuote } from '../../../std/go-text'

const inTreePrefix = 'kubernetes.io/'
export const hostPathPlugin = 'kubernetes.io/host-path'
const nfsPlugin = 'kubernetes.io/nfs'

/** Returns the external provisioner for a class's `provisioner`, or why there is none. */
export function findProvisioner(name: string): { external: string } | { error: string } {
  const external = migratedDriverOf(name) ?? (name.startsWith(inTreePrefix) ? undefined : name)
  if (external !== undefined) return { external }
  if (name === nfsPlugin) return { error: 'no provisionable volume plugin matched' }
  return { error: `no volume plugin matched name: ${name}` }
}

/** The component that deletes the storage of a released volume, or the reason that none can. */
export type VolumeDeleter = 'external' | 'in-tree' | { readonly error: string }

export function findDeleter(volume: PersistentVolume): VolumeDeleter {
  const { metadata, spec } = volume
  const provisioner = metadata.annotations?.[storageAnnotations.provisionedBy]
  if (provisioner && provisioner !== hostPathPlugin) {
    if ('external' in findProvisioner(provisioner)) return 'external'
    if (provisioner === nfsPlugin) return { error: 'no deletable volume plugin matched' }
    return { error: `no volume plugin matched name: ${provisioner}` }
  }
  if (spec.csi || hasAnnotation(volume, storageAnnotations.migratedTo)) return 'external'
  if (spec.hostPath) {
    // The plugin removes the path where the controller manager runs, so a node's files remain.
    if (/\/tmp\/./.test(spec.hostPath.path)) return 'in-tree'
    const error = `host_path deleter only supports /tmp/.+ but received provided ${spec.hostPath.path}`
    return { error }
  }
  const cause = spec.nfs ? 'no deletable volume plugin matched' : 'no volume plugin matched'
  return {
    error: `error getting deleter volume plugin for volume ${goQuote(metadata.name)}: ${cause}`,
  }
}
