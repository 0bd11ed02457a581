// `npm run bench`: benchmarks the engine in Node, and prints one JSON line per measurement.
// Arguments select groups by name.
import { spawnSync } from 'node:child_process'
import { bundleForNode } from './bundle'
import { classLoad } from './class'
import {
  bootTime,
  costPerPod,
  heapPerPod,
  idleSpeed,
  kubariumFleet,
  largeBoot,
  presetBoot,
} from './cluster-benchmarks'
import { watchCpuSteal } from './cpu-steal'
import { endpointChange } from './endpoint-change'
import { etcdIdleCost, etcdWritesPerSecond } from './etcd-writes'
import { lessonReplay } from './lesson'
import { type Measurement, sized } from './measurement'
import { webernetesFleet } from './webernetes'
import { whatIfReport } from './what-if'

const now = () => performance.now()
const groups: { readonly [name: string]: () => Measurement[] | Promise<Measurement[]> } = {
  boot: bootTime,
  'boot-add-ons': () => presetBoot('default'),
  'boot-one-node': () => presetBoot('minikube'),
  'boot-1000': () => largeBoot(sized(1_000, 10)),
  'boot-5000': () => largeBoot(sized(5_000, 10)),
  services: endpointChange,
  idle: idleSpeed,
  lesson: lessonReplay,
  'what-if': whatIfReport,
  class: classLoad,
  etcd: () => [etcdWritesPerSecond(now, sized(60_000, 1_000)), etcdIdleCost(now)],
  'fleet-300': () => kubariumFleet(sized(300, 10), 10),
  'fleet-1000': () => kubariumFleet(sized(1_000, 10), sized(100, 3)),
  'pods-5000': () => costPerPod(sized(5_000, 10)),
  'pods-50000': () => costPerPod(sized(50_000, 10)),
  heap: () => heapPerPod(sized(15_000, 10), sized(150, 3)),
  rival: () => webernetesFleet(sized(300, 10), 10),
}
/**
 * The benchmark that runs on both Kubarium and webernetes. The ratio of their times is printed too.
 */
const comparedBenchmark = '300-pods-10-nodes'

/**
 * Runs each group in its own process, so that no group benefits from code that another has warmed
 * up. Kubarium and webernetes each run as one bundle in plain Node, as a page would load them.
 */
async function run(): Promise<void> {
  const [mode, ...rest] = process.argv.slice(2)
  if (mode === '--here') {
    for (const name of rest)
      for (const measurement of (await groups[name]?.()) ?? []) print(measurement)
    process.exit(0)
  }
  const requested = mode === undefined ? Object.keys(groups) : [mode, ...rest]
  const unknown = requested.filter((name) => !Object.hasOwn(groups, name))
  if (unknown.length > 0) {
    console.error(
      `unknown group ${unknown.join(', ')}: the groups are ${Object.keys(groups).join(', ')}`,
    )
    process.exit(2)
  }
  const script = await bundleForNode('src/testing/bench/main.ts', 'bench.mjs')
  const values = new Map<string, number>()
  const measureSteal = watchCpuSteal()
  for (const group of requested) {
    for (const measurement of measureInChildProcess(script, group)) {
      values.set(measurement.name, measurement.value)
      print(measurement)
    }
  }
  for (const metric of ['cold-wall', 'cold-cpu', 'wall', 'cpu']) {
    const kubarium = values.get(`${comparedBenchmark}-${metric}`)
    const rival = values.get(`rival-${comparedBenchmark}-${metric}`)
    if (!kubarium || !rival) continue
    const value = Math.round((rival / kubarium) * 10) / 10
    print({ name: `rival-${metric}-over-own-${metric}`, value, unit: 'x' })
  }
  for (const measurement of measureSteal()) print(measurement)
  process.exit(0)
}

function measureInChildProcess(script: string, group: string): Measurement[] {
  const child = spawnSync(process.execPath, ['--expose-gc', script, '--here', group], {
    stdio: ['ignore', 'pipe', 'inherit'],
    encoding: 'utf8',
  })
  if (child.status !== 0) throw new Error(`${group} exited with ${child.status ?? child.signal}`)
  const lines = child.stdout.split('\n').filter((line) => line.startsWith('{'))
  return lines.map((line) => JSON.parse(line) as Measurement)
}

function print(measurement: Measurement): void {
  console.log(JSON.stringify(measurement))
}

void run()
