import type { ClusterSpec } from '#engine/lab/spec/spec'
import type { BotCluster } from '#teaching/lessons/bot/test-lesson'
import { Engine } from '../worker/engine'
import { FakeWallClock } from './fake-wall-clock'
import { printable } from './lesson-files'

/** Starts a paused cluster in this process, for the lesson bot. */
export function startBotCluster(spec: ClusterSpec, { isLearner = false } = {}): BotCluster {
  const engine = new Engine({
    spec,
    speed: 0,
    catchesProgramErrors: true,
    onFailure: (message) => console.error(printable(`The simulation stopped: ${message}`)),
  })
  return {
    lab: engine,
    close: () => engine.close(),
    ...(isLearner && { clock: new FakeWallClock(engine.driver) }),
  }
}
