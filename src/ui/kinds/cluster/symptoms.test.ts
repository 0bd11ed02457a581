import { beforeEach, describe, expect, it } from 'vitest'
import type { Node, Pod } from '#engine/api/generated/core-v1'
import { textAt } from '#engine/lab/explanations/caption'
import type { Page } from '../../session/owners/page'
import { pageFixture } from '../../session/owners/session-fixture'
import {
  lessonStore,
  newStepView,
  type OpenLesson,
  updateOpenLesson,
} from '../../session/teaching/open-lesson'
import { setExercise, spoilersOf } from '../../session/teaching/spoilers'
import { storyStore } from '../../session/teaching/story-state'
import { noticeStore } from '../../session/view/ui-state'
import { xrayStore } from '../../session/view/xray-state'
import { ActivityLog } from '../activity/activity-log'
import { caption } from '../activity/caption-fixture'
import { quorumText } from '../machine/etcd'
import { cut, machine } from '../machine/lab-fixture'
import { shownMachineView, shownPodView } from './symptoms'

let page: Page
beforeEach(() => {
  page = pageFixture()
})

/** Opens a lesson of one unsolved step, which began at 10 µs. */
function openLesson({ hasQuestion = false, isChallenge = false }): void {
  const lesson = { isChallenge, steps: [{ goals: [{}], prediction: hasQuestion }] }
  const open = { ...newStepView, lesson, session: page.shown, status: { step: 0, beganAt: 10 } }
  lessonStore(page).setState({ open: open as unknown as OpenLesson })
}

describe.each([
  ['a question', () => openLesson({ hasQuestion: true })],
  ['a challenge', () => openLesson({ isChallenge: true })],
  ['a reload', () => lessonStore(page).setState({ restoring: 'lesson' })],
  ['an exercise', () => setExercise(page, 0)],
])('during %s', (_, hide) => {
  it("a pod keeps kubectl's columns, and loses its explanation and countdown", () => {
    const status = {
      name: 'main',
      restartCount: 3,
      state: { waiting: { reason: 'CrashLoopBackOff', message: 'back-off 40s restarting' } },
      lastState: { terminated: { reason: 'OOMKilled', finishedAt: '2026-01-01T00:00:00Z' } },
    }
    const pod = {
      metadata: { name: 'web' },
      spec: { nodeName: 'worker-1', containers: [{ name: 'main' }] },
      status: { containerStatuses: [status] },
    } as unknown as Pod
    expect(shownPodView(spoilersOf(page), pod, { nodeReady: 'True' }).countdown).toBeDefined()
    hide()
    expect(shownPodView(spoilersOf(page), pod, { nodeReady: 'True' })).toEqual({
      state: 'backing-off',
      word: 'CrashLoopBackOff',
      restarts: 3,
      sentence: '0 of 1 container ready, 3 restarts.',
    })
  })

  it('Explain and X-ray close, and report why they stay closed', () => {
    const anchor = { type: 'step', id: 1 } as const
    storyStore(page).getState().explain(anchor)
    xrayStore(page.shown).getState().toggle()
    hide()
    storyStore(page).getState().explain(anchor)
    xrayStore(page.shown).getState().toggle()
    expect([storyStore(page).getState().request, xrayStore(page.shown).getState().on]).toEqual([
      undefined,
      false,
    ])
    expect(noticeStore(page).getState().notice?.text).toContain('hidden')
  })

  it('the number of masters comes without the failures that they tolerate', () => {
    hide()
    expect(quorumText(spoilersOf(page), 4)).toBe('4 masters')
  })
})

describe('a cut link', () => {
  const machines = ['master-1', 'worker-1', 'worker-2'].map((id) =>
    machine(id, id === 'worker-1' ? { links: cut('worker-2') } : {}),
  )
  const node = {
    metadata: {},
    status: { conditions: [{ type: 'Ready', status: 'True' }] },
  } as unknown as Node
  const view = () => shownMachineView(spoilersOf(page), machines[1]!, node, machines)

  it('stays on the stage during a question', () => {
    openLesson({ hasQuestion: true })
    expect(view().reach.kind).toBe('some')
  })

  it('is hidden in a challenge', () => {
    openLesson({ isChallenge: true })
    expect(view().reach.kind).toBe('all')
    expect(view().sentence).toBe('worker-1 is on. Its Node is Ready.')
  })
})

describe('captions', () => {
  const ahead = { text: 'Its pods will be replaced', endMicros: 60_000_000 }
  const captions = [
    caption(1, 'The selector was changed.', { time: 1, isInput: true }),
    caption(2, 'No pod has the labels.', { time: 2, tone: 'bad' }),
    caption(3, 'Requests started to fail.', { time: 11, tone: 'bad', reason: 'Requests fail' }),
    caption(4, 'worker-1 was powered off.', { time: 12, isInput: true, ahead }),
    caption(5, "nginx:9 doesn't exist.", { time: 13, tone: 'bad' }),
  ]
  const show = () => {
    const log = new ActivityLog(spoilersOf(page))
    const announced: string[] = []
    log.subscribeNewItems((items) => announced.push(...items.map((item) => textAt(item, 0))))
    log.setCaptions(captions)
    expect(log.all().map((item) => textAt(item, 0))).toEqual(announced)
    return { log, announced }
  }

  it('are neither listed nor announced during a question, and return after it', () => {
    openLesson({ hasQuestion: true })
    const { log, announced } = show()
    expect(announced).toEqual([])
    updateOpenLesson(page, { answer: 'skipped' })
    log.setSpoilers(spoilersOf(page))
    expect(log.captions()).toHaveLength(4)
  })

  it("report symptoms and the user's actions in a challenge, without forecasts", () => {
    openLesson({ isChallenge: true })
    expect(show().announced).toEqual(['Requests started to fail.', 'worker-1 was powered off.'])
  })

  it("explain after the first hint, but still omit the Start's actions", () => {
    openLesson({ isChallenge: true })
    updateOpenLesson(page, { hintsShown: 1 })
    expect(
      show()
        .log.captions()
        .map(({ order }) => order),
    ).toEqual([2, 3, 4, 5])
  })
})
