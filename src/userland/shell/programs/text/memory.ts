import { type Task, wait } from '../../../../sim/task'
import { micros } from '../../../../sim/time'
import type { Process, Program } from '../../process'

/** What one value of a program takes beside its text. */
const valueBytes = 32
const toldBytes = 1 << 16

/** What a program keeps: its computer is told of it, which may end the program. */
export class Memory {
  readonly #process: Process
  #held = 0
  #told = 0

  constructor(process: Process) {
    this.#process = process
  }

  /** One more text, or (by a negative number) one less. */
  *hold(bytes: number): Task<void> {
    this.#held += bytes + valueBytes * Math.sign(bytes)
    if (Math.abs(this.#held - this.#told) < toldBytes) return
    this.#tell()
    // Here the kernel ends what has taken too much.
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

/** A program that keeps much of what it reads until it ends. */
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
