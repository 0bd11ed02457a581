// The page as a client of a real cluster: the transport, its health and the informer cache.
import type { Transport } from '#engine/client/transport'
import type { ApiHealth } from '#engine/lab/state'
import type { AttachedClient } from '#hosts/worker/attached-client'
import type { LabStore } from '../engine/lab-store'
import { type ClusterStore, createClusterStore } from '../objects/cluster-store'
import { type Derived, derive } from '../sources/derive'
import { type ConnectionHealth, ConnectionMonitor, isConnected } from './connection-monitor'
import { loadCustomKinds } from './custom-kinds'
import { AttachedReflectorFactory } from './reflector-factory'

export interface ClusterConnection {
  /** The transport for all of the page's requests. */
  readonly transport: Transport
  readonly health: Derived<ConnectionHealth>
  /** The API server's time minus the browser's. */
  readonly clockOffsetMs: Derived<number>
  readonly cluster: ClusterStore
  /** Probes the API server now, instead of after the back-off. */
  retry(): void
  /** Closes the store and the client. */
  close(): void
}

export function openConnection(client: AttachedClient): ClusterConnection {
  const monitor = new ConnectionMonitor(client)
  const factory = new AttachedReflectorFactory(monitor.transport, client.attachment)
  factory.start()
  monitor.health.subscribe(() => {
    if (isConnected(monitor.health.get())) factory.start()
    else factory.stop()
  })
  const cluster = createClusterStore(factory)
  loadCustomKinds(cluster, factory)
  return {
    transport: monitor.transport,
    health: monitor.health,
    clockOffsetMs: monitor.clockOffsetMs,
    cluster,
    retry: () => monitor.probe(),
    close() {
      monitor.close()
      factory.stop()
      cluster.close()
      client.close()
    },
  }
}

/** Returns `Session.api` for a connection. It sends no requests of its own. */
export function apiProbeOf(
  { health, clockOffsetMs }: ClusterConnection,
  lab: LabStore,
): Derived<ApiHealth> {
  return derive([health], (): ApiHealth => {
    const current = health.get()
    if (current.state === 'live' || isConnected(current)) return { state: 'answering' }
    const sinceMs = current.sinceMs + clockOffsetMs.get() - (lab.get()?.epochMs ?? 0)
    return { state: 'silent', since: sinceMs * 1000, message: current.message }
  })
}
