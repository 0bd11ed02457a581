// Benchmarks of a whole cluster: boot time, pod startup, idle speed and memory per pod.

import type { Pod } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { resourcePath } from '#engine/api/object'
import { PODS } from '#engine/api/resources'
import type { ApiResponse } from '#engine/client/request'
import type { Cluster } from '#engine/cluster/cluster'
import { type Preset, presets, specOf } from '#engine/lab/spec/presets'
import { defaultSpec } from '#engine/lab/spec/spec'
import { minutes, seconds } from '#engine/sim/time'
import { createCluster } from '../fixtures/create-cluster'
import { fleet } from './fleet'
import { type Measurement, measureCost, measureRepeatedly, sized } from './measurement'

const defaultTimeout = minutes(10)
const step = seconds(1)
const deploymentsPath = '/apis/apps/v1/namespaces/default/deployments'

function bootCluster(workers: number): Cluster {
  const cluster = createCluster({ ...defaultSpec, workers })
  runUntil(cluster, () => cluster.ready())
  return cluster
}

function runUntil(cluster: Cluster, isDone: () => boolean, timeout = defaultTimeout): void {
  const deadline = cluster.sim.now + timeout
  while (!isDone()) {
    if (cluster.sim.now > deadline) throw new Error('timed out waiting for the cluster')
    cluster.sim.runUntil(cluster.sim.now + step)
  }
}

/**
 * Measures the time from creating a Deployment until a watch has seen every pod Ready, on a cluster
 * with three masters that replicate through Raft.
 */
export function kubariumFleet(pods: number, workers: number): Promise<Measurement[]> {
  return measureRepeatedly(`${pods}-pods-${workers}-nodes`, () => {
    const cluster = bootCluster(workers)
    const ready = watchReadyPods(cluster)
    return measureCost(() => {
      createDeployments(cluster, fleet(pods))
      runUntil(cluster, () => ready.size >= pods)
    })
  })
}

/**
 * Measures the CPU time per pod on 600 workers, from creating ten Deployments until a watch has seen
 * every pod Ready. It runs once, in a fresh process.
 */
export async function costPerPod(pods: number): Promise<Measurement[]> {
  const cluster = bootCluster(sized(600, 3))
  const ready = watchReadyPods(cluster)
  const deployments = Array.from({ length: 10 }, (_, i) => fleet(pods / 10, `fleet-${i}`)).flat()
  const { cpu } = await measureCost(() => {
    createDeployments(cluster, deployments)
    runUntil(cluster, () => ready.size >= pods, minutes(120))
  })
  const value = Math.round((cpu / pods) * 100) / 100
  return [{ name: `cpu-per-pod-at-${pods}`, value, unit: 'ms' }]
}

function createDeployments(cluster: Cluster, deployments: readonly object[]): void {
  cluster.sim.inject('bench.apply', () => {
    for (const body of deployments)
      cluster.outside.send({ method: 'POST', path: deploymentsPath, body })
  })
}

/** Watches pods, and returns a live set of the names of those that have been Ready. */
function watchReadyPods(cluster: Cluster): ReadonlySet<string> {
  const ready = new Set<string>()
  cluster.sim.runReadOnly(() => {
    const path = resourcePath(PODS, { namespace: 'default' })
    const query = { watch: 'true' }
    cluster.outside.watch(
      { method: 'GET', path, query },
      {
        onEvent: ({ object }) => {
          const pod = object as Pod
          if (isReady(pod)) ready.add(pod.metadata.name)
        },
        onClose: (end: ApiResponse) => {
          throw new Error(`the watch ended with ${end.status}`)
        },
      },
    )
  })
  return ready
}

/**
 * Measures how many times faster than real time the idle default cluster runs. `idle-speed` is from
 * shortly after boot, and `idle-speed-warm` from after JIT compilation, as in a lesson that has run
 * for a while.
 */
export function idleSpeed(): Measurement[] {
  const cluster = bootCluster(3)
  cluster.sim.runUntil(cluster.sim.now + minutes(2))
  const speeds = Array.from({ length: 9 }, () => measureSpeed(cluster, sized(1_200, 10)))
  const warmSpeeds = speeds.slice(4).sort((a, b) => a - b)
  return [
    { name: 'idle-speed', value: speeds[0] ?? 0, unit: 'x' },
    { name: 'idle-speed-warm', value: warmSpeeds[warmSpeeds.length >> 1] ?? 0, unit: 'x' },
  ]
}

function measureSpeed(cluster: Cluster, virtualSeconds: number): number {
  const startTime = performance.now()
  cluster.sim.runUntil(cluster.sim.now + seconds(virtualSeconds))
  return Math.round((virtualSeconds * 1_000) / (performance.now() - startTime))
}

/** Measures the wall time until a new cluster of three masters and three workers is ready. */
export function bootTime(): Measurement[] {
  const startTime = performance.now()
  bootCluster(3)
  return [{ name: 'boot-default', value: Math.round(performance.now() - startTime), unit: 'ms' }]
}

/** Measures the boot of a preset as the page starts it, until its add-ons are installed. */
export function presetBoot(id: string): Promise<Measurement[]> {
  const spec = specOf(presets.find((preset) => preset.id === id) as Preset, 1)
  return measureRepeatedly(`boot-preset-${id}`, () =>
    measureCost(() => {
      const cluster = createCluster(spec)
      runUntil(cluster, () => cluster.ready() && cluster.hasAddOns())
    }),
  )
}

/**
 * Measures the CPU and wall time until a new cluster with this many workers is ready, in a fresh
 * process.
 */
export async function largeBoot(workers: number): Promise<Measurement[]> {
  const { wall, cpu } = await measureCost(() => void bootCluster(workers))
  const name = `boot-${workers}`
  return [
    { name, value: Math.round(cpu), unit: 'ms' },
    { name: `${name}-wall`, value: Math.round(wall), unit: 'ms' },
  ]
}

/**
 * Measures the heap that each running pod retains across all components: the growth after garbage
 * collection, divided by the number of pods. Requires `--expose-gc`.
 */
export function heapPerPod(pods: number, workers: number): Measurement[] {
  const cluster = bootCluster(workers)
  const before = heapUsed()
  const ready = watchReadyPods(cluster)
  createDeployments(cluster, fleet(pods))
  runUntil(cluster, () => ready.size >= pods, minutes(120))
  cluster.sim.runUntil(cluster.sim.now + minutes(2))
  const value = Math.round((heapUsed() - before) / pods / 102.4) / 10
  return [{ name: `heap-per-pod-at-${pods}`, value, unit: 'kB' }]
}

function heapUsed(): number {
  const { gc } = globalThis as { gc?: () => void }
  if (!gc) throw new Error('run node with --expose-gc')
  gc()
  return process.memoryUsage().heapUsed
}
