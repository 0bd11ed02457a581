import type { CommandResult, LabCommand } from '#engine/lab/commands/commands'
import type { Session } from '../session/owners/session'
import { notify } from '../session/view/ui-state'
import { noteAction } from '../session/work/latest-action'

/**
 * Runs lab commands, and shows a notice if one is rejected. Returns no results if the engine has
 * stopped.
 */
export async function runLab(
  session: Session,
  commands: readonly LabCommand[],
): Promise<readonly CommandResult[]> {
  const results = await session.engine.lab.command(commands).catch(() => [])
  for (const result of results) {
    if (result.ok) noteAction(session, result.action)
    else notify(session.page, result.error, 'bad')
  }
  return results
}
