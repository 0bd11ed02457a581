import type { Extras } from '#engine/cluster/extras'
import type { RunHistory } from '#engine/lab/runs/run'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import type { Downloader } from './download/downloader'
import type { Speed } from './pacer'

/** The settings that a host passes to an `Engine`. */
export interface EngineOptions {
  readonly spec: ClusterSpec
  /** The speed of virtual time once the cluster has booted. */
  readonly speed: Speed
  /** A stored run to replay first, as fast as possible. Undefined for a new cluster. */
  readonly past?: RunHistory | undefined
  /** Fetches files for the user's computer. Undefined refuses every download. */
  readonly download?: Downloader | undefined
  /**
   * Replaces the `import()` of the lazily loaded part of the engine, so that tests can delay it or
   * make it fail.
   */
  readonly loadExtras?: () => Promise<{ readonly extras: Extras }>
  /**
   * Whether an exception in a simulated program ends only that program. True for users, and false
   * in tests.
   */
  readonly catchesProgramErrors?: boolean
  /**
   * Called when the engine stops because an invariant broke, a handler threw, or the lazily loaded
   * part of the engine failed to load.
   */
  readonly onFailure: (message: string) => void
}
