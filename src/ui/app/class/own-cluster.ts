// What a student's page sends when the teacher opens its cluster.
import { serializeRun } from '#engine/lab/runs/run-file'
import { plainText } from '#teaching/lessons/format/plain-text'
import { runFileOf } from '../../lessons/stored-run-file'
import { currentSharedPage } from '../../runs/shared-page'
import type { Page } from '../../session/owners/page'
import { exampleStore } from '../../session/teaching/open-example'
import { lessonStore, type OpenLesson, stepOf } from '../../session/teaching/open-lesson'

function describeTask(open: OpenLesson): string {
  if (open.lesson.exam) return open.lesson.title
  const { title, goals } = stepOf(open)
  const lines = goals.map(
    ({ sentence }, goal) =>
      `${open.status.goals[goal]?.holds ? 'Met' : 'Not met'}: ${plainText(sentence)}`,
  )
  return [`${open.lesson.title} · ${title}`, ...lines].join('\n')
}

/** A run file of what the student sees, with the tabs of this class, and with the open step as its note. */
export async function serializeOwnCluster(home: Page): Promise<string> {
  const page = exampleStore(home).getState().shown?.page ?? home
  const { open } = lessonStore(page).getState()
  const shared = currentSharedPage(page, { note: open ? describeTask(open) : '' })
  return serializeRun({ ...(await runFileOf(page.run.present)), page: shared })
}
