import type { Verdict } from '../../../lab/diagnosis/diagnosis'
import { recentSeconds } from '../../../lab/state'
import { seconds } from '../../../sim/time'
import type { Facts } from '../facts'
import { stuck } from '../verdict'

/** Undefined unless the browser's loads fail because their `port-forward` has ended. */
export function portForwardVerdict({ machinery, now }: Facts): Verdict | undefined {
  const { browser, portForwards } = machinery?.state ?? {}
  const forward = browser?.loads.at(-1)?.lostForward
  const isRecent = now < (browser?.failures?.at ?? 0) + seconds(recentSeconds)
  const isRestarted = portForwards?.some(({ localPort }) => localPort === forward?.localPort)
  return forward && isRecent && !isRestarted ? stuck({ type: 'forwardLost', forward }) : undefined
}
