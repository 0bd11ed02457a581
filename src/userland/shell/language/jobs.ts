import type { RunningProcess } from '../running-process'

/** What runs beside the shell: the processes of one `&`. */
export interface Job {
  readonly number: number
  /** In the order of the pipeline: the last one's code is the job's. */
  readonly processes: readonly RunningProcess[]
  /** As it was written. */
  readonly text: string
}

export function isDone(job: Job): boolean {
  return job.processes.every((process) => process.exited.done)
}

/** The process whose number `$!` gives. */
export function lastOf(job: Job): RunningProcess {
  return job.processes.at(-1) as RunningProcess
}

/** So many are remembered. */
const endedMax = 1_024

/** The jobs of a shell, the current one last. */
export class Jobs {
  #all: readonly Job[] = []
  /** How those ended that are no jobs any more, by their numbers. */
  readonly #ended = new Map<string, number>()

  get all(): readonly Job[] {
    return this.#all
  }

  get current(): Job | undefined {
    return this.#all.at(-1)
  }

  add(processes: readonly RunningProcess[], text: string): Job {
    const number = Math.max(0, ...this.#all.map((job) => job.number)) + 1
    const job: Job = { number, processes, text }
    this.#all = [...this.#all, job]
    return job
  }

  codeOf(pid: string): number | undefined {
    return this.#ended.get(pid)
  }

  remove(job: Job): void {
    for (const { pid, exited } of job.processes) {
      if (exited.value !== undefined) this.#ended.set(String(pid), exited.value)
    }
    const [oldest] = this.#ended.keys()
    if (this.#ended.size > endedMax && oldest !== undefined) this.#ended.delete(oldest)
    this.#all = this.#all.filter((other) => other !== job)
  }

  /** `%1`, `%+`, `%-`, `%sleep`; of a number without `%`, the job with that process. */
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
