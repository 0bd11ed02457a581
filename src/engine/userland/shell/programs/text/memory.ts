import { type Task, wait } from '../../../../sim/task'
import { micros } from '../../../../sim/time'
import type { Process, Program } from '../../process'

/** The estimated overhead of one stored value, in addition to its string's bytes. */
const valueBytes = 32
/** Memory use is reported to the computer only after it has changed by this many bytes. */
const reportThresholdBytes = 1 << 16

/**
 * Tracks the memory that a program retains and charges it to the process's computer, which can
 * OOM-kill the program.
 */
export class MemoryTracker {
  readonly #process: Process
  #usedBytes = 0
  #reportedBytes = 0

  constructor(process: Process) {
    this.#process = process
  }

  /**
   * Adds a stored string of `bytes` bytes to the program's memory use. A negative `bytes` releases
   * a string of that size.
   */
  *charge(bytes: number): Task<void> {
    this.#usedBytes += bytes + valueBytes * Math.sign(bytes)
    if (Math.abs(this.#usedBytes - this.#reportedBytes) < reportThresholdBytes) return
    this.#report()
    // Sleep briefly, so that an OOM kill can take effect here.
    yield* wait(this.#process.computer.sleep(micros(10)))
  }

  #report(): void {
    const { computer, pid } = this.#process
    computer.chargeMemory(this.#usedBytes - this.#reportedBytes, pid, true)
    this.#reportedBytes = this.#usedBytes
  }

  release(): void {
    this.#usedBytes = 0
    if (this.#reportedBytes !== 0) this.#report()
  }
}

/** Gives a program a `MemoryTracker`, and releases the charged memory when the program ends. */
export function withMemoryTracker(
  program: (process: Process, memory: MemoryTracker) => Task<number>,
): Program {
  return function* runTracked(process) {
    const memory = new MemoryTracker(process)
    try {
      return yield* program(process, memory)
    } finally {
      memory.release()
    }
  }
}
