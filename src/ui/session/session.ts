import { createContext, useContext } from 'react'
import type { EngineClient } from '../../hosts/engine/client'
import type { Attachment } from '../../lab/attachment'
import type { ClusterSpec } from '../../lab/spec'
import type { ApiHealth } from '../../lab/state'
import type { Capability } from './capabilities'
import { type ClusterStore, openClusterStore } from './cluster-store'
import { type Derived, derive } from './derive'
import { type LabStore, openLabStore } from './lab-store'

/** The page's connection to one running cluster: its engine and the stores that track it. */
export interface Session {
  readonly id: number
  readonly spec: ClusterSpec
  /**
   * Whether the cluster was replayed from a recorded run, so that its initial objects are not new.
   */
  readonly hasPast: boolean
  /** The real cluster that the page is attached to. Undefined in the simulator. */
  readonly attachment: Attachment | undefined
  readonly capabilities: Capabilities
  readonly engine: EngineClient
  readonly cluster: ClusterStore
  readonly lab: LabStore
  readonly api: Derived<ApiHealth>
  /** The status while the page shows a cluster that its engine is still booting. Otherwise undefined. */
  readonly loadingStatus?: Derived<string | undefined>
  /** Aborted when the session closes. Pending operations should then end without a notice. */
  readonly ended: AbortSignal
  close(): void
}

export interface Capabilities {
  has(capability: Capability): boolean
}

/** The simulator has every capability. */
export const simulatorCapabilities: Capabilities = { has: () => true }

let lastSessionId = 0

export function openSession(engine: EngineClient, spec: ClusterSpec, hasPast = false): Session {
  const lab = openLabStore(engine.lab)
  return createSession({ engine, spec, hasPast, lab, cluster: openClusterStore(engine, lab) })
}

type Parts = Pick<Session, 'engine' | 'spec' | 'hasPast' | 'lab' | 'cluster'>

export function createSession({ engine, spec, hasPast, lab, cluster }: Parts): Session {
  const api = derive([lab], (): ApiHealth => lab.get()?.api ?? { state: 'starting' })
  const end = new AbortController()
  lastSessionId += 1
  const session: Session = {
    id: lastSessionId,
    spec,
    hasPast,
    attachment: undefined,
    capabilities: simulatorCapabilities,
    engine,
    cluster,
    lab,
    api,
    ended: end.signal,
    close() {
      end.abort()
      cluster.close()
      lab.close()
      engine.close()
    },
  }
  engine.serveDownloads?.((url, signal) =>
    import('./downloads/page-download')
      .then(({ downloadInPage }) => downloadInPage(session, { url, signal }))
      .catch((error) => ({ reason: 'network', message: `The page failed to download: ${error}` })),
  )
  return session
}

/** The latest virtual time that the page has received, in microseconds. */
export function timeOf({ lab }: Session): number {
  return lab.get()?.time ?? 0
}

const SessionContext = createContext<Session | undefined>(undefined)

export const SessionProvider = SessionContext.Provider

export function useSession(): Session {
  const session = useContext(SessionContext)
  if (!session) throw new Error('useSession outside a SessionProvider')
  return session
}
