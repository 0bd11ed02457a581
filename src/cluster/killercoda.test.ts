// What scenarios rely on in the preset `killercoda`.
import { beforeAll, expect, it } from 'vitest'
import { presets, specOf } from '../lab/spec/presets'
import { scenario } from '../testing/scenario/scenario'
import { workstationAt } from '../testing/workstation/workstation'

const c = scenario(specOf(presets.find(({ id }) => id === 'killercoda')!, 1))
const { type } = workstationAt(c)

beforeAll(() => c.boot())

it("has Killercoda's device, pod addresses and memory", () => {
  expect(type('ip -4 addr show enp1s0').stdout).toContain('inet 172.30.1.2/24')
  expect(type('ssh node01 ip route').stdout).toMatch(/^default via \S+ dev enp1s0 /)
  expect(type('kubectl get pods -A -l k8s-app=kube-dns -o wide').stdout).toContain(' 192.168.')
  const memory = type('kubectl get nodes -o jsonpath={..capacity.memory}').stdout
  expect(memory).toMatch(/^(2Gi|2097152Ki) \1$/)
})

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
