import type { ReflectorFactory } from './cluster-store'
import { accessKeyOf } from './kind-access'

/**
 * Wraps a factory to record the `accessKeyOf` of each open reflector that has listed its whole kind.
 * A 404 counts as an empty list, because the kind's CRD isn't installed.
 */
export function trackLists(source: ReflectorFactory, onChange: () => void) {
  const listed = new Map<object, string>()
  const reflect: ReflectorFactory['reflect'] = (target) => {
    if (target.only) return source.reflect(target)
    const { resource, sink, onHealth } = target
    const markListed = () => {
      if (listed.has(target)) return
      listed.set(target, accessKeyOf(resource))
      onChange()
    }
    const reflector = source.reflect({
      resource,
      sink: {
        put: (object, isWatchEvent) => sink.put(object, isWatchEvent),
        remove: (object, isWatchEvent) => sink.remove(object, isWatchEvent),
        retain(keys) {
          sink.retain(keys)
          markListed()
        },
      },
      onHealth(health) {
        if (health.state === 'lost' && health.code === 404) markListed()
        onHealth?.(health)
      },
    })
    return {
      close() {
        reflector.close()
        listed.delete(target)
      },
    }
  }
  const { access, load, isSameObject } = source
  return { factory: { reflect, access, load, isSameObject }, listed }
}
