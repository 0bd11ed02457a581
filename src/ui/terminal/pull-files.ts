// Copies into the editor's tabs what commands have done to the user's files (SW11).
import { type ChangedFile, digestOf } from '#engine/lab/inspections/charts'
import { mergeEdits } from '#engine/std/merge-edits'
import { syncedTabContents } from '../commands/shell/synced-tab-contents'
import type { Session } from '../session/owners/session'

export async function pullFiles(session: Session): Promise<void> {
  const { editor } = session.page
  const synced = syncedTabContents(session)
  const before = new Map(synced)
  const changed = await readChanges(session, before)
  // A tab that was written meanwhile is newer than the response.
  const isCurrent = (path: string) => synced.get(path) === before.get(path)
  const tabOf = (path: string) => editor.files().find(({ name }) => name === path)
  // Moves come first, so that a moved file doesn't get a second tab.
  for (const file of changed) {
    if (!('copies' in file) || !isCurrent(file.path)) continue
    const newCopies = file.copies.filter(
      (path) => isCurrent(path) && synced.get(path) !== before.get(file.path),
    )
    const newPath = newCopies.find((path) => !tabOf(path)) ?? newCopies[0]
    synced.delete(file.path)
    if (!tabOf(file.path)) continue
    if (newPath) synced.set(newPath, before.get(file.path)!)
    editor.moveFile(file.path, newPath)
  }
  for (const file of changed) {
    if (!('text' in file) || !isCurrent(file.path)) continue
    const { path, text: fileText } = file
    const [original, typed] = [before.get(path), tabOf(path)?.text]
    synced.set(path, fileText)
    if (!typed || typed === original || typed === fileText) editor.writeFile(path, fileText)
    else {
      const text = original === undefined ? undefined : mergeEdits(original, typed, fileText)
      editor.mergeFile(path, { text, fileText })
    }
  }
}

/** Returns the changes of the files that have a tab, and of the top-level manifests, which get one. */
async function readChanges(
  { page, engine }: Session,
  synced: ReadonlyMap<string, string>,
): Promise<readonly ChangedFile[]> {
  const files = [...synced].map(([path, text]) => ({ path, digest: digestOf(text) }))
  const [known, home] = await Promise.all([
    engine.lab.inspect({ kind: 'changedFiles', files }).catch(() => undefined),
    engine.lab.inspect({ kind: 'files' }).catch(() => undefined),
  ])
  if (known?.kind !== 'changedFiles' || home?.kind !== 'files') return []
  const manifests = home.files.flatMap(({ name: path, text }) =>
    text === undefined ? [] : { path, text },
  )
  const shown = [
    ...page.editor.files().map(({ name }) => name),
    ...manifests.map(({ path }) => path),
  ]
  return [
    ...known.files.filter((file) => 'copies' in file || shown.includes(file.path)),
    ...manifests.filter(({ path }) => !synced.has(path)),
  ]
}
