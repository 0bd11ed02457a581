import { createContext, type ReactNode, useContext, useMemo, useSyncExternalStore } from 'react'
import type { RequestCount, RequestRoute } from '#engine/lab/traffic/requests'
import { nextVisit, shownStream, visitorChoiceStore } from '../../commands/visitors'
import { visitorsOf } from '../../kinds/traffic/visitors'
import { usePage, useSession } from '../../session/owners/contexts'
import { perSession } from '../../session/owners/stores'
import { type Derived, derive, deriveAsIs } from '../../session/sources/derive'
import { useValue } from '../../session/sources/hooks'
import { hidesExplanations, spoilersOf, spoilersStore } from '../../session/teaching/spoilers'
import { connectionTestStore } from '../../session/work/connection-test'
import type { SurfaceGeometry } from '../surface/surface-geometry'
import { type Flows, legPath, sumFlows } from './flows'
import { legLocatorOf } from './link-timeouts'

const NO_COUNTS: readonly RequestCount[] = []

/**
 * A function that changes the caller of the user's own requests from `internet` to `you` while the visitors come from
 * inside the cluster. Otherwise such a request would get a wire from the Visitors card.
 */
const ownCallerOf = perSession((session) => {
  const sources = [session.lab, visitorsOf(session), visitorChoiceStore(session)]
  const isInside = derive(sources, () => {
    const { from = 'internet' } = shownStream(session) ?? nextVisit(session) ?? {}
    return from !== 'internet'
  })
  return deriveAsIs(
    [isInside],
    () => (route: RequestRoute) =>
      isInside.get() && route.caller === 'internet' && !route.stream
        ? { ...route, caller: 'you' }
        : route,
  )
})

/** The engine's request counts, as a source that ignores the rest of the lab state. */
export const requestCounts = perSession((session) => {
  const [{ lab }, locator, ownCaller] = [session, legLocatorOf(session), ownCallerOf(session)]
  const counts = deriveAsIs([lab], () => lab.get()?.requests ?? NO_COUNTS)
  return deriveAsIs([counts, locator, ownCaller], (): readonly RequestCount[] =>
    counts
      .get()
      .map(locator.get())
      .map((count) => ({ ...count, route: ownCaller.get()(count.route) })),
  )
})

const slowStreams = perSession(({ lab }) =>
  derive([lab], () => lab.get()?.traffic?.flatMap(({ name, waiting }) => (waiting ? name : []))),
)

/** The legs of the connection test's latest request. */
export const tracedLegs = perSession((session) => {
  const [test, ownCaller] = [connectionTestStore(session), ownCallerOf(session)]
  return derive([test, ownCaller], (): readonly RequestRoute[] => {
    const { isOpen, result } = test.getState()
    return (isOpen && result?.response.legs?.map(ownCaller.get())) || []
  })
})

/** Returns a geometry's edges, and re-renders when they change. Undefined if it has no wires. */
export function useEdges(geometry: SurfaceGeometry) {
  return useValue(
    useMemo(() => deriveAsIs(geometry.edgeSources ?? [], () => geometry.edges?.()), [geometry]),
  )
}

const FlowContext = createContext<Derived<Flows>>(derive([], () => ({})))

interface Props {
  readonly geometry: SurfaceGeometry
  readonly children: ReactNode
}

/** Provides the flows on the edges of a geometry. */
export function FlowProvider({ geometry, children }: Props) {
  const page = usePage()
  const counts = requestCounts(useSession())
  const slow = slowStreams(useSession())
  const flows = useMemo(
    () =>
      derive([counts, slow, spoilersStore(page), ...(geometry.edgeSources ?? [])], () =>
        sumFlows(
          counts.get(),
          (leg) => legPath(leg, geometry, hidesExplanations(spoilersOf(page))),
          slow.get(),
        ),
      ),
    [counts, slow, geometry],
  )
  return <FlowContext value={flows}>{children}</FlowContext>
}

/** Reads a part of the flows, and re-renders only when that part changes its identity. */
export function useFlows<T>(select: (flows: Flows) => T): T {
  const flows = useContext(FlowContext)
  return useSyncExternalStore(flows.subscribe, () => select(flows.get()))
}
