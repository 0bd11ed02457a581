// The namespaces that the stage draws as frames.
import type { KubeObject } from '#engine/api/object'
import { compareNaturally } from '#engine/std/natural-order'
import { namespaceNames } from '../../session/objects/namespace-names'
import type { Session } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import { type Derived, derive } from '../../session/sources/derive'
import { incomingOf } from '../../session/work/editor-link'
import { isSystemNamespace } from '../objects/system-namespaces'
import { targetTables } from './targets'

/** The objects that Kubernetes puts into namespaces by itself. */
const BUILT_IN =
  /^(ConfigMap kube-root-ca\.crt|ServiceAccount default|(Service|EndpointSlice) kubernetes)$/

function namespacesOf(objects: readonly KubeObject[]): string[] {
  const own = objects.filter(({ kind, metadata }) => !BUILT_IN.test(`${kind} ${metadata.name}`))
  return [...new Set(own.flatMap(({ metadata }) => metadata.namespace ?? []))]
}

const isUserMade = (name: string) => name !== 'default' && !isSystemNamespace(name)

const isBarePodInDefault = ({ metadata }: KubeObject) =>
  metadata.namespace === 'default' && !metadata.ownerReferences?.length

const framesOf = perSession((session) => {
  const { cluster } = session
  const [existing, incoming] = [namespaceNames(cluster), incomingOf(session)]
  // The other objects are listed only once App is opened, which must not change Machines.
  const occupied = targetTables(cluster)
    .filter((table) => table !== cluster.otherObjects)
    .map((table) => derive([table], () => namespacesOf(table.all())))
  // `default` keeps its frame after a bare pod, or each `kubectl run --rm` would move the stage twice.
  let hadBarePod = false
  const all = derive([existing, incoming, cluster.pods, ...occupied], () => {
    const inUse = occupied.flatMap((names) => names.get())
    const created = incoming
      .get()
      .flatMap((one) => (one.kind === 'Namespace' ? one.metadata.name : []))
    const own = [...existing.get(), ...inUse, ...created].filter(isUserMade)
    hadBarePod = own.length > 0 && (hadBarePod || cluster.pods.all().some(isBarePodInDefault))
    if (own.length === 0) return []
    const hasDefault = hadBarePod || [...inUse, ...namespacesOf(incoming.get())].includes('default')
    const others = [...new Set([...own, ...inUse.filter(isSystemNamespace)])].sort(compareNaturally)
    return hasDefault ? ['default', ...others] : others
  })
  return { all, own: derive([all], () => all.get().filter((name) => !isSystemNamespace(name))) }
})

/**
 * The namespaces that get a frame: none until the user has made one. Then those that the user has
 * made, `default` if it has objects, and with `showSystem` the system's namespaces that have
 * objects. `default` comes first, and the others by name.
 */
export function framedNamespacesOf(
  session: Session,
  showSystem: boolean,
): Derived<readonly string[]> {
  return framesOf(session)[showSystem ? 'all' : 'own']
}
