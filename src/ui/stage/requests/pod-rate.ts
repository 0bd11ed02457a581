import { useEffect, useSyncExternalStore } from 'react'
import { useSession } from '../../session/owners/contexts'
import { perSession, sessionStore } from '../../session/owners/stores'
import { deriveAsIs } from '../../session/sources/derive'
import { uiStore } from '../../session/view/ui-state'
import { requestCounts } from './flow-context'
import { perSecondText, sumPodRates } from './flows'

const podRates = perSession((session) => {
  const counts = requestCounts(session)
  return deriveAsIs([counts], () => sumPodRates(counts.get()))
})

/** Returns the rate at which a pod serves requests, such as `3/s`. Undefined if it serves none, or has no key. */
export function usePodRate(podKey = ''): string | undefined {
  const rates = podRates(useSession())
  return useSyncExternalStore(rates.subscribe, () => {
    const rate = rates.get()[podKey]
    return rate === undefined ? undefined : perSecondText(rate)
  })
}

/** Whether the pointer is on Visitors or on a Service. */
const pointingStore = sessionStore(() => ({ isPointing: false }))

/** Returns the props that make the pods show their rates while the pointer is on a card. */
export function useShowsRatesOnHover() {
  const store = pointingStore(useSession())
  // A card that is removed gets no event.
  useEffect(() => () => store.setState({ isPointing: false }), [store])
  return {
    onPointerEnter: () => store.setState({ isPointing: true }),
    onPointerLeave: () => store.setState({ isPointing: false }),
  }
}

/** Whether the pods show their rates: while the user points at Visitors or a Service, or has selected one. */
export function useShowsRates(): boolean {
  const isSelected = uiStore.use(({ selection }) => selection?.kind === 'service')
  return pointingStore.use(({ isPointing }) => isPointing) || isSelected
}
