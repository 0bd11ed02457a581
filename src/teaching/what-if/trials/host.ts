import type { Transport } from '#engine/client/transport'
import type { Cluster } from '#engine/cluster/cluster'
import type { LabCommand, TypedLineResult } from '#engine/lab/commands/commands'
import type { LabChannel } from '#engine/lab/lab'
import type { RunHistory } from '#engine/lab/runs/run'
import type { Future } from '#engine/sim/task'
import type { Micros } from '#engine/sim/time'

/** A paused engine that a trial has to itself. */
export interface TrialHost {
  readonly cluster: Cluster
  readonly lab: LabChannel
  readonly transport: Transport
  /** Records and performs a command, without running the clock. Returns the result of a typed line. */
  play(command: LabCommand): Future<TypedLineResult> | undefined
  /** Runs the clock for `duration`. Ends early, with true, if `until` holds at a whole second. */
  runFor(duration: Micros, until?: () => boolean): Promise<boolean>
}

/** The shell on the user's computer in which trials type. */
export const shellName = 'what-if'

/** Types a line, and runs the clock until it has ended. */
export async function runLine({ lab }: TrialHost, line: string): Promise<TypedLineResult> {
  const [result] = await lab.command([
    { type: 'typeLine', session: shellName, line, within: '10m' },
  ])
  if (result?.ok && result.typed) return result.typed
  await lab.command([{ type: 'closeShell', session: shellName }])
  return { stdout: '', stderr: result?.ok === false ? result.error : '', exitCode: 1 }
}

export async function historyOf({ lab }: TrialHost): Promise<RunHistory> {
  const { inputs, time } = await lab.run()
  return { inputs, time }
}
