/** One benchmark result, printed as a line of JSON. */
export interface Measurement {
  readonly name: string
  readonly value: number
  readonly unit: string
}

/** The wall time and CPU time of one benchmark iteration, in milliseconds. */
export interface Cost {
  readonly wall: number
  readonly cpu: number
}

/** Returns a benchmark's size. The tests set `KUBARIUM_BENCH_SMALLEST`, and check only that it runs. */
export const sized = <T>(usual: T, smallest: T): T =>
  process.env.KUBARIUM_BENCH_SMALLEST ? smallest : usual

/**
 * Warm runs repeat at least `warmRunsMin` times and for at least `warmMs`. The median of the second
 * half is reported.
 */
const warmRunsMin = sized(5, 1)
const warmMs = sized(6_000, 0)

/**
 * Measures the wall and CPU time of `work`. CPU time includes JIT compilation and garbage
 * collection on other threads.
 */
export async function measureCost(work: () => void | Promise<void>): Promise<Cost> {
  const cpu = process.cpuUsage()
  const startTime = performance.now()
  await work()
  const wall = performance.now() - startTime
  const used = process.cpuUsage(cpu)
  return { wall, cpu: (used.user + used.system) / 1_000 }
}

const median = (values: readonly number[]): number =>
  [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0

/**
 * Runs a benchmark several times in one process. The `-cold-…` results are from the first run,
 * which is mostly JIT compilation. `-wall` and `-cpu` are the cost of a run once the code is
 * compiled.
 */
export async function measureRepeatedly(
  name: string,
  run: () => Promise<Cost> | Cost,
): Promise<Measurement[]> {
  const cold = await run()
  const warm: Cost[] = []
  const startTime = performance.now()
  while (warm.length < warmRunsMin || performance.now() - startTime < warmMs) warm.push(await run())
  const secondHalf = warm.slice(Math.floor(warm.length / 2))
  const measurement = (suffix: string, value: number): Measurement => ({
    name: `${name}-${suffix}`,
    value: Math.round(value),
    unit: 'ms',
  })
  return [
    measurement('cold-wall', cold.wall),
    measurement('cold-cpu', cold.cpu),
    measurement('wall', median(secondHalf.map(({ wall }) => wall))),
    measurement('cpu', median(secondHalf.map(({ cpu }) => cpu))),
  ]
}
