import type { Attachment } from '#engine/lab/host/attachment'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import type { ApiHealth } from '#engine/lab/state'
import type { EngineClient } from '#hosts/worker/client'
import type { LabStore } from '../engine/lab-store'
import type { ClusterStore } from '../objects/cluster-store'
import { type Derived, derive } from '../sources/derive'
import { StateOwner } from './owner'
import type { Page } from './page'

/**
 * A feature of the simulation, which a real cluster lacks:
 * - `faults`: power, network and process faults, and the cloud provider's operations
 * - `clock`: pausing, speeding up and stepping virtual time, and its pending timers
 * - `pacing`: Auto, which holds the clock and skips waits
 * - `xray`: what no API reports, such as a machine's power, processes and messages
 * - `runs`: the recorded run, with going back, saving and links
 * - `setup`: new clusters, added workers, and described or built images
 * - `terminal`: shells, on the user's computer and in containers
 * - `traffic`: requests that the page sends through the cluster's network
 * - `lessons`: lessons, challenges and the welcome
 * - `transfer`: copying objects from or to another cluster. Unlike the others, a real cluster has it
 * - `directWrites`: writes that run without a review, and their Undo
 * - `impersonation`: acting as another user
 */
export type Capability =
  | 'faults'
  | 'clock'
  | 'pacing'
  | 'xray'
  | 'runs'
  | 'setup'
  | 'terminal'
  | 'traffic'
  | 'lessons'
  | 'transfer'
  | 'directWrites'
  | 'impersonation'

export interface SessionCapabilities {
  has(capability: Capability): boolean
}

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
  readonly capabilities?: SessionCapabilities
  readonly api?: Derived<ApiHealth>
}

let lastSessionId = 0

/** The page's connection to one running cluster. It owns the state about that cluster. */
export class Session extends StateOwner {
  readonly id = ++lastSessionId
  readonly page: Page
  readonly spec: ClusterSpec
  /** Whether the cluster was replayed from a recorded run, so that its initial objects are not new. */
  readonly hasPast: boolean
  /** The real cluster that the page is attached to. Undefined in the simulator. */
  readonly attachment: Attachment | undefined
  readonly capabilities: SessionCapabilities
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
    this.capabilities = parts.capabilities ?? parts.page.capabilities
    this.engine = engine
    this.cluster = parts.cluster
    this.lab = lab
    this.api = parts.api ?? derive([lab], (): ApiHealth => lab.get()?.api ?? { state: 'starting' })
    this.loadingStatus = parts.loadingStatus
  }

  override close(): void {
    super.close()
    this.cluster.close()
    this.lab.close()
    this.engine.close()
  }
}

/** The latest virtual time that the page has received, in microseconds. */
export function timeOf({ lab }: Session): number {
  return lab.get()?.time ?? 0
}
