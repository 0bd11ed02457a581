// The recording in the quick tier. The others are in `recording.test.ts`.

import { expect, it, onTestFinished } from 'vitest'
import { writeDraft } from '#teaching/lessons/recording/write-draft'
import { playLesson } from './play-lesson'
import { Teacher } from './recording-teacher'

it('records here-documents and kubectl edit, and lets a mistyped command fail in the Start', async () => {
  const teacher = new Teacher()
  onTestFinished(() => teacher.lab.close())
  await teacher.type(
    'kubectl creat x\r',
    'kubectl apply -f - <<END\r',
    '{apiVersion: v1, kind: ConfigMap, metadata: {name: c}, data: {a: b}}\r',
    'END\r',
  )
  await teacher.mark()
  await teacher.type('kubectl edit configmap c\r')
  const map = (await teacher.lab.objects(['ConfigMap'])).find(
    ({ metadata }) => metadata.name === 'c',
  )
  await teacher.send({
    type: 'edited',
    id: 1,
    text: JSON.stringify({ ...map, data: { 'x.conf': 'one\ntwo' } }),
  })
  const { draft, goals, warnings } = await teacher.finish()
  expect(goals).toEqual([['ConfigMap c no longer has the key a', 'ConfigMap c has the key x.conf']])
  expect(warnings).toEqual([expect.stringContaining('“kubectl creat x” fails')])
  expect(await playLesson(writeDraft(draft))).toEqual([])
})
