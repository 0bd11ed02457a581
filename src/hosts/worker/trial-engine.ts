// Runs a trial of What if? in an engine of its own. Workers load this file at their first trial.

import type { TypedLineResult } from '#engine/lab/commands/commands'
import type { Future } from '#engine/sim/task'
import { seconds } from '#engine/sim/time'
import { shellModules } from '#engine/terminal-tools/workstation/shell-modules'
import type { Trial, TrialReply } from '#teaching/what-if/trial'
import type { TrialHost } from '#teaching/what-if/trials/host'
import { runTrial } from '#teaching/what-if/trials/run-trial'
import { Engine } from './engine'
import { playerOf } from './player'

/** Never rejects. */
export function replyTo(trial: Trial): Promise<TrialReply> {
  const { spec, past } = trial
  return new Promise((resolve) => {
    const onFailure = (error: string) => resolve({ error })
    const engine = new Engine({ spec, past, speed: 0, catchesProgramErrors: true, onFailure })
    engine.booted
      .then(() => engine.driver.load(...shellModules))
      .then(() => runTrial(hostOf(engine), trial))
      .then(
        (result) => resolve({ result }),
        (error) => onFailure(String(error)),
      )
      .finally(() => engine.close())
  })
}

export function hostOf(engine: Engine): TrialHost {
  const { cluster, transport, driver } = engine
  // A trial measures its own outcome, so results would only cost time.
  cluster.results.stop()
  const { play } = playerOf(driver)
  return {
    cluster,
    transport,
    lab: engine,
    play: (command) => play({ command }) as Future<TypedLineResult> | undefined,
    runFor: (duration, reached) =>
      driver.runFor(duration, reached && { reached, every: seconds(1) }),
  }
}
