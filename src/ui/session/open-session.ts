import type { RunHistory } from '#engine/lab/runs/run'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import type { EngineClient } from '#hosts/worker/client'
import { openLabStore } from './engine/lab-store'
import { openClusterStore } from './objects/cluster-store'
import type { Page } from './owners/page'
import { Session } from './owners/session'

/** Connects a page to an engine that boots `start.spec`, and then replays `start.past`. */
export function openSession(
  page: Page,
  engine: EngineClient,
  { spec, past }: { readonly spec: ClusterSpec; readonly past?: RunHistory | undefined },
): Session {
  const lab = openLabStore(engine.lab)
  const cluster = openClusterStore(engine, lab)
  return serveDownloads(
    new Session({ page, engine, spec, hasPast: past !== undefined, lab, cluster }),
  )
}

/** Lets the page fetch the public URLs that programs in the session's cluster request. */
export function serveDownloads(session: Session): Session {
  session.engine.serveDownloads?.((url, signal) =>
    import('./downloads/page-download')
      .then(({ downloadInPage }) => downloadInPage(session, { url, signal }))
      .catch((error) => ({
        reason: 'network',
        message: `The page failed to download: ${error}`,
      })),
  )
  return session
}
