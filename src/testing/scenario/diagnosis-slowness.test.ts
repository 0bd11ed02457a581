import { expect, it } from 'vitest'
import { formatDiagnosis } from '#engine/lab/diagnosis/text'
import { hopText } from '#engine/lab/traffic/hop-text'
import { failedHopsOf } from '#engine/lab/traffic/hops'
import { seconds } from '#engine/sim/time'
import { typistAt } from '../workstation/typist'
import { scenario } from './scenario'

const c = scenario({ masters: 1, workers: 2 }, { freezes: false })
c.boot()
const { run } = typistAt(c)
run('kubectl create deployment web --image=nginx:1.27 --replicas=2')
run('kubectl expose deployment web --port=80; sleep 30')
const line = (id: string) => formatDiagnosis(c.cluster.diagnose(id), c.now)

it('remarks on a slow link only at the machine that has it', () => {
  run('lab slowLinks worker-2 --latency 50ms')
  expect(line('machine/worker-2')).toMatch(/ok +The network of worker-2 adds 50 ms\./)
  for (const id of ['machine/worker-1', 'service/web']) expect(line(id)).toMatch(/ok\n/)
})

it('blames a lossy link for timeouts, and not the healthy worker behind it', () => {
  run('lab slowLinks worker-2 --latency 2s --loss-permille 990')
  expect(line('service/web')).toMatch(/ok .*can time out/)
  const send = () => failedHopsOf(c.request('worker-2', 'http://web.default').hops ?? [])
  const texts = Array.from({ length: 6 }, send).flat().map(hopText)
  expect([...new Set(texts)]).toEqual(['The request timed out in the slow network of worker-2.'])
  c.advance(seconds(1))
  expect(line('service/web')).toMatch(/stuck .*99% of packets.*\[machine\/worker-2\]/)
  expect(c.state.requests?.filter((one) => one.outcome === 'timeout' && one.route.pod)).toEqual([])
})

it('names the link of a NotReady Node, and makes the eviction conditional', () => {
  c.advance(seconds(65))
  expect(line('machine/worker-2')).toMatch(/stuck +The network of worker-2 .* NotReady/)
  expect(line('service/web')).toContain('have timed out')
  expect(line('deployment/web')).toContain('unless a heartbeat gets through')
  run('lab reconnect worker-2; sleep 60')
})

it('waits for the heartbeats of a slow worker once its network is repaired', () => {
  run('lab slowLinks worker-2 --latency 800ms')
  c.perform({ type: 'splitNetwork', groups: [['lb-1', 'master-1', 'worker-1'], ['worker-2']] })
  c.advance(seconds(100))
  c.perform({ type: 'healNetwork' })
  expect(line('machine/worker-2')).toMatch(/waiting +The network of worker-2 .* NotReady/)
  c.advance(seconds(60))
  expect(line('machine/worker-2')).toMatch(/ok +The network of worker-2 adds 800 ms/)
  run('lab reconnect worker-2; sleep 60')
})

it('remarks on overload, which is stuck once requests time out', () => {
  run('kubectl create deployment api --image=registry.k8s.io/hpa-example')
  run('kubectl set resources deployment api --limits=cpu=200m')
  run('kubectl expose deployment api --port=80; sleep 60')
  c.perform({ type: 'startTraffic', from: 'outside', url: 'http://api.default', perSecond: 10 })
  c.advance(seconds(3))
  expect(line('deployment/api')).toMatch(/ok +Requests to api wait .*CPU limit.*limits\.cpu\]/)
  c.advance(seconds(15))
  expect(line('deployment/api')).toMatch(/stuck .*some time out/)
  c.perform({ type: 'stopTraffic' })
})

it('promises no takeover while the disk of etcd is slow', () => {
  run('lab slowDisk master-1 --latency 600ms; lab crashProcess master-1 kube-scheduler; sleep 8')
  expect(c.cluster.diagnose('control-plane').entries[0]?.wait).toEqual({ type: 'leaseExpiry' })
  run('lab slowDisk master-1 --latency 3s')
  for (let sample = 0; sample < 5; sample++) {
    c.advance(seconds(20))
    expect(line('control-plane')).toMatch(/stuck +The disk of master-1 takes 3 s .* etcd/)
  }
})

it.each([
  [1, 'slowDisk master-1 --latency 3s'],
  [3, 'slowLinks lb-1 --latency 5s'],
])('calls no pod lost because of a slow control plane: %i masters, %s', (masters, fault) => {
  const slow = scenario({ masters, workers: 2 }, { freezes: false })
  slow.boot()
  typistAt(slow).run(`kubectl create job work --image=busybox -- sleep 30; sleep 10; lab ${fault}`)
  const causes = new Set<string | undefined>()
  for (let sample = 0; sample < 30; sample++) {
    slow.advance(seconds(5))
    causes.add(slow.cluster.diagnose('job/work').entries[0]?.cause?.type)
  }
  expect(causes).toContain('slowControlPlane')
  expect(causes).not.toContain('podsLost')
})
