// Opens what the user dropped or picked: an app, or else each file in its own tab.

import { supplyDroppedFile } from '../../session/downloads/prompts'
import type { NamedFile } from '../../session/owners/features'
import type { Session } from '../../session/owners/session'
import { showManifest } from '../../session/view/panel-order'
import type { Drop } from '../../session/work/input-queue'
import { isArchive } from '../app/file-set'
import { openApp } from '../app/open-app'
import { withProgress } from '../app/progress'
import { openFiles } from './open-files'
import { filesOfEntries, toNamedFile } from './read-drop'

/**
 * Opens files that aren't meant for the editor. Resolves to whether these were such files. The user
 * may still choose `openInEditor` for them.
 */
export type OpenOthers = (files: readonly NamedFile[], openInEditor: () => void) => Promise<boolean>

/** The most files among which lessons, results and dumps are looked for. That reads each of them. */
const OTHERS_MAX = 2000

export async function openDrop(
  session: Session,
  drop: Drop,
  openOthers: OpenOthers,
): Promise<void> {
  if (supplyDroppedFile(session.page, drop.files)) return
  const files = drop.entries.every(({ isFile }) => isFile)
    ? drop.files
    : await withProgress(session.page, subjectOf(drop.entries), (progress) =>
        filesOfEntries(drop.entries, progress),
      )
  if (!files) return
  const openInEditor = () => openChosen(session, files)
  const visible = files.filter(isVisible)
  const isForEditor =
    visible.length > OTHERS_MAX ||
    files.some((file) => isArchive(file) || /\/Chart\.yaml$/.test(file.name))
  if (isForEditor || !(await openOthers(visible, openInEditor))) await openInEditor()
}

export function openPicked(session: Session, files: readonly File[]): Promise<void> {
  const named = files.map((file) => toNamedFile(file, file.webkitRelativePath || file.name))
  return openChosen(session, named)
}

async function openChosen(session: Session, files: readonly NamedFile[]): Promise<void> {
  const { page } = session
  const isApp = await withProgress(page, subjectOf(files), (progress) =>
    openApp(session, files, { progress }),
  )
  if (isApp !== false) return
  showManifest(page)
  await openFiles(page, files.filter(isVisible))
}

const isVisible = ({ name }: NamedFile): boolean => !name.includes('/.')

function subjectOf(files: readonly { readonly name: string }[]): string {
  const [first, second] = new Set(files.map(({ name }) => name.split('/')[0]))
  return first && !second ? first : 'the files'
}
