import type { Extras } from '../../cluster/extras'
import type { Past } from '../../lab/run'
import type { ClusterSpec } from '../../lab/spec'
import type { Speed } from './pacer'

/** What a session is told by its host. */
export interface SessionOptions {
  readonly spec: ClusterSpec
  /** Speed once the cluster has booted. */
  readonly speed: Speed
  /** Lived through again first, as fast as the host can. */
  readonly past?: Past | undefined
  /** Replaces the `import()` of the second script, so that tests can delay it or make it fail. */
  readonly loadExtras?: () => Promise<{ readonly extras: Extras }>
  /** An exception in a simulated program ends only that program. On for users, off in tests. */
  readonly catchesProgramErrors?: boolean
  /** The simulation broke an invariant, or a handler threw: nothing runs any more. */
  readonly onFailure: (message: string) => void
}
