// What the editor and the terminal share, so that neither overwrites the other's change (SW11).
import type { CommandResult } from '#engine/lab/commands/commands'
import type { Session } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'

/**
 * The contents of each editor tab as last synced with the user's simulated computer, by name. A
 * file that differs from it was changed by a program, and only such a file is copied into its tab.
 */
export const syncedTabContents = perSession(() => new Map<string, string>())

/** `pull` copies the programs' changes into the tabs. It is undefined until a shell has opened. */
export const pullerOf = perSession((): { pull?: () => Promise<void> } => ({}))

/** Calls `write` once the tabs have the programs' changes, and at once if there can be none. */
export function afterPull<T>(
  session: Session,
  write: () => Promise<T> | undefined,
): Promise<T | undefined> | undefined {
  const { pull } = pullerOf(session)
  return pull ? pull().then(write) : write()
}

/** Has no results if the engine doesn't respond. */
export async function writeTabFiles(
  session: Session,
  tabs: readonly { readonly name: string; readonly text: string }[],
): Promise<readonly CommandResult[]> {
  const synced = syncedTabContents(session)
  for (const { name, text } of tabs) synced.set(name, text)
  const writes = tabs.map(({ name, text }) => ({ type: 'writeFile', path: name, text }) as const)
  const results = await session.engine.lab.command(writes).catch(() => [])
  // Otherwise a file that couldn't be written would look removed.
  for (const [index, { name }] of tabs.entries()) if (!results[index]?.ok) synced.delete(name)
  return results
}
