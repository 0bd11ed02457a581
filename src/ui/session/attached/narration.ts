// The captions and Explain of a real cluster, from what the page's reflectors deliver.

import { ArrivalQueue } from '#engine/explain/inferred/arrival-queue'
import { InferredStories } from '#engine/explain/inferred/inferred-stories'
import type { Observations } from '#engine/explain/inferred/observations'
import { ObservedNarration } from '#engine/explain/inferred/observed-narration'
import type { Caption } from '#engine/lab/explanations/caption'
import type { ClusterStore } from '../objects/cluster-store'
import { ObjectTable } from '../objects/table'
import type { NarrationChannel } from './lab'

interface NarrationOptions {
  readonly cluster: ClusterStore
  /** Returns the API server's time, in milliseconds since the Unix epoch. */
  readonly nowMs: () => number
  readonly ended: AbortSignal
}

/** How often the captions are brought up to date. */
const TICK_MS = 200

/** The tables whose watch events become captions. */
const NARRATED = [
  'nodes',
  'leases',
  'namespaces',
  'deployments',
  'replicaSets',
  'statefulSets',
  'daemonSets',
  'cronJobs',
  'jobs',
  'pods',
  'services',
  'ingresses',
  'horizontalPodAutoscalers',
  'persistentVolumeClaims',
  'events',
] as const satisfies readonly (keyof ClusterStore)[]

/** Must be called before the first list arrives. */
export function openNarration({ cluster, nowMs, ended }: NarrationOptions): NarrationChannel {
  const now = () => Math.round(nowMs()) * 1000
  const narration = new ObservedNarration()
  const listeners = new Set<(captions: readonly Caption[]) => void>()
  const arrivals = new ArrivalQueue()
  for (const name of NARRATED) {
    const table: Pick<ObjectTable, 'subscribeDeliveries'> = cluster[name]
    table.subscribeDeliveries((delivery) => arrivals.add({ ...delivery, time: now() }))
  }
  let published = narration.captions.version
  const tick = () => {
    narration.update(arrivals.take(now()), now())
    if (narration.captions.version === published) return
    published = narration.captions.version
    const captions = narration.captions.all()
    for (const listener of [...listeners]) listener(captions)
  }
  const timer = setInterval(tick, TICK_MS)
  ended.addEventListener('abort', () => clearInterval(timer))
  const observations = observe(cluster, narration)
  const stories = new InferredStories({ observations, step: (id) => narration.step(id), now })
  return {
    story: async (request) => stories.story(request),
    storySteps: async (request) => stories.steps(request),
    stepDetails: async (id) => stories.details(id),
    subscribeCaptions(listener) {
      listeners.add(listener)
      listener(narration.captions.all())
      return () => listeners.delete(listener)
    },
  }
}

/** Returns a function that collects the observations again only after they have changed. */
function observe(cluster: ClusterStore, narration: ObservedNarration): () => Observations {
  const tables = Object.values(cluster).filter((value) => value instanceof ObjectTable)
  let last: { readonly version: string; readonly observations: Observations } | undefined
  return () => {
    // Leases are renewed all the time, and a change of their holder is narrated.
    const versions = tables.map((table) => (table === cluster.leases ? 0 : table.version))
    const version = `${versions} ${narration.version}`
    if (last?.version === version) return last.observations
    const objects = tables.flatMap((table) => (table === cluster.events ? [] : table.all()))
    last = {
      version,
      observations: { objects, events: cluster.events.all(), writes: narration.writes },
    }
    return last.observations
  }
}
