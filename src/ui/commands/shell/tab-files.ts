import type { FilesInspection } from '../../../lab/inspections/inspection'
import type { Session } from '../../session/owners/session'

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
