// Recognizes a dump, the output of `kubectl get -o yaml` or `-o json`, among dropped files.
import { readHead } from '../../base/sharing/text-file'
import type { Page } from '../../session/owners/page'
import { dialogStore, openDialog } from '../../session/view/ui-state'
import { chosenFilesStore, type SourceFile } from './copy-state'

/** How much of a file is searched. A ConfigMap's metadata can follow a megabyte of its data. */
const HEAD_BYTES = 2.5 * 1024 * 1024
const resourceVersion = /(^[ -]*resourceVersion: ["']|[{,]\s*"resourceVersion"\s*:\s*")\d/gm
const listItems = /^items:|^\s*\{[^{[]*(\{[^{}]*\}[^{[]*)?"items"\s*:/m

/**
 * Whether the starts of some files show a list of stored objects, or several stored objects. A
 * single one is more likely meant for the editor.
 */
export function isDump(heads: readonly string[]): boolean {
  if (heads.some((text) => /^\s*\{\s*"kubarium"/.test(text))) return false
  const stored = heads.filter((text) => /\buid"?\s*:/.test(text))
  const count = stored.reduce((sum, text) => sum + (text.match(resourceVersion)?.length ?? 0), 0)
  return count > 1 || (count === 1 && stored.some((text) => listItems.test(text)))
}

/**
 * Opens the Copy dialog for dropped files that are a dump. While that dialog is open, it takes any
 * files. Resolves to false if the files are for the editor.
 */
export async function openDroppedDump(
  page: Page,
  dropped: readonly SourceFile[],
  openInEditor: () => void,
): Promise<boolean> {
  const { dialog } = dialogStore(page).getState()
  const named = dropped.filter(({ name }) => /\.(ya?ml|json)$/i.test(name))
  const files = named.length > 0 ? named : dropped
  const headOf = (file: SourceFile) => readHead(file, HEAD_BYTES)
  const isForDialog = dialog === 'copy' || isDump(await Promise.all(files.map(headOf)))
  if (!isForDialog || files.length === 0) return false
  chosenFilesStore(page.shown).setState({ files, openInEditor })
  openDialog(page, 'copy')
  return true
}
