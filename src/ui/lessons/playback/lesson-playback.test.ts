// @vitest-environment jsdom
import { expect, onTestFinished, test } from 'vitest'
import * as extras from '#engine/cluster/extras'
import type { StartEngine } from '#hosts/worker/client'
import { Engine } from '#hosts/worker/engine'
import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import { pageFixture } from '../../session/owners/session-fixture'
import { commandOutputsStore } from '../command-output'
import { LessonPlayback, playbackStore } from './lesson-playback'

const startEngine: StartEngine = (spec, { past, speed = 0 } = {}) => {
  const lab = new Engine({
    spec,
    past,
    speed,
    loadExtras: async () => extras,
    onFailure: expect.fail,
  })
  return { lab, transport: lab.transport, onFailure: () => {}, close: () => lab.close() }
}

async function play(text: string) {
  const parsed = parseLesson(text)
  if (!parsed.ok) throw new Error(parsed.problems[0]?.message)
  const page = pageFixture({ startEngine, isPlayer: true })
  const playback = new LessonPlayback(page, { source: { id: 'own', text }, lesson: parsed.lesson })
  const store = playbackStore(page)
  const shown = () => store.getState().open ?? expect.fail(store.getState().error)
  onTestFinished(() => page.close())
  await playback.openStep(0)
  return { playback, shown, store }
}

test("Next discards a visitor's change that makes a story's step impossible", async () => {
  const { playback, shown } = await play(`# Story
### Start: default
## Wait
### Do
~~~sh
cat <<END
two
lines
END
sleep 3; echo awake
~~~
- All machines are on \`lab.machines.all(m, m.power == 'on')\`
## Look
### Show
- focus: etcd
`)
  await shown().session.engine.lab.command([{ type: 'powerOff', machine: 'worker-1' }])
  playback.noteVisitorAction()
  expect(shown().isChanged).toBe(true)
  await playback.next()
  expect(shown().status.step).toBe(1)
  expect(shown().isChanged).toBeUndefined()
  expect(Object.values(commandOutputsStore(shown().session.page).getState())).toEqual([
    'two\nlines',
    'awake',
  ])
})

test('Back cancels the skipped wait of a step that cannot end', async () => {
  const { playback, shown, store } = await play(`# Lesson
### Start: minikube
## Wait
### Predict
Does it end?
- Yes \`lab.time < 0\`
- No \`lab.time > 0\`
### Do
~~~sh
sleep 1
~~~
- It ends \`lab.time < 0\`
`)
  playback.update({ answer: 'skipped' })
  await playback.next()
  let wasStuck: boolean | undefined
  store.subscribe(({ open }) => (wasStuck ||= open?.isStuck))
  await Promise.all([playback.next(), playback.back()])
  expect(wasStuck).toBeFalsy()
  expect(shown().slide).toBeUndefined()
})

test('a story that gives up its engine during a script begins that step again', async () => {
  const { playback, shown } = await play(`# Story
### Start: minikube
## Wait
### Do
~~~sh
sleep 60; kubectl create configmap late
~~~
- It exists \`get('configmap late').kind == 'ConfigMap'\`
## Look
### Show
- focus: etcd
`)
  const { session } = shown()
  playback.setInView(false)
  await playback.releaseEngine()
  expect(session.ended.aborted).toBe(true)
  expect(shown()).toMatchObject({ activity: 'typing', status: { step: 0 } })
  playback.setInView(true)
  await playback.next()
  expect(shown().status.step).toBe(1)
})
