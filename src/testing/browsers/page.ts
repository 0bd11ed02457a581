// The script that `npm run browsers` loads in each browser. It fetches tasks from the relay, runs
// them on the page's built engine, and posts the results.
import { type EngineClient, startEngine } from '../../hosts/engine/client'
import { randomStream } from '../../sim/random'
import { openSession } from '../../ui/session/session'
import { sendRandomInputs } from '../journals/send-inputs'
import type { Answer, Task } from './task'

async function play(engine: EngineClient, { seed, run, deeds: inputCount }: Task): Promise<Answer> {
  const { masters } = run.spec
  const { traceHash } = await engine.lab.run()
  return {
    traceHash,
    run: await sendRandomInputs(engine, randomStream(seed, 'browser'), { inputCount, masters }),
  }
}

/** Runs a task on a new engine. If the engine's worker fails, resolves to its error. */
function perform(task: Task): Promise<Answer> {
  const { spec } = task.run
  const engine = startEngine(spec, { speed: 0, past: task.run })
  const page = task.isWatched ? openSession(engine, spec) : engine
  const failure = new Promise<Answer>((resolve) => {
    engine.onFailure((error) => resolve({ error }))
  })
  const played = play(engine, task).catch((error) => ({ error: String(error) }))
  return Promise.race([failure, played]).finally(() => page.close())
}

async function serve(): Promise<void> {
  for (;;) {
    const task = (await (await fetch('/task')).json()) as Task
    const body = JSON.stringify(await perform(task))
    await fetch('/answer', { method: 'POST', body })
  }
}

void serve()
