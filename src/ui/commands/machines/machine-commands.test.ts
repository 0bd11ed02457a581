import { beforeEach, expect, it, vi } from 'vitest'
import { lab, machine } from '../../kinds/machine/lab-fixture'
import type { Page } from '../../session/owners/page'
import { pageFixture, sessionFixture } from '../../session/owners/session-fixture'
import { noticeStore } from '../../session/view/ui-state'
import { killProcess, removeWorker } from './machine-commands'

let page: Page
beforeEach(() => {
  page = pageFixture()
})

it.each([
  ['rented', [{ machine: 'x' }], 'Removed x. Its Node object is deleted within a minute.'],
  ['your own', [], 'Removed x. Its Node object remains until you delete it.'],
])(
  'reports what happens to the Node of a removed worker that is %s',
  async (_whose, instances, text) => {
    const engine = { lab: { command: async () => [{ ok: true }] } }
    const state = lab([machine('x')], { provider: { instances } as never })
    await removeWorker(sessionFixture(state, { page, engine }).session, 'x')
    expect(noticeStore(page).getState().notice?.text).toContain(text)
    await vi.dynamicImportSettled()
  },
)

it.each([
  ['etcd', 'a master', ['kubelet'], 'The kubelet'],
  ['etcd', 'an etcd machine', [], 'systemd'],
  ['kube-scheduler', 'a hosted master', [], 'systemd'],
  ['kube-proxy', 'a worker', ['kubelet'], 'The kubelet'],
  ['crio', 'a worker', ['kubelet'], 'systemd'],
  ['sshd', 'a worker', ['kubelet'], 'systemd'],
])('names what restarts %s on %s', async (process, _machine, others, restarter) => {
  const engine = { lab: { command: async () => [{ ok: true }] } }
  const processes = [process, ...others].map((name) => ({ name, state: 'running' as const }))
  const { session } = sessionFixture(lab([machine('x', { processes })]), { page, engine })
  await killProcess(session, 'x', process)
  expect(noticeStore(page).getState().notice?.text).toContain(`${restarter} restarts it`)
  await vi.dynamicImportSettled()
})
