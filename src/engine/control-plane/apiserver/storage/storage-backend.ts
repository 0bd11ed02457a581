import type { ProcessEnv } from '../../../sim/process'
import type { EtcdClient } from '../../etcd/client'
import type { CacheView } from '../cache/cache-view'
import type { ObjectStore } from './object-store'

/** The part of `Backend` that code below the handlers needs: the process and its stored objects. */
export interface StorageBackend {
  readonly env: ProcessEnv
  /** Whether this backend serves the user's read-only requests, which must not change the run. */
  readonly isReadOnlyEnv: boolean
  readonly etcd: EtcdClient
  readonly cache: CacheView
  readonly store: ObjectStore
}
