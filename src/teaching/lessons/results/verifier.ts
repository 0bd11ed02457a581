// What a host supplies to verify results, and the limits on each cluster that it starts.

import { durationText } from '#engine/lab/explanations/words'
import type { LabChannel } from '#engine/lab/lab'
import type { RunHistory } from '#engine/lab/runs/run'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import type { Lesson } from '../format/lesson'

/** A cluster that the verifier starts and closes: a Web Worker in the page, an `Engine` in Node. */
export interface StartedEngine {
  readonly lab: LabChannel
  onFailure(listener: (message: string) => void): void
  close(): void
}

export interface Verifier {
  /** The teacher's copy. */
  readonly lesson: Lesson
  readonly engineVersion: string
  /** Starts a paused cluster, which first replays `past` if it is set. */
  startEngine(spec: ClusterSpec, past?: RunHistory): StartedEngine
  /** Cancels the verification, which then rejects with the signal's reason. */
  readonly signal?: AbortSignal
  /** The wall time after which one cluster is abandoned. Defaults to `replayTimeoutMs`. */
  readonly timeoutMs?: number
}

const replayTimeoutMs = 180_000

/** Ends a verification. Its message is the reason for the teacher. */
export class NotVerified extends Error {}

/** Runs `work` and closes the engine. Rejects on a crash, a timeout or a cancellation. */
export async function withEngine<T>(
  engine: StartedEngine,
  { signal, timeoutMs = replayTimeoutMs }: Pick<Verifier, 'signal' | 'timeoutMs'>,
  work: (lab: LabChannel) => Promise<T>,
): Promise<T> {
  let reject: (error: unknown) => void = () => {}
  const interrupted = new Promise<never>((_, rejectPromise) => {
    reject = rejectPromise
  })
  const timeout = `The replay took longer than ${durationText(timeoutMs * 1000)}.`
  const timer = setTimeout(() => reject(new NotVerified(timeout)), timeoutMs)
  const cancel = () => reject(signal?.reason)
  if (signal?.aborted) cancel()
  signal?.addEventListener('abort', cancel)
  engine.onFailure((message) => reject(new NotVerified(`The replay failed: ${message}`)))
  try {
    return await Promise.race([interrupted, work(engine.lab)])
  } finally {
    clearTimeout(timer)
    signal?.removeEventListener('abort', cancel)
    engine.close()
  }
}
