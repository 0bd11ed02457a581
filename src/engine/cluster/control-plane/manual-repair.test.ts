import { beforeAll, expect, it } from 'vitest'
import { scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'
import { stepObject } from '../../client/causes'
import { seconds } from '../../sim/time'
import { createNarration } from '../create-narration'
import { createStories } from '../create-stories'

const lab = scenario({ workers: 1, ingress: false })
const narration = createNarration(lab.cluster)
const { type } = workstationAt(lab)
const manifests = '/etc/kubernetes/manifests'
const podLine = (name: string) => type(`kubectl get pod -n kube-system ${name}`).stdout

function captions(): string {
  narration.update(lab.now)
  return narration.captions
    .all()
    .map(({ text }) => text)
    .join('\n')
}

function why(kind: string, name: string): string {
  const found = lab.cluster.objects().find((one) => one.kind === kind && one.metadata.name === name)
  const anchor = { type: 'objectState', object: stepObject(kind, found!) } as const
  return JSON.stringify(createStories(lab.cluster).story({ question: 'why', anchor }))
}

beforeAll(() => lab.boot())

it("a new cluster's control plane is ready, and fails no probe", () => {
  expect(podLine('-l tier=control-plane').match(/1\/1/g)).toHaveLength(12)
  lab.advance(seconds(20))
  expect(type('kubectl get events -n kube-system').stdout).not.toMatch(/Unhealthy.*master/)
})

it('only the first master has super-admin.conf', () => {
  expect(type('ssh master-1 ls /etc/kubernetes').stdout).toContain('super-admin.conf')
  expect(type('ssh master-2 ls /etc/kubernetes').stdout).not.toContain('super-admin.conf')
})

it.each([
  ['https://127.0.0.1:10259/livez', /^ok$/],
  ['https://127.0.0.1:10257/healthz', /^ok$/],
  ['http://127.0.0.1:10259/livez', /HTTP request to an HTTPS server/],
  ['https://127.0.0.1:10257/metrics', /Forbidden/],
  ['https://192.168.0.11:10259/livez', /Failed to connect/],
  ['http://127.0.0.1:2381/readyz?verbose', /linearizable_read ok/],
])('a master responds to %s with %s', (url, expected) => {
  const { stdout, stderr } = type(`ssh master-1 curl -sSk ${url}`)
  expect(stdout + stderr).toMatch(expected)
})

it('a probe fails if a manifest no longer matches it', () => {
  const edits = [
    [
      'master-1',
      'kube-scheduler',
      's/address=127.0.0.1/address=192.168.0.11/',
      'connection refused',
    ],
    ['master-1', 'etcd', 's/:2381/:2382/', 'connection refused'],
    ['master-2', 'kube-apiserver', 's/allow-privileged=true/anonymous-auth=false/', 'status 401'],
    ['master-2', 'kube-scheduler', 's/HTTPS/HTTP/', 'status 400'],
    ['master-3', 'kube-controller-manager', 's/healthz/livez/', 'status 404'],
    ['master-3', 'kube-scheduler', 's/bind-address=127.0.0.1/secure-port=0/', 'connection refused'],
  ]
  for (const [master, name, edit] of edits) {
    type(
      `ssh ${master} "cp ${manifests}/${name}.yaml /root; sed -i ${edit} ${manifests}/${name}.yaml"`,
    )
  }
  lab.advance(seconds(40))
  expect(why('Pod', 'kube-apiserver-master-2')).toContain('anonymous-auth=false')
  for (const [master, name, , error] of edits) {
    expect(podLine(`${name}-${master}`)).toMatch(/0\/1 +Running/)
    expect(captions()).toContain(
      `${master} saw the startup probe of container ${name} fail (${error})`,
    )
  }
  for (const [master, name] of edits) type(`ssh ${master} mv /root/${name}.yaml ${manifests}`)
  lab.advance(seconds(40))
  expect(podLine('-l tier=control-plane').match(/1\/1/g)).toHaveLength(12)
})

it('an API server without etcd is unready within seconds, and restarts after eight checks', () => {
  const server = lab.cluster.machine('master-3')?.process('kube-apiserver')
  type(`ssh master-3 mv ${manifests}/etcd.yaml /root`)
  lab.advance(seconds(6))
  expect(captions()).toContain('master-3 saw the readiness probe of container kube-apiserver fail')
  expect(type('ssh master-3 curl -sk https://localhost:6443/livez?exclude=etcd').stdout).toBe('ok')
  lab.advance(seconds(60))
  expect(server?.status).toBe('running')
  lab.advance(seconds(25))
  expect(server?.status).toBe('exited')
  expect(why('Node', 'master-3')).toContain('etcd.yaml')
  expect(captions()).toContain('liveness probe of container kube-apiserver fail 8 times')
  type(`ssh master-3 mv /root/etcd.yaml ${manifests}`)
  lab.advance(seconds(120))
  expect(podLine('kube-apiserver-master-3')).toMatch(/1\/1 +Running +1/)
})

it('an API server that fails to start can be diagnosed and repaired over ssh', () => {
  const manifest = '/etc/kubernetes/manifests/kube-apiserver.yaml'
  const sed = "sudo sed -i 's/- kube-apiserver$/&\\n    - --no-such-flag/'"
  expect(type(`ssh master-2\n${sed} ${manifest}\nexit`)).toMatchObject({ stderr: '' })
  lab.advance(seconds(90))
  const node = () => type('kubectl get node master-2 --no-headers').stdout
  expect(node()).toMatch(/ NotReady/)
  expect(type("ssh master-2 'cat /var/log/pods/*apiserver*/*/*.log'").stdout).toContain(
    'Error: unknown flag: --no-such-flag\n',
  )
  expect(type('ssh master-2 sudo crictl ps -a').stdout).toMatch(/Exited +kube-apiserver/)
  type(`ssh master-2 sudo sed -i /no-such-flag/d ${manifest}`)
  type('kubectl wait node master-2 --for condition=Ready --timeout 3m')
  expect(node()).toMatch(/ Ready/)
  type(`ssh master-2 sudo mv ${manifest} /root/`)
  lab.advance(seconds(90))
  expect(node()).toMatch(/ NotReady/)
  type(`ssh master-2 sudo mv /root/kube-apiserver.yaml ${manifest}`)
  type('kubectl wait node master-2 --for condition=Ready --timeout 3m')
  expect(node()).toMatch(/ Ready/)
})
