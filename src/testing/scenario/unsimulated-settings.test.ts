import { expect, it } from 'vitest'
import { createNarration } from '#engine/cluster/create-narration'
import { MachineStateCache } from '#engine/cluster/observe/machine-state-cache'
import { seconds } from '#engine/sim/time'
import { typistAt } from '../workstation/typist'
import { scenario } from './scenario'

const c = scenario({ masters: 1, workers: 1 })
c.boot()
const { run } = typistAt(c)
const narration = createNarration(c.cluster)
const machines = new MachineStateCache(c.cluster.sim)
const notices = () =>
  machines.states(false).flatMap(({ processes }) => processes.flatMap(({ notice }) => notice ?? []))

function edit(program: string, script: string): void {
  run(`ssh master-1 "sed -i '${script}' /etc/kubernetes/manifests/${program}.yaml"`)
  c.advance(seconds(60))
}

const addFlags = (program: string, ...flags: string[]) =>
  edit(program, `s/- ${program}$/&${flags.map((flag) => `\\n    - --${flag}`).join('')}/`)

it('marks no component of a new cluster', () => {
  expect(notices()).toEqual([])
})

it('warns in the terminal about a written pod template, but not about boilerplate', () => {
  run('kubectl create deployment web --image=nginx')
  const patch = (spec: object) =>
    run(
      `kubectl patch deploy web --warnings-as-errors -p '${JSON.stringify({ spec: { template: { spec } } })}' 2>&1`,
    )
  const securityContext = { seccompProfile: { type: 'RuntimeDefault' }, seLinuxOptions: {} }
  expect(patch({ securityContext })).not.toContain('Warning')
  expect(patch({ hostIPC: true })).toContain(
    "Warning: Kubarium doesn't simulate spec.template.spec.hostIPC.",
  )
  expect(run('kubectl get deploy web -o name 2>&1')).not.toContain('Warning')
  expect(run('kubectl debug node/master-1 --image=busybox 2>&1')).not.toContain('Warning')
})

it('marks a component and adds a caption, until its flags are removed', () => {
  const program = 'kube-controller-manager'
  addFlags(program, 'controllers=selinux-warning-controller', 'feature-gates=GenericWorkload=true')
  expect(notices().join()).toMatch(/--controllers=selinux.*the feature gate GenericWorkload=true/)
  narration.update(c.now)
  expect(
    narration.captions
      .all()
      .map(({ text }) => text)
      .join(),
  ).toContain(`${program} on master-1 ignores a setting.`)
  edit(program, '/selinux/d;/feature-gates/d')
  expect(notices()).toEqual([])
})

it('applies the flags for garbage collection and leader election', () => {
  addFlags(
    'kube-controller-manager',
    'enable-garbage-collector=false',
    'leader-elect-lease-duration=20s',
  )
  expect(run('kubectl get lease -n kube-system kube-controller-manager -o yaml')).toContain(
    'leaseDurationSeconds: 20',
  )
  run('kubectl delete deploy web')
  run('kubectl create deployment other --image=nginx')
  c.advance(seconds(10))
  expect(run('kubectl get rs')).toMatch(/other-.*web-/s)
})

it("applies the API server's default tolerations and repeated flags", () => {
  addFlags(
    'kube-apiserver',
    'default-unreachable-toleration-seconds=20',
    'enable-admission-plugins=AlwaysPullImages,EventRateLimit',
    'service-account-issuer=first',
  )
  const fields = '{..tolerationSeconds} {..imagePullPolicy}'
  expect(run(`kubectl run a --image=nginx:1.27 -o jsonpath='${fields}'`)).toBe('300 20 Always')
  expect(notices().join()).toMatch(/a second --service-account-issuer.*plugin EventRateLimit/)
})

it('reports the removal of a flag whose effect stays, and a field of the kubelet', () => {
  run(
    `ssh worker-1 'echo "cpuManagerPolicy: static" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'`,
  )
  edit('kube-apiserver', '/allow-privileged/d')
  expect(notices().join()).toMatch(/the removal of --allow-privileged.*cpuManagerPolicy/)
})
