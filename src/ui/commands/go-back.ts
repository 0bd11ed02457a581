import type { Input } from '../../lab/run'
import { useVisit } from '../session/runs/visit'
import { type Session, timeOf } from '../session/session'

/** Microseconds of virtual time. */
const STEP_BACK = 30_000_000

/** Shows the cluster as it was a moment ago, from an earlier moment too. */
export function goBackStep(session: Session): void {
  useVisit.getState().goBack?.(Math.max(0, timeOf(session) - STEP_BACK))
}

/**
 * Shows the cluster as it was just before the first thing that came in after `since`. The page knows
 * the time only roughly, and the run exactly.
 */
export async function goBackBefore({ engine }: Session, since: number): Promise<void> {
  const run = await engine.lab.run().catch(() => undefined)
  const first = run?.inputs.find((input) => input.at > since && !isSpeed(input))
  useVisit.getState().goBack?.(first ? first.at - 1 : since)
}

function isSpeed(input: Input): boolean {
  return 'command' in input && input.command.type === 'speed'
}
