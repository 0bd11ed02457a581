// The teacher's page requests each result that a student offers, so no student can flood the relay.
import { onlineIn } from './room'
import type { TeacherClient } from './teacher-client'

/** Bounds what the relay may have to queue for the teacher. */
const UPLOADS_MAX = 4
const RETRY_MS = 3000

interface Inbox {
  has(student: string, result: string): Promise<boolean>
  /** Returns false if the result isn't stored. */
  add(student: string, result: string, text: string): Promise<boolean>
}

/** Stores the offered results, and acknowledges each once it is stored. */
export function receiveResults(client: TeacherClient, inbox: Inbox, retryMs = RETRY_MS): void {
  /** Each student's latest offer that was handled, until it may be tried again. */
  const handled = new Map<string, string>()
  /** A queue of students, so that one with many results delays no other. */
  const waiting = new Set<string>()
  const busy = new Set<string>()

  async function receive(student: string, result: string): Promise<void> {
    busy.add(student)
    const isKnown = await inbox.has(student, result)
    const text = await (isKnown ? undefined : client.requestFile(student, result))
    if (isKnown || (text && (await inbox.add(student, result, text)))) {
      client.acknowledge(student, result)
    }
    busy.delete(student)
    handled.set(student, result)
    setTimeout(() => handled.delete(student) && sync(), retryMs)
    sync()
  }

  function sync(): void {
    if (!client.isConnected) return
    const students = onlineIn(client.store.getState().room)
    const offers = new Map(students.map(({ id, state }) => [id, state.result]))
    for (const [id, result] of offers) {
      if (result && result !== handled.get(id) && !busy.has(id)) waiting.add(id)
    }
    for (const id of waiting) {
      if (busy.size >= UPLOADS_MAX) return
      waiting.delete(id)
      const result = offers.get(id)
      if (result) void receive(id, result)
    }
  }

  client.store.subscribe(sync)
  sync()
}
