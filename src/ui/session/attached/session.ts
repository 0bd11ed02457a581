// The session of a real cluster: the socket to `kubarium attach`, and a lab that is inferred.
import type { AttachedClient } from '../../../hosts/engine/attached-client'
import type { Attachment } from '../../../lab/attachment'
import { openLabStore } from '../lab-store'
import type { Session } from '../session'
import { apiProbeOf, type ClusterConnection, openConnection } from './connection'
import { withoutDirectWrites } from './direct-writes'
import { attachedSpec, openAttachedLab } from './lab'
import { openNarration } from './narration'

export interface AttachedSession extends Session {
  readonly attachment: Attachment
  readonly connection: ClusterConnection
}

export function openAttachedSession(client: AttachedClient): AttachedSession {
  const connection = openConnection(client)
  const { cluster, transport, clockOffsetMs } = connection
  const end = new AbortController()
  const nowMs = () => Date.now() + clockOffsetMs.get()
  const narration = openNarration({ cluster, nowMs, ended: end.signal })
  const channel = openAttachedLab({ cluster, nowMs, narration })
  const lab = openLabStore(channel)
  return {
    // A page has only one attached session in its lifetime.
    id: 0,
    spec: attachedSpec,
    // The objects of the first lists existed before the page opened.
    hasPast: true,
    attachment: client.attachment,
    capabilities: new Set(),
    connection,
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
    ended: end.signal,
    close() {
      end.abort()
      lab.close()
      connection.close()
    },
  }
}
