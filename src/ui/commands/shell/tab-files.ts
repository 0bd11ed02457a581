import type { FilesInspection } from '#engine/lab/inspections/inspection'
import type { Session } from '../../session/owners/session'
import { afterPull, syncedTabContents, writeTabFiles } from './synced-tab-contents'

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

function changedTabs(session: Session) {
  const synced = syncedTabContents(session)
  return session.page.editor
    .files()
    .filter(({ name, text, chart, app }) => (text || chart || app) && synced.get(name) !== text)
}

/** Like `writeTabs`, once the tabs have what commands did to their files. */
export function saveTabs(session: Session): Promise<unknown> | undefined {
  if (changedTabs(session).length === 0) return undefined
  return afterPull(session, () => writeTabs(session))
}

/** Writes the changed tabs to their files at once. Undefined if there is nothing to write. */
export function writeTabs(session: Session): Promise<unknown> | undefined {
  const savedCharts = session.page.editor.writeChartTabs()
  const changed = changedTabs(session).filter(({ chart, app }) => !chart && !app)
  return changed.length === 0 ? savedCharts : writeTabFiles(session, changed)
}
