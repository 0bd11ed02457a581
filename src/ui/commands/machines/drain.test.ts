import { beforeEach, expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import type { ConnectionFrame } from '#engine/client/connection'
import type { ApiRequest } from '#engine/client/request'
import type { Transport } from '#engine/client/transport'
import { lab } from '../../kinds/machine/lab-fixture'
import type { Page } from '../../session/owners/page'
import { pageFixture, sessionFixture } from '../../session/owners/session-fixture'
import { noticeStore } from '../../session/view/ui-state'
import { cancelDrain, drain, drainsStore } from './drain'

let page: Page
beforeEach(() => {
  page = pageFixture()
})

const pod = {
  metadata: { name: 'web-1', namespace: 'default', labels: { app: 'web' } },
  spec: { nodeName: 'worker-1' },
} as unknown as Pod
const budget = {
  metadata: { name: 'careful', namespace: 'default' },
  spec: { selector: { matchLabels: { app: 'web' } } },
  status: { disruptionsAllowed: 0, desiredHealthy: 1, currentHealthy: 1 },
}
const blockedLine = `error when evicting pods/"web-1" -n "default" (will retry after 5s): Cannot evict pod.`

/**
 * A session with one pod on worker-1, and a fake kubectl whose output and exit code the test
 * controls.
 */
function sessionWithPod() {
  const commands: string[] = []
  const sentFrames: string[] = []
  let emit: (frame: ConnectionFrame) => void = () => {}
  const connect: Transport['connect'] = ({ command = [] }: ApiRequest, onFrame) => {
    commands.push(command.join(' '))
    emit = onFrame
    return { send: ({ type }) => sentFrames.push(type) }
  }
  const send = async () => ({ status: 200, body: { items: [budget] } })
  const parts = { page, engine: { transport: { send, connect }, close() {} } }
  const { session } = sessionFixture(lab([]), parts)
  session.cluster.pods.put(pod)
  session.cluster.pods.flush()
  const exit = (code: number, status = 200) =>
    emit({ type: 'done', response: { status, body: { kind: 'Status', code } } })
  const print = (channel: 1 | 2, text: string) =>
    emit({ type: 'bytes', channel, bytes: `${text}\n` })
  return { session, commands, said: sentFrames, print, exit }
}

const latest = () => drainsStore(page.shown).getState().drains[0]

it('runs kubectl drain and tracks its progress from the output', async () => {
  const { session, commands, print, exit } = sessionWithPod()
  const drained = drain(session, 'worker-1')
  expect(commands).toEqual([
    'kubectl drain worker-1 --ignore-daemonsets --delete-emptydir-data --force',
  ])
  print(1, 'node/worker-1 cordoned')
  expect(noticeStore(page).getState().notice?.text).toBe("Draining worker-1. It's cordoned.")
  print(2, blockedLine)
  const why = 'The disruption budget careful needs 1 healthy pods and has 1 currently.'
  await expect.poll(() => latest()?.blocked).toEqual([{ pod: 'web-1', why }])
  print(1, 'pod/web-1 evicted')
  exit(0)
  await drained
  expect(latest()).toMatchObject({ phase: 'done', evicted: 1, total: 1, blocked: [] })
})

it("hangs up when canceled, and reports kubectl's error on failure", async () => {
  const first = sessionWithPod()
  const drained = drain(first.session, 'worker-1')
  cancelDrain(page.shown, latest()?.id ?? 0)
  await drained
  expect(first.said).toEqual(['hangUp'])
  expect(latest()?.phase).toBe('cancelled')
  const second = sessionWithPod()
  const failed = drain(second.session, 'worker-1')
  second.print(2, 'error: the API servers are off')
  second.exit(1)
  await failed
  expect(latest()).toMatchObject({ phase: 'failed', error: 'the API servers are off' })
})

it('ends with its session and shows no notice in the next', async () => {
  const { session, print, exit } = sessionWithPod()
  const drained = drain(session, 'worker-1')
  print(2, blockedLine)
  expect(latest()?.blocked).toHaveLength(1)
  session.close()
  sessionWithPod()
  exit(0, 0)
  await drained
  expect(latest()).toBeUndefined()
  expect(noticeStore(page).getState().notice).toBeUndefined()
})
