import type { EngineClient } from '../../hosts/engine/client'
import type { Attachment } from '../../lab/attachment'
import type { RunHistory } from '../../lab/run'
import type { ClusterSpec } from '../../lab/spec'
import type { ApiHealth } from '../../lab/state'
import type { Capability } from './capabilities'
import { type ClusterStore, openClusterStore } from './cluster-store'
import { type Derived, derive } from './derive'
import { type LabStore, openLabStore } from './lab-store'
import { Owner } from './owners/owner'
import type { Page } from './owners/page'

export interface Capabilities {
  has(capability: Capability): boolean
}

/** The simulator has every capability. */
const simulatorCapabilities: Capabilities = { has: () => true }

export interface SessionParts {
  readonly page: Page
  readonly spec: ClusterSpec
  readonly hasPast: boolean
  readonly engine: EngineClient
  readonly cluster: ClusterStore
  readonly lab: LabStore
  readonly loadingStatus?: Derived<string | undefined> | undefined
  /** These three differ on a real cluster. */
  readonly attachment?: Attachment
  readonly capabilities?: Capabilities
  readonly api?: Derived<ApiHealth>
}

let lastSessionId = 0

/** The page's connection to one running cluster. It owns the state about that cluster. */
export class Session extends Owner {
  readonly id = ++lastSessionId
  readonly page: Page
  readonly spec: ClusterSpec
  /** Whether the cluster was replayed from a recorded run, so that its initial objects are not new. */
  readonly hasPast: boolean
  /** The real cluster that the page is attached to. Undefined in the simulator. */
  readonly attachment: Attachment | undefined
  readonly capabilities: Capabilities
  readonly engine: EngineClient
  readonly cluster: ClusterStore
  readonly lab: LabStore
  readonly api: Derived<ApiHealth>
  /** The status while the page shows a moment from the build, and its engine still loads. */
  readonly loadingStatus: Derived<string | undefined> | undefined

  constructor(parts: SessionParts) {
    super()
    const { engine, lab } = parts
    this.page = parts.page
    this.spec = parts.spec
    this.hasPast = parts.hasPast
    this.attachment = parts.attachment
    this.capabilities = parts.capabilities ?? simulatorCapabilities
    this.engine = engine
    this.cluster = parts.cluster
    this.lab = lab
    this.api = parts.api ?? derive([lab], (): ApiHealth => lab.get()?.api ?? { state: 'starting' })
    this.loadingStatus = parts.loadingStatus
    engine.serveDownloads?.((url, signal) =>
      import('./downloads/page-download')
        .then(({ downloadInPage }) => downloadInPage(this, { url, signal }))
        .catch((error) => ({
          reason: 'network',
          message: `The page failed to download: ${error}`,
        })),
    )
  }

  override close(): void {
    super.close()
    this.cluster.close()
    this.lab.close()
    this.engine.close()
  }
}

/** Connects a page to an engine that boots `start.spec`, and then replays `start.past`. */
export function openSession(
  page: Page,
  engine: EngineClient,
  { spec, past }: { readonly spec: ClusterSpec; readonly past?: RunHistory | undefined },
): Session {
  const lab = openLabStore(engine.lab)
  const cluster = openClusterStore(engine, lab)
  return new Session({ page, engine, spec, hasPast: past !== undefined, lab, cluster })
}

/** The latest virtual time that the page has received, in microseconds. */
export function timeOf({ lab }: Session): number {
  return lab.get()?.time ?? 0
}
