import { beforeEach, expect, it, vi } from 'vitest'
import type { KubeObject } from '#engine/api/object'
import type { ApiRequest } from '#engine/client/request'
import { lab } from '../kinds/machine/lab-fixture'
import type { Page } from '../session/owners/page'
import { pageFixture, sessionFixture } from '../session/owners/session-fixture'
import { goBack } from '../session/runs/rewind'
import { noticeStore } from '../session/view/ui-state'
import { notifyApiWrite } from './api-changes'
import { goBackBefore } from './go-back'
import { notifyDone, undoHistoryStore, undoLatest } from './undo-history'

vi.mock('../session/runs/rewind', () => ({ goBack: vi.fn() }))

let page: Page
beforeEach(() => {
  page = pageFixture()
})

/** A session whose API returns `object` for every request, and the list of requests sent. */
function sessionReturning(object: KubeObject) {
  const sent: ApiRequest[] = []
  const send = async (request: ApiRequest) => {
    sent.push(request)
    return { status: 200, body: object }
  }
  const { session } = sessionFixture(lab([]), { page, engine: { transport: { send } } })
  return { session, sent }
}

const web = (replicas: number, resourceVersion: string) =>
  ({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web', namespace: 'default', uid: 'u', resourceVersion },
    spec: { replicas },
  }) as unknown as KubeObject

it('undoes an Apply before an older power-on, and restores the object', async () => {
  const { session, sent } = sessionReturning(web(5, '9'))
  let isOff = false
  const undo = async () => {
    isOff = true
  }
  notifyDone(session, { text: 'Powered on worker-3.', undo: { undoes: 'power it off', undo } })
  const changes = [{ name: 'deployment.apps/web', before: web(3, '4'), after: web(5, '9') }]
  notifyApiWrite(session, {
    text: 'deployment.apps/web configured',
    undoes: 'undo it',
    changes,
    startedAt: 0,
  })
  undoLatest(session)
  await expect.poll(() => sent.at(-1)?.method).toBe('PUT')
  expect(sent.at(-1)).toMatchObject({ path: expect.stringContaining('/web'), body: web(3, '9') })
  expect(isOff).toBe(false)
  await expect.poll(() => noticeStore(page).getState().notice?.text).toContain('web restored')
})

it('reports that the latest action is irreversible, and undoes an older one only on a second Undo', () => {
  const { session } = sessionReturning(web(1, '1'))
  let undone = 0
  const undo = async () => {
    undone += 1
  }
  notifyDone(session, { text: 'Cordoned.', undo: { undoes: 'uncordon worker-1', undo } })
  notifyDone(session, { text: 'Killed etcd.', final: { why: 'It restarts.', before: 5 } })
  undoLatest(session)
  expect(undone).toBe(0)
  expect(noticeStore(page).getState().notice?.text).toContain('Undo again to uncordon worker-1')
  expect(undoHistoryStore(session).getState().past?.before).toBe(5)
  undoLatest(session)
  expect(undone).toBe(1)
})

it('goes back to just before the first input after a given time', async () => {
  const command = { type: 'powerOn', machine: 'worker-1' }
  const inputs = [
    { at: 3, command },
    { at: 6, command: { type: 'speed', speed: 1 } },
    { at: 9, command },
    { at: 12, command },
  ]
  const run = async () => ({ inputs })
  const { session } = sessionFixture(lab([]), { page, engine: { lab: { run } } })
  await goBackBefore(session, 5)
  await goBackBefore(session, 20)
  expect(vi.mocked(goBack).mock.calls.map(([, time]) => time)).toEqual([8, 20])
})

it('has nothing to undo in a new session', () => {
  const { session } = sessionReturning(web(1, '1'))
  notifyDone(session, { text: 'Cordoned.', undo: { undoes: 'uncordon', undo: async () => {} } })
  sessionReturning(web(1, '1'))
  expect(undoHistoryStore(page.shown).getState().actions).toEqual([])
})
