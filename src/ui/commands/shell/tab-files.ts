import type { FilesInspection } from '../../../lab/inspections/inspection'
import type { Session } from '../../session/owners/session'
import { syncedTabContents } from './synced-tab-contents'

/**
 * Reads the home directory's top-level files, and the files in subdirectories that have an editor
 * tab. The chart editor syncs the files of charts and apps itself.
 */
export async function readTabFiles({ page, engine }: Session): Promise<FilesInspection['files']> {
  const nested = (page.features.editor?.files() ?? [])
    .filter(({ name, chart, app }) => !chart && !app && name.includes('/'))
    .map(async ({ name }) => {
      const file = await engine.lab.inspect({ kind: 'fileText', path: name }).catch(() => undefined)
      return file?.kind === 'fileText' ? { name, text: file.text } : { name }
    })
  const home = await engine.lab.inspect({ kind: 'files' }).catch(() => undefined)
  return [...(home?.kind === 'files' ? home.files : []), ...(await Promise.all(nested))]
}

/** Writes the changed tabs to their files. Undefined if there is nothing to write. */
export function saveTabs(session: Session): Promise<unknown> | undefined {
  const { editor } = session.page
  const synced = syncedTabContents(session)
  const savedCharts = editor.saveChartTabs()
  const changed = editor
    .files()
    .filter(
      ({ name, text, chart, app }) => !chart && !app && text !== '' && synced.get(name) !== text,
    )
  if (changed.length === 0) return savedCharts
  for (const { name, text } of changed) synced.set(name, text)
  const writes = changed.map(({ name, text }) => ({ type: 'writeFile', path: name, text }) as const)
  return session.engine.lab.command(writes).catch(() => [])
}
