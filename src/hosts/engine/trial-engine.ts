// Runs a trial of What if? in an engine of its own. Workers load this file at their first trial.
import { shellModules } from '../../cli/workstation/shell-modules'
import type { TypedLineResult } from '../../lab/commands/commands'
import type { Future } from '../../sim/task'
import { seconds } from '../../sim/time'
import type { Trial, TrialReply } from '../../what-if/trial'
import type { TrialHost } from '../../what-if/trials/host'
import { runTrial } from '../../what-if/trials/run-trial'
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
