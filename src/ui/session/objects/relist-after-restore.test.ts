import { expect, it } from 'vitest'
import type { Transport } from '#engine/client/transport'
import type { EtcdState } from '#engine/lab/state'
import { relistAfterRestore } from './relist-after-restore'

it.each([5, 600])('reports a closed watch as expired once the log has restarted at %d', (index) => {
  let etcd: EtcdState[] = []
  let notify = () => {}
  const lab = { get: () => ({ etcd }), subscribe: (listener: () => void) => (notify = listener) }
  const closing: Pick<Transport, 'watch'> = {
    watch(_, sink) {
      sink.onClose({ status: 200, body: undefined })
      return { close() {} }
    },
  }
  const transport = relistAfterRestore(closing as Transport, lab)
  const statuses: number[] = []
  for (const commitIndex of [900, 890, index, 950]) {
    etcd = [{ role: 'leader', commitIndex, term: commitIndex === 900 ? 3 : 2 } as EtcdState]
    notify()
    const sink = {
      onEvent() {},
      onClose: ({ status }: { status: number }) => statuses.push(status),
    }
    transport.watch({ method: 'GET', path: '/api/v1/pods' }, sink)
  }
  expect(statuses).toEqual([200, 200, 410, 410])
})
