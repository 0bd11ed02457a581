import os from 'node:os'
import { Worker } from 'node:worker_threads'
import { TrialPool } from '#teaching/what-if/pool'
import type { TrialReply, TrialWorker } from '#teaching/what-if/trial'

/** Starts a pool with a thread for each core. `script` is the built `trial-thread.ts`. */
export function startThreads(script: URL): TrialPool {
  return new TrialPool(() => startThread(script), os.availableParallelism())
}

function startThread(script: URL): TrialWorker {
  const worker = new Worker(script)
  let onReply = (_reply: TrialReply) => {}
  worker.on('message', (reply) => onReply(reply))
  worker.on('error', ({ message }) => onReply({ error: message }))
  return {
    run: (trial) =>
      new Promise((resolve) => {
        onReply = resolve
        worker.postMessage(trial)
      }),
    close: () => void worker.terminate(),
  }
}
