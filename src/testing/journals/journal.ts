import type { RecordedRun, RunHistory } from '#engine/lab/runs/run'
import { type ClusterSpec, defaultSpec } from '#engine/lab/spec/spec'
import { randomStream } from '#engine/sim/random'
import type { EngineClient } from '#hosts/worker/client'
import { Engine } from '#hosts/worker/engine'
import { openSession } from '../../ui/session/open-session'
import { pageFixture } from '../../ui/session/owners/session-fixture'
import { sendRandomInputs } from './send-inputs'

const INPUT_COUNT = 12

async function startSession(spec: ClusterSpec, past?: RunHistory): Promise<Engine> {
  const onFailure = (message: string) => {
    throw new Error(message)
  }
  const session = new Engine({ spec, speed: 0, past, onFailure })
  await session.booted
  return session
}

/** Wraps an in-process session in the `EngineClient` interface that the page uses. */
function clientOf(session: Engine): EngineClient {
  const { transport } = session
  return { transport, lab: session, onFailure: () => {}, close: () => session.close() }
}

/**
 * Records a run of random inputs for a seed. For even seeds, a page session watches the cluster
 * too.
 */
export async function record(seed: number): Promise<RecordedRun> {
  const masters = seed % 3 === 0 ? 3 : 1
  const session = await startSession({ ...defaultSpec, seed, masters, workers: 2 })
  const client = clientOf(session)
  const page =
    seed % 2 === 0 ? openSession(pageFixture(), client, { spec: session.cluster.spec }) : client
  const run = await sendRandomInputs(client, randomStream(seed, 'journal'), {
    inputCount: INPUT_COUNT,
    masters,
  })
  page.close()
  return JSON.parse(JSON.stringify(run))
}

/** Replays a run's inputs with no page attached, and returns the resulting trace hash. */
export async function replay(run: RecordedRun): Promise<string> {
  const session = await startSession(run.spec, run)
  const { traceHash } = await session.run()
  session.close()
  return traceHash
}
