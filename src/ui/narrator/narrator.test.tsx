// @vitest-environment jsdom
import { act } from 'react'
import { createRoot } from 'react-dom/client'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { Caption } from '../../lab/explanations/caption'
import { notifyDone } from '../commands/undo-history'
import { caption } from '../kinds/activity/caption-fixture'
import { lab } from '../kinds/machine/lab-fixture'
import type { Page } from '../session/owners/page'
import { PageProvider } from '../session/owners/page-provider'
import { pageFixture, sessionFixture } from '../session/owners/session-fixture'
import { storyStore } from '../session/teaching/story-state'
import { noticeStore, notify } from '../session/view/ui-state'
import Captions from './captions'

let page: Page
beforeEach(() => {
  page = pageFixture()
})

const workers = ['worker-1', 'worker-2', 'worker-3']
const ready = caption(1, 'The cluster is ready.')
const off = caption(2, 'worker-1 and worker-2 were powered off.', {
  machines: workers.slice(0, 2),
  isInput: true,
})

let unmount = () => {}
afterEach(() => {
  act(unmount)
})

async function setup() {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true)
  vi.stubGlobal('CSS', { escape: (text: string) => text })
  let listener = (_: readonly Caption[]) => {}
  const subscribeCaptions = (next: typeof listener) => {
    listener = next
  }
  const { session } = sessionFixture(lab([]), { page, engine: { lab: { subscribeCaptions } } })
  const stage = workers.map((id) => `<i data-subject="machine:${id}"></i>`).join('')
  document.body.innerHTML = `<div class="stage-panel">${stage}</div><div id="page"></div>`
  const root = createRoot(document.getElementById('page')!)
  unmount = () => root.unmount()
  await act(async () =>
    root.render(
      <PageProvider page={session.page}>
        <Captions />
      </PageProvider>,
    ),
  )
  return { session, publish: (...captions: Caption[]) => act(async () => listener(captions)) }
}

const textsOf = (selector: string) =>
  [...document.querySelectorAll(selector)].map(({ textContent }) => textContent)
const shownLines = () => textsOf('.caption, [role="status"]:not(.sr-only) p')
const click = (selector: string) =>
  act(async () => document.querySelector<HTMLElement>(selector)?.click())

it('shows the latest two captions, and asks Why about the step of the last', async () => {
  const { publish } = await setup()
  await publish(
    ready,
    off,
    caption(3, 'They are NotReady.'),
    caption(4, 'Minor.', { isMinor: true }),
  )
  expect(shownLines()).toEqual([off.text, 'They are NotReady.'])
  expect(textsOf('[data-latest="true"]')).toEqual(['They are NotReady.'])
  await click('[data-testid="caption-why"]')
  expect(storyStore(page).getState().request).toEqual({
    question: 'explain',
    anchor: { type: 'step', id: 3 },
  })
})

it('shows an action once, as its caption with Undo, and without a green check', async () => {
  const { session, publish } = await setup()
  await publish(ready, off)
  const subject = { kind: 'machine', key: 'worker-2' } as const
  const undo = { undoes: 'power worker-2 on', undo: async () => {} }
  await act(async () => notifyDone(session, { text: 'Powered off worker-2.', subject, undo }))
  expect(shownLines()).toEqual([ready.text, off.text])
  expect(textsOf('button:not(.caption)')).toEqual(['Follow', 'Undo'])
  expect(noticeStore(page).getState().notice?.tone).toBe('plain')
})

it('keeps an error in sight when a caption arrives', async () => {
  const { publish } = await setup()
  await act(async () => notify(page, 'There is no such machine.', 'bad'))
  await publish(ready, off)
  expect(shownLines()).toEqual([off.text, 'There is no such machine.'])
})

it('highlights the subjects of a clicked caption on the stage, until it is clicked again', async () => {
  const { publish } = await setup()
  await publish(ready, off)
  const highlighted = () =>
    [...document.querySelectorAll('[data-subject]')]
      .filter((element) => getComputedStyle(element).outlineOffset === '1px')
      .map((element) => element.getAttribute('data-subject'))
  expect(highlighted()).toEqual([])
  await click('button.caption')
  expect(highlighted()).toEqual(['machine:worker-1', 'machine:worker-2'])
  await click('button.caption')
  expect(highlighted()).toEqual([])
})
