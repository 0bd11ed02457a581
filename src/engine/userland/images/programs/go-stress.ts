// `vish/stress`, which is also agnhost's `stress` subcommand: it allocates memory step by step.

import { parseQuantity, quantityValue } from '../../../api/machinery/quantity'
import { type Task, wait } from '../../../sim/task'
import { type Micros, millis } from '../../../sim/time'
import { formatGoDuration, parseGoDuration } from '../../../std/go-duration'
import { keepRunning, type Process } from '../../shell/process'
import { GoFlags } from '../servers/go'
import { klogTime } from '../servers/times'

/** Allocations that follow each other faster than this are made together. */
const batchInterval: Micros = millis(100)
/** How fast the kernel provides zeroed pages: about 1 GB per second. */
const bytesPerMicro = 1_000
/** The exit code of a Go program after a panic or a fatal signal. */
const goFailure = 2

export function* goStress(
  process: Process,
  args: readonly string[] = process.args.slice(1),
): Task<number> {
  const { computer, pid } = process
  const log = (text: string) =>
    process.errors.write(
      `I${klogTime(computer.now())} ${String(pid).padStart(7)} main.go:26] ${text}\n`,
    )
  const flags = new GoFlags(args)
  const texts = [flags.text('mem-total', '0'), flags.text('mem-alloc-size', '4Ki')]
  const sleep = parseGoDuration(flags.text('mem-alloc-sleep', '1ms'))
  const [total = 0, step = 0] = texts.map(parseBytes)
  if (typeof sleep === 'string' || Number.isNaN(total + step)) {
    const message =
      typeof sleep === 'string'
        ? sleep
        : `panic: cannot parse '${texts[Number.isNaN(total) ? 0 : 1]}'`
    yield* process.errors.write(`${message}\n`)
    return goFailure
  }
  for (const signal of ['TERM', 'INT'] as const)
    process.handle(signal, () => process.exit(goFailure))
  const pause = formatGoDuration(sleep * 1_000)
  yield* log(
    `Allocating "${texts[0]}" memory, in "${texts[1]}" chunks, with a ${pause} sleep between allocations`,
  )
  const cpus = Math.min(threadsMax, Number(flags.text('cpus', '0')) || 0)
  for (let i = 0; i < cpus; i++) yield* log('Spawning a thread to consume CPU')
  if (cpus > 0) process.spin(cpus)
  yield* allocate(process, { count: step > 0 ? Math.floor(total / step) : 0, step, sleep })
  yield* log(`Allocated "${texts[0]}" memory`)
  return keepRunning
}

const threadsMax = 256

/** Parses a quantity. Returns NaN if it is invalid. */
function parseBytes(text: string): number {
  const parsed = parseQuantity(text)
  return parsed.ok ? quantityValue(parsed.quantity) : Number.NaN
}

function* allocate(
  { computer, pid }: Process,
  { count, step, sleep }: { readonly count: number; readonly step: number; readonly sleep: Micros },
): Task<void> {
  const stepTime = Math.max(0, sleep) + step / bytesPerMicro
  const batchSize = Math.max(1, Math.floor(batchInterval / stepTime))
  for (let done = 0; done < count; done += batchSize) {
    const steps = Math.min(batchSize, count - done)
    computer.chargeMemory(steps * step, pid)
    yield* wait(computer.sleep(Math.ceil(steps * stepTime)))
  }
}
