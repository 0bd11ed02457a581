import type { RunInput } from '#engine/lab/runs/run'
import { type Session, timeOf } from '../session/owners/session'
import { goBack } from '../session/runs/rewind'

/** How far `goBackStep` rewinds the cluster, in virtual microseconds. */
const STEP_BACK_MICROS = 30_000_000

/**
 * Shows the cluster as it was 30 virtual seconds earlier. Also works if the user has already gone
 * back in time.
 */
export function goBackStep(session: Session): void {
  void goBack(session.page.run, Math.max(0, timeOf(session) - STEP_BACK_MICROS))
}

/**
 * Rewinds the cluster to just before the first user input after `since`. `since` comes from the
 * page's approximate clock, so the exact time is read from the recorded inputs.
 */
export async function goBackBefore({ page, engine }: Session, since: number): Promise<void> {
  const run = await engine.lab.run().catch(() => undefined)
  const first = run?.inputs.find((input) => input.at > since && !isSpeed(input))
  void goBack(page.run, first ? first.at - 1 : since)
}

function isSpeed(input: RunInput): boolean {
  return 'command' in input && input.command.type === 'speed'
}
