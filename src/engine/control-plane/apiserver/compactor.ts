import type { ProcessEnv } from '../../sim/process'
import { type Task, wait } from '../../sim/task'
import { type Micros, minutes } from '../../sim/time'
import type { EtcdClient } from '../etcd/client'
import { compactRevisionKey } from './storage/keys'

/** The interval between compactions. etcd retains between one and two intervals of history. */
const compactInterval: Micros = minutes(5)

/** The extent of etcd's revision history, as last observed by this server. */
export interface CompactionState {
  /** The last compacted revision. Lists at an earlier revision fail. */
  compacted: number
}

/**
 * Compacts etcd periodically, like upstream's compactor in `storage/etcd3/compact.go`. The servers
 * race to update one key in a transaction, and the winner compacts up to the revision that it
 * observed one interval earlier.
 */
export function* runCompactor(
  env: ProcessEnv,
  etcd: EtcdClient,
  history: CompactionState,
): Task<void> {
  let version = 0
  let revision = 0
  for (;;) {
    yield* wait(env.clock.sleep(compactInterval, 'apiserver.compact'))
    const result = yield* etcd.txn({
      compare: [{ key: compactRevisionKey, target: 'version', result: '=', value: version }],
      success: [{ type: 'put', request: { key: compactRevisionKey, value: revision } }],
      failure: [{ type: 'range', request: { key: compactRevisionKey } }],
    })
    if (!result.ok) continue
    const { succeeded, responses, header } = result.value
    const firstResponse = responses[0]
    if (succeeded) {
      if (revision > 0) yield* etcd.compact(revision)
      history.compacted = revision
      version++
    } else if (firstResponse?.type === 'range') {
      const [compactKey] = firstResponse.response.kvs
      history.compacted = Number(compactKey?.value ?? 0)
      version = compactKey?.version ?? 0
    }
    revision = header.revision
  }
}
