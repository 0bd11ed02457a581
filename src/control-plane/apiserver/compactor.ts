import type { ProcessEnv } from '../../sim/process'
import { type Task, wait } from '../../sim/task'
import { type Micros, minutes } from '../../sim/time'
import type { EtcdClient } from '../etcd/client'
import { compactRevisionKey } from './storage/keys'

/** History older than this, and up to twice as old, is dropped. */
const compactInterval: Micros = minutes(5)

/** What a server knows of the history that etcd still has. */
export interface History {
  /** Nothing can be listed as it was before this revision. */
  compacted: number
}

/**
 * Drops etcd's old history. The servers agree by a transaction on one key: whoever notes the present
 * revision first compacts up to what was noted an interval before.
 */
export function* compactRegularly(env: ProcessEnv, etcd: EtcdClient, history: History): Task<void> {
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
    const noted = responses[0]
    if (succeeded) {
      if (revision > 0) yield* etcd.compact(revision)
      history.compacted = revision
      version++
    } else if (noted?.type === 'range') {
      const [agreed] = noted.response.kvs
      history.compacted = Number(agreed?.value ?? 0)
      version = agreed?.version ?? 0
    }
    revision = header.revision
  }
}
