import type { Cluster } from '../../cluster/cluster'
import { createCluster } from '../../cluster/create-cluster'
import { newestMember } from '../../cluster/physical-state'
import { defaultSpec } from '../../lab/spec'
import { randomStream } from '../../sim/random'
import { type Micros, millis, seconds } from '../../sim/time'
import { harm, write } from '../deeds'
import { Onlooker } from './onlooker'

/**
 * Summarizes a run's state: the trace hash, the number of events handled, the id of the last event,
 * and every stored key with its revision.
 */
function pictureOf({ sim, spec }: Cluster): string {
  const stored = newestMember(sim, spec)?.peek('/registry/') ?? []
  const keys = stored.map(({ key, modRevision }) => `${key}@${modRevision}`)
  const last = sim.trace(0, Number.POSITIVE_INFINITY).at(-1)?.id
  return [sim.traceHash(), sim.eventsHandled, last, ...keys].join(' ')
}

export interface Told {
  /** The fingerprint of the run after each step. */
  readonly steps: readonly string[]
  readonly seen: Onlooker['seen'] | undefined
}

/**
 * Runs random writes and faults for a seed. If `readerSeed` is set, a `RandomReader` sends
 * read-only requests throughout.
 */
export function lesson(seed: number, onlookers?: number): Told {
  const masters = seed % 3 === 0 ? 3 : 1
  const cluster = createCluster({ ...defaultSpec, seed, masters, workers: 2 })
  const { sim } = cluster
  const random = randomStream(seed, 'lesson')
  const glances = randomStream(onlookers ?? 0, 'glances')
  const onlooker = onlookers === undefined ? undefined : new Onlooker(cluster, glances)
  const steps: string[] = []
  /** The maximum virtual time between two bursts of read-only requests. */
  let pause: Micros = seconds(1)
  const advance = (by: Micros) => {
    const end = sim.now + by
    while (onlooker && sim.now < end) {
      onlooker.look()
      if (glances.chance(50)) pause = millis(10 ** (1 + glances.below(3)))
      if (glances.chance(100)) {
        for (let n = glances.below(50); n > 0 && (sim.nextEventTime ?? end) < end; n--) sim.step()
      } else sim.runUntil(Math.min(end, sim.now + glances.below(pause)))
    }
    sim.runUntil(end)
    steps.push(pictureOf(cluster))
  }
  advance(seconds(40))
  for (let n = 0; n < 12; n++) {
    if (random.chance(650)) {
      const request = write(random)
      sim.inject('lesson.write', () => void cluster.outside.send(request))
    } else {
      const command = harm(random, masters)
      sim.inject('lesson.harm', () => void cluster.perform(command))
    }
    advance(millis(random.below(20_000)))
  }
  return { steps, seen: onlooker?.seen }
}
