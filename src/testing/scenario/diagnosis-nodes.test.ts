// The causes in a node's own setup, and those that a node's fault must not hide.
import { expect, it } from 'vitest'
import { formatDiagnosis } from '#engine/lab/diagnosis/text'
import { specFromFlags } from '#hosts/command/cluster-flags'
import { typistAt } from '../workstation/typist'
import { scenario } from './scenario'

function boot(spec: Parameters<typeof scenario>[0]) {
  const c = scenario(spec, { freezes: false })
  c.boot()
  return {
    run: typistAt(c).run,
    line: (id: string) => formatDiagnosis(c.cluster.diagnose(id), c.now),
  }
}

it("names the server in a kubelet's configuration, and a unit that doesn't start at boot", () => {
  const { run, line } = boot({ masters: 3, workers: 1 })
  const after = (command: string) => {
    run(`ssh worker-1 "${command}"; sleep 30`)
    return line('machine/worker-1')
  }
  const server = (address: string) =>
    `sudo sed -i 's|server: .*|server: https://${address}|' /etc/kubernetes/kubelet.conf; sudo systemctl restart kubelet`
  expect(after(server('lb-1:6553'))).toMatch(/stuck .*no API server at lb-1:6553/)
  expect(after(server('master-1:6443'))).toMatch(/ok\n/)
  run('lab powerOff master-1; sleep 30')
  expect(line('machine/worker-1')).toMatch(/stuck .*master-1, the only server/)
  expect(after('sudo systemctl mask kubelet; sudo systemctl stop kubelet')).toContain('masked')
  expect(after('sudo systemctl disable containerd; sudo reboot')).toMatch(
    /stuck .*runtime.*disabled/,
  )
})

it('says why each node rejects the pods of a drained one', () => {
  const { run, line } = boot({ masters: 1, workers: 1 })
  run('kubectl cordon worker-1; kubectl create deploy web --image=nginx --replicas=4; sleep 9')
  expect(line('deployment/web')).toContain(
    '4 pods are Pending because worker-1 is cordoned, and master-1 has a taint.',
  )
})

it.each([1, 2])('puts a mistake before a lost pod, with %i workers', (workers) => {
  const { run, line } = boot({ masters: 1, workers })
  const create = (name: string, rest: string) =>
    run(`kubectl create deploy ${name} --replicas=2 --image=${rest}`)
  create('before', 'nginx:1.277')
  create('sound', 'nginx:1.27')
  create('exits', 'busybox -- sh -c "exit 3"')
  run('sleep 60; lab powerOff worker-1')
  create('after', 'nginx:1.277')
  for (const time of [10, 60]) {
    run(`sleep ${time}`)
    expect(line('deployment/before')).toMatch(/stuck +The registry has no image/)
    expect(line('deployment/after')).toMatch(/stuck +The registry has no image/)
    expect(line('deployment/exits')).toMatch(/stuck .*exit code 3/)
    expect(line('deployment/sound')).toContain('lost on worker-1')
  }
})

it('remarks on a port mapping from a refused request until a Service has its port', () => {
  const { run, line } = boot(specFromFlags({ preset: 'kind' }))
  const nodes = '[{extraPortMappings: [{containerPort: 30500, hostPort: 9090}]}]'
  run(
    `echo '{kind: Cluster, apiVersion: kind.x-k8s.io/v1alpha4, nodes: ${nodes}}' | kind create cluster --config - 2>&1`,
  )
  run('kubectl create service nodeport web --tcp=80 --node-port=30080; sleep 30')
  const id = 'machine/kind-control-plane'
  expect(line(id)).toMatch(/ok\n/)
  run('curl -s localhost:9090 || true')
  expect(line(id)).toMatch(/ok .*9090 to port 30500 .* web has the node port 30080/)
  run('kubectl create service nodeport right --tcp=80 --node-port=30500')
  expect(line(id)).toMatch(/ok\n/)
})

it('waits for the rules that kube-proxy received just before the API was lost', () => {
  const { run, line } = boot({ masters: 1, workers: 1 })
  run('kubectl create deployment web --image=nginx:1.27')
  run('kubectl expose deployment web --port=80 --selector=app=wbe; sleep 30')
  // The Service's change is written at once, and its new endpoint a second later.
  run('kubectl set selector service web app=web; sleep 0.3; lab powerOff master-1')
  expect(line('service/web')).toMatch(/waiting +worker-1 has yet to get the latest rules/)
  run('sleep 2')
  expect(line('service/web')).toMatch(/ok\n/)
})
