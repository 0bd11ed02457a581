// Small behaviors of programs and of the pod network that were observed on real v1.34 workers.
import { beforeAll, expect, it } from 'vitest'
import { workstationAt } from '../workstation/workstation'
import { scenario } from './scenario'

const c = scenario({ masters: 1, workers: 2 })
const user = workstationAt(c)

function run(line: string): string {
  const { stdout, stderr } = user.type(line)
  return `${stdout}${stderr}`.trim()
}

const on = (nodeName: string) => `--overrides='${JSON.stringify({ spec: { nodeName } })}'`
const field = (object: string, path: string) => run(`kubectl get ${object} -o jsonpath='{${path}}'`)
const nodeIp = (node: string) => field(`node ${node}`, '.status.addresses[0].address')

beforeAll(() => {
  c.boot()
  run(`kubectl run web --image=nginx --labels=app=web ${on('worker-2')}
kubectl run client --image=busybox ${on('worker-1')} -- sleep 1d
kubectl create service nodeport web --tcp=80:80 --node-port=30080; sleep 15`)
})

it("shows a pod its bridge's address as the client, through its own node's port", () => {
  const clientVia = (node: string) =>
    run(`curl -so /dev/null ${nodeIp(node)}:30080; kubectl logs web --tail=1`).split(' ')[0]
  expect(clientVia('worker-2')).toBe(field('node worker-2', '.spec.podCIDR').replace('0/24', '1'))
  expect(clientVia('worker-1')).toBe(nodeIp('worker-1'))
})

it("lowers a ping's TTL at each node that forwards it", () => {
  const pods = ['client', 'web'].map((pod) => field(`pod ${pod}`, '.status.podIP'))
  const ttls = [...pods, nodeIp('worker-1'), nodeIp('worker-2')].map(
    (ip) => /ttl=(\d+)/.exec(run(`kubectl exec client -- ping -c1 ${ip}`))?.[1],
  )
  expect(ttls).toEqual(['64', '62', '64', '63'])
})

it("counts the part of dd's buffer that it fills against the memory limit", () => {
  run(`kubectl create deployment small --image=busybox -- sleep 1d
kubectl set resources deployment small --limits=memory=20Mi; sleep 60`)
  const dd = (operands: string) =>
    user.type(`kubectl exec deploy/small -- dd of=/dev/null count=1 ${operands}`).exitCode
  expect([dd('if=/dev/zero bs=15M'), dd('if=/etc/passwd bs=50M')]).toEqual([0, 0])
  expect(dd('if=/dev/zero bs=50M')).toBe(137)
})

it('lets nginx log its start before it becomes a daemon, which ends the container', () => {
  run('kubectl run daemon --image=nginx --restart=Never --command -- nginx; sleep 10')
  expect(field('pod daemon', '.status.phase')).toBe('Succeeded')
  expect(run('kubectl logs daemon')).toContain('[notice] 1#1: using the "epoll" event method')
  expect(user.type('kubectl exec web -- nginx').exitCode).toBe(1)
})

it('ends CoreDNS if words follow its flags', () => {
  const image = field('deploy coredns -n kube-system', '.spec.template.spec.containers[0].image')
  run(`kubectl run dns --image=${image} --restart=Never -- -conf /a -quiet echo -p; sleep 10`)
  expect(run('kubectl logs dns')).toBe('extra command line arguments: [echo -p]')
})

it("keeps a deleted Node's pods in their Service until they are collected", () => {
  const ready = () =>
    field('endpointslices -l kubernetes.io/service-name=web', '..conditions.ready')
  run('kubectl delete node worker-2; sleep 30')
  expect(ready()).toBe('true')
  run('sleep 60')
  expect(ready()).toBe('')
  run(`kubectl run web --image=nginx --labels=app=web; sleep 15`)
  const responses = c.responsesByPod('http://any-worker:30080', 4, 'internet')
  expect([...responses]).toEqual([['default/web', 4]])
})
