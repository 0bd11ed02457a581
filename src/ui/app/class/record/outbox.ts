// A student's results, until the teacher's page has stored them. They outlast a restart of their lesson.
import { del, promisifyRequest, set, type UseStore } from 'idb-keyval'
import type { StudentClient } from '#teaching/live-class/student-client'

const PREFIX = 'outbox/'

interface Unsent {
  readonly id: string
  readonly text: string
  readonly atMs: number
}

/** Returns the function that adds a result. If storage fails, the results are sent from memory. */
export async function openOutbox(client: StudentClient, store: UseStore) {
  const range = IDBKeyRange.bound(PREFIX, `${PREFIX}\uffff`)
  const stored = await store('readonly', (all) =>
    promisifyRequest<Unsent[]>(all.getAll(range)),
  ).catch(() => [])
  const seen = new Set(stored.map(({ id }) => id))
  const send = ({ id, text }: Unsent) =>
    void client.sendResult(id, text).then(() => del(PREFIX + id, store).catch(() => {}))
  for (const unsent of stored.sort((a, b) => a.atMs - b.atMs)) send(unsent)
  return async (id: string, serialize: () => string): Promise<void> => {
    if (seen.has(id)) return
    seen.add(id)
    const unsent = { id, text: serialize(), atMs: Date.now() }
    send(unsent)
    await set(PREFIX + id, unsent, store).catch(() => {})
  }
}
