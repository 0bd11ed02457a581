import type { CommandResult, LabCommand } from '../../lab/commands'
import type { Session } from '../session/session'
import { useUi } from '../session/ui-state'

/** Runs lab commands and tells the person when one was refused. An engine that ended answers nothing. */
export async function runLab(
  session: Session,
  commands: readonly LabCommand[],
): Promise<readonly CommandResult[]> {
  const results = await session.engine.lab.command(commands).catch(() => [])
  for (const result of results) {
    if (!result.ok) useUi.getState().notify(result.error, 'bad')
  }
  return results
}
