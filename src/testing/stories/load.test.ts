import { expect, it } from 'vitest'
import { createNarration } from '#engine/cluster/create-narration'
import { isNews, textAt } from '#engine/lab/explanations/caption'
import type { StoryAnchor } from '#engine/lab/explanations/story'
import { type Micros, minutes, seconds } from '#engine/sim/time'
import { workload } from '../captions/demo'
import { StoryRunner } from './story-runner'

const runner = new StoryRunner({ masters: 1, workers: 1, workerMemory: '2Gi', metrics: true })
const c = runner.scenario
const narration = createNarration(c.cluster)

/** Runs `action`, advances the clock, and returns the news of that time. */
function newsOf(action: () => void, duration: Micros): readonly string[] {
  const since = c.now
  action()
  c.advance(duration)
  narration.update(c.now)
  const news = narration.captions.all().filter((one) => one.time >= since && isNews(one))
  return news.map((caption) => textAt(caption, c.now))
}

function type(line: string): void {
  c.inject('lab.command', () => c.cluster.type({ session: 'a', line }))
}

function why(kind: string, name: string): readonly string[] {
  const anchor: StoryAnchor = { type: 'objectState', object: { kind, namespace: 'default', name } }
  const rows = runner.stories.story({ question: 'why', anchor })?.rows ?? []
  return rows.map(({ actor, text }) => `${actor} ${text}`)
}

it("traces an autoscaler's resizes to the traffic, and records none of its routine syncs", () => {
  const php = 'image: registry.k8s.io/hpa-example, resources: { requests: { cpu: 200m } }'
  c.perform({ type: 'writeFile', path: 'web.yaml', text: workload('Deployment', 'web', php) })
  type('kubectl apply -f web.yaml && kubectl expose deployment web --port=80')
  c.advance(seconds(30))
  type('kubectl autoscale deployment web --max=2 --cpu=50%')
  c.advance(seconds(30))

  const traffic = { type: 'startTraffic', from: 'outside', url: 'http://web.default' } as const
  expect(newsOf(() => c.perform({ ...traffic, perSecond: 3 }), seconds(90))).toEqual([
    'Sending 3 requests per second to http://web.default.',
    expect.stringMatching(/^CPU use was \d+% of requests, .* scaled web from 1 to 2 pods\.$/),
    'web needs more pods, but its autoscaler allows at most 2.',
  ])
  expect(why('Deployment', 'web')[0]).toBe(
    'You started sending 3 requests per second to http://web.default.',
  )

  c.perform({ ...traffic, perSecond: 4 })
  const { lastId } = c.cluster.sim.causes
  c.advance(seconds(45))
  expect(c.cluster.sim.causes.lastId).toBe(lastId)
  expect(c.cluster.physicalState().traffic?.[0]?.sent).toBeGreaterThan(3 * 90)

  expect(newsOf(() => c.perform({ type: 'stopTraffic' }), minutes(1))).toEqual([
    'The traffic was stopped.',
    expect.stringMatching(/^web needs fewer pods, .* It scales down in 4:\d\d\.$/),
  ])
  const [rescale] = c.cluster.physicalState().rescales ?? []
  expect(rescale).toMatchObject({ autoscaler: 'default/web', from: 2, to: 1 })
  expect(newsOf(() => {}, rescale!.at - c.now - seconds(1))).toEqual([])
  expect(newsOf(() => {}, seconds(3))).toEqual([expect.stringContaining('from 2 to 1 pod')])
  expect(why('Deployment', 'web').slice(0, 2)).toEqual([
    'You stopped the traffic.',
    expect.stringContaining('throughout the stabilization window of 300 s'),
  ])
})

it('captions a deferred resize, and its acceptance', () => {
  const resources = (cpu: string) => `"resources":{"requests":{"cpu":"${cpu}"}}`
  const containers = (cpu: string) =>
    `'{"spec":{"containers":[{"name":"c","image":"nginx:1.27",${resources(cpu)}}]}}'`
  const run = (name: string) =>
    `kubectl run ${name} --image=nginx:1.27 --overrides=${containers('1')}`
  type(`${run('a')} && ${run('b')}`)
  c.advance(seconds(10))
  const resize = `kubectl patch pod a --subresource=resize -p ${containers('3')}`
  expect(newsOf(() => type(resize), seconds(5))).toEqual([
    'worker-1 has too little room left, so the resize of pod a is deferred.',
  ])
  expect(newsOf(() => type('kubectl delete pod b'), seconds(10))).toContain(
    'The resources of pod a fit on worker-1 now, so its kubelet accepted them.',
  )
})

function applyPod(name: string, spec: string): void {
  const text = `{ apiVersion: v1, kind: Pod, metadata: { name: ${name} }, spec: { ${spec} } }`
  c.perform({ type: 'writeFile', path: 'pod.yaml', text })
  type('kubectl apply -f pod.yaml')
}

it('names the CPU limit that kept a server from passing its probe', () => {
  const spec = `terminationGracePeriodSeconds: 1, containers: [{ name: c, image: tomcat,
    resources: { limits: { cpu: 10m } }, livenessProbe: { tcpSocket: { port: 8080 } } }]`
  expect(newsOf(() => applyPod('slow', spec), seconds(45))).toContain(
    'A container in slow failed the liveness probe while CPU-throttled, so the kubelet restarted it.',
  )
  expect(why('Pod', 'slow').join()).toContain('3 times in a row while its CPU limit throttled it')
  type('kubectl delete pod slow')
  c.advance(seconds(5))
})

it("names the pod's memory limit as the cause of an OOM kill", () => {
  const stress = `image: polinux/stress, command: [stress, --vm, '1', --vm-bytes, 150M]`
  const spec = `terminationGracePeriodSeconds: 1, resources: { limits: { memory: 200Mi } },
    containers: [{ name: a, ${stress} }, { name: b, ${stress} }]`
  const news = newsOf(() => applyPod('pair', spec), seconds(20))
  expect(news.join()).toContain("got OOMKilled at the whole pod's memory limit")
  expect(why('Pod', 'pair').join()).toContain('containers together exceeded its memory limit')
  type('kubectl delete pod pair')
  c.advance(seconds(5))
})

it("tells the kernel's OOM kill from the kubelet's eviction", () => {
  const burst = 'polinux/stress --restart=Never --command -- stress --vm 1 --vm-bytes 4G'
  expect(newsOf(() => type(`kubectl run burst --image=${burst}`), seconds(10))).toContain(
    'worker-1 ran out of memory, so the kernel killed a container of pod burst.',
  )
  const leak = 'vish/stress -- -mem-total 2Gi -mem-alloc-size 4Mi -mem-alloc-sleep 1s'
  const news = newsOf(() => type(`kubectl run leak --image=${leak}`), minutes(8))
  expect(news.slice(2, 4).sort()).toEqual([
    'worker-1 is low on memory, so the scheduler avoids it (MemoryPressure).',
    'worker-1 was low on memory, so the kubelet evicted leak.',
  ])
  expect(why('Pod', 'leak')).toContainEqual(
    expect.stringMatching(/^Kubelet on worker-1 measured \d+ MiB of available memory/),
  )
})
