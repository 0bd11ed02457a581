import type { Session } from '../../session/owners/session'
import { type Derived, deriveAsIs } from '../../session/sources/derive'
import { lazyKinds } from './lazy-kinds'

type Kinds = NonNullable<ReturnType<typeof lazyKinds.get>>

/**
 * Wraps a source from `kinds/storage` for code in the first bundle. Its value is `empty` until the
 * kinds have loaded, and while the cluster has no claims or volumes.
 */
export function lazyStorage<T>(
  { cluster, lab }: Session,
  empty: T,
  sourceOf: (kinds: Kinds) => Derived<T>,
): Derived<T> {
  const { persistentVolumeClaims: claims, persistentVolumes: volumes } = cluster
  const { volumeAttachments, storageClasses, csiDrivers, pods, nodes, events } = cluster
  const tables = [
    claims,
    volumes,
    volumeAttachments,
    storageClasses,
    csiDrivers,
    pods,
    nodes,
    events,
  ]
  return deriveAsIs([...tables, lab, lazyKinds], () => {
    const kinds = claims.all().length + volumes.all().length > 0 ? lazyKinds.get() : undefined
    return kinds ? sourceOf(kinds).get() : empty
  })
}
