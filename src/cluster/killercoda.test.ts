// What scenarios rely on in the preset `killercoda`.
import { beforeAll, expect, it } from 'vitest'
import { presets, specOf } from '../lab/spec/presets'
import { scenario } from '../testing/scenario/scenario'
import { workstationAt } from '../testing/workstation/workstation'

const c = scenario(specOf(presets.find(({ id }) => id === 'killercoda')!, 1))
const { type } = workstationAt(c)

beforeAll(() => c.boot())

it('admits a pod right after its namespace was created', () => {
  const create = 'kubectl create namespace team-$n; kubectl run site --image=nginx -n team-$n'
  expect(type(`for n in $(seq 12); do ${create}; done`).stderr).toBe('')
})

it("names a kubelet's missing program in the journal, where only systemd logs", () => {
  const dropIn = '/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf'
  const restart = 'systemctl daemon-reload; systemctl restart kubelet'
  type(`ssh node01 "sed -i 's|/usr/bin/kubelet|/opt/kubelet|' ${dropIn}; ${restart}"; sleep 30`)
  const { stdout } = type('ssh node01 journalctl -u kubelet -n 6')
  expect(stdout).toContain('Failed at step EXEC spawning /opt/kubelet: No such file or directory')
  expect(stdout).not.toContain(' kubelet[')
})

it("doesn't find a removed program, and records no gap", () => {
  type('apt-mark unhold kubeadm; apt-get remove -y kubeadm')
  const { gaps } = c.sim.causes
  const before = gaps.reachedCount
  expect(type('kubeadm version').stderr).toMatch(/kubeadm: (command )?not found/)
  expect(gaps.since(before)).toEqual([])
})
