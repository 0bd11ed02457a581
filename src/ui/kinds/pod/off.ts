// Pods on a machine that is off, which the API goes on reporting as before.

import { perSession } from '../../session/owners/stores'
import { derive } from '../../session/sources/derive'
import { orphanNodesOf } from '../machine/orphan-nodes'
import type { PodView } from './state'

/** The machines that run no containers, because they are off, still booting or removed. */
export const offMachinesOf = perSession((session) => {
  const [{ lab }, orphans] = [session, orphanNodesOf(session)]
  return derive([lab, orphans], () =>
    (lab.get()?.machines ?? [])
      .filter(({ power }) => power === 'off' || power === 'booting')
      .map(({ id }) => id)
      .concat(orphans.get()),
  )
})

/** The API's terms for the states that the page names in its own words. */
const API_WORDS: { readonly [word: string]: string } = {
  'Node lost': 'Not ready',
  Scheduled: 'Pending',
}

/** Returns the view of a pod whose machine is off. A pod that had finished keeps its view. */
export function offView(reported: PodView): PodView {
  const { state, restarts } = reported
  if (state === 'succeeded' || state === 'failed') return reported
  const word = API_WORDS[reported.word] ?? reported.word
  const sentence = "The pod isn't running, because its machine is down."
  return { state: 'off', word: `API: ${word}`, sentence, restarts, reported }
}
