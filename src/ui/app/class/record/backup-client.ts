import { startWorker } from '#page-loader/workers'
import workerUrl from './backup.worker?worker&url'
import type { BackupRequest, NextContent } from './backup-content'

/** It stays between writes, so that they go on after the class's server has stopped. */
let started: Promise<Worker> | undefined

/** Runs `nextContent` in a Web Worker, because a term's file would freeze the page at each write. */
export async function nextContentInWorker(
  request: BackupRequest,
): Promise<NextContent | undefined> {
  started ??= startWorker(workerUrl, 'backup')
  const worker = await started
  const { port1, port2 } = new MessageChannel()
  return new Promise<NextContent | undefined>((resolve, reject) => {
    port1.onmessage = ({ data }) =>
      data.error ? reject(new Error(data.error)) : resolve(data.next)
    worker.onerror = () => {
      worker.terminate()
      started = undefined
      reject(new Error('The worker failed to load, or ran out of memory'))
    }
    worker.postMessage(request, [port2])
  }).finally(() => port1.close())
}
