import { Cluster } from '#engine/cluster/cluster'
import { extras } from '#engine/cluster/extras'
import type { LabCommand } from '#engine/lab/commands/commands'
import { defaultSpec } from '#engine/lab/spec/spec'
import { minutes, seconds } from '#engine/sim/time'

const workload = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web', namespace: 'default' },
  spec: {
    replicas: 3,
    selector: { matchLabels: { app: 'web' } },
    template: {
      metadata: { labels: { app: 'web' } },
      spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] },
    },
  },
}

const faults: readonly LabCommand[] = [
  { type: 'powerOff', machine: 'worker-1', how: 'abrupt' },
  { type: 'isolate', machine: 'master-2', from: 'peers' },
  { type: 'powerOff', machine: 'master-3', how: 'graceful' },
  { type: 'reconnect', machine: 'master-2' },
  { type: 'slowLinks', machine: 'master-1', latency: '30ms', lossPermille: 20 },
  { type: 'addWorker', zone: 'b' },
  { type: 'isolate', machine: 'worker-2', direction: 'out' },
  { type: 'restart', machine: 'worker-3' },
  { type: 'removeWorker', machine: 'worker-2' },
  { type: 'reconnect', machine: 'master-1' },
  { type: 'powerOn', machine: 'master-3' },
  { type: 'powerOn', machine: 'worker-1' },
]

function observe(cluster: Cluster): void {
  cluster.physicalState()
  cluster.tap.take()
  for (const { id } of cluster.sim.machines) cluster.inspect({ kind: 'machine', machine: id })
  cluster.inspect({ kind: 'pod', namespace: 'kube-system', name: 'etcd-master-1' })
}

/**
 * Runs a fixed workload with faults, and returns the trace hash after each step. The hashes must be
 * the same on every host, whether or not the run is observed.
 */
export function replay(seed: number, isObserved = false): string[] {
  const cluster = new Cluster({ ...defaultSpec, seed }, () => extras)
  cluster.tap.open = isObserved
  cluster.observation = { pods: isObserved, messages: isObserved }
  const { sim } = cluster
  const hashes: string[] = []
  const advance = (by: number) => {
    const end = sim.now + by
    while (isObserved && sim.now < end) {
      sim.runUntil(Math.min(end, sim.now + seconds(1)))
      observe(cluster)
    }
    sim.runUntil(end)
    hashes.push(sim.traceHash())
  }
  advance(seconds(20))
  sim.inject('test.apply', () => {
    const path = '/apis/apps/v1/namespaces/default/deployments'
    cluster.outside.send({ method: 'POST', path, body: workload })
  })
  advance(seconds(30))
  for (const fault of faults) {
    sim.inject('test.fault', () => cluster.perform(fault))
    advance(minutes(1))
  }
  return hashes
}
