import { beforeAll, describe, expect, it } from 'vitest'
import { findCondition } from '#engine/api/machinery/conditions'
import { NODES, PODS } from '#engine/api/resources'
import { noExecuteTaints } from '#engine/api/workloads/toleration'
import { createNarration } from '#engine/cluster/create-narration'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { millis, minutes, seconds } from '#engine/sim/time'
import { nodeIsReady } from '../../../testing/scenario/queries'
import { type Scenario, scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'
import { sessionFixture } from '../../session/owners/session-fixture'
import { timersOf } from './timers'

const manager = 'kube-controller-manager'
/** Covers the API writes that follow a deadline, and the interval at which `until` polls. */
const margin = millis(400)

let c: Scenario

function boot(spec: Partial<ClusterSpec>): void {
  c = scenario(spec)
  c.boot()
}

function run(line: string): void {
  expect(workstationAt(c).type(line)).toMatchObject({ exitCode: 0 })
}

function addManagerFlag(flag: string): void {
  const file = `/etc/kubernetes/manifests/${manager}.yaml`
  for (let i = 1; i <= c.spec.masters; i++) {
    run(`ssh master-${i} "sudo sed -i '/- ${manager}$/a\\    - ${flag}' ${file}"`)
  }
  c.advance(seconds(45))
}

function openSession() {
  const { session } = sessionFixture({ ...c.state, speed: 0, activity: 'paused' })
  for (const pod of c.view(PODS).all) session.cluster.pods.put(pod)
  session.cluster.pods.flush()
  return session
}

const timer = (text: string) =>
  timersOf(openSession())
    .get()
    .find(({ description }) => description.includes(text))

function expectAt(time: number | undefined, hasHappened: () => boolean): void {
  expect(time).toBeGreaterThan(c.now)
  c.until('the event happens', hasHappened, minutes(7))
  expect(c.now).toBeGreaterThanOrEqual(time!)
  expect(c.now).toBeLessThan(time! + margin)
}

function expectCountdown(text: string, hasHappened: () => boolean): void {
  expectAt(timer(text)?.endMicros, hasHappened)
  c.advance(margin)
  expect(timer(text)).toBeUndefined()
}

const isTainted = (node: string) => noExecuteTaints(c.view(NODES).get(node)).length > 0

describe('with three masters and --node-monitor-grace-period=200s', () => {
  beforeAll(() => {
    boot({ masters: 3, workers: 2 })
    addManagerFlag('--node-monitor-grace-period=200s')
    c.apply(`apiVersion: v1
kind: Pod
metadata: {name: web}
spec:
  nodeName: worker-1
  containers: [{name: web, image: "nginx:1.27"}]
  tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 60}]`)
  })

  it('publishes no deadlines while the cluster is healthy', () => {
    for (let second = 0; second < 25; second++) {
      c.advance(seconds(1))
      expect(c.state.deadlines).toBeUndefined()
    }
  })

  it("ends the badge's countdown when the Node changes", () => {
    const inspection = c.cluster.inspect({ kind: 'machine', machine: 'worker-1' })
    c.machine('worker-1').powerOff()
    const end = timer('worker-1 becomes NotReady')!.endMicros
    expect(inspection).toMatchObject({ heartbeatDeadline: { at: end } })

    c.advance(end - c.now - millis(900))

    expectCountdown('worker-1 becomes NotReady', () => !nodeIsReady(c, 'worker-1'))
    expect(timer('worker-1 becomes NotReady')).toBeUndefined()
  })

  it('withdraws the deadlines of an isolated leader, and shows those of its successor', () => {
    const leader = c.leaseHolder(manager)!
    expect(timer('web is evicted')).toBeDefined()
    c.machine(leader).isolate()
    expect(timer('web is evicted')).toBeUndefined()
    const takeover = timer(`another ${manager}`)!
    expect(takeover.subject.key).toBe(leader)
    c.until('another leads', () => (c.leaseHolder(manager) ?? leader) !== leader)
    expect(c.now).toBeGreaterThan(takeover.endMicros)
    expect(c.now).toBeLessThan(takeover.latestMicros)
    c.advance(seconds(5))
    expectCountdown(
      'web is evicted',
      () => !!c.view(PODS).get('default/web')?.metadata.deletionTimestamp,
    )
    expectCountdown(`${leader} becomes NotReady`, () => !nodeIsReady(c, leader))
  })
})

describe('with one master', () => {
  it('counts down from the boot on, to each taint at the eviction rate, and keeps the trace', () => {
    const start = () => {
      boot({ masters: 1, workers: 2, zones: ['a'] })
      c.machine('worker-1').remove()
      c.machine('worker-2').isolate()
    }
    start()
    expectCountdown('worker-1 becomes NotReady', () => !nodeIsReady(c, 'worker-1'))
    c.advance(seconds(6))
    const second = isTainted('worker-1') ? 'worker-2' : 'worker-1'
    expectCountdown(`${second} gets the taint`, () => isTainted(second))
    const { time, traceHash } = c.state
    start()
    c.advance(time - c.now)
    expect(c.sim.traceHash()).toBe(traceHash)
  })

  it('counts down for a Node that is silent although no link is cut', () => {
    boot({ masters: 1, workers: 1 })
    c.machine('worker-1').slowLinks('1ms', 1000)
    c.advance(seconds(25))
    expectCountdown('worker-1 becomes NotReady', () => !nodeIsReady(c, 'worker-1'))
  })

  it("ends a pressure condition by the kubelet's own configuration", () => {
    boot({ masters: 1, workers: 1, workerMemory: '1Gi' })
    const edit = 's/TransitionPeriod:.*/TransitionPeriod: 45s/'
    run(`ssh worker-1 "sudo sed -i '${edit}' /var/lib/kubelet/config.yaml"`)
    run('ssh worker-1 sudo systemctl restart kubelet')
    run(
      'kubectl run leak --image=vish/stress -- -mem-total 1Gi -mem-alloc-size 4Mi -mem-alloc-sleep 1s',
    )
    c.until('the shortage ends', () => c.state.deadlines?.[0]?.type === 'pressureEnd')
    c.advance(seconds(5))
    expect(timer('MemoryPressure')?.endMicros).toBeLessThan(c.now + minutes(1))
    const status = () => findCondition(c.view(NODES).get('worker-1')!, 'MemoryPressure')?.status
    expectCountdown('worker-1 stops reporting MemoryPressure', () => status() === 'False')
  })

  it("gives a caption the controller's deadline for a forced detach, or none", () => {
    boot({ masters: 1, workers: 2, storage: true })
    const narration = createNarration(c.cluster)
    const forecast = () => {
      narration.update(c.now)
      return narration.captions.all().find(({ ahead }) => ahead?.text.includes('by force'))?.ahead
    }
    c.apply(`apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers: [{name: db, image: "redis:7", volumeMounts: [{name: data, mountPath: /data}]}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}`)
    c.advance(seconds(40))
    c.machine(c.get(PODS, 'default/db-0')!.spec.nodeName!).powerOff()
    c.advance(minutes(1))
    run('kubectl delete pod db-0 --force --wait=false')
    c.advance(seconds(10))
    expect(forecast()).toBeDefined()
    addManagerFlag('--disable-force-detach-on-timeout=true')
    expect(forecast()).toBeUndefined()
    run(`ssh master-1 sudo sed -i /force-detach/d /etc/kubernetes/manifests/${manager}.yaml`)
    c.advance(seconds(45))
    expectAt(forecast()?.endMicros, () => c.state.storage?.disks[0]?.phase === 'detaching')
  })
})
