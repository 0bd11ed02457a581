import { type Task, wait } from '../../../../sim/task'
import { micros } from '../../../../sim/time'
import type { Process, Program } from '../../process'

/** The estimated overhead of one stored value, in addition to its string's bytes. */
const valueBytes = 32
/** Memory use is reported to the computer only after it has changed by this many bytes. */
const toldBytes = 1 << 16

/**
 * Tracks the memory that a program retains and charges it to the process's computer, which can
 * OOM-kill the program.
 */
export class Memory {
  readonly #process: Process
  #held = 0
  #told = 0

  constructor(process: Process) {
    this.#process = process
  }

  /** Records one more stored string of `bytes` bytes, or one fewer if `bytes` is negative. */
  *hold(bytes: number): Task<void> {
    this.#held += bytes + valueBytes * Math.sign(bytes)
    if (Math.abs(this.#held - this.#told) < toldBytes) return
    this.#tell()
    // Sleep briefly, so that an OOM kill can take effect here.
    yield* wait(this.#process.computer.sleep(micros(10)))
  }

  #tell(): void {
    this.#process.computer.chargeMemory(this.#held - this.#told)
    this.#told = this.#held
  }

  release(): void {
    this.#held = 0
    if (this.#told !== 0) this.#tell()
  }
}

/** Gives a program a `MemoryTracker`, and releases the charged memory when the program ends. */
export function remembering(program: (process: Process, memory: Memory) => Task<number>): Program {
  return function* remember(process) {
    const memory = new Memory(process)
    try {
      return yield* program(process, memory)
    } finally {
      memory.release()
    }
  }
}
