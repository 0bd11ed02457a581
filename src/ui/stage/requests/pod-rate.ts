import { useSyncExternalStore } from 'react'
import { useSession } from '../../session/owners/contexts'
import { perSession } from '../../session/owners/stores'
import { deriveAsIs } from '../../session/sources/derive'
import { requestCounts } from './flow-context'
import { perSecondText, sumPodRates } from './flows'

const podRates = perSession((session) => {
  const counts = requestCounts(session)
  return deriveAsIs([counts], () => sumPodRates(counts.get()))
})

/** Returns the rate at which a pod serves requests, such as `3/s`. Undefined if it serves none. */
export function usePodRate(podKey: string): string | undefined {
  const rates = podRates(useSession())
  return useSyncExternalStore(rates.subscribe, () => {
    const rate = rates.get()[podKey]
    return rate === undefined ? undefined : perSecondText(rate)
  })
}
