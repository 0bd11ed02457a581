// The worker processes of `stress` and `stress-ng`, which both call them hogs.
import { firstOf, type Task, wait } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import { errorText } from '../../files/errno'
import { spinForever } from '../../shell/cpu/spin'
import { keepRunning, type Process, type Program } from '../../shell/process'
import type { UnixProcess } from '../../shell/running-process'

/** How long a worker takes to fill its memory. */
const allocationTime: Micros = seconds(0.5)
/** How fast a worker writes to its memory again: 2 GB per second of CPU time. */
const bytesPerMicro = 2_000

/** A worker that computes for `share` of the time. */
export const cpuWorker = (share = 1): Program =>
  function* (process) {
    return share > 0 ? yield* spinForever(process, share) : keepRunning
  }

/**
 * A worker that allocates memory and writes to it again and again, after a pause of `hang` each
 * time. A pause of Infinity never ends.
 */
export const memoryWorker = (bytes: number, hang: Micros): Program =>
  function* (process) {
    const { computer, pid } = process
    yield* wait(computer.sleep(allocationTime))
    computer.chargeMemory(bytes, pid)
    const writeTime = Math.max(1, bytes / bytesPerMicro)
    return yield* cpuWorker(writeTime / (writeTime + hang))(process)
  }

/** A worker that keeps rewriting a temporary file in the working directory. */
export const diskWorker = (bytes: number): Program =>
  function* (process) {
    const { files, computer, pid } = process
    const path = `stress.${pid}`
    const opened = files.open(path, 'write')
    computer.processes.find(pid)?.exited.onDone(() => files.remove(path))
    const written = opened.ok ? opened.value.allocate(0, bytes) : opened
    if (written.ok) return yield* spinForever(process)
    yield* process.errors.write(
      `stress: FAIL: [${pid}] write failed: ${errorText(written.error)}\n`,
    )
    return 1
  }

export interface Worker {
  readonly program: Program
  readonly args: readonly string[]
}

/** Starts a worker as a child process. Undefined if the process limit is reached. */
export function startWorker(process: Process, worker: Worker): UnixProcess | undefined {
  const { computer, pid: parent, variables, files, input, output, errors, terminal } = process
  const group = computer.processes.find(parent)?.group
  const inherited = { variables, files, input, output, errors, terminal, parent, group }
  return computer.processes.start({ ...inherited, ...worker })
}

/**
 * Runs workers as child processes until the timeout, or until one of them ends. Returns that
 * worker, `timeout`, or `fork` if one couldn't be started.
 */
export function* runWorkers(
  process: Process,
  workers: readonly Worker[],
  timeout: Micros | undefined,
): Task<UnixProcess | 'timeout' | 'fork'> {
  const children = workers.flatMap((worker) => startWorker(process, worker) ?? [])
  try {
    if (children.length < workers.length) return 'fork'
    const timeouts = timeout === undefined ? [] : [process.computer.sleep(timeout)]
    const index = yield* wait(firstOf(...children.map(({ exited }) => exited), ...timeouts))
    return children[index] ?? 'timeout'
  } finally {
    for (const child of children) child.kill()
  }
}

/** Parses a size such as `250M`. Undefined if it is invalid. */
export function parseBytes(text: string): number | undefined {
  const [, number, unit = ''] = /^(\d+(?:\.\d+)?)([bkmg]?)i?b?$/i.exec(text) ?? []
  const power = Math.max(0, 'bkmg'.indexOf(unit.toLowerCase()))
  return number === undefined ? undefined : Math.floor(Number(number) * 1_024 ** power)
}

const secondsByUnit: { readonly [unit: string]: number } = { m: 60, h: 3_600, d: 86_400 }

/** Parses a time such as `90`, `30s` or `5m` into seconds. Undefined if it is invalid. */
export function parseSeconds(text: string): number | undefined {
  const [, number, unit = ''] = /^(\d{1,8})([smhd]?)$/i.exec(text) ?? []
  return number === undefined
    ? undefined
    : Number(number) * (secondsByUnit[unit.toLowerCase()] ?? 1)
}
