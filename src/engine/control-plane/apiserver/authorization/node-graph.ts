import type { PersistentVolume, Pod } from '../../../api/generated/core-v1'
import type { ResourceSlice } from '../../../api/generated/resource-v1'
import type { VolumeAttachment } from '../../../api/generated/storage-v1'
import type { AccessAttributes } from '../../../api/rbac/access'
import { podReferences } from '../../../api/workloads/pod-references'
import type { CacheView } from '../cache/cache-view'
import { storagePrefix } from '../storage/keys'

type Target = Pick<AccessAttributes, 'group' | 'resource' | 'namespace' | 'name'>

const podsPrefix = storagePrefix('', 'pods')
const volumesPrefix = storagePrefix('', 'persistentvolumes')
const mirrorAnnotation = 'kubernetes.io/config.mirror'

/**
 * Whether an object belongs to a node, or is used by a pod on that node. Upstream maintains a graph
 * for this (`hasPathFrom`); here the watch cache's index of pods by node is searched.
 */
export function isRelatedToNode(cache: CacheView, node: string, target: Target): boolean {
  const { group, resource, namespace, name } = target
  const stored = () => cache.resource(storagePrefix(group, resource)).objects.get(namespace, name)
  switch (resource) {
    case 'pods':
    case 'volumeattachments':
    case 'resourceslices':
      return (stored() as Pod | VolumeAttachment | ResourceSlice)?.spec?.nodeName === node
    case 'persistentvolumes':
      return isVolumeUsed(cache, node, stored() as PersistentVolume | undefined)
    case 'secrets':
      return isUsedByPod(cache, node, target) || isUsedByVolume(cache, node, target)
    default:
      return isUsedByPod(cache, node, target)
  }
}

/** Mirror pods don't count, because a kubelet can create them itself. */
function isUsedByPod(cache: CacheView, node: string, target: Target): boolean {
  for (const pod of cache.resource(podsPrefix).podsOn(node)) {
    const { namespace, annotations } = pod.metadata
    if (namespace !== target.namespace || annotations?.[mirrorAnnotation] !== undefined) continue
    for (const { resource, name } of podReferences(pod as Pod)) {
      if (resource === target.resource && name === target.name) return true
    }
  }
  return false
}

function isVolumeUsed(cache: CacheView, node: string, volume?: PersistentVolume): boolean {
  const { namespace = '', name = '' } = volume?.spec?.claimRef ?? {}
  const claim = { group: '', resource: 'persistentvolumeclaims', namespace, name }
  return name !== '' && isUsedByPod(cache, node, claim)
}

/** Whether the node needs a Secret to mount a CSI volume of one of its pods. */
function isUsedByVolume(cache: CacheView, node: string, { namespace, name }: Target): boolean {
  const volumes = cache.resource(volumesPrefix).objects.list('') as readonly PersistentVolume[]
  return volumes.some((volume) => {
    const csi = volume.spec?.csi
    const secrets = [csi?.nodePublishSecretRef, csi?.nodeStageSecretRef, csi?.nodeExpandSecretRef]
    const isNamed = secrets.some((ref) => ref?.namespace === namespace && ref.name === name)
    return isNamed && isVolumeUsed(cache, node, volume)
  })
}
