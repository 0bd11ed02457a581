// Outlines what `kubectl get` and `describe` have printed, until the next command.

import { keyOf, resourcePath } from '#engine/api/object'
import { NAMESPACES } from '#engine/api/resources'
import type { Listing } from '#engine/client/connection'
import { isSystemNamespace } from '#engine/lab/spec/system-namespaces'
import { formatList } from '../../base/words'
import { componentSubject } from '../../kinds/machine/component-catalog'
import { componentOf } from '../../kinds/machine/components'
import { subjectOfPath } from '../../session/objects/object-path'
import { ObjectTable } from '../../session/objects/table'
import type { Session } from '../../session/owners/session'
import { type Subject, subjectId } from '../../session/subject'
import { pointedAtStore } from '../../session/view/pointed-at'

const SHOWN_MS = 10_000
const NAMESPACES_NAMED_MAX = 3

let listingCount = 0

export function showListing(session: Session, { paths, miss }: Listing): void {
  const store = pointedAtStore(session)
  const listing = ++listingCount
  const line = miss && missLine(session, miss)
  const outlined = line ? [resourcePath(NAMESPACES, { name: miss.namespace })] : paths
  const listed = new Map(store.getState().listed)
  for (const subject of outlined.flatMap((path) => subjectsOf(session, path)))
    listed.set(subjectId(subject), listing)
  store.setState({ listed, miss: line && { ...line, listing } })
  setTimeout(() => {
    store.setState(({ listed, miss }) => ({
      listed: new Map([...listed].filter(([, number]) => number !== listing)),
      miss: miss?.listing === listing ? undefined : miss,
    }))
  }, SHOWN_MS)
}

export function clearListings(session: Session): void {
  const store = pointedAtStore(session)
  if (store.getState().listed.size > 0) store.setState({ listed: new Map(), miss: undefined })
}

/** The stage draws a static pod of the control plane as its master's component. */
function subjectsOf({ cluster }: Session, path: string): readonly Subject[] {
  const subject = subjectOfPath(path)
  const pod = subject.kind === 'pod' ? cluster.pods.get(subject.key) : undefined
  const component = pod && componentOf(pod)
  return component ? [subject, componentSubject(pod.spec.nodeName ?? '', component)] : [subject]
}

/**
 * Names the user's other namespaces that have what kubectl didn't find. Undefined if there are none,
 * or if kubectl's namespace has it too, because a selector is then the cause.
 */
function missLine({ cluster }: Session, { namespace, sought }: NonNullable<Listing['miss']>) {
  const objects = Object.values(cluster)
    .flatMap((table) => (table instanceof ObjectTable ? table.all() : []))
    .filter((object) => keyOf(object) !== 'default/kubernetes')
  const places = sought.map(({ kind, resource, name }) => ({
    what: name ? `the ${kind} ${name}` : resource,
    namespaces: objects
      .filter((one) => one.kind === kind && (!name || one.metadata.name === name))
      .map(({ metadata }) => metadata.namespace ?? '')
      .filter((one) => one === namespace || !isSystemNamespace(one)),
  }))
  const place = places.find(({ namespaces }) => namespaces.length > 0)
  if (!place || places.some(({ namespaces }) => namespaces.includes(namespace))) return undefined
  const others = [...new Set(place.namespaces)]
  const owners =
    others.length > NAMESPACES_NAMED_MAX ? `${others.length} others` : formatList(others)
  return {
    text: `kubectl looked only in the namespace ${namespace}.`,
    detail: `${owners} ${others.length > 1 ? 'have' : 'has'} ${place.what}. Try -n ${others[0]}.`,
  }
}
