import type { Trial, TrialReply, TrialResult, TrialType, TrialWorker } from './trial'

/** Each worker holds a whole cluster, so more of them would risk a laptop's memory. */
const workersMax = 8
/** The wall time after which a trial is given up. */
export const trialTimeoutMs = 5 * 60_000

/** A trial crashed, ran too long, or was cancelled. The message is a sentence. */
export class TrialError extends Error {}

/**
 * Runs trials in the order of their arrival. A worker is used again, because its compiled code makes
 * the next trial several times faster.
 */
export class TrialPool {
  readonly #startWorker: () => TrialWorker
  readonly #size: number
  readonly #idle: TrialWorker[] = []
  readonly #waiting: (() => void)[] = []
  /** Ends each running trial with an error. */
  readonly #running = new Set<(error: string) => void>()
  #freeCount: number
  #isClosed = false

  constructor(startWorker: () => TrialWorker, coreCount: number) {
    this.#startWorker = startWorker
    this.#size = Math.max(1, Math.min(coreCount, workersMax))
    this.#freeCount = this.#size
  }

  get isClosed(): boolean {
    return this.#isClosed
  }

  /** Lets all workers but one compile their code on a trial, while that one does the first real work. */
  warmUp(trial: Trial): void {
    for (let count = 1; count < this.#size; count++) this.run(trial).catch(() => {})
  }

  /** Rejects with a `TrialError`. */
  async run<T extends TrialType>(trial: Trial<T> & { type: T }): Promise<TrialResult<T>> {
    if (this.#freeCount > 0) this.#freeCount--
    else await new Promise<void>((resolve) => this.#waiting.push(resolve))
    const reply = this.#isClosed ? { error: cancelled } : await this.#runNow(trial as Trial)
    const next = this.#waiting.shift()
    if (next) next()
    else this.#freeCount++
    if ('error' in reply) throw new TrialError(reply.error)
    return reply.result as TrialResult<T>
  }

  /** Ends all workers, and rejects the unfinished trials. */
  close(): void {
    this.#isClosed = true
    for (const worker of this.#idle.splice(0)) worker.close()
    for (const fail of this.#running) fail(cancelled)
  }

  #runNow(trial: Trial): Promise<TrialReply> {
    const worker = this.#idle.pop() ?? this.#startWorker()
    return new Promise((resolve) => {
      const end = (reply: TrialReply) => {
        if (!this.#running.delete(fail)) return
        clearTimeout(timer)
        if ('error' in reply) worker.close()
        else this.#idle.push(worker)
        resolve(reply)
      }
      const fail = (error: string) => end({ error })
      const tooLong = `The simulation was stopped after ${trialTimeoutMs / 60_000} minutes of computing.`
      const timer = setTimeout(() => fail(tooLong), trialTimeoutMs)
      this.#running.add(fail)
      void worker.run(trial).then((reply) => {
        if ('error' in reply) fail(`The simulation crashed: ${reply.error}`)
        else end(reply)
      })
    })
  }
}

const cancelled = 'It was cancelled.'
