import { startWorker } from '#page-loader/workers'
import workerUrl from './transfer.worker?worker&url'
import type { CallName, TransferCalls, TransferRequest, TransferResponse } from './worker-protocol'

const WORKER_FAILED = 'the background task failed to load or ran out of memory'

/**
 * Parses files, plans copies and computes exports in a Web Worker, so that a large cluster doesn't
 * freeze the page. The editor's manifest worker has a timeout, and can't be stopped on its own.
 */
export class TransferClient {
  readonly #worker = startWorker(workerUrl, 'transfer')
  readonly #listeners = new Map<number, (response: TransferResponse) => void>()
  #nextId = 1
  #hasFailed = false

  /** The worker ends when `signal` is aborted. Pending calls then never settle. */
  constructor(signal: AbortSignal) {
    void this.#worker.then((worker) => this.#listenTo(worker, signal))
  }

  #listenTo(worker: Worker, signal: AbortSignal): void {
    worker.onmessage = ({ data }: MessageEvent<TransferResponse>) => {
      this.#listeners.get(data.id)?.(data)
    }
    worker.onerror = () => {
      this.#hasFailed = true
      for (const [id, listener] of this.#listeners) {
        listener({ id, type: 'error', message: WORKER_FAILED })
      }
    }
    if (signal.aborted) worker.terminate()
    signal.addEventListener('abort', () => worker.terminate())
  }

  call<Name extends CallName>(
    name: Name,
    argument: Parameters<TransferCalls[Name]>[0],
    onProgress?: (fraction: number) => void,
  ): Promise<ReturnType<TransferCalls[Name]>> {
    if (this.#hasFailed) return Promise.reject(new Error(WORKER_FAILED))
    const request: TransferRequest = { id: this.#nextId++, name, argument }
    return new Promise((resolve, reject) => {
      this.#listeners.set(request.id, (response) => {
        if (response.type === 'progress') return onProgress?.(response.fraction)
        this.#listeners.delete(request.id)
        if (response.type === 'error') reject(new Error(response.message))
        else resolve(response.result as ReturnType<TransferCalls[Name]>)
      })
      void this.#worker.then((worker) => worker.postMessage(request))
    })
  }
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}
