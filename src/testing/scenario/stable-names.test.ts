import { expect, it } from 'vitest'
import type { Pod, Service } from '#engine/api/generated/core-v1'
import { type ClusterSpec, defaultSpec } from '#engine/lab/spec/spec'
import { millis, seconds } from '#engine/sim/time'
import { createCluster } from '../fixtures/create-cluster'

/**
 * Creates a Deployment and a Service, and returns the generated pod names, the pods' nodes, the
 * cluster IP and the node port.
 */
function choicesOf(changes: Partial<ClusterSpec>, before = 'true') {
  const cluster = createCluster({ ...defaultSpec, masters: 1, ...changes })
  const { sim } = cluster
  while (!cluster.ready()) sim.runUntil(sim.now + millis(500))
  const line = `${before}; kubectl create deployment web --image=nginx --replicas=2
    kubectl expose deployment web --port=80 --type=NodePort`
  sim.runUntil(sim.now + seconds(20))
  sim.injectInput('test', () => cluster.type({ session: 'a', line }))
  sim.runUntil(sim.now + seconds(20))
  const web = cluster.objects().filter(({ metadata }) => metadata.labels?.app === 'web')
  const pods = web.filter(({ kind }) => kind === 'Pod') as Pod[]
  const { spec } = web.find(({ kind }) => kind === 'Service') as Service
  return {
    names: pods.map(({ metadata }) => metadata.name),
    nodes: pods.map((pod) => pod.spec.nodeName).sort(),
    service: `${spec.clusterIP} ${spec.ports?.[0]?.nodePort}`,
  }
}

it('K23 generates the same names and addresses whatever the timing and the other objects', () => {
  const baseline = choicesOf({})
  expect(baseline.names).toHaveLength(2)
  const unrelated = 'sleep 3; kubectl create job other --image=busybox -- true; sleep 8'
  expect(choicesOf({ latencyMicros: 3_000 }, unrelated)).toEqual(baseline)
  expect(choicesOf({ seed: 2 }).names).not.toEqual(baseline.names)
})

it('K23 keeps the names that stored runs mention', () => {
  expect(choicesOf({})).toMatchObject({
    names: ['web-5d74f8f664-9hpn2', 'web-5d74f8f664-tfz6b'],
    service: '10.96.12.150 32685',
  })
})
