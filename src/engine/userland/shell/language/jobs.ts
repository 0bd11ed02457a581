import type { UnixProcess } from '../running-process'

/** A background job: the processes started by one `&`. */
export interface Job {
  readonly number: number
  /** The job's processes in pipeline order. The job's exit code is that of the last process. */
  readonly processes: readonly UnixProcess[]
  /** The job's command as it was written. */
  readonly text: string
}

export function isDone(job: Job): boolean {
  return job.processes.every((process) => process.exited.done)
}

/** The last process of a job, whose PID `$!` expands to. */
export function lastProcessOf(job: Job): UnixProcess {
  return job.processes.at(-1) as UnixProcess
}

/** How many exit codes of finished background processes a shell keeps for `wait`. */
const exitCodesMax = 1_024

/** The job table of a shell, with the current job last. */
export class Jobs {
  #all: readonly Job[] = []
  /** The exit codes of processes whose jobs were removed from the table, by PID. */
  readonly #exitCodes = new Map<string, number>()

  get all(): readonly Job[] {
    return this.#all
  }

  get current(): Job | undefined {
    return this.#all.at(-1)
  }

  add(processes: readonly UnixProcess[], text: string): Job {
    const number = Math.max(0, ...this.#all.map((job) => job.number)) + 1
    const job: Job = { number, processes, text }
    this.#all = [...this.#all, job]
    return job
  }

  exitCodeOf(pid: string): number | undefined {
    return this.#exitCodes.get(pid)
  }

  remove(job: Job): void {
    for (const { pid, exited } of job.processes) {
      if (exited.value !== undefined) this.#exitCodes.set(String(pid), exited.value)
    }
    const [oldest] = this.#exitCodes.keys()
    if (this.#exitCodes.size > exitCodesMax && oldest !== undefined) this.#exitCodes.delete(oldest)
    this.#all = this.#all.filter((other) => other !== job)
  }

  /**
   * Finds a job by a job spec (`%1`, `%+`, `%-`, `%sleep`) or by the PID of one of its processes.
   */
  find(text: string): Job | undefined {
    if (!text.startsWith('%')) {
      return this.#all.find((job) => job.processes.some(({ pid }) => String(pid) === text))
    }
    const name = text.slice(1)
    if (name === '' || name === '+' || name === '%') return this.current
    if (name === '-') return this.#all.at(-2) ?? this.current
    if (/^\d+$/.test(name)) return this.#all.find(({ number }) => number === Number(name))
    if (name.startsWith('?')) return this.#all.find((job) => job.text.includes(name.slice(1)))
    return this.#all.find((job) => job.text.startsWith(name))
  }
}
