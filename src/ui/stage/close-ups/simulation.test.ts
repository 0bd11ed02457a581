// Compares the models of the ports and of the workers' room with the simulation, on random pods.
import { expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import { targetPortOf } from '#engine/api/networking/target-port'
import type { KubeObject } from '#engine/api/object'
import { NODES, PODS } from '#engine/api/resources'
import { requestsOf, roomOn, totalRequests } from '#engine/api/workloads/node-room'
import type { PodInspection } from '#engine/lab/inspections/inspection'
import { randomStream } from '#engine/sim/random'
import { seconds } from '#engine/sim/time'
import { groupBy } from '#engine/std/group-by'
import { type Scenario, scenario } from '../../../testing/scenario/scenario'
import { roomRowsOf } from './scheduler/room-model'
import { listeningIn } from './service/port-model'

const SEEDS = [1, 2, 3]

function start(seed: number) {
  const c = scenario({ seed, masters: 1, workers: 3 })
  c.boot()
  const random = randomStream(seed, 'close-ups')
  return { c, pick: <T>(items: readonly T[]) => items[random.below(items.length)]! }
}

const podOf = (name: string, spec: object) =>
  ({ apiVersion: 'v1', kind: 'Pod', metadata: { name, labels: { name } }, spec }) as unknown as Pod

const inspect = (c: Scenario, name: string) =>
  c.cluster.inspect({ kind: 'pod', namespace: 'default', name }) as PodInspection

it('calls a port open if it answers, and refused if it does not', () => {
  const httpd = (address: string) => ({
    image: 'busybox:1.37',
    command: ['httpd', '-f', '-p', address],
  })
  const programs = [{ image: 'nginx:1.27' }, httpd('8080'), httpd('127.0.0.1:8080')]
  const seen = new Set<string>()
  for (const seed of SEEDS) {
    const { c, pick } = start(seed)
    const cases = Array.from({ length: 8 }, (_, index) => {
      const name = `web-${index}`
      const ports = [{ name: 'http', containerPort: pick([80, 8080]) }]
      const port = { port: 80, targetPort: pick([80, 8080, 'http']) }
      const pod = podOf(name, { containers: [{ name, ports, ...pick(programs) }] })
      const spec = { selector: { name }, ports: [port] }
      c.apply([pod, { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec } as KubeObject])
      return { name, pod, port }
    })
    c.settle()
    for (const { name, pod, port } of cases) {
      const { type, text } = listeningIn(pod, inspect(c, name), `${targetPortOf(pod, port)}`)
      const { status } = c.request('pod/default/web-0', `http://${name}`)
      expect(type, `seed ${seed}, ${name}: ${text}`).toBe(status ? 'open' : 'refused')
      seen.add(text.includes('localhost') ? 'localhost' : type)
    }
  }
  expect([...seen].sort()).toEqual(['localhost', 'open', 'refused'])
})

it('draws room on the workers that the scheduler accepts, and none on the others', () => {
  const seen = new Set<string | undefined>()
  for (const seed of SEEDS) {
    const { c, pick } = start(seed)
    for (let index = 0; index < 8; index++) {
      const name = `pod-${index}`
      const container = (name: string) => {
        const requests = { cpu: pick(['250m', '1', '1700m']), memory: pick(['64Mi', '3Gi']) }
        return { name, image: 'nginx:1.27', resources: { requests } }
      }
      const pod = podOf(name, {
        containers: pick([['a'], ['a', 'b']]).map(container),
        initContainers: pick([[], ['init']]).map(container),
      })
      const podsByNode = groupBy(c.list(PODS), ({ spec }) => spec.nodeName ?? '')
      c.apply(pod)
      c.advance(seconds(1))
      const { decision } = inspect(c, name)
      const { rows } = roomRowsOf({
        pod,
        resource: 'cpu',
        nodes: c.list(NODES),
        podsByNode,
        decision,
      })
      expect(rows).toHaveLength(3)
      for (const { node, pods, verdict } of rows) {
        const hasRoom = [...requestsOf(pod)].every(
          ([resource, amount]) => amount <= roomOn(node, totalRequests(pods), resource).free,
        )
        expect(hasRoom ? ['chosen', 'possible'] : ['rejected'], `seed ${seed}, ${name}`).toContain(
          verdict?.type,
        )
        seen.add(verdict?.type)
      }
    }
  }
  expect(seen.size).toBe(3)
})
