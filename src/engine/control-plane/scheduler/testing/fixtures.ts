import type { Node, Pod, PodSpec, Taint } from '../../../api/generated/core-v1'
import type { Clock, ProcessEnv, Timer } from '../../../sim/process'
import { randomStream } from '../../../sim/random'
import { Future } from '../../../sim/task'
import type { Micros } from '../../../sim/time'
import { SchedulerCache } from '../cache'
import { SchedulingCycle, type SchedulingDecision } from '../cycle'
import type { Rejection } from '../framework'
import type { SchedulerListers } from '../listers'
import { type PodInfo, podInfo } from '../node-info'
import { defaultProfile } from '../profile'

type Labels = { readonly [key: string]: string }

interface NodeOptions {
  readonly labels?: Labels
  readonly taints?: readonly Taint[]
  readonly unschedulable?: boolean
  readonly cpu?: string
  readonly memory?: string
  readonly pods?: string
  readonly more?: { readonly [resource: string]: string }
  readonly images?: Node['status']['images']
}

/** Builds a Node, by default with 4 CPUs, 8 GiB of memory and room for 110 pods. */
export function nodeOf(name: string, options: NodeOptions = {}): Node {
  const { labels, taints, unschedulable, cpu = '4', memory = '8Gi', pods = '110' } = options
  return {
    metadata: { name, labels: { 'kubernetes.io/hostname': name, ...labels } },
    spec: { taints, unschedulable },
    status: { allocatable: { cpu, memory, pods, ...options.more }, images: options.images },
  }
}

interface PodOptions {
  readonly namespace?: string
  readonly labels?: Labels
  readonly requests?: { readonly [resource: string]: string }
  readonly priority?: number
  readonly startTime?: string
  readonly terminating?: boolean
  readonly conditions?: Pod['status']['conditions']
  readonly spec?: Partial<PodSpec>
  readonly metadata?: Partial<Pod['metadata']>
}

/** Builds a Pod whose UID is its name. */
export function podOf(name: string, options: PodOptions = {}): Pod {
  const { namespace = 'default', labels, requests, priority, startTime, conditions } = options
  const deletionTimestamp = options.terminating ? '2026-01-01T00:00:00Z' : undefined
  return {
    metadata: { name, namespace, uid: name, labels, deletionTimestamp, ...options.metadata },
    spec: {
      containers: [{ name: 'c', image: 'x', resources: { requests } }],
      priority,
      schedulerName: 'default-scheduler',
      ...options.spec,
    },
    status: { startTime, conditions },
  }
}

export function boundTo(pod: Pod, nodeName: string): Pod {
  return { ...pod, spec: { ...pod.spec, nodeName } }
}

const emptyLister = { get: () => undefined, byIndex: () => [] }

/**
 * Builds a fake lister from objects keyed by `namespace/name`. `byIndex` returns all objects for
 * any namespace.
 */
export function fakeLister<T>(objects: { readonly [key: string]: T }) {
  const all = Object.values(objects)
  return { get: (key: string) => objects[key], byIndex: () => all }
}

export function fakeListers(overrides: Partial<SchedulerListers> = {}): SchedulerListers {
  return {
    namespaces: emptyLister,
    services: emptyLister,
    replicaSets: emptyLister,
    replicationControllers: emptyLister,
    statefulSets: emptyLister,
    budgets: emptyLister,
    claims: emptyLister,
    volumes: emptyLister,
    storageClasses: emptyLister,
    csiDrivers: emptyLister,
    csiNodes: emptyLister,
    storageCapacities: emptyLister,
    volumeAttachments: emptyLister,
    ...overrides,
  }
}

interface CacheContents {
  readonly nodes: readonly Node[]
  /** The pods that are bound to each node, by node name. */
  readonly pods?: { readonly [node: string]: readonly Pod[] }
  readonly listers?: Partial<SchedulerListers>
}

export function cacheOf({ nodes, pods = {}, listers }: CacheContents): SchedulerCache {
  const cache = new SchedulerCache(fakeListers(listers))
  for (const node of nodes) cache.setNode(node)
  for (const [name, list] of Object.entries(pods)) {
    for (const pod of list) cache.setPod(boundTo(pod, name))
  }
  return cache
}

export function cycleOf(seed = 1, profile = defaultProfile): SchedulingCycle {
  const random = randomStream(seed, 'scheduler')
  return new SchedulingCycle(profile, () => random)
}

export function decide(pod: Pod, cache: SchedulerCache, seed = 1): SchedulingDecision {
  return cycleOf(seed).decide(podInfo(pod), cache)
}

/** Formats each node's rejection as `plugin: reasons`, followed by `!` if it is unresolvable. */
export function formatRejections(rejected: ReadonlyMap<string, Rejection>): {
  [node: string]: string
} {
  const formatted: { [node: string]: string } = {}
  for (const [node, { plugin, reasons, unresolvable }] of rejected) {
    formatted[node] = `${plugin}: ${reasons.join(', ')}${unresolvable ? ' !' : ''}`
  }
  return formatted
}

export function uidsOf(pods: Iterable<PodInfo>): string[] {
  return [...pods].map(({ uid }) => uid)
}

/** A fake clock that moves only when the test calls `advance`. */
export class ManualClock implements Clock {
  #now: Micros = 0
  #timers: { at: Micros; action: () => void }[] = []

  monotonic(): Micros {
    return this.#now
  }

  wall(): Micros {
    return this.#now
  }

  after(delay: Micros, action: () => void): Timer {
    const timer = { at: this.#now + delay, action }
    this.#timers.push(timer)
    return {
      cancel: () => {
        this.#timers = this.#timers.filter((other) => other !== timer)
      },
    }
  }

  sleep(delay: Micros): ReturnType<ProcessEnv['clock']['sleep']> {
    const future = new Future<void>()
    this.after(delay, () => future.resolve(undefined))
    return future
  }

  advance(duration: Micros): void {
    const end = this.#now + duration
    for (;;) {
      const next = this.#timers.filter(({ at }) => at <= end).sort((a, b) => a.at - b.at)[0]
      if (!next) break
      this.#timers = this.#timers.filter((other) => other !== next)
      this.#now = next.at
      next.action()
    }
    this.#now = end
  }
}
