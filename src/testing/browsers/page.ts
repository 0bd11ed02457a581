// The script that `npm run browsers` loads in each browser. It fetches tasks from the relay, runs
// them on the page's built engine, and posts the results.

import { randomStream } from '#engine/sim/random'
import { type EngineClient, startEngine } from '#hosts/worker/client'
import { openLabStore } from '../../ui/session/engine/lab-store'
import { openClusterStore } from '../../ui/session/objects/cluster-store'
import { sendRandomInputs } from '../journals/send-inputs'
import type { ReplayResult, ReplayTask } from './task'

async function play(
  engine: EngineClient,
  { seed, run, actionCount: inputCount }: ReplayTask,
): Promise<ReplayResult> {
  const { masters } = run.spec
  const { traceHash } = await engine.lab.run()
  return {
    traceHash,
    run: await sendRandomInputs(engine, randomStream(seed, 'browser'), { inputCount, masters }),
  }
}

/** Runs a task on a new engine. If the engine's worker fails, resolves to its error. */
function runTask(task: ReplayTask): Promise<ReplayResult> {
  const { spec } = task.run
  const engine = startEngine(spec, { speed: 0, past: task.run })
  const tables = task.isWatched ? openClusterStore(engine, openLabStore(engine.lab)) : undefined
  const failure = new Promise<ReplayResult>((resolve) => {
    engine.onFailure((error) => resolve({ error }))
  })
  const result = play(engine, task).catch((error) => ({ error: String(error) }))
  return Promise.race([failure, result]).finally(() => {
    tables?.close()
    engine.close()
  })
}

async function serve(): Promise<void> {
  for (;;) {
    const task = (await (await fetch('/task')).json()) as ReplayTask
    const body = JSON.stringify(await runTask(task))
    await fetch('/answer', { method: 'POST', body })
  }
}

void serve()
