import { afterEach, beforeAll, describe, expect, it } from 'vitest'
import type { NodeStats } from '#engine/api/kubelet-stats'
import { DEPLOYMENTS, NODES, PODS, SERVICES } from '#engine/api/resources'
import type { Containerd } from '#engine/node/runtime/containerd'
import { millis, minutes, seconds } from '#engine/sim/time'
import { Learner } from '../gallery/learner'
import { webDeployment } from './manifest'
import type { Scenario } from './scenario'

let user: Learner
let c: Scenario

beforeAll(() => {
  user = new Learner({ workers: 1 })
  c = user.scenario
})

afterEach(() => {
  c.perform({ type: 'stopTraffic' })
  for (const { metadata } of c.list(DEPLOYMENTS, 'default')) {
    user.deleteObject(DEPLOYMENTS, metadata.name ?? '')
  }
  for (const pod of c.list(PODS, 'default')) user.deletePod(pod)
  c.until('the pods are gone', () => c.list(PODS, 'default').length === 0)
})

function stats(): NodeStats {
  const { program } = c.sim.machine('worker-1')?.process('containerd') ?? c.fail('no runtime')
  return (program as Containerd).stats()
}

/** Returns the millicores of all pods whose names start with `prefix`. */
const millicores = (prefix: string): number =>
  Math.round(
    stats().pods.reduce((sum, pod) => sum + (pod.name.startsWith(prefix) ? pod.cpuMillis : 0), 0),
  )

function run(name: string, container: object): void {
  const containers = [{ name: 'c', image: 'busybox:1.36', ...container }]
  const spec = { terminationGracePeriodSeconds: 0, containers }
  c.apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec } as never)
}

const script = (text: string) => ({ command: ['sh', '-c', text] })

/** Starts the server of the HorizontalPodAutoscaler walkthrough, and returns its URL. */
function startPhp(replicas: number, more: object = {}): string {
  const resources = { requests: { cpu: '200m' }, limits: { cpu: '500m' } }
  const fields = JSON.stringify({ resources, ...more }).slice(1, -1)
  const manifest = webDeployment('php', replicas, 'registry.k8s.io/hpa-example')
  c.apply(manifest.replace('name: web,', `name: web, ${fields},`))
  user.waitForEndpoints('php', replicas)
  return `http://${user.get(SERVICES, 'php').spec.clusterIP}/`
}

describe('busy programs', () => {
  it('are held to their limits, and need no simulation events', () => {
    const eventsOfMinute = () => {
      const before = c.sim.eventsHandled
      c.advance(minutes(1))
      return c.sim.eventsHandled - before
    }
    const idleEvents = eventsOfMinute()
    const containers = [
      script('while true; do :; done'),
      script('i=0; while [ 1 ]; do i=$((i+1)); echo $i >/dev/null 2>&1; done'),
      script('yes > /dev/null'),
      script('dd if=/dev/zero of=/dev/null'),
      script('md5sum < /dev/zero'),
      script('cat /dev/urandom > /dev/null'),
      { image: 'python:3.13-alpine', command: ['python', '-c', 'while True: pass'] },
      { image: 'polinux/stress', command: ['stress', '--cpu', '2'] },
      { image: 'alexeiled/stress-ng', args: ['--cpu', '0'] },
      { image: 'vish/stress', args: ['-cpus', '2'] },
    ]
    const resources = { limits: { cpu: '250m' } }
    for (const [i, container] of containers.entries()) run(`busy-${i}`, { ...container, resources })
    c.advance(seconds(30))
    expect(eventsOfMinute()).toBeLessThan(idleEvents * 1.1)
    expect(containers.map((_, i) => millicores(`busy-${i}`))).toEqual(containers.map(() => 250))
    const stat = user.outputOf('busy-0', 'cat /sys/fs/cgroup/cpu.stat')
    expect(stat).toMatch(/^nr_periods \d{3}\nnr_throttled \d{3}\nthrottled_usec 6\d{7}$/m)
    const top = user.outputOf('busy-7', 'top -bn1')
    expect(top).toMatch(/^CPU: +6\d% usr/m)
    expect(top.match(/ R .* 3% stress --cpu 2$/gm)).toHaveLength(2)
  })

  it('stop using CPU when a signal, a condition or a timeout ends them', () => {
    run('shell', script('sleep 1d'))
    c.until('the pod runs', () => user.pod('shell')?.status.phase === 'Running')
    const start = (text: string) => user.outputOf('shell', `(${text}) >/tmp/out 2>&1 & echo $!`)
    const pid = start('trap "echo caught; exit" TERM; while :; do :; done')
    start('while [ ! -f /tmp/stop ]; do :; done')
    start('timeout 20 yes >/dev/null')
    c.advance(seconds(15))
    expect(millicores('shell')).toBeGreaterThan(2_500)
    user.outputOf('shell', `touch /tmp/stop; kill ${pid}`)
    c.advance(seconds(20))
    expect(millicores('shell')).toBe(0)
    expect(user.outputOf('shell', 'cat /tmp/out')).toBe('caught\n')
  })

  it('use the amounts that resource-consumer and stress-ng are asked for', () => {
    run('consumer', { image: 'registry.k8s.io/e2e-test-images/resource-consumer:1.13' })
    run('ng', { image: 'alexeiled/stress-ng', args: '-c 2 --cpu-load 40 -t 1m'.split(' ') })
    run('client', { image: 'curlimages/curl', command: ['sleep', '1d'] })
    c.advance(seconds(10))
    const url = `${user.pod('consumer')?.status.podIP}:8080/ConsumeCPU`
    expect(user.outputOf('client', `curl -s -d 'millicores=300&durationSec=30' ${url}`)).toBe(
      'ConsumeCPU\n300 millicores\n30 durationSec\n',
    )
    c.advance(seconds(20))
    expect([millicores('consumer'), millicores('ng')]).toEqual([300, 800])
    c.advance(seconds(35))
    expect(millicores('consumer')).toBe(0)
    c.until('stress-ng has ended', () => user.log('ng', '', { previous: 'true' }) !== '')
    expect(user.log('ng', '', { previous: 'true' })).toMatch(
      /dispatching hogs: 2 cpu\n.* successful run completed in 1 min, 0\.00 secs\n$/,
    )
  })
})

describe('requests', () => {
  it('take longer when pods are saturated, and less long with more replicas', () => {
    const url = startPhp(1)
    const send = (perSecond: number, duration: number) => {
      c.perform({ type: 'startTraffic', from: 'worker-1', url, perSecond })
      c.advance(seconds(duration))
      const { failed, latency } = c.state.traffic?.[0]?.recent ?? c.fail('no traffic')
      return { failed, median: latency?.medianMicros ?? 0 }
    }
    expect(send(2, 12).median).toBeCloseTo(millis(150), -4)
    const saturated = send(6, 15)
    expect(saturated.failed).toBe(0)
    expect(saturated.median).toBeGreaterThan(seconds(1))
    expect(millicores('php')).toBeCloseTo(500, -2)
    const overloaded = send(10, 20)
    expect(overloaded.failed).toBeGreaterThan(50)
    expect(overloaded.median).toBe(seconds(5))
    c.patch(DEPLOYMENTS, 'default/php', { spec: { replicas: 6 } })
    const relieved = send(10, 60)
    expect(relieved.failed).toBe(0)
    expect(relieved.median).toBeLessThan(millis(250))
    expect(millicores('php')).toBeCloseTo(1_000, -2.5)
  })

  it('make the probes of an overloaded pod time out', () => {
    const url = startPhp(1, { readinessProbe: { httpGet: { port: 80 }, periodSeconds: 2 } })
    c.perform({ type: 'startTraffic', from: 'worker-1', url, perSecond: 10 })
    c.until('the pod is not ready', () => user.endpoints('php').length === 0, seconds(30))
    expect(user.eventLog('php')).toContain('context deadline exceeded')
  })

  it("from the walkthrough's wget loop use 250% of one pod's request, and 300% of several", () => {
    startPhp(1)
    run('load', script('while sleep 0.01; do wget -q -O- http://php; done'))
    c.advance(seconds(30))
    expect(millicores('php')).toBeCloseTo(500, -1)
    c.patch(DEPLOYMENTS, 'default/php', { spec: { replicas: 7 } })
    c.advance(seconds(45))
    expect(millicores('php') / 200).toBeCloseTo(3, 0)
  })
})

it('the kubelet serves the usage as a summary and as Prometheus text', () => {
  run('busy', { ...script('yes >/dev/null'), resources: { limits: { cpu: '100m' } } })
  c.advance(seconds(30))
  const get = (path: string) =>
    c.sendRaw({ method: 'GET', path: `/api/v1/nodes/worker-1/proxy/${path}` }).body as string
  const { node, pods } = JSON.parse(get('stats/summary'))
  expect(node.cpu.usageNanoCores / 1e6).toBeCloseTo(130, -1.5)
  expect(node.memory.availableBytes + node.memory.workingSetBytes).toBe(8 * 2 ** 30)
  expect(pods).toContainEqual(
    expect.objectContaining({
      podRef: expect.objectContaining({ name: 'busy', namespace: 'default' }),
      cpu: expect.objectContaining({ usageNanoCores: 100_000_000 }),
      'ephemeral-storage': expect.objectContaining({ capacityBytes: node.fs.capacityBytes }),
    }),
  )
  const text = get('metrics/resource')
  expect(text).toMatch(
    /^container_cpu_usage_seconds_total\{container="c",namespace="default",pod="busy"\} 2\.\d+ \d{13}$/m,
  )
  expect(text).toMatch(/^node_memory_working_set_bytes \d\.\d+e\+08 \d{13}$/m)
  const cadvisor = get('metrics/cadvisor').split('\n')
  const { nodeInfo: info, capacity } = c.get(NODES, 'worker-1')?.status ?? {}
  const ids = `boot_id="${info?.bootID}",machine_id="${info?.machineID}",system_uuid="${info?.systemUUID}"`
  expect(cadvisor).toContain(`machine_cpu_cores{${ids}} ${capacity?.cpu}`)
  expect(cadvisor).toContain(`machine_memory_bytes{${ids}} 8.589934592e+09`)
  for (const container of ['', 'c']) {
    const value = (name: string) => {
      const prefix = `container_${name}{container="${container}"`
      return Number(
        cadvisor
          .find((line) => line.startsWith(prefix) && line.includes('pod="busy"'))
          ?.split(' ')[1],
      )
    }
    expect(value('spec_cpu_quota')).toBe(10_000)
    expect(value('cpu_usage_seconds_total')).toBeCloseTo(3, 0)
    expect(value('cpu_cfs_throttled_periods_total')).toBeCloseTo(290, -1.5)
  }
})

it('a CPU limit delays the start of every Java server and database, and of no other', () => {
  const limited = (image: string, port: number, cpu = '100m') => ({
    image,
    env: [{ name: 'POSTGRES_PASSWORD', value: 'p' }],
    resources: { limits: { cpu } },
    readinessProbe: { tcpSocket: { port }, periodSeconds: 1 },
  })
  const ready = () =>
    c
      .list(PODS, 'default')
      .filter(({ status }) => status?.containerStatuses?.[0]?.ready)
      .map(({ metadata }) => metadata.name)
  run('guessed', limited('acme/spring-shop', 8080))
  run('nginx', limited('nginx', 80, '10m'))
  run('postgres', limited('postgres', 5432))
  run('tomcat', limited('tomcat', 8080))
  c.advance(seconds(15))
  expect(ready()).toEqual(['nginx'])
  c.advance(seconds(20))
  expect(ready()).toHaveLength(4)
  run('replica', limited('tomcat', 8080))
  c.advance(seconds(15))
  expect(millicores('replica')).toBeCloseTo(100, -1)
})
