import { startWorker } from '#page-loader/workers'
import type { TrialReply, TrialWorker } from '#teaching/what-if/trial'
import workerUrl from './engine.worker?worker&url'
import type { FromEngine, ToEngine } from './protocol'

/** Starts the engine's Web Worker for the trials of What if?. */
export function startTrialWorker(): TrialWorker {
  const started = startWorker(workerUrl, 'what-if')
  return {
    async run(trial) {
      const worker = await started
      return new Promise<TrialReply>((resolve) => {
        worker.onmessage = ({ data }: MessageEvent<FromEngine>) => {
          if (data.type === 'tried') resolve(data.reply)
          if (data.type === 'failed') resolve({ error: data.message })
        }
        worker.onerror = ({ message }) => resolve({ error: message || 'its code failed to load' })
        worker.postMessage({ type: 'trial', trial } satisfies ToEngine)
      })
    },
    close: () => void started.then((worker) => worker.terminate()),
  }
}
