// Sends a student's result whenever it changes. Each page load offers all current results again,
// which covers work from a progress file or an earlier version, and a teacher's new browser.

import { fnv1a32 } from '#engine/std/hash'
import { findLesson } from '#teaching/lessons/catalog'
import { serializeResult } from '#teaching/lessons/results/result-file'
import { fitsInParts } from '#teaching/live-class/parts'
import type { StudentClient } from '#teaching/live-class/student-client'
import { loadProofs } from '../../../lessons/earned-steps'
import { storedResult } from '../../../lessons/homework/own-result'
import { progressStore } from '../../../lessons/progress'
import type { Page } from '../../../session/owners/page'
import { proofsOf } from '../../../session/runs/proofs'
import { store } from '../../../session/runs/storage'
import { lessonStore } from '../../../session/teaching/open-lesson'
import { notify } from '../../../session/view/ui-state'
import { openOutbox } from './outbox'

export async function handInResults(page: Page, client: StudentClient): Promise<void> {
  const progress = progressStore(page)
  const add = await openOutbox(client, store())
  for (const id of Object.keys(progress.getState().lessons)) await loadProofs(page, id)
  const serialize = (id: string) => {
    const { name, finished } = client.store.getState().membership
    const { open, opening } = lessonStore(page).getState()
    const known = findLesson(id) ?? finished?.find((lesson) => lesson.id === id)
    const title = (known ?? (open?.source.id === id ? open.lesson : opening))?.title ?? id
    const result = { ...storedResult(page, { id, title }), name }
    const text = serializeResult(result)
    if (fitsInParts(text)) return text
    notify(page, `Your result in “${title}” is too large to send. Tell your teacher.`, 'bad')
    return serializeResult({ ...result, runs: [] })
  }
  const sync = () => {
    for (const [id, { sitting }] of Object.entries(progress.getState().lessons)) {
      // The same work has the same id on every computer.
      const proofs = proofsOf(id).map(({ step, run }) => [step, run.traceHash, run.time])
      const hash = fnv1a32(proofs.join() || String(sitting?.startedAtMs))
      void add(`${id.slice(0, 80)}.${hash}`, () => serialize(id))
    }
  }
  progress.subscribe(sync)
  sync()
}
