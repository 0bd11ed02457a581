import type { LabCommand } from '#engine/lab/commands/commands'
import type { ClusterSpec } from '#engine/lab/spec/spec'

/**
 * An action on the cluster and its virtual time. The steps and the cluster spec are enough to
 * replay a scenario.
 */
export interface ScenarioStep {
  readonly time: number
  readonly what: string
}

export const describeCommand = ({ type, ...fields }: LabCommand): string =>
  `${type} ${Object.values(fields).join(' ')}`.trim()

export const formatSeconds = (micros: number): string => `${(micros / 1_000_000).toFixed(3)} s`

/**
 * Thrown when an expectation of a scenario fails. The message includes the seed, the virtual time
 * and the steps so far.
 */
export class ScenarioFailure extends Error {
  override readonly name = 'ScenarioFailure'

  constructor(
    message: string,
    run: {
      readonly spec: ClusterSpec
      readonly now: number
      readonly steps: readonly ScenarioStep[]
    },
    cause?: unknown,
  ) {
    const { spec, now, steps } = run
    const { seed, masters, workers } = spec
    const log = steps.map(({ time, what }) => `  ${formatSeconds(time).padStart(12)}  ${what}`)
    const lines = [
      `${message} (seed ${seed}, t=${now} µs = ${formatSeconds(now)})`,
      `replay: scenario({ masters: ${masters}, workers: ${workers}, seed: ${seed} }) and`,
      ...log,
    ]
    super(lines.join('\n'), { cause })
  }
}
