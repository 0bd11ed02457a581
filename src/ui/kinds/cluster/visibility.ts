// Whether the page has all objects of a kind, and the words for when it doesn't.
import type { ResourceRef } from '#engine/api/object'
import { formatCount, formatList } from '../../base/words'
import { accessTo, isComplete, type KindAccess } from '../../session/objects/kind-access'
import { useSession } from '../../session/owners/contexts'
import type { Session } from '../../session/owners/session'
import { derive } from '../../session/sources/derive'
import { useDerived } from '../../session/sources/hooks'

const NAMED_NAMESPACES_MAX = 3

/**
 * Explains which objects of a kind the page lacks, in a namespace or else in the whole cluster.
 * Undefined if it lacks none.
 */
export function blindSpotText(
  access: KindAccess,
  { resource }: Pick<ResourceRef, 'resource'>,
  namespace?: string,
): string | undefined {
  if (isComplete(access, namespace)) return undefined
  switch (access.state) {
    case 'partial': {
      const { namespaces } = access
      const where =
        namespaces.length > NAMED_NAMESPACES_MAX
          ? formatCount(namespaces.length, 'namespace')
          : formatList(namespaces)
      return `Only the ${resource} in ${where} are visible.`
    }
    case 'forbidden':
      return `Listing ${resource} is forbidden.`
    case 'loading':
      return `Loading ${resource}…`
    case 'failed':
      return `Listing ${resource} fails.`
    default:
      return `The page doesn't list ${resource}.`
  }
}

/** Returns the session's `blindSpotText` for a kind. Always undefined in the simulator. */
export function blindSpotOf(
  session: Session,
  kind: ResourceRef,
  namespace?: string,
): string | undefined {
  return blindSpotText(accessTo(session.cluster.access.get(), kind), kind, namespace)
}

/** Like `blindSpotOf`, but re-renders when the result changes. */
export function useBlindSpot(kind: ResourceRef, namespace?: string): string | undefined {
  const session = useSession()
  return useDerived(
    () => derive([session.cluster.access], () => blindSpotOf(session, kind, namespace)),
    [session, kind, namespace],
  )
}
