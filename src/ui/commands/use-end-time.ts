import { useEffect, useReducer } from 'react'
import { SECOND } from '../base/time'
import { useSession } from '../session/owners/contexts'

const endTimes = new WeakMap<object, number>()

/**
 * Returns the virtual time after which an input no longer belongs to an action that has just ended.
 * It is infinite until the engine has answered: at 60×, the page's own clock is seconds behind.
 */
export function useEndTime(action: object | undefined): number {
  const { lab } = useSession().engine
  const [, rerender] = useReducer((count) => count + 1, 0)
  const known = action && endTimes.get(action)
  useEffect(() => {
    if (!action || known) return
    lab
      .state()
      .then(({ time }) => endTimes.set(action, time + SECOND))
      .then(rerender, () => undefined)
  }, [action, known, lab])
  return known ?? Number.POSITIVE_INFINITY
}
