import type { Cluster } from '#engine/cluster/cluster'
import { newestMember } from '#engine/cluster/etcd-members'
import { defaultSpec } from '#engine/lab/spec/spec'
import { randomStream } from '#engine/sim/random'
import { type Micros, millis, seconds } from '#engine/sim/time'
import { createCluster } from '../fixtures/create-cluster'
import { randomFault, randomWrite } from '../fixtures/random-inputs'
import { RandomReader } from './random-reader'

/**
 * Summarizes a run's state: the trace hash, the number of events handled, the id of the last event,
 * and every stored key with its revision.
 */
function fingerprintOf({ sim, spec }: Cluster): string {
  const stored = newestMember(sim, spec)?.peek('/registry/') ?? []
  const keys = stored.map(({ key, modRevision }) => `${key}@${modRevision}`)
  const last = sim.trace(0, Number.POSITIVE_INFINITY).at(-1)?.id
  return [sim.traceHash(), sim.eventsHandled, last, ...keys].join(' ')
}

export interface RandomRunResult {
  /** The fingerprint of the run after each step. */
  readonly steps: readonly string[]
  readonly seen: RandomReader['counts'] | undefined
}

/**
 * Runs random writes and faults for a seed. If `readerSeed` is set, a `RandomReader` sends
 * read-only requests throughout.
 */
export function randomRun(seed: number, readerSeed?: number): RandomRunResult {
  const masters = seed % 3 === 0 ? 3 : 1
  const cluster = createCluster({ ...defaultSpec, seed, masters, workers: 2 })
  const { sim } = cluster
  const random = randomStream(seed, 'lesson')
  const readerRandom = randomStream(readerSeed ?? 0, 'glances')
  const reader = readerSeed === undefined ? undefined : new RandomReader(cluster, readerRandom)
  const steps: string[] = []
  /** The maximum virtual time between two bursts of read-only requests. */
  let maxPause: Micros = seconds(1)
  const advance = (by: Micros) => {
    const end = sim.now + by
    while (reader && sim.now < end) {
      reader.sendBurst()
      if (readerRandom.chance(50)) maxPause = millis(10 ** (1 + readerRandom.below(3)))
      if (readerRandom.chance(100)) {
        for (let n = readerRandom.below(50); n > 0 && (sim.nextEventTime ?? end) < end; n--)
          sim.step()
      } else sim.runUntil(Math.min(end, sim.now + readerRandom.below(maxPause)))
    }
    sim.runUntil(end)
    steps.push(fingerprintOf(cluster))
  }
  advance(seconds(40))
  for (let n = 0; n < 12; n++) {
    if (random.chance(650)) {
      const request = randomWrite(random)
      sim.inject('lesson.write', () => void cluster.outside.send(request))
    } else {
      const command = randomFault(random, masters)
      sim.inject('lesson.harm', () => void cluster.perform(command))
    }
    advance(millis(random.below(20_000)))
  }
  return { steps, seen: reader?.counts }
}
