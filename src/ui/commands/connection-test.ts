import { splitKey } from '#engine/api/object'
import type { TrafficResponse } from '#engine/lab/commands/commands'
import { visitTimeoutSeconds } from '#engine/lab/commands/commands'
import type { TrafficState } from '#engine/lab/state'
import { numberedHops } from '#engine/lab/traffic/hops'
import { isSystemNamespace } from '../kinds/objects/system-namespaces'
import { defaultSource } from '../kinds/traffic/request-source'
import { stopsOf } from '../kinds/traffic/stops'
import type { Session } from '../session/owners/session'
import { isLessonRun } from '../session/teaching/lesson-run'
import { raisePanel } from '../session/view/panel-order'
import { connectionTestStore } from '../session/work/connection-test'
import { leaveFocusFor } from './go-to'
import { runLab } from './lab'

/** Opens the connection test panel, with the given source and target filled in. */
export function openConnectionTest(
  session: Session,
  prefill: { readonly from?: string; readonly to?: string } = {},
) {
  connectionTestStore(session)
    .getState()
    .change({ ...prefill, isOpen: true, isFolded: false })
  raisePanel(session.page, 'connection')
}

/**
 * Opens the connection test panel with the hops of a request that was already sent from a shell on
 * a worker.
 */
export function showRequestTrace(session: Session, url: string, response: TrafficResponse): void {
  const from = 'outside'
  const to = url.replace(/^http:\/\/|\/$/g, '')
  openConnectionTest(session, { from, to })
  showResult(session, from, url, response)
}

export function closeConnectionTest(session: Session): void {
  connectionTestStore(session).getState().change({ isOpen: false })
}

const urlOf = (to: string): string => {
  const host = to.trim()
  return /^https?:\/\//.test(host) ? host : `http://${host}`
}

/** Starts continuous traffic with the source, target and rate of the connection test panel. */
export async function startTraffic(session: Session): Promise<void> {
  // Traffic from a pod would end with that pod, such as in the rollout that it is meant to observe.
  const { from = 'outside', to, perSecond, change } = connectionTestStore(session).getState()
  const [result] = await runLab(session, [
    { type: 'startTraffic', from, url: urlOf(to), perSecond, ...visitTimeoutOf(session) },
  ])
  if (result?.ok) change({ from, isFolded: true, result: undefined, stops: [] })
}

/** The timeout of a new stream. A lesson's text and goals expect the default. */
export const visitTimeoutOf = (session: Session): Pick<TrafficState, 'timeoutSeconds'> =>
  isLessonRun(session) ? {} : { timeoutSeconds: visitTimeoutSeconds }

export async function setTrafficRate(
  session: Session,
  { name, from, url, otherUrls, timeoutSeconds }: TrafficState,
  perSecond: number,
): Promise<void> {
  connectionTestStore(session).getState().change({ perSecond })
  await runLab(session, [
    { type: 'startTraffic', name, from, url, otherUrls, perSecond, timeoutSeconds },
  ])
}

export async function stopTraffic(session: Session, name: string): Promise<void> {
  await runLab(session, [{ type: 'stopTraffic', name }])
}

/** Sends the connection test's request, and highlights its path on the stage. */
export async function testConnection(session: Session): Promise<void> {
  const { to, isRunning, change, ...state } = connectionTestStore(session).getState()
  const from = state.from ?? defaultSource(session.cluster.pods.all())
  if (isRunning || to.trim() === '') return
  const url = urlOf(to)
  change({ isRunning: true, result: undefined, stops: [] })
  const [result] = await runLab(session, [{ type: 'request', from, url }])
  const response = result?.ok ? result.response : undefined
  change({ isRunning: false })
  if (response) showResult(session, from, url, response)
}

function showResult(session: Session, from: string, url: string, response: TrafficResponse): void {
  const stops = stopsOf(from, numberedHops(response.hops ?? []))
  for (const { subject } of stops) {
    // The whole stage may not show machines or system pods either.
    if (subject.kind !== 'machine' && !isSystemNamespace(splitKey(subject.key).namespace))
      leaveFocusFor(session.page, subject)
  }
  connectionTestStore(session)
    .getState()
    .change({ result: { from, url, response }, stops, isFolded: true })
}
