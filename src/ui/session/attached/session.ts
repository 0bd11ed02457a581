// The session of a real cluster: the socket to `kubarium attach`, and a lab that is inferred.

import type { Attachment } from '#engine/lab/host/attachment'
import type { AttachedClient } from '#hosts/worker/attached-client'
import { openLabStore } from '../engine/lab-store'
import type { Page } from '../owners/page'
import { Session } from '../owners/session'
import { apiProbeOf, type ClusterConnection, openConnection } from './connection'
import { withoutDirectWrites } from './direct-writes'
import { attachedSpec, openAttachedLab } from './lab'
import { openNarration } from './narration'

export interface AttachedSession extends Session {
  readonly attachment: Attachment
  readonly connection: ClusterConnection
}

export function openAttachedSession(page: Page, client: AttachedClient): AttachedSession {
  const connection = openConnection(client)
  const { cluster, transport, clockOffsetMs } = connection
  const end = new AbortController()
  const nowMs = () => Date.now() + clockOffsetMs.get()
  const narration = openNarration({ cluster, nowMs, ended: end.signal })
  const channel = openAttachedLab({ cluster, nowMs, narration })
  const lab = openLabStore(channel)
  const session = new Session({
    page,
    spec: attachedSpec,
    // The objects of the first lists existed before the page opened.
    hasPast: true,
    attachment: client.attachment,
    capabilities: new Set(['transfer']),
    // No engine can fail here. The banner shows the connection's failures.
    engine: {
      transport: withoutDirectWrites(transport),
      lab: channel,
      onFailure: () => {},
      close: connection.close,
    },
    cluster,
    lab,
    api: apiProbeOf(connection, lab),
  })
  session.onClose(() => end.abort())
  return Object.assign(session, { attachment: client.attachment, connection })
}
