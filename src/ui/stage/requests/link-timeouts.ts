// Draws a timeout at the machine whose network is slow or cut off, and not at the request's destination. This can't
// rely on the diagnosis, which is `ok` again after a repair while the timed-out requests are still drawn.
import { recentSeconds } from '#engine/lab/state'
import type { RequestResult } from '#engine/lab/traffic/requests'
import { SECOND } from '../../base/time'
import { reachOf } from '../../kinds/machine/reach'
import { offMachinesOf } from '../../kinds/pod/off'
import { perSession } from '../../session/owners/stores'
import { derive, deriveAsIs } from '../../session/sources/derive'
import { hidesMachineFaults, spoilersOf, spoilersStore } from '../../session/teaching/spoilers'
import type { LocatedLeg } from './flows'

/** How long a repaired machine still counts as cut off, because its timeouts are still among the recent requests. */
const AFTERMATH = 2 * recentSeconds * SECOND

/** A function that ends a request's drawn path at its source machine, if that machine's network made it time out. */
export const legLocatorOf = perSession((session) => {
  const { lab, cluster, page } = session
  const lastFaultAt = new Map<string, number>()
  const faulty = derive([lab, spoilersStore(page)], () => {
    const { machines = [], time = 0 } = lab.get() ?? {}
    for (const one of machines) {
      if (reachOf(one, machines).kind === 'nobody') lastFaultAt.set(one.id, time)
    }
    for (const [id, at] of lastFaultAt) if (time - at > AFTERMATH) lastFaultAt.delete(id)
    return hidesMachineFaults(spoilersOf(page)) ? [] : [...lastFaultAt.keys()]
  })
  const off = offMachinesOf(session)
  const nodeOf = (pod: string) => cluster.pods.get(pod)?.spec.nodeName ?? ''
  return deriveAsIs(
    [faulty, off],
    () =>
      <Leg extends RequestResult>(leg: Leg): Leg & LocatedLeg => {
        const { pod, ...route } = leg.route
        if (leg.outcome !== 'timeout') return leg
        const { entry, caller } = route
        const source =
          entry ?? (caller.startsWith('pod/') ? nodeOf(caller.slice('pod/'.length)) : caller)
        // The engine reports the machine whose slow network caused the timeout, and omits a pod that had no part in it.
        const isSlowCaller =
          !entry && leg.slowMachine === source && !hidesMachineFaults(spoilersOf(page))
        if (!pod) return isSlowCaller ? { ...leg, failsAtCaller: true } : leg
        const isTargetFaulty = [...faulty.get(), ...off.get()].includes(nodeOf(pod))
        if (isTargetFaulty || !faulty.get().includes(source)) return leg
        return entry ? { ...leg, route } : { ...leg, failsAtCaller: true }
      },
  )
})
