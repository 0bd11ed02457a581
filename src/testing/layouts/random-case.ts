// Generates a cluster, an app, a fault and a stage from a seed.

import { type Random, randomStream } from '#engine/sim/random'
import type { Scene } from '../../ui/stage/choose-layout'
import { WAITING } from '../../ui/stage/pods/pod-index'
import type { StageRow } from '../../ui/stage/rows/row'
import { frameRows } from '../../ui/stage/rows/row-frames'
import { listRows } from '../../ui/stage/rows/row-list'
import { type Chip, outlineOf } from '../../ui/stage/workloads/workload-chains'

export interface RandomWorkload {
  /** The id of its row. */
  readonly id: string
  readonly key: string
  readonly name: string
  readonly services: readonly string[]
  readonly hasAutoscaler: boolean
  readonly hasDisk: boolean
  /** The machine of each pod, or `WAITING`. */
  readonly pods: readonly string[]
}

export interface LayoutCase {
  readonly scene: Scene
  readonly workloads: readonly RandomWorkload[]
  readonly rows: readonly StageRow[]
  /** The namespaces that have frames. */
  readonly namespaces: readonly string[]
}

const NAMES = ['db', 'web', 'cart', 'orders', 'frontend', 'redis-follower', 'recommendationservice']
const INGRESS = '/apis/networking.k8s.io/v1/namespaces/default/ingresses/shop'
const PROXY = 'Deployment ingress-nginx/ingress-nginx-controller'

const pick = <T>(random: Random, choices: readonly T[]): T => choices[random.below(choices.length)]!
const numbered = (prefix: string, length: number) =>
  Array.from({ length }, (_, index) => `${prefix}-${index + 1}`)

function randomFrame(random: Random) {
  if (random.chance(150))
    return { width: random.between(320, 639), height: random.between(240, 700), typeScale: 1 }
  const width = pick(random, [640, 790, random.between(640, 1000), random.between(640, 1900)])
  const spare = pick(random, [0, random.below(120), random.below(600)])
  const height = Math.max(305, Math.ceil(240_000 / width)) + spare
  return { width, height, typeScale: pick(random, [1, 1, 1, 1.5, 2]) }
}

function randomCluster(random: Random) {
  const type = pick(random, ['plain', 'plain', 'one-node', 'cloud', 'hosted', 'etcd'])
  const workers = numbered('worker', pick(random, [1, 2, 3, 3, 4, 4, 6, 9]))
  const isOneNode = type === 'one-node'
  return {
    clients: ['client'],
    balancers: isOneNode ? [] : ['lb-1'],
    masters: isOneNode ? [] : numbered('master', pick(random, [1, 3, 3, 5, 5, 7])),
    etcd: type === 'etcd' ? numbered('etcd', pick(random, [3, 5])) : [],
    workers,
    workerMasters: isOneNode ? workers.slice(0, 1) : undefined,
    zones: new Map(random.chance(500) ? workers.map((id, at) => [id, 'abc'[at % 3]!]) : []),
    hasProvider: type === 'cloud' || type === 'hosted',
    hasCurtain: type === 'hosted',
  }
}

function randomWorkloads(
  random: Random,
  workers: readonly string[],
  namespaces: readonly string[],
): readonly RandomWorkload[] {
  return Array.from({ length: pick(random, [0, 1, 1, 2, 3, 3, 4, 5, 6, 6, 14]) }, (_, index) => {
    const name = `${pick(random, NAMES)}${index}`
    const key = `${pick(random, namespaces)}/${name}`
    const length = pick(random, [1, 2, 2, 3, 5, 20])
    return {
      id: `Deployment ${key}`,
      key,
      name,
      services: numbered(key, pick(random, [0, 1, 1, 1, 1, 2, 3])),
      hasAutoscaler: random.chance(100),
      hasDisk: random.chance(150),
      pods: Array.from({ length }, (_, at) => workers[(index + at) % workers.length]!),
    }
  })
}

function chainOf({ key, name, pods, hasAutoscaler }: RandomWorkload) {
  const root = {
    subject: { kind: 'deployment', key },
    kind: 'Deployment',
    shortName: name,
    note: '',
    progress: { done: pods.length, desired: pods.length },
    replicas: { wanted: pods.length },
  } as Chip
  const part = (kind: string): Chip => ({
    ...root,
    kind,
    subject: { ...root.subject, key: kind + key },
  })
  const autoscaler = hasAutoscaler ? { ...part('HPA'), autoscalerKey: key } : undefined
  return outlineOf({ root, autoscaler, owned: [{ ...part('ReplicaSet'), shortName: '' }] })
}

/** Returns a healthy case. */
export function randomCase(seed: number): LayoutCase {
  const random = randomStream(seed, 'layout')
  const cluster = randomCluster(random)
  const made = numbered('team', pick(random, [0, 0, 0, 0, 0, 1, 1, 2, 5, 30]))
  const namespaces = made[0] ? ['default', ...made] : []
  const workloads = randomWorkloads(random, cluster.workers, ['default', ...made])
  const services = workloads.flatMap((one) => one.services)
  const entryPoints = services[0] && random.chance(300) ? [INGRESS] : []
  const cloudBalancers = services.slice(0, cluster.hasProvider ? random.below(3) : 0)
  // A focus on several namespaces is no focus for the layout.
  const hasFocus = workloads.length <= 2 && !made[0] && random.chance(300)
  const [host] = cluster.workerMasters ?? cluster.masters
  const scene: Scene = {
    ...cluster,
    ...randomFrame(random),
    services,
    entryPoints,
    cloudBalancers,
    dns: 'kube-system/kube-dns',
    chains: workloads.map(chainOf),
    masterLines: 0,
    canAddWorker: true,
    hasVisitors: services.length > 0,
    areVisitorsOutside: !!entryPoints[0] || random.chance(500),
    hasFrames: made.length > 0,
    terminalHost: !cluster.hasProvider && random.chance(100) ? host : undefined,
    hasWorkerFoot: random.chance(500),
    hasDisks: workloads.some(({ hasDisk }) => hasDisk),
    isLargeApp: workloads.length >= 3,
    isCurtainOpen: false,
    hasStory: false,
    request: {
      targets: hasFocus ? [{ type: 'objects', resource: 'deployments' }, { type: 'visitors' }] : [],
      kinds: hasFocus ? ['Deployment'] : [],
      faults: {},
      hosts: undefined,
      opened: undefined,
      hasWaitingPods: false,
    },
  }
  const selections = workloads.flatMap(({ id, services }) =>
    services.map((key) => [`Service ${key}`, id] as const),
  )
  const rows = listRows({
    hasFrames: scene.hasFrames,
    workloads: [...workloads.map(({ id }) => id), ...entryPoints.map(() => PROXY)],
    transient: [],
    services: services.map((key) => ({ key, isExposed: false })),
    entries: entryPoints,
    selections,
    links: selections,
    autoscaled: workloads.filter((one) => one.hasAutoscaler).map(({ id }) => id),
    replicas: Object.fromEntries(workloads.map(({ id, pods }) => [id, pods.length])),
  })
  return { scene, workloads, namespaces, rows: frameRows(rows, { namespaces, isOpen: {} }) }
}

/** Splits the network, stops a component, or powers a machine off, whose pods get replacements. */
export function withFault(healthy: LayoutCase, seed: number): LayoutCase {
  const { scene, workloads } = healthy
  const random = randomStream(seed, 'fault')
  if (random.chance(100)) return { ...healthy, scene: { ...scene, isSplit: true } }
  const machine = pick(random, [...scene.masters, ...scene.workers])
  const isWorker = scene.workers.includes(machine)
  const stopped = random.chance(250) ? ([isWorker ? 'kubelet' : 'kube-scheduler'] as const) : []
  const target = pick(random, [WAITING, ...scene.workers.filter((id) => id !== machine)])
  const replaced = workloads.map((one) => ({
    ...one,
    pods: [...one.pods, ...one.pods.filter((id) => id === machine).map(() => target)],
  }))
  const hasWaitingPods = replaced.some(({ pods }) => pods.includes(WAITING))
  const request = { ...scene.request!, faults: { [machine]: stopped }, hasWaitingPods }
  return {
    ...healthy,
    scene: { ...scene, request, hasWorkerNotes: isWorker, hasWaitingReason: hasWaitingPods },
    workloads: replaced,
  }
}
