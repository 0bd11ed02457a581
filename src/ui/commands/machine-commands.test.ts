import { expect, it, vi } from 'vitest'
import { lab, machine } from '../kinds/machine/lab-fixture'
import { sessionFixture } from '../session/session-fixture'
import { useUi } from '../session/ui-state'
import { killProcess, removeWorker } from './machine-commands'

it.each([
  ['rented', [{ machine: 'x' }], 'Removed x. Its Node object is deleted within a minute.'],
  ['your own', [], 'Removed x. Its Node object remains until you delete it.'],
])(
  'reports what happens to the Node of a removed worker that is %s',
  async (_whose, instances, text) => {
    const engine = { lab: { command: async () => [{ ok: true }] } }
    const state = lab([machine('x')], { provider: { instances } as never })
    await removeWorker(sessionFixture(state, { engine }).session, 'x')
    expect(useUi.getState().notice?.text).toContain(text)
    await vi.dynamicImportSettled()
  },
)

it.each([
  ['master-1', 'etcd', 'The kubelet'],
  ['etcd-1', 'etcd', 'systemd'],
  ['worker-1', 'kube-proxy', 'The kubelet'],
  ['worker-1', 'crio', 'systemd'],
  ['worker-1', 'sshd', 'systemd'],
  ['lb-1', 'load-balancer', 'systemd'],
])('names what restarts a process that is killed on %s: %s', async (id, process, restarter) => {
  const engine = { lab: { command: async () => [{ ok: true }] } }
  await killProcess(sessionFixture(lab([machine(id)]), { engine }).session, id, process)
  expect(useUi.getState().notice?.text).toContain(`${restarter} restarts it`)
  await vi.dynamicImportSettled()
})
