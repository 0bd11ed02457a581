// What scenarios rely on in the preset `killercoda`.

import { beforeAll, expect, it } from 'vitest'
import { scenario } from '../../testing/scenario/scenario'
import { workstationAt } from '../../testing/workstation/workstation'
import { presets, specOf } from '../lab/spec/presets'
import { seconds } from '../sim/time'

const c = scenario(specOf(presets.find(({ id }) => id === 'killercoda')!, 1))
const { type } = workstationAt(c)

beforeAll(() => {
  c.boot()
  c.advance(seconds(10))
})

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

const crd = (kind: string, plural = `${kind.toLowerCase()}s`) => `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: ${plural}.metallb.io }
spec:
  group: metallb.io
  scope: Namespaced
  names: { kind: ${kind}, plural: ${plural} }
  versions:
  - { name: v1beta1, served: true, storage: true, schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } } }
---`
const metallb = `${crd('IPAddressPool')}${crd('L2Advertisement')}
apiVersion: v1
kind: Pod
metadata: { name: controller, namespace: metallb-system }
spec:
  containers:
  - name: controller
    image: quay.io/metallb/controller:v0.14.9
    args: [--port=7472]
    env: [{ name: METALLB_ML_SECRET_NAME, value: memberlist }]
    readinessProbe: { httpGet: { path: /metrics, port: 7472 } }
---
apiVersion: v1
kind: Pod
metadata: { name: speaker, namespace: metallb-system }
spec:
  hostNetwork: true
  containers:
  - name: speaker
    image: quay.io/metallb/speaker:v0.14.9
    args: [--port=7472]
    envFrom: [{ secretRef: { name: memberlist } }]
    readinessProbe: { httpGet: { path: /readyz, port: 17472 } }
`

it("runs MetalLB's own manifests, with pools and advertisements as custom resources", () => {
  const create = (kind: string, spec: string) =>
    type(`kubectl apply -f - <<END
kind: ${kind}
apiVersion: metallb.io/v1beta1
metadata: { name: a, namespace: metallb-system }
spec: ${spec}
END`)
  type(`kubectl create namespace metallb-system
kubectl create clusterrolebinding metallb --clusterrole=cluster-admin --group=system:serviceaccounts:metallb-system
kubectl create deployment web --image=nginx
kubectl expose deployment web --port=80 --type=LoadBalancer
kubectl apply -f - <<END${metallb}END`)
  c.advance(seconds(60))
  expect(type('kubectl get pods -n metallb-system').stdout.match(/1\/1 +Running/g)).toHaveLength(2)
  create('IPAddressPool', '{ addresses: [172.30.1.240-172.30.1.250] }')
  c.advance(seconds(10))
  expect(type('kubectl get service web').stdout).toContain('172.30.1.240')
  expect(c.request('internet', 'http://172.30.1.240/').status).not.toBe(200)
  expect(type('lab diagnose').stdout).toMatch(
    /^service\/web +stuck .*no L2Advertisement .* pool a/m,
  )
  create('L2Advertisement', '{}')
  c.advance(seconds(10))
  expect(type('lab diagnose').stdout).toMatch(/^service\/web +ok/m)
  expect(c.request('internet', 'http://172.30.1.240/').status).toBe(200)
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
