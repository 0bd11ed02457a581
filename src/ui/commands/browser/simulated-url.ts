import { anyWorker } from '#engine/lab/commands/commands'
import { isEmbedded } from '../../base/modes/embedded'
import { viewsOf } from '../../kinds/cluster/views'
import { supports } from '../../session/capabilities'
import type { Session } from '../../session/owners/session'
import { lessonTabStore } from '../../session/teaching/lesson-tab'

/** Addresses, and the names that are reserved for examples or that only stand for an address. */
const privateHost =
  /^[\d.]+$|(^|\.)localhost$|\.(local|test|example|internal|example\.(com|org|net)|(nip|sslip)\.io)$/

/** Whether a URL in a text belongs to the simulation, so that its own browser should open it. */
export function isSimulatedUrl(session: Session, url: string): boolean {
  const host = /^https?:\/\/([\w.-]+)(?::\d+)?(?:[/?#][^\s$<]*)?$/i.exec(url)?.[1]?.toLowerCase()
  if (!host || isEmbedded || !supports(session, 'traffic')) return false
  // An exam has no browser, and its result can't be verified after an `openPage`.
  if (lessonTabStore(session.page).getState().examView === 'screen') return false
  const entryPoints = [...viewsOf(session).entryPoints.get().values()]
  return (
    privateHost.test(host) ||
    host === anyWorker ||
    session.cluster.nodes.get(host) !== undefined ||
    entryPoints.some(({ urls }) => urls.some((one) => one.split(/[:/]/)[0] === host))
  )
}
