// The words with which the tree and the tables mark what the page can't see of a real cluster.
import type { ResourceRef } from '#engine/api/object'
import {
  CRONJOBS,
  DAEMONSETS,
  DEPLOYMENTS,
  ENDPOINTSLICES,
  EVENTS,
  JOBS,
  NODES,
  PERSISTENTVOLUMECLAIMS,
  PERSISTENTVOLUMES,
  PODS,
  REPLICASETS,
  SERVICES,
  STATEFULSETS,
} from '#engine/api/resources'
import { formatList } from '../base/words'
import { blindSpotText } from '../kinds/cluster/visibility'
import { type AccessByKind, accessTo, isComplete } from '../session/objects/kind-access'
import type { Session } from '../session/owners/session'
import type { TableName } from './columns'

/** The kinds from which each table is built. Its rows are objects of the first ones. */
export const TABLE_KINDS: { readonly [table in TableName]: readonly ResourceRef[] } = {
  machines: [NODES, PODS],
  pods: [PODS],
  services: [SERVICES, ENDPOINTSLICES],
  workloads: [DEPLOYMENTS, STATEFULSETS, DAEMONSETS, REPLICASETS, JOBS, CRONJOBS],
  disks: [PERSISTENTVOLUMECLAIMS, PERSISTENTVOLUMES],
  relations: [SERVICES, DEPLOYMENTS, STATEFULSETS, DAEMONSETS, JOBS, CRONJOBS, PODS],
  requests: [],
  events: [EVENTS],
}

/** Explains what the page lacks of these kinds, in a sentence for each cause. Empty if nothing. */
export function blindSpotsText(access: AccessByKind, kinds: readonly ResourceRef[]): string {
  const kindsByCause = new Map<string, readonly ResourceRef[]>()
  for (const kind of kinds) {
    const cause = blindSpotText(accessTo(access, kind), { resource: '' })
    if (cause) kindsByCause.set(cause, [...(kindsByCause.get(cause) ?? []), kind])
  }
  const sentences = [...kindsByCause.values()].map((group) => {
    const toFirst = accessTo(access, group[0]!)
    const text = blindSpotText(toFirst, {
      resource: formatList(group.map(({ resource }) => resource)),
    })
    return toFirst.state === 'failed' ? `${text} ${toFirst.message}` : text
  })
  return sentences.join(' ')
}

/**
 * Returns the word that replaces a count of a kind's objects, in a namespace or else in the whole
 * cluster. Undefined if the page has them all.
 */
export function blindSpotWord(
  session: Session,
  kind: ResourceRef,
  namespace?: string,
): string | undefined {
  const access = accessTo(session.cluster.access.get(), kind)
  if (isComplete(access, namespace)) return undefined
  return access.state === 'forbidden' || access.state === 'loading' ? access.state : 'not visible'
}
