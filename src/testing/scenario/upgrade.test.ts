import { beforeAll, expect, it } from 'vitest'
import { seconds } from '#engine/sim/time'
import { typistAt } from '../workstation/typist'
import { scenario } from './scenario'

const lab = scenario({ masters: 3, workers: 2, ingress: false })
const { run, runFailing } = typistAt(lab)

const app = `
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
      - name: web
        image: nginx
        readinessProbe: { httpGet: { port: 80 }, periodSeconds: 2 }
        lifecycle: { preStop: { sleep: { seconds: 5 } } }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  type: NodePort
  selector: { app: web }
  ports: [{ port: 80, nodePort: 30080 }]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: web }
spec:
  minAvailable: 1
  selector: { matchLabels: { app: web } }
`

function install(machine: string, packages: readonly string[]): void {
  const names = packages.join(' ')
  const pinned = packages.map((name) => `${name}='1.36.4-*'`).join(' ')
  run(
    `ssh ${machine} "apt-mark unhold ${names} && apt-get update && apt-get install -y ${pinned} && apt-mark hold ${names}"`,
  )
}

/** The steps of "Upgrading kubeadm clusters" on one machine. */
function upgrade(machine: string, command: string): string {
  install(machine, ['kubeadm'])
  const output = run(`ssh ${machine} kubeadm upgrade ${command}`)
  run(`kubectl drain ${machine} --ignore-daemonsets`)
  install(machine, ['kubelet', 'kubectl'])
  run(`ssh ${machine} "systemctl daemon-reload && systemctl restart kubelet"`)
  run(`kubectl uncordon ${machine}`)
  return output
}

const unique = (line: string) => [...new Set(run(line).split(' '))].sort()
const kubeletVersions = () =>
  unique("kubectl get nodes -o jsonpath='{.items[*].status.nodeInfo.kubeletVersion}'")
const tagsOf = (selector: string) =>
  unique(
    `kubectl get pods -n kube-system -l '${selector}' -o jsonpath='{.items[*].spec.containers[0].image}'`,
  ).map((image) => image.split(':')[1])

beforeAll(() => {
  lab.boot()
  lab.apply(app)
  run('kubectl rollout status deployment web')
})

it('refuses to upgrade before the held kubeadm package is upgraded', () => {
  expect(run('ssh master-1 kubeadm upgrade plan')).toContain(
    'you have to update kubeadm to v1.36.4',
  )
  expect(runFailing('ssh master-1 kubeadm upgrade apply -y v1.36.4')).toContain(
    'is higher than the kubeadm version "v1.36.3"',
  )
  const line = 'ssh master-1 "apt-get install -y kubeadm=1.36.4-1.1"'
  expect(runFailing(line)).toContain("Version '1.36.4-1.1' for 'kubeadm' was not found")
  expect(run('ssh master-1 "apt-get update && apt-cache madison kubeadm"')).toContain('1.36.4-1.1')
  expect(runFailing(line)).toContain('Held packages were changed')
})

it('upgrades every machine under traffic without a lost request', () => {
  lab.perform({ type: 'startTraffic', from: 'outside', url: 'http://192.168.1.1:30080/' })
  const serial = () =>
    run('ssh master-1 openssl x509 -in /etc/kubernetes/pki/apiserver.crt -noout -serial')
  const before = serial()

  expect(upgrade('master-1', 'apply -y v1.36.4')).toContain(
    'control plane instances [master-2 master-3] have not been upgraded',
  )
  expect(serial()).not.toBe(before)
  const versionAt = (master: string) => lab.sendTo(master, { method: 'GET', path: '/version' })
  expect(versionAt('master-1')).toMatchObject({ value: { gitVersion: 'v1.36.4' } })
  expect(versionAt('master-2')).toMatchObject({ value: { gitVersion: 'v1.36.3' } })
  expect(tagsOf('k8s-app=kube-proxy')).toEqual(['v1.36.3'])
  expect(kubeletVersions()).toEqual(['v1.36.3', 'v1.36.4'])

  for (const machine of ['master-2', 'master-3']) upgrade(machine, 'node')
  // This also waits for a controller manager to lead again. Until then, a drain leaves stale endpoints.
  run('kubectl rollout status -n kube-system daemonset kube-proxy')
  for (const machine of ['worker-1', 'worker-2']) upgrade(machine, 'node')
  lab.advance(seconds(5))
  expect(kubeletVersions()).toEqual(['v1.36.4'])
  expect(tagsOf('k8s-app=kube-proxy')).toEqual(['v1.36.4'])
  expect(tagsOf('tier=control-plane,component!=etcd')).toEqual(['v1.36.4', 'v1.36.4', 'v1.36.4'])
  expect(run('ssh master-3 kubectl version')).toMatch(/^Client.* v1.36.4\n.*\nServer.* v1.36.4\n$/)
  expect(run('kubectl get cm -n kube-system kubeadm-config -o yaml')).toContain('Version: v1.36.4')
  const [traffic] = lab.state.traffic ?? []
  expect(traffic).toMatchObject({ failed: 0 })
  expect(traffic?.answered).toBeGreaterThan(1_000)
  expect(Object.keys(traffic?.pods ?? {}).length).toBeGreaterThan(3)
})

it('repairs the add-ons, roles and kubelet.conf when the version is applied again', () => {
  const objects =
    '-n kube-system deploy/coredns clusterrolebinding/kubeadm:node-autoapprove-bootstrap'
  run(`kubectl delete ${objects}`)
  run('ssh master-1 sed -i s/192.168.0.11/lb-1/ /etc/kubernetes/kubelet.conf')
  const output = run('ssh master-1 kubeadm upgrade apply -y v1.36.4')
  expect(output).toContain('manifests of etcd are equal, skipping upgrade')
  expect(output).toContain('[upgrade/kubeconfig] The kubeconfig files')
  run(`kubectl get ${objects}`)
  expect(run('ssh master-1 cat /etc/kubernetes/kubelet.conf')).toContain('//192.168.0.11:6443')
  expect(run('ssh master-1 find /etc/kubernetes/tmp')).toMatch(/backup-etcd-.*\/member\/snap\/db/)
})

it('refuses to upgrade a cluster that cannot run a pod', () => {
  run('kubectl taint nodes --all closed:NoSchedule')
  expect(runFailing('ssh master-1 kubeadm upgrade plan')).toMatch(
    /ERROR CreateJob.*did not complete in 1m0s/,
  )
})
