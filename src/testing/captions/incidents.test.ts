// The phases and results of incidents, and the run's history, against the cluster's own figures.
import { expect, it } from 'vitest'
import { readyCondition } from '#engine/api/machinery/conditions'
import { NODES, PODS, SERVICES } from '#engine/api/resources'
import { bucketsMax } from '#engine/explain/captions/history'
import { placesText } from '#engine/lab/explanations/result'
import { durationText } from '#engine/lab/explanations/words'
import type { HistoryInspection, IncidentsInspection } from '#engine/lab/inspections/history'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { minutes, seconds } from '#engine/sim/time'
import { webDeployment } from '../scenario/manifest'
import { podsOf } from '../scenario/queries'
import { type Scenario, scenario } from '../scenario/scenario'
import { workload } from './demo'
import { DemoRunner } from './demo-runner'

const visitors = { type: 'startTraffic', from: 'outside', url: 'http://web.default' } as const

function start(manifest: string, spec: Partial<ClusterSpec> = {}) {
  const runner = new DemoRunner({ masters: 1, ...spec })
  const { scenario: c, narration } = runner
  c.apply(manifest)
  c.advance(seconds(30))
  const incidents = () => narration.inspect({ kind: 'incidents' }, c.now) as IncidentsInspection
  const result = () => {
    const report = c.cluster.results.report(c.cluster.diagnose())
    return report ? placesText(report) : ''
  }
  return {
    c,
    runner,
    result,
    /** Types a line, and returns the distinct results of the following seconds. */
    type(line: string, durationSeconds: number) {
      c.inject('test', () => c.cluster.type({ session: 'a', line }))
      const results = new Set<string>()
      for (let i = 0; i < 10 * durationSeconds; i++) {
        c.advance(seconds(0.1))
        results.add(result())
      }
      return [...results].join('\n')
    },
    phases: () => incidents().phases.map(({ label }) => label),
    outages: () => incidents().outages,
    history: () =>
      narration.inspect(
        { kind: 'history', workload: 'Deployment default/web' },
        c.now,
      ) as HistoryInspection,
    /** Advances, and fails if any result in between claims a healing. */
    stayBroken(duration: number) {
      for (const end = c.now + duration; c.now < end; c.advance(seconds(1))) {
        expect(result()).not.toMatch(/healed|recovered/i)
      }
    },
  }
}

const firstPod = (c: Scenario) => c.list(PODS, 'default')[0]!
const powerOffFirstPod = (c: Scenario) => c.machine(firstPod(c).spec.nodeName!).powerOff()

it("agrees with the pods' conditions and the traffic counters about a dead worker", () => {
  const { c, result, phases, history } = start(webDeployment('web', 3))
  c.perform({ ...visitors, perSecond: 5 })
  c.advance(seconds(5))
  const from = c.now
  c.machine('worker-2').powerOff()
  c.advance(minutes(5))
  expect(result()).toContain('will be replaced in')
  const isNewAndReady = () =>
    c
      .view(PODS)
      .all.filter(
        (pod) => pod.metadata.namespace === 'default' && readyCondition(pod)?.status === 'True',
      ).length === 3
  c.until('three pods are ready', isNewAndReady)
  const to = c.now
  c.advance(seconds(3))
  const { failed, answered, lastFailure } = c.state.traffic![0]!
  const [, healed, failing] =
    /^Healed after (.*?)\. .* replaced\. A third of the visits failed during the first (\d+) s\./.exec(
      result(),
    ) ?? [result()]
  expect(healed).toBe(durationText(to - from))
  expect(Math.abs(seconds(Number(failing)) - (lastFailure!.at - from))).toBeLessThan(seconds(1.5))
  expect(failed / (5 * Number(failing))).toBeCloseTo(1 / 3, 1)
  expect(phases()).toEqual(['starting', 'unnoticed', 'waiting for worker-2', 'starting'])

  c.advance(minutes(1))
  const { visits, samples } = history()
  expect(visits.reduce((sum, bucket) => sum + bucket.failed, 0)).toBe(failed)
  expect(visits.reduce((sum, bucket) => sum + bucket.succeeded, 0)).toBe(answered + 300)
  const counts = samples.filter(({ at }) => at > from).map(({ ready }) => ready)
  expect(counts.filter((count, index) => count !== counts[index - 1])).toEqual([3, 2, 3])
  expect(samples.at(-1)?.memoryBytes).toBeGreaterThan(0)
})

it('records an outage while a workload has no pod that serves, also without visitors', () => {
  const { c, outages } = start(webDeployment('web', 1))
  expect(outages()).toEqual([])
  const from = c.now
  powerOffFirstPod(c)
  c.advance(minutes(1))
  expect(outages()).toEqual([{ from }])
  c.advance(minutes(6))
  expect(outages()).toHaveLength(1)
  expect(outages()[0]!.to! - from).toBeGreaterThan(minutes(5))
})

it('keeps a bounded history, and leaves the trace as it is', () => {
  const { c, history } = start(webDeployment('web', 1))
  const plain = scenario({ masters: 1 })
  plain.boot()
  plain.advance(seconds(70) - plain.now)
  plain.apply(webDeployment('web', 1))
  plain.advance(seconds(30))
  for (const one of [c, plain]) {
    one.perform({ ...visitors, perSecond: 1 })
    one.machine('worker-3').restart()
    one.advance(minutes(9))
  }
  expect(c.sim.traceHash()).toBe(plain.sim.traceHash())
  const { visits, bucketMicros } = history()
  expect([bucketMicros, visits.length <= bucketsMax]).toEqual([seconds(2), true])
  expect(visits.reduce((sum, { succeeded }) => sum + succeeded, 0)).toBe(
    c.state.traffic![0]!.answered,
  )
})

const claimOnly = `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`

it.each([
  [
    'a StatefulSet',
    workload('StatefulSet', 'db', 'image: nginx'),
    {},
    'To avoid two copies, Kubernetes waits until the Node is back, deleted or marked out of service.',
  ],
  [
    'a DaemonSet',
    workload('DaemonSet', 'agent', 'image: nginx'),
    {},
    "A DaemonSet's pod belongs to its node, so nothing replaces it.",
  ],
  [
    'a bare pod',
    '{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: nginx}]}}',
    {},
    'It has no controller',
  ],
  [
    'a cluster without room',
    workload(
      'Deployment',
      'web',
      'image: nginx, ports: [{containerPort: 80, hostPort: 80}]',
      'replicas: 3',
    ),
    {},
    "web can't heal yet. The pod is Pending because",
  ],
  [
    'the last worker',
    webDeployment('web', 1),
    { workers: 1 },
    'worker-1 is unavailable, and master-1 has a taint.',
  ],
  [
    'a stuck volume',
    `${claimOnly}\n---${workload('Deployment', 'web', 'image: nginx').replace('{ containers', '{ volumes: [{name: data, persistentVolumeClaim: {claimName: data}}], containers').replace('image: nginx', 'image: nginx, volumeMounts: [{name: data, mountPath: /data}]')}`,
    { storage: true },
    'attached',
  ],
] as const)('says what is missing for %s', (_, manifest, spec, missing) => {
  const { c, runner, result, stayBroken } = start(manifest, spec as Partial<ClusterSpec>)
  powerOffFirstPod(c)
  runner.observe(seconds(70))
  if ('workers' in spec) expect(runner.displayed().join()).toContain('Its pod will be evicted')
  stayBroken(minutes(6))
  expect(result()).toContain(missing)
})

it("doesn't credit Kubernetes with what the user has repaired", () => {
  const { c, result, stayBroken } = start(workload('StatefulSet', 'db', 'image: nginx'))
  const node = firstPod(c).spec.nodeName!
  c.machine(node).powerOff()
  stayBroken(seconds(20))
  c.machine(node).powerOn()
  c.advance(seconds(30))
  expect(result()).toMatch(/^Recovered after 2\d s, with your help\. .* restarted it\./)
  c.machine(node).powerOff()
  stayBroken(minutes(1))
  c.delete(NODES, node)
  c.advance(minutes(2))
  expect(result()).toMatch(/^Recovered after/)
})

it('names a worker that dies while the masters are off', () => {
  const { c, result, stayBroken } = start(webDeployment('web', 3))
  c.machine('master-1').powerOff()
  stayBroken(seconds(10))
  expect(result()).not.toContain('worker')
  c.machine('worker-1').powerOff()
  stayBroken(seconds(10))
  expect(result()).toContain('Requests still go to a pod on worker-1, and those fail.')
})

it('counts failed visits without guessing their cause, and claims no restart of a failed pod', () => {
  const { c, result } = start(webDeployment('web', 2))
  c.perform({ ...visitors, perSecond: 20 })
  for (const { metadata } of podsOf(c, 'web')) c.delete(PODS, `default/${metadata.name}`)
  c.advance(seconds(30))
  expect(result()).toMatch(
    /made new ones\. \d+ visits failed\. A replacement pod of Deployment web/,
  )
  c.apply(
    '{apiVersion: batch/v1, kind: Job, metadata: {name: a}, spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: nginx}]}}}}',
  )
  c.advance(seconds(10))
  c.perform({ type: 'crashContainer', pod: firstPod(c).metadata.name })
  c.advance(seconds(30))
  expect(result()).toMatch(/^Healed/)
  expect(result()).not.toContain('same pod')
})

it('has healed only while the whole app works', () => {
  const { c, result, stayBroken } = start(webDeployment('web', 1))
  c.delete(PODS, `default/${firstPod(c).metadata.name}`)
  c.advance(seconds(10))
  expect(result()).toMatch(/^Healed/)
  c.patch(SERVICES, 'default/web', { spec: { selector: { app: 'wbe' } } })
  c.advance(seconds(1))
  stayBroken(seconds(10))
})

it('reports a dead master, a lost quorum, and a deleted pod', () => {
  const { c, result, phases, stayBroken } = start(webDeployment('web', 1), { masters: 3 })
  const leader = c.expectLeader()
  c.machine(leader).powerOff()
  c.advance(seconds(30))
  expect(result()).toMatch(new RegExp(`^Healed after \\d+ s\\..* ${c.etcdLeader} leads etcd`))
  expect(phases()[1]).toBe('electing')
  c.delete(PODS, `default/${podsOf(c, 'web')[0]!.metadata.name}`)
  c.advance(seconds(10))
  expect(result()).toMatch(/^Healed after .*\d s\. The ReplicaSet of web lacked a pod/)
  c.machine(c.expectLeader()).powerOff()
  stayBroken(seconds(10))
  expect([result(), phases().at(-1)]).toEqual([
    expect.stringContaining('has no quorum'),
    'no quorum',
  ])
})

it('promises a restart for an edited manifest, but not for a removed one', () => {
  const { type, result, phases } = start(webDeployment('web', 1))
  const path = '/etc/kubernetes/manifests/kube-scheduler.yaml'
  const edited = type(`ssh master-1 sed -i s/100m/110m/ ${path}`, 40)
  expect(edited).toContain('takes over')
  expect(edited).not.toContain('No working master')
  type(`ssh master-1 mv ${path} /root`, 3)
  expect([result(), phases().at(-1)]).toEqual([expect.stringMatching(/No working/), 'no leader'])
})

it('keeps a healed incident out of the next result', () => {
  const { c, type, result } = start(webDeployment('web', 3))
  const pod = firstPod(c).metadata.name
  type(
    `kubectl delete pod ${pod}; kubectl rollout status deploy/web; sleep 0.5; kubectl scale deploy/web --replicas=4`,
    20,
  )
  expect(result()).toMatch(/^Scaled/)
})

it('names every worker with outdated rules, and calls no deleted pod evicted', () => {
  const { type, result } = start(webDeployment('web', 3))
  type('kubectl delete daemonset kube-proxy -n kube-system', 3)
  expect(result()).toContain("isn't running")
  expect(type('kubectl delete pods --all', 10)).not.toContain('evicted')
  expect(result()).toContain('worker-1, worker-2, and worker-3 follow their outdated')
})

it('says that pods keep running without their kubelet', () => {
  const { c, type, result } = start(webDeployment('web', 3))
  expect(type('ssh worker-1 systemctl stop kubelet', 3)).toContain('running without a kubelet')
  c.advance(minutes(6))
  expect(result()).toContain('that Kubernetes has evicted')
})

it('claims no rights, unready pods or replacements that there are not', () => {
  const { c, result, type } = start(webDeployment('web', 3))
  type('kubectl create rolebinding read --role=typo --user=ann', 4)
  expect(result()).toContain("no rights, because Role typo doesn't exist")
  type(`kubectl run solo --image=nginx --overrides='{"spec":{"nodeName":"worker-1"}}'`, 8)
  type('kubectl delete svc web; kubectl expose pod solo --name=web --port=80', 6)
  expect(result()).toContain('now leads to pod solo, and no longer to 3 pods of web')
  type('kubectl delete svc web', 4)
  c.machine('worker-1').powerOff()
  c.advance(minutes(6.5))
  const report = c.cluster.results.report(c.cluster.diagnose())
  expect(report?.effects).toContainEqual(expect.objectContaining({ reason: 'nodeLost', count: 2 }))
  expect(result()).not.toContain('and replaced')
})

it('gives an add-on one result, although its installer waits in between', () => {
  const { c, result, type } = start(webDeployment('web', 1), { workers: 1 })
  type('minikube addons enable metrics-server', 1)
  c.advance(minutes(1))
  expect(result()).toBe('metrics-server was installed. It has 1 of 1 pod ready in kube-system.')
})

it('gives each change of a stuck action its own verb', () => {
  const { c, result, type } = start(webDeployment('web', 1), { workers: 1 })
  type('kubectl cordon worker-1; kubectl run late --image=nginx', 1)
  c.advance(seconds(20))
  expect(result()).toContain('Node worker-1 was cordoned, and Pod late was created.')
})
